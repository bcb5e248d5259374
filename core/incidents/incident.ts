/** What happened to a lock: who held it, and who lost it. */
import { bisect } from '../collections/bisect.ts';
import { groupBy } from '../collections/group-by.ts';
import { type Ephemeral, type EphemeralQueue, isLoss, type TimeRange } from './ephemeral.ts';
import { type LockLocation, locationsIn, type Purpose } from './locations.ts';

/** A holding according to the ensemble. The client may have believed something else. */
export interface EphemeralHolding {
  ephemeral: Ephemeral;
  fromMs: number;
  /** Infinity if it is still held. */
  toMs: number;
}

/** The holder's session expired, or another client deleted its znode. */
export interface LockLoss {
  lost: EphemeralHolding;
  /** The next holder. */
  successor?: EphemeralHolding;
}

/** A writer held the lock while a reader may have held it too: see `mayBeDowngrade`. */
export interface PossibleOverlap extends TimeRange {
  reader: Ephemeral;
  writer: Ephemeral;
}

/** Its own `lost` and `successor` are those of the loss to report first: the last one with a successor. */
export interface Incident extends LockLocation, Partial<LockLoss> {
  /** Without those in `absent`. */
  holdings: EphemeralHolding[];
  /** In order. */
  losses: LockLoss[];
  /** Clients that were already silent when their turn came. They blocked the lock until their sessions expired. */
  absent: EphemeralHolding[];
  /** Clients that lost their znode, but may only have been waiting. */
  doubtful: EphemeralHolding[];
  /** In order. */
  overlaps: PossibleOverlap[];
}

/** @returns one for each location, the worst first. */
export function incidentsIn(queues: readonly EphemeralQueue[]): Incident[] {
  return locationsIn(queues)
    .filter(({ queue }) => queue.ephemerals.length > 0)
    .map(incidentAt)
    .sort((a, b) => weightOf(b) - weightOf(a) || lastMs(b) - lastMs(a));
}

function incidentAt(location: LockLocation): Incident {
  const all = holdingsOf(location.queue).filter((holding, at, every) => !wasSwept(holding, every[at - 1]));
  // A trace records who held the lock.
  const absent = new Set(
    location.queue.recordsHolders ? [] : all.filter((holding, at) => wasAbsent(holding, all[at - 1])),
  );
  const holdings = all.filter((holding) => !absent.has(holding));
  const ended = holdings.filter(({ ephemeral }) => isLoss(ephemeral));
  const doubtful = ended.filter(({ ephemeral }) => ephemeral.isDoubtful);
  const successorOf = successorFinder(holdings, location.purpose);
  const losses = ended.flatMap((lost): LockLoss[] => {
    if (lost.ephemeral.isDoubtful) return [];
    const successor = successorOf(lost);
    // An entry that its owner's next session replaces was not lost.
    if (location.purpose === 'list' && successor && lost.ephemeral.removedBy === successor.ephemeral.session) return [];
    return [successor ? { lost, successor } : { lost }];
  });
  const overlaps = overlapsIn(location.queue, holdings);
  return { ...location, holdings, losses, absent: [...absent], doubtful, overlaps, ...worstLoss(losses) };
}

function overlapsIn({ ephemerals }: EphemeralQueue, holdings: readonly EphemeralHolding[]): PossibleOverlap[] {
  const readers = ephemerals.filter(({ mayBeDowngrade }) => mayBeDowngrade);
  if (readers.length === 0) return [];
  const writers = holdings.filter((holding) => !isReader(holding));
  const overlaps = readers.flatMap((reader) => {
    const untilMs = reader.heldFromMs ?? reader.toMs ?? Infinity;
    const first = bisect(writers, ({ fromMs }) => fromMs >= reader.fromMs);
    const end = bisect(writers, ({ fromMs }) => fromMs >= untilMs);
    return (
      writers
        .slice(first, end)
        // Its own write lock may have been granted in the same millisecond.
        .filter(({ ephemeral, fromMs }) => ephemeral.session !== reader.session || fromMs > reader.fromMs)
        .map(({ ephemeral: writer, fromMs, toMs }): PossibleOverlap => ({
          reader,
          writer,
          fromMs,
          toMs: Math.min(toMs, untilMs),
        }))
    );
  });
  return overlaps.sort((a, b) => a.fromMs - b.fromMs);
}

