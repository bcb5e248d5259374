import { placesOf } from '../../facts/lock-queue.ts';
import { faultRecordsOf, killed } from '../../facts/faults.ts';
import { noticeableMs } from '../../facts/overlaps.ts';
import type { StageZnode, Status, ZooKeeperBox } from '../../frame/stage/stage.ts';
import { hasHappened, type Instant, type Track, valueAt } from '../../frame/stage/track.ts';
import { counted } from '../../text/count.ts';
import { textOf } from '../../trace/fields.ts';
import { ancestorsOf, baseName, parentOf } from '../../zk/paths.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { copyOf } from './copies.ts';
import { toneOfKind } from './harmed.ts';
import type { Turn, Turns } from './line.ts';
import { boxFinder, membersOf } from './members.ts';
import { countAlive, derived, trackOf } from './tracks.ts';
import { type ZnodeLife, znodeLivesOf } from './tree.ts';

/** Beyond this many, as with the tasks of a pool, the znodes outside a lock's line are only counted. */
const mostOutsideLines = 12;
/** Limitation: the children of further parents aren't shown at all. */
const mostCountedParents = 4;

export function znodesIn(run: Run, roles: readonly BoxRole[], turns: Turns): Pick<ZooKeeperBox, 'parent' | 'znodes'> {
  const boxOf = boxFinder(roles);
  const { lives, hidden } = shownLives(run, turns, ({ owner }) => boxOf(owner ?? '')?.kind === 'crowd');
  const counts = childCounts(hidden);
  const parents = new Set(lives.map(({ path }) => parentOf(path)));
  const [first] = parents;
  // A znode without siblings goes by its whole path.
  const hasSiblings = lives.some((life) => turns.has(life) || life.path !== lives[0]!.path);
  const parent = parents.size === 1 && first !== '/' && hasSiblings ? first : undefined;
  const znodes = lives.map((life): StageZnode => {
    const { path, from, to } = life;
    const owner = boxOf(life.owner ?? '');
    const base = { path, name: nameOf(path, parent), from, ...(to && { to }), ...(owner && { owner: owner.id }) };
    if (life.owner === undefined) return { ...base, ...dataStatus(run, life) };
    return { ...base, status: ownerStatus(run, life, turns.get(life), owner?.kind === 'card') };
  });
  znodes.push(...counts.map((count) => ({ ...count, name: count.path })));
  return { ...(parent !== undefined && { parent }), znodes: znodes.sort((a, b) => a.from.seq - b.from.seq) };
}

/** @returns the parents of these znodes, each with how many of them exist. */
function childCounts(children: readonly ZnodeLife[]): Omit<StageZnode, 'name'>[] {
  const parents = [...new Set(children.map(({ path }) => parentOf(path) ?? '/'))];
  return parents.slice(0, mostCountedParents).map((path) => {
    const own = children.filter((child) => parentOf(child.path) === path);
    const counts = countAlive(own).slice(1);
    const status: Track<Status> = counts.map(([atMs, seq, count]) => [
      atMs,
      seq,
      { text: counted(count, 'znodes'), short: String(count), tone: 'done' },
    ]);
    return { path, from: own[0]!.from, status };
  });
}

/** @returns the znodes that are drawn, and those that are counted. Beside a crowd's line, there is room for neither. */
function shownLives(
  run: Run,
  turns: Turns,
  isOfCrowd: (life: ZnodeLife) => boolean,
): Record<'lives' | 'hidden', ZnodeLife[]> {
  const all = znodeLivesOf(run.trace);
  const lockPaths = Object.values(run.actors).flatMap(({ machine, input }) =>
    /lock|semaphore/i.test(machine.id) ? [`${textOf(input, 'path') ?? ''}/child`] : [],
  );
  const parents = new Set([...all.map(({ path }) => path), ...lockPaths].flatMap(ancestorsOf));
  const leaves = all.filter(({ path }) => !parents.has(path));
  const [inLine, others] = [leaves.filter((life) => turns.has(life)), leaves.filter((life) => !turns.has(life))];
  if (inLine.some(isOfCrowd)) return { lives: inLine, hidden: [] };
  const areMany = new Set(others.map(({ path }) => path)).size > mostOutsideLines || others.some(isOfCrowd);
  return areMany ? { lives: inLine, hidden: others } : { lives: leaves, hidden: [] };
}

/** `/lock/616e61__lock__0000000001` → `lock-0001`. */
function nameOf(path: string, parent: string | undefined): string {
  const own = baseName(path);
  const [, word, digits] = /([a-z]+)[-_]*\d{6}(\d{4})$/.exec(own) ?? [];
  const name = word === undefined ? own : `${word}-${digits}`;
  return parent === undefined ? path.slice(0, -own.length) + name : name;
}

function dataStatus(run: Run, { path, versions }: ZnodeLife): Pick<StageZnode, 'status' | 'hasData'> {
  const data = trackOf(versions, (version) => version.data);
  if (versions.every((version) => version.data === ''))
    return { status: trackOf(versions, (): Status => ({ text: 'exists', tone: 'done' })) };
  const followers = membersOf(run).filter(({ machine }) => machine === 'follower');
  const beliefs = followers
    .map((member) => copyOf(run, member))
    .flatMap((copy) => (copy.path === path ? [copy.belief] : []));
  const status = derived([data, ...beliefs], (now): Status | undefined => {
    const text = valueAt(data, now);
    const isClashing = beliefs.some((belief) => valueAt(belief, now)?.tone === 'harm');
    return text === undefined ? undefined : { text, tone: isClashing ? 'harm' : 'done' };
  });
  return { status, hasData: true };
}

/** @param turn absent for a znode that isn't in a line. */
function ownerStatus(run: Run, life: ZnodeLife, turn: Track<Turn> | undefined, isOfCard: boolean): Track<Status> {
  const whose = life.owner ? `${run.nameOf(life.owner)}’s` : 'ephemeral';
  const short = whose.slice(0, 14);
  const left = isOfCard ? leftAt(run, life) : undefined;
  // The run of a reader's code may be cut before a dead owner's session expires.
  const staysForever = !life.to && !run.trace.header.program;
  const changes = trackOf(left ? [life.from, left] : [life.from], (at) => at.seq);
  return derived([changes, turn ?? []], (now): Status | undefined => {
    if (hasHappened(life.to, now)) return undefined;
    const place = turn && valueAt(turn, now);
    if (hasHappened(left, now))
      return {
        text: `${whose}, left behind`,
        short: 'left behind',
        tone: place === 'first' && staysForever ? toneOfKind(run, 'never') : 'waits',
        ...(place === 'first' && staysForever && { isBlocking: true }),
      };
    if (!turn) return { text: whose, tone: 'holds' };
    if (place === 'waits') return { text: whose, tone: 'waits' };
    return { text: `${whose}, and ${place}`, short, tone: 'holds' };
  });
}

/** @returns when its owner died or gave it up, if the znode outlasts that for long. */
function leftAt({ trace, endMs }: Run, { path, owner, from, to }: ZnodeLife): Instant | undefined {
  const death = faultRecordsOf(trace).find((record) => record.seq > from.seq && killed(record) === owner);
  const left = placesOf(trace).find((place) => place.path === path)?.left ?? death;
  return left && left.seq > from.seq && (to?.atMs ?? endMs) - left.atMs >= noticeableMs ? left : undefined;
}
