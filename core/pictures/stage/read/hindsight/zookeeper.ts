/** What the ZooKeeper of a finished run leaves out, and what it marks because of what came later. */

import { affectedBy, faultRecordsOf, killed } from '../../../../analysis/facts/faults.ts';
import { placesOf } from '../../../../analysis/facts/lock-queue.ts';
import { noticeableMs } from '../../../../analysis/facts/beliefs.ts';
import { hangOf, sessionsOf } from '../../../../analysis/facts/sessions.ts';
import type { StageZnode, Status, ZooKeeperBox } from '../../stage.ts';
import { type Instant, setValue, type Track } from '../../track.ts';
import { counted } from '../../../../text/count.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { textOf } from '../../../../trace/fields.ts';
import type { Trace } from '../../../../trace/record.ts';
import { ancestorsOf, parentOf } from '../../../../zk/paths.ts';
import { toneOfKind } from '../boxes/harmed.ts';
import { turnsOf } from '../boxes/line.ts';
import { treeOf, type ZnodeLife } from '../boxes/ensemble/tree.ts';
import { leftBehind, znodeName } from '../boxes/ensemble/znodes.ts';
import type { Cast } from '../cast.ts';
import { dropForecasts } from '../open-tracks.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { markCutOff } from './cut-off-servers.ts';
import { provenSessions } from './proven.ts';

/** Beyond this many, as with the tasks of a pool, the znodes outside a lock's line are only counted. */
const mostOutsideLines = 12;

/** Limitation: the children of further parents aren't shown at all. */
const mostCountedParents = 4;

/** Every znode of the run, with when it came to the front of its line. */
type Lives = ReadonlyMap<ZnodeLife, Instant | undefined>;

export function livesOf(feed: Feed, cast: Cast): Lives {
  const lives = new Map<ZnodeLife, Instant | undefined>();
  treeOf(feed, cast).forEach(({ life }) => lives.set(life, lives.get(life)));
  turnsOf(feed, cast).forEach(({ life, ...now }) => life.turn === 'first' && lives.set(life, lives.get(life) ?? now));
  return lives;
}

export function reviseZooKeeper(box: ZooKeeperBox, run: Run, roles: readonly BoxRole[], lives: Lives): void {
  const cards = roles.filter(({ kind }) => kind === 'card').map(({ id }) => id);
  reviseZnodes(box, run, roles, lives);
  if (box.crowdWatches?.length === 1) delete box.crowdWatches;
  if (run.trace.header.vantage === 'client') {
    // A recording sees neither the servers nor the requests that wait for them.
    box.servers = [];
    delete box.pool?.queue;
    box.sessions = cards.flatMap((card) => provenSessions(run.trace, card));
  } else {
    // A session whose client never heard of it would be mistaken for the one that the client uses.
    const { owners } = sessionsOf(run.trace);
    box.sessions = box.sessions.filter(({ from }) => owners.has(textOf(run.trace.records[from.seq], 'session') ?? ''));
  }
  for (const server of box.servers) markCutOff(server, run);
  for (const { isLow } of box.sessions) dropForecasts(isLow, run.endMs);
  const shown = run.scene?.sessions ?? (needsSessions(box, run.trace, cards) ? cards : []);
  box.sessions = box.sessions.filter(({ owner }) => shown.includes(owner)).sort((a, b) => a.from.seq - b.from.seq);
}

/** If no session is ever in danger, their meters would only distract. */
function needsSessions({ sessions, servers }: ZooKeeperBox, trace: Trace, cards: readonly string[]): boolean {
  if (sessions.some(({ isExpired }) => isExpired)) return true;
  // Meters would stand between the servers' copies and the wires that lead to them.
  if (servers[0]?.copy) return false;
  const isHit = faultRecordsOf(trace).some((record) => affectedBy(record).some((who) => cards.includes(who)));
  const runsLow = sessions.some(({ isLow }) => isLow.some(([, , low]) => low));
  return isHit || runsLow || cards.some((card) => hangOf(trace, card));
}

