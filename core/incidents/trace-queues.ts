/** Combines what several clients, and the observer of a recording, knew of their queues. */
import { byTime, replacementsIn } from '../analysis/facts/gate/account.ts';
import { contendersOf, turnsOf, type ZnodePeriod } from '../analysis/facts/recording/lock.ts';
import { groupBy } from '../collections/group-by.ts';
import type { RecordOf } from '../trace/record.ts';
import { baseName } from '../zk/paths.ts';
import type { CertaintyLog } from './aftermath.ts';
import { type End, type Ephemeral, type EphemeralQueue, isLoss, newEphemeral } from './ephemeral.ts';
import { queuePosition } from './znode-paths.ts';

export interface ClientTrace extends CertaintyLog {
  sureUntilMs: Map<string, number>;
  openEnded: Map<string, 'unrecorded' | 'died'>;
  sessions: Set<string>;
  ephemerals: Ephemeral[];
  /** The znodes of clients without a trace, which an observer saw. */
  unrecorded: Ephemeral[];
  /** The znodes whose end is settled, because the server confirmed their release or an observer saw them go. */
  confirmed: Set<Ephemeral>;
  /** By path, when it was notified that another client's znode was deleted. */
  gone: Map<string, number>;
  isObserved: boolean;
  hasGaps: boolean;
}

const parentOf = ({ path }: { path: string }): string => queuePosition(path).parent;
const permitsIn = (queue: readonly { path: string }[]): number =>
  queue.reduce((most, { path }) => Math.max(most, queuePosition(path).leases ?? 1), 1);

/** An observer saw each turn begin and end when it happened, and its client only later, if at all. */
export function addObservations(traces: readonly ClientTrace[], records: readonly RecordOf<'znode'>[]): void {
  const owned = new Map(traces.flatMap((trace) => trace.ephemerals.map((own) => [own.path, { own, trace }] as const)));
  const locks = new Set([...owned.keys()].map((path) => parentOf({ path })));
  for (const [lock, seen] of groupBy(records, parentOf)) {
    if (!locks.has(lock)) continue;
    const creations = new Map(seen.map((record) => [record.seq, record]));
    const znodes = contendersOf(seen, new Map(), { atMs: Infinity, seq: Infinity });
    const turns = new Map(turnsOf(znodes, permitsIn(znodes)).map(({ path, fromMs }) => [path, fromMs]));
    for (const znode of znodes) {
      const { path, fromMs, fromSeq, toSeq } = znode;
      const { owner, zxid } = creations.get(fromSeq)!;
      const known = owned.get(path);
      // A recorded process that never learned of its znode held nothing.
      if (!known && traces.some(({ sessions }) => sessions.has(owner))) continue;
      const { own, trace } = known ?? {
        own: newEphemeral(path, queuePosition(path), owner, zxid, fromMs),
        trace: traces[0]!,
      };
      if (!known) trace.unrecorded.push(own);
      if (!known || own.heldFromMs !== undefined) own.heldFromMs = turns.get(path) ?? own.heldFromMs;
      own.fromMs = fromMs;
      if (toSeq === Infinity) continue;
      const end = endOf(znode, own, trace.sureUntilMs.get(baseName(path)));
      Object.assign(own, { toMs: znode.toMs, end, endKnownBy: undefined });
      trace.confirmed.add(own);
    }
  }
}

function endOf({ why, toMs }: ZnodePeriod, own: Ephemeral, sureUntilMs = -Infinity): End {
  if (why === 'expired') return why;
  if (isLoss(own)) return own.end!;
  if (toMs < sureUntilMs) return 'removed';
  if (own.end === 'released' || own.end === 'closed') return own.end;
  return why === 'released' || why === 'closed' ? why : 'unseen';
}

/** @param isWanted whether to follow the znode at a path. */
export function queuesOfTraces(traces: readonly ClientTrace[], isWanted: (path: string) => boolean): EphemeralQueue[] {
  const goneMs = new Map<string, number>();
  for (const { gone } of traces)
    for (const [path, atMs] of gone) goneMs.set(path, Math.min(atMs, goneMs.get(path) ?? Infinity));
  const sureUntilMs = new Map(traces.flatMap((trace) => [...trace.sureUntilMs]));
  const confirmed = new Set(traces.flatMap((trace) => [...trace.confirmed]));
  const wanted = traces
    .flatMap((trace) => [...trace.ephemerals, ...trace.unrecorded])
    .filter(({ path }) => isWanted(path));
  const missedAt = traces.some(({ hasGaps }) => hasGaps) ? [0] : [];
  // Without an observer, clients that keep no trace may have been there, too.
  const isObserved = traces.every((trace) => trace.isObserved);
  const isWhole = missedAt.length === 0 && isObserved;
  return [...groupBy(wanted, parentOf)].map(([path, all]): EphemeralQueue => {
    const replacedMs = replacementTimes(all, confirmed);
    const ephemerals = all.map((own) => {
      const endMs = Math.min(goneMs.get(own.path) ?? Infinity, replacedMs.get(own) ?? Infinity);
      if (confirmed.has(own)) return own;
      const doubtedMs = sureUntilMs.get(baseName(own.path));
      return { ...withEnd(own, endMs, doubtedMs), provenUntilMs: isObserved ? undefined : doubtedMs };
    });
    ephemerals.sort((a, b) => a.fromMs - b.fromMs);
    return { path, ephemerals, count: ephemerals.length, isWhole, missedAt, recordsHolders: true };
  });
}

const knownEndMs = ({ end, toMs = Infinity }: Ephemeral): number => (end === 'unseen' ? Infinity : toMs);

/** @returns for each holder whose permit had passed to another before it knew, when that was. */
function replacementTimes(all: readonly Ephemeral[], confirmed: ReadonlySet<Ephemeral>): Map<Ephemeral, number> {
  const grants = all
    .flatMap((own) => {
      const { heldFromMs: fromMs, session: who, path: key, kind } = own;
      if (fromMs === undefined || kind === 'entry') return [];
      return byTime({
        own,
        who,
        key,
        fromMs,
        toMs: knownEndMs(own),
        isShared: kind === 'shared',
        isEndUndated: !confirmed.has(own),
      });
    })
    .sort((a, b) => a.fromMs - b.fromMs);
  const replacements = replacementsIn(grants, permitsIn(all), ({ own }) => own.token);
  return new Map([...replacements].map(([{ own }, next]) => [own, next.fromMs]));
}

/**
 * A client learns late that its session has expired, and a killed one never does.
 *
 * @param goneMs the end according to the other clients' traces.
 */
function withEnd(own: Ephemeral, goneMs: number, doubtedMs = Infinity): Ephemeral {
  const isGivenUp = own.end === 'released' || own.end === 'closed';
  // A client that gives up a znode because it is in doubt never hears what had become of it.
  if (goneMs >= (isGivenUp ? doubtedMs : knownEndMs(own))) return own;
  const end = isGivenUp || own.end === 'removed' ? 'removed' : 'expired';
  return { ...own, toMs: goneMs, end, endKnownBy: 'others' };
}
