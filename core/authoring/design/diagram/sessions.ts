/** What lives as long as a ZooKeeper session: locks and ephemeral znodes, and the expiry that ends them. */
import { gateWords } from '../../../analysis/check/gate-story.ts';
import { falsePartsOf } from '../../../analysis/facts/gate/account.ts';
import {
  periodBetween,
  type RecordedPeriod,
  type RecordPlace,
  startOf,
} from '../../../analysis/facts/recording/periods.ts';
import { groupBy } from '../../../collections/group-by.ts';
import { narrator, zookeeperId } from '../../../machines/program/design-protocol.ts';
import { recipeAddress, type SpawnRecipe } from '../../../machines/program/protocol.ts';
import { expiryText, holderWords, standingLegend } from '../../../pictures/sequence/rows/wording.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { ZnodeRecord } from '../../../trace/record.ts';
import { type DiagramDraft, type DraftBar, type DraftRow, landmark, noteAt } from './draft.ts';
import type { FaultDraft } from './faults.ts';
import { type DiagramSource, earliest, pointOf, type RunPoint, searchBy } from './source.ts';

export function readSessions(source: DiagramSource, faults: FaultDraft): DiagramDraft {
  const { records, marks, nameOf } = source;
  const ephemerals = records.filter(
    (record): record is ZnodeRecord => record.kind === 'znode' && record.owner !== '0x0',
  );
  const deleted = ephemerals.filter(({ change }) => change === 'deleted');
  const deletedWith = groupBy(deleted, ({ owner }) => owner);
  const deletions = searchBy(deleted, ({ path }) => path);
  const owners = announcers(source, 'session', 'connected', 'sessionId');
  const bars = lockBars(source, faults, deletions.after);
  const heldAt = new Map(bars.map(({ znode, held }) => [znode, held]));
  const rows = records.flatMap((record) => {
    if (record.kind !== 'session' || record.change !== 'expired') return [];
    const who = owners.get(record.session) ?? narrator;
    if (who === narrator) return [];
    const paths = (deletedWith.get(record.session) ?? [])
      .filter(({ atMs }) => atMs >= record.atMs)
      .map(({ path }) => path);
    const held = paths.map((path) => heldAt.get(path)).find(Boolean);
    return landmark(
      noteAt(pointOf(record), 'wait', expiryText(`${nameOf(who)}’s session`, { held, znode: paths.join(', ') })),
    );
  });
  const ownPaths = new Set(marks('zk').flatMap(({ isEphemeral, path }) => (isEphemeral ? path : [])));
  const znodes = ephemerals
    .filter(({ change, path }) => change === 'created' && ownPaths.has(path))
    .map((from): DraftBar => ({
      column: zookeeperId,
      look: 'keeps',
      label: from.path.split('/').at(-1),
      from,
      to: deletions.after(from.path, from.seq),
    }));
  const locks = bars.map(({ held, znode: _, ...bar }) => ({
    ...bar,
    legend: standingLegend(holderWords(held))[bar.look],
  }));
  return {
    rows: [...rows, ...unseenExpiries(source), ...newSessions(source), ...doubtNotes(source, bars)],
    bars: [...znodes, ...locks],
  };
}

/** On a real server, only its client finds out that a session without a znode has ended. */
function unseenExpiries({ records, steps, real }: DiagramSource): DraftRow[] {
  if (!real) return [];
  const seen = new Set<unknown>(
    records.flatMap((record) => (record.kind === 'session' && record.change === 'expired' ? record.session : [])),
  );
  const sessions = new Map<string, unknown>();
  return steps('session').flatMap((step) =>
    step.effects.flatMap(({ type, sessionId, by }) => {
      if (type === 'connected') sessions.set(step.actor, sessionId);
      if (type !== 'expired' || seen.has(sessions.get(step.actor))) return [];
      const text = by === 'clock' ? 'Counts its session as expired' : 'Learns that its session has expired';
      return landmark(noteAt(pointOf(step), 'wait', text));
    }),
  );
}

/** Without it, nothing explains why a request succeeds after `SessionExpired`. One that no request uses is left out. */
function newSessions({ steps, marks }: DiagramSource): DraftRow[] {
  const lastUses = new Map(marks('zk').map(({ who, seq }) => [who, seq]));
  const expired = new Set<string>();
  return steps('session').flatMap((step) =>
    step.effects.flatMap(({ type }) => {
      if (type === 'expired') expired.add(step.actor);
      if (type !== 'connected' || !expired.delete(step.actor)) return [];
      const isUsed = (lastUses.get(participantOf(step.actor)) ?? 0) > step.seq;
      return isUsed ? noteAt(pointOf(step), 'plain', 'Opens a new session') : [];
    }),
  );
}

/** No arrow begins or ends a doubt. One that follows a false belief adds nothing to the story. */
function doubtNotes({ records }: DiagramSource, locks: readonly LockBar[]): DraftRow[] {
  const awakenings = new Set(locks.flatMap(({ look, to }) => (look === 'mistaken' && to ? to.seq : [])));
  return locks.flatMap(({ column: who, look, from, to, held }) => {
    if (look !== 'doubts' || awakenings.has(from.seq)) return [];
    const step = to && records[to.seq];
    const doubtEndings: Record<string, string> = {
      held: 'Reconnects in time',
      lost: `Counts ${held.replace(/^a /, 'its ')} as lost`,
    };
    const ending = step?.kind === 'step' && step.effects.map(({ type }) => doubtEndings[type]).find(Boolean);
    const first = noteAt({ ...from, who }, 'wait', 'Disconnected');
    return ending ? [first, noteAt(pointOf(step), 'plain', ending)] : [first];
  });
}