export function worstLoss(losses: readonly LockLoss[]): LockLoss | undefined {
  return losses.findLast(({ successor }) => successor) ?? losses.at(-1);
}

/** Servers expire sessions in batches, once per tick. */
export const tickMs = 2000;

/**
 * ZooKeeper ends a session when it has heard nothing for the whole session timeout. If the client was next in line for less time than that,
 * it never knew that its turn had come.
 */
function wasAbsent({ ephemeral, fromMs, toMs }: EphemeralHolding, before: EphemeralHolding | undefined): boolean {
  const { end, fromMs: cameMs, timeoutMs, hasBelieved } = ephemeral;
  if (end === 'expired' && hasBelieved !== undefined) return !hasBelieved;
  if (end !== 'expired' || fromMs <= cameMs) return false;
  if (timeoutMs !== undefined) return toMs - fromMs < timeoutMs;
  return before?.ephemeral.end === 'expired' && before.toMs === fromMs && toMs - fromMs < tickMs;
}

/** Readers share the lock, so one is never the successor of another. */
const isReader = ({ ephemeral: { kind } }: EphemeralHolding) => kind === 'shared';

/** Whether this contender was first only for a moment, while a client deleted the whole queue. */
function wasSwept({ ephemeral, fromMs, toMs }: EphemeralHolding, before: EphemeralHolding | undefined): boolean {
  const isSameRemover = ephemeral.removedBy !== undefined && before?.ephemeral.removedBy === ephemeral.removedBy;
  return isSameRemover && before.toMs === fromMs && toMs - fromMs < tickMs;
}

/** @returns a function that finds the next holder; in a list, the next entry with the same name. */
function successorFinder(holdings: readonly EphemeralHolding[], purpose: Purpose) {
  if (purpose === 'list') {
    const byPath = groupBy(holdings, ({ ephemeral }) => ephemeral.path);
    return (lost: EphemeralHolding) =>
      byPath.get(lost.ephemeral.path)!.find((holding) => holding !== lost && holding.fromMs >= lost.toMs);
  }
  return (lost: EphemeralHolding) => {
    // Holdings are sorted by their start.
    let at = bisect(holdings, ({ fromMs }) => fromMs >= lost.toMs);
    const isOther = (holding: EphemeralHolding) => holding !== lost && !(isReader(lost) && isReader(holding));
    while (holdings[at] && !isOther(holdings[at]!)) at++;
    return holdings[at];
  };
}

/** A lost lock ranks highest. Then locks rank above lists, and a blocked lock above one that worked. */
function weightOf({ purpose, lost, successor, queue, absent, doubtful, overlaps }: Incident): number {
  const waited = queue.ephemerals.length > 1 ? 1 : 0;
  const isSuspect = absent.length + doubtful.length + overlaps.length > 0;
  return (lost ? 16 : 0) + (purpose === 'list' ? 0 : 8) + (isSuspect ? 4 : 0) + (successor ? 2 : 0) + waited;
}

/** @returns the time of the loss or overlap, or else of the last acquisition; -Infinity if that was before the log. */
export function lastMs({ lost, doubtful, overlaps, holdings }: Incident): number {
  return (lost ?? doubtful.at(-1))?.toMs ?? (overlaps.at(-1) ?? holdings.at(-1))?.fromMs ?? -Infinity;
}

function holdingsOf({ ephemerals, recordsHolders }: EphemeralQueue): EphemeralHolding[] {
  return ephemerals
    .flatMap((ephemeral): EphemeralHolding[] => {
      const { heldFromMs: fromMs, toMs = Infinity } = ephemeral;
      // Skips contenders that were first for an instant while their session's znodes were deleted. A trace records its
      // holdings, so there even one under a millisecond counts.
      const hasHeld = fromMs !== undefined && (fromMs < toMs || (recordsHolders === true && fromMs === toMs));
      return hasHeld ? [{ ephemeral, fromMs, toMs }] : [];
    })
    .sort((a, b) => a.fromMs - b.fromMs || a.ephemeral.token - b.ephemeral.token);
}
