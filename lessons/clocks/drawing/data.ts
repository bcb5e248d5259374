/**
 * Two replicas of a parcel's address, each with its clock and the writes that it got, above the street to which the parcel goes.
 *
 *      Ana ┄┄┄┄┄┄ phones ┄┄┄┄┄┄▶ Bo
 *       │                        │
 *      East ◀────── copies ────▶ West
 *       │
 *   warehouse ── van ──▶ right house, wrong house
 *
 * What never happens has the time `never`.
 */
export interface StageReplicas {
  sites: [Site, Site];
  messages: ReplicaTraffic[];
  /** How long a message takes between them, on top of the network's delay. */
  lagMs: number;
  /** When the link is down. */
  cuts: { fromMs: number; toMs: number }[];
  parcel: Parcel;
  /** What orders the writes. */
  order: 'wall' | 'hybrid' | 'vector' | 'version';
}

/** Infinity wouldn't survive JSON. */
export const never = Number.MAX_SAFE_INTEGER;

/** A replica, and the clerk who saves there. */
export interface Site {
  /** Its box. */
  id: string;
  name: string;
  /** How far ahead its clock is. */
  offsetMs: number;
  isPrimary: boolean;
  clerk: Clerk;
  /** In the order in which they got here. */
  slips: Slip[];
  /** What it finds when a write meets what it has. */
  comparisons: WriteComparison[];
}

export interface Clerk {
  id: string;
  name: string;
  address: string;
  entersMs: number;
  refusedMs: number;
  savedMs: number;
  /** When a replica gives up this write for an earlier one. */
  lostMs: number;
}

/** A write at one replica. */
export interface Slip {
  address: string;
  who: string;
  /** `typo`, `correction`. */
  what: string;
  /** Its stamp or its version. */
  mark: string;
  isOwn: boolean;
  isLatest: boolean;
  fromMs: number;
  /** When the replica drops or replaces it. */
  goneMs: number;
}

export interface WriteComparison {
  atMs: number;
  /** From the longest wording to the shortest. */
  texts: string[];
  tone: 'holds' | 'waits' | 'harm';
}

export interface ReplicaTraffic {
  /** The index of the site that sends it. */
  from: number;
  texts: string[];
  isRefusal: boolean;
  sentMs: number;
  /** When it starts to move: it waits while the link is down. */
  leavesMs: number;
  arrivesMs: number;
}

export interface Parcel {
  id: string;
  /** The address that was saved last, and the other one. */
  houses: [right: string, wrong: string];
  /** The index of the house to which it goes. */
  house: number;
  heldMs: number;
  leavesMs: number;
  arrivesMs: number;
}

export function clockError({ offsetMs }: Site): string {
  if (offsetMs === 0) return 'on time';
  return `${Math.round(Math.abs(offsetMs) / 10) / 100} s ${offsetMs < 0 ? 'slow' : 'fast'}`;
}

export function comparisonAt({ comparisons }: Site, atMs: number): WriteComparison | undefined {
  return comparisons.findLast((comparison) => comparison.atMs <= atMs);
}

export function parcelFate(
  { house, heldMs, leavesMs, arrivesMs }: Parcel,
  atMs: number,
): 'packing' | 'held' | 'driving' | 'right' | 'wrong' {
  if (atMs >= heldMs) return 'held';
  if (atMs < leavesMs) return 'packing';
  if (atMs < arrivesMs) return 'driving';
  return house === 0 ? 'right' : 'wrong';
}