function reviseZnodes(box: ZooKeeperBox, run: Run, roles: readonly BoxRole[], lives: Lives): void {
  // A znode shares its first instant, as an object, with its life.
  const byStart = new Map([...lives.keys()].map((life) => [life.from, life]));
  const isInLine = ({ from }: StageZnode) => byStart.get(from)!.turn !== undefined;
  const isOf = (kind: BoxRole['kind']) => (znode: StageZnode) =>
    roles.some((role) => role.id === znode.owner && role.kind === kind);
  const parents = new Set(box.znodes.flatMap(({ path }) => ancestorsOf(path)));
  const leaves = box.znodes.filter(({ path }) => !parents.has(path));
  const [inLine, others] = [leaves.filter(isInLine), leaves.filter((znode) => !isInLine(znode))];
  const isContested = inLine.length === 0 && others.every(({ path }) => path === others[0]!.path);
  const areMany =
    new Set(others.map(({ path }) => path)).size > mostOutsideLines || (leaves.some(isOf('crowd')) && !isContested);
  const drawn = areMany ? inLine : leaves;
  const [parent, another] = new Set(drawn.map(({ path }) => parentOf(path)));
  // A znode without siblings goes by its whole path.
  const hasSiblings = inLine.length > 0 || drawn.some(({ path }) => path !== drawn[0]!.path);
  if (another === undefined && parent !== '/' && hasSiblings) box.parent = parent;
  else delete box.parent;
  for (const znode of drawn)
    znode.name = znodeName(znode.path, run.scene && isInLine(znode) ? parentOf(znode.path) : box.parent);
  for (const znode of drawn.filter(isOf('card'))) markLeftBehind(znode, run, byStart.get(znode.from)!, lives);
  // Beside a crowd's line, there is no room for counts.
  const counts = areMany && !inLine.some(isOf('crowd')) ? childCounts(others) : [];
  box.znodes = [...drawn, ...counts].sort((a, b) => a.from.seq - b.from.seq);
}

/** @returns the parents of these znodes, each with how many of them exist. */
function childCounts(children: readonly StageZnode[]): StageZnode[] {
  const parents = [...new Set(children.map(({ path }) => parentOf(path) ?? '/'))];
  return parents.slice(0, mostCountedParents).map((path) => {
    const own = children.filter((child) => parentOf(child.path) === path);
    const changes = own.flatMap(({ from, to }) => [{ ...from, by: 1 }, ...(to ? [{ ...to, by: -1 }] : [])]);
    const status: Track<Status> = [];
    let count = 0;
    for (const change of changes.sort((a, b) => a.seq - b.seq)) {
      count += change.by;
      setValue(status, change, { text: counted(count, 'znodes'), short: String(count), tone: 'done' });
    }
    return { path, name: path, from: own[0]!.from, status };
  });
}

/** Only the rest of the run shows that a request to delete a znode won't get through, or that it blocks its line for good. */
function markLeftBehind(znode: StageZnode, run: Run, life: ZnodeLife, lives: Lives): void {
  const [left, first] = [leftAt(run, life), lives.get(life)];
  if (!left) return;
  const status = leftBehind(run, life);
  znode.status = znode.status.filter(([, seq]) => seq < left.seq);
  setValue(znode.status, left, status);
  // The run of a reader's code may be cut before a dead owner's session expires.
  if (!first || life.to || run.trace.header.program) return;
  setValue(znode.status, first.seq > left.seq ? first : left, {
    ...status,
    tone: toneOfKind(run, 'never'),
    isBlocking: true,
  });
}

/** @returns when its owner died or gave it up, if the znode outlasts that for long. */
function leftAt({ trace, endMs }: Run, { path, owner, from, to }: ZnodeLife): Instant | undefined {
  const death = faultRecordsOf(trace).find((record) => record.seq > from.seq && killed(record) === owner);
  const left = placesOf(trace).find((place) => place.path === path)?.left ?? death;
  const longMs = Math.max(noticeableMs, roundTripMs(trace));
  return left && left.seq > from.seq && (to?.atMs ?? endMs) - left.atMs >= longMs ? left : undefined;
}

/** Estimated from the run's first message. */
function roundTripMs({ records }: Run['trace']): number {
  const arrival = records.find(({ kind, cause }) => kind === 'arrive' && cause !== null);
  return arrival ? 2 * (arrival.atMs - records[arrival.cause!]!.atMs) : 0;
}