/** @returns by a field of an effect, the participant whose machine emitted it. */
function announcers(
  { steps }: DiagramSource,
  machine: string,
  type: string,
  field: string,
): Map<string | undefined, string> {
  return new Map(
    steps(machine).flatMap(({ actor, effects }) =>
      effects
        .filter((effect) => effect.type === type)
        .map((effect) => [textOf(effect, field), participantOf(actor)] as const),
    ),
  );
}

type LockBar = DraftBar & {
  look: keyof ReturnType<typeof standingLegend>;
  /** `the lock`, or `a permit`. */
  held: string;
  /** Of a holder. */
  znode: string | undefined;
};

/** By a lock's effect. Null ends the bar. */
const standings: Readonly<Record<string, LockBar['look'] | null>> = {
  queued: 'waits',
  held: 'holds',
  doubted: 'doubts',
  lost: null,
  released: null,
  failed: null,
};

interface LockChange extends RecordPlace {
  actor: string;
  look: LockBar['look'] | null | undefined;
  path: string | undefined;
  permits: number | undefined;
}

/** A holder that wakes up from a long freeze doubts from its first turn on, which comes before its machine's step. */
function lockChanges({ effects: codeEffects, steps }: DiagramSource): LockChange[] {
  // The next call may reuse a machine's address for another lock.
  const spawns = searchBy(
    (codeEffects('spawn') as RunPoint[]).filter((spawn): spawn is RunPoint & SpawnRecipe => 'slot' in spawn),
    ({ who, slot }) => recipeAddress(who, 'lock', slot),
  );
  const changes = steps('lock').flatMap(({ actor, atMs, seq, effects, event }) =>
    [...(event.type === 'release' ? [{ type: 'released' }] : []), ...effects]
      .filter(({ type }) => type in standings)
      .map((effect) => ({
        actor,
        atMs,
        seq,
        look: standings[effect.type],
        path: textOf(effect, 'path'),
        permits: numberOf(spawns.before(actor, seq)?.input, 'permits'),
      })),
  );
  const byLock = searchBy(changes, ({ actor }) => actor);
  const awakenings = searchBy(
    steps('code').filter(({ event }) => event['isOverdue'] === true),
    ({ actor }) => participantOf(actor),
  );
  return changes.flatMap((change): LockChange[] => {
    const before = byLock.before(change.actor, change.seq - 1);
    const woke = before?.look === 'holds' && awakenings.after(participantOf(change.actor), before.seq);
    if (!woke || woke.seq > change.seq) return [change];
    const doubt = { ...change, look: 'doubts' as const, atMs: woke.atMs, seq: woke.seq };
    return change.look === 'doubts' ? [doubt] : [doubt, change];
  });
}

function lockBars(
  source: DiagramSource,
  { crashAfter }: FaultDraft,
  deletionAfter: (path: string, seq: number) => ZnodeRecord | undefined,
): LockBar[] {
  const changes = lockChanges(source);
  const byLock = searchBy(changes, ({ actor }) => actor);
  const requests = searchBy(
    source.marks('zk').filter(({ step }) => step === 'request'),
    ({ who }) => who,
  );
  return changes.flatMap((from): LockBar[] => {
    const { actor, seq, look, path, permits } = from;
    if (!look) return [];
    const column = participantOf(actor);
    const bar = { column, held: gateWords((permits ?? 1) > 1 ? 'semaphore' : 'lock').it, znode: path };
    const to = byLock.after(actor, seq);
    // The replies between a request and its place in the queue have no rows.
    const request = look === 'waits' && byLock.before(actor, seq - 1)?.look !== 'waits' && requests.before(column, seq);
    if (request) return [{ ...bar, look, from: request, to, snaps: ['ahead', 'back'] }];
    const loss = path === undefined ? undefined : deletionAfter(path, 0);
    const wrong = loss && falsePartOf(column, loss, from, earliest([to, crashAfter(column, seq)]));
    if (!wrong) return [{ ...bar, look, from, to, snaps: ['back', look === 'holds' ? 'ahead' : 'back'] }];
    return [
      { ...bar, look, from, to: loss },
      { ...bar, look: 'mistaken', from: startOf(wrong), to, snaps: ['back', 'ahead'] },
    ];
  });
}

const never: RecordPlace = { atMs: Infinity, seq: Infinity };

/** @param loss the deletion of the znode on which the belief rests. */
function falsePartOf(who: string, loss: ZnodeRecord, from: RecordPlace, to = never): RecordedPeriod | undefined {
  const own = { who, key: loss.path };
  const grant = { ...own, ...periodBetween({ atMs: 0, seq: 0 }, loss) };
  return falsePartsOf([{ ...own, ...periodBetween(from, to) }], [grant])[0];
}
