/** What became of a lock: who held it, and who lost it. */
import type { Ephemeral, EphemeralQueue } from './ephemeral.ts';
import { groupBy } from './group-by.ts';
import { type LockLocation, locationsIn, type Purpose } from './locations.ts';

/** Who held, by the ensemble's word. What clients believed is another matter. */
export interface EphemeralHolding {
  ephemeral: Ephemeral;
  fromMs: number;
  /** Infinity if they still do. */
  toMs: number;
}

/** Somebody's session expired, or another client deleted its znode, while it held. */
export interface LockLoss {
  lost: EphemeralHolding;
  /** Who got it then. */
  successor?: EphemeralHolding;
}

export interface Incident extends LockLocation {
  /** Without those whose turn came when they had already been silent for too long. */
  holdings: EphemeralHolding[];
  /** All that are kept, in order. */
  losses: LockLoss[];
  /** The loss to tell first: the last one that somebody else profited from. */
  lost?: EphemeralHolding;
  successor?: EphemeralHolding;
  /** They were silent when their turn came, and until their sessions expired nobody could have it. */
  absent: EphemeralHolding[];
  /** Their sessions expired or their znodes were deleted, but they may only have waited. */
  doubtful: EphemeralHolding[];
}

/** @returns one for each place, the worst first. */
export function incidentsIn(lines: readonly EphemeralQueue[]): Incident[] {
  return locationsIn(lines)
    .filter(({ queue: line }) => line.ephemerals.length > 0)
    .map(incidentAt)
    .sort((a, b) => weightOf(b) - weightOf(a) || lastMs(b) - lastMs(a));
}

function incidentAt(place: LockLocation): Incident {
  const all = holdingsOf(place.queue).filter((holding, at, every) => !wasSwept(holding, every[at - 1]));
  // A trace records who held the lock.
  const absent = new Set(
    place.queue.recordsHolders ? [] : all.filter((holding, at) => wasAbsent(holding, all[at - 1])),
  );
  const holdings = all.filter((holding) => !absent.has(holding));
  const ended = holdings.filter(({ ephemeral: { end } }) => end === 'expired' || end === 'removed');
  const doubtful = ended.filter(({ ephemeral }) => ephemeral.isDoubtful);
  const heirOf = heirsIn(holdings, place.purpose);
  const losses = ended.flatMap((lost): LockLoss[] => {
    if (lost.ephemeral.isDoubtful) return [];
    const successor = heirOf(lost);
    // An entry that its owner's next session replaces was not lost.
    if (place.purpose === 'list' && successor && lost.ephemeral.removedBy === successor.ephemeral.session) return [];
    return [successor ? { lost, successor } : { lost }];
  });
  const worst = losses.findLast(({ successor }) => successor) ?? losses.at(-1);
  return { ...place, holdings, losses, absent: [...absent], doubtful, ...worst };
}

/** Servers end sessions together, those that expired within one of their ticks. */
const tickMs = 2000;

/**
 * ZooKeeper ends a session when it has heard nothing for the whole session timeout. If the client was next in line for less time than that,
 * it never knew that its turn had come.
 */
function wasAbsent({ ephemeral, fromMs, toMs }: EphemeralHolding, before: EphemeralHolding | undefined): boolean {
  const { end, fromMs: cameMs, timeoutMs } = ephemeral;
  if (end !== 'expired' || fromMs <= cameMs) return false;
  if (timeoutMs !== undefined) return toMs - fromMs < timeoutMs;
  return before?.ephemeral.end === 'expired' && before.toMs === fromMs && toMs - fromMs < tickMs;
}

/** Readers share what they hold: none takes it from another. */
const isReader = ({ ephemeral: { kind } }: EphemeralHolding) => kind === 'shared';

/** Whether somebody deleted the whole queue, one by one: then the second had its turn for a moment only. */
function wasSwept({ ephemeral, fromMs, toMs }: EphemeralHolding, before: EphemeralHolding | undefined): boolean {
  const { removedBy } = ephemeral;
  return (
    removedBy !== undefined &&
    before?.ephemeral.removedBy === removedBy &&
    before.toMs === fromMs &&
    toMs - fromMs < tickMs
  );
}

/** @returns what finds the next holder; on a list, the next entry of the same name. */
function heirsIn(
  holdings: readonly EphemeralHolding[],
  purpose: Purpose,
): (lost: EphemeralHolding) => EphemeralHolding | undefined {
  if (purpose === 'list') {
    const byPath = groupBy(holdings, ({ ephemeral }) => ephemeral.path);
    return (lost) =>
      byPath.get(lost.ephemeral.path)!.find((holding) => holding !== lost && holding.fromMs >= lost.toMs);
  }
  return (lost) => {
    // They are in the order in which they began.
    let [low, high] = [0, holdings.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (holdings[middle]!.fromMs < lost.toMs) low = middle + 1;
      else high = middle;
    }
    const isOther = (holding: EphemeralHolding) => holding !== lost && !(isReader(lost) && isReader(holding));
    while (holdings[low] && !isOther(holdings[low]!)) low++;
    return holdings[low];
  };
}

/** A lost lock matters most, then one that nobody could use, then a lock more than a list. */
function weightOf({ purpose, lost, successor, queue: line, absent, doubtful }: Incident): number {
  const waited = line.ephemerals.length > 1 ? 1 : 0;
  const isStuck = absent.length + doubtful.length > 0;
  return (lost ? 16 : 0) + (purpose === 'list' ? 0 : 8) + (isStuck ? 4 : 0) + (successor ? 2 : 0) + waited;
}

/** @returns when it happened: the loss, or else when somebody last got it; -Infinity if that was before the log. */
export function lastMs({ lost, doubtful, holdings }: Incident): number {
  return (lost ?? doubtful.at(-1))?.toMs ?? holdings.at(-1)?.fromMs ?? -Infinity;
}

/** @returns who held, in order. */
function holdingsOf({ ephemerals, recordsHolders }: EphemeralQueue): EphemeralHolding[] {
  return ephemerals
    .flatMap((ephemeral): EphemeralHolding[] => {
      const { heldFromMs: fromMs, toMs = Infinity } = ephemeral;
      // Not those who were first for a moment, while all znodes of their session were deleted.
      // A trace says that its client held, even if that took less than a millisecond.
      const hasHeld = fromMs !== undefined && (fromMs < toMs || (recordsHolders === true && fromMs === toMs));
      return hasHeld ? [{ ephemeral, fromMs, toMs }] : [];
    })
    .sort((a, b) => a.fromMs - b.fromMs || a.ephemeral.token - b.ephemeral.token);
}
