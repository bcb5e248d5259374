import type { Track } from '../../../core/pictures/stage/track.ts';

/**
 * Whatever limits a crowd's calls to a service, drawn as a box through which their calls pass. It replaces the stage's other boxes.
 *
 *              lintel: what it counts
 *   crowd ──▶  opening                 ──▶ service
 *              sill: who waits
 *         ╰──  bypass, for a limiter   ──╯
 */
export interface StageDoorway {
  /** Boxes. */
  crowd: string;
  service: string;
  limit: DoorwayLimit;
  /** For each member of the crowd. */
  visitors: Visitor[];
  /** By the record that sends them, the messages that don't simply go from a seat through the opening, or back. */
  detours: Record<number, 'bypass' | 'from-line'>;
}

export type DoorwayLimit =
  | { is: 'none'; usesZooKeeper: boolean }
  /** `period` is `a minute`. */
  | { is: 'quota'; quota: number; period: string; used: Track<number> }
  | { is: 'pace'; intervalMs: number; passedMs: number[] }
  /** Each member has this many permits of its own. */
  | { is: 'local'; permits: number; used: Track<number>[] }
  /** A lock or semaphore in ZooKeeper. Each permit has its holders, in order. */
  | { is: 'shared'; count: number; permits: PermitHolder[][] };

export interface PermitHolder {
  fromMs: number;
  toMs: number;
  diedMs?: number | undefined;
}

export type VisitPhase = 'idle' | 'in-line' | 'calling' | 'retrying' | 'served' | 'answered' | 'failed' | 'dead';

export interface Visitor {
  phase: Track<VisitPhase>;
  /** The time between its first two starts, if it calls on a timer. */
  periodMs?: number | undefined;
}

/** The wall's key in a plan's frames. The boxes that it replaces have the same frame. */
export const doorwayId = 'doorway';

/** Whether callers wait at the limit: always at a pace or a shared limit, and at any other only if it runs out. */
export function hasLine({ limit, visitors }: StageDoorway): boolean {
  if (limit.is === 'pace' || limit.is === 'shared') return true;
  return visitors.some(({ phase }) => phase.some(([, , own]) => own === 'in-line'));
}

/** A limiter is asked once, before the first try. A permit is kept through all tries. */
export function hasBypass({ is }: DoorwayLimit): boolean {
  return is === 'quota' || is === 'pace';
}
