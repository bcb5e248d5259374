import type { Box } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { phoneWidth } from './phone.ts';
import type { Track } from './track.ts';

/**
 * Whatever limits a crowd's calls to a service, drawn as a wall across their wire. It replaces the stage's other boxes.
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

/** Shares of the stage's width. */
const wideShares = { crowd: 0.32, wall: 0.23, service: 0.21 };
const narrowShares = { crowd: 0.34, wall: 0.27, service: 0.24 };

export function doorwayFrames(
  boxes: readonly { id: string }[],
  { crowd, service }: StageDoorway,
  room: Box,
): Map<string, Box> {
  const shares = room.width < phoneWidth ? narrowShares : wideShares;
  const gap = (1 - shares.crowd - shares.wall - shares.service) / 2;
  const column = (from: number, share: number): Box => ({ ...room, x: from * room.width, width: share * room.width });
  const wall = column(shares.crowd + gap, shares.wall);
  return new Map(boxes.map(({ id }) => [id, wall]))
    .set(doorwayId, wall)
    .set(crowd, column(0, shares.crowd))
    .set(service, column(1 - shares.service, shares.service));
}

/** A limiter is asked once, before the first try. A permit is kept through all tries. */
export function hasBypass({ is }: DoorwayLimit): boolean {
  return is === 'quota' || is === 'pace';
}

interface WallParts {
  lintel: Box;
  opening: Box;
  sill: Box;
  /** The two ends of the path under the wall. */
  bypass: [Point, Point];
}

export function wallParts(wall: Box, limit: DoorwayLimit): WallParts {
  const floor = wall.y + wall.height;
  const lintel = { ...wall, height: wall.height * 0.41 };
  const opening = { ...wall, y: wall.y + lintel.height, height: wall.height * 0.18 };
  const underneath = hasBypass(limit) ? Math.max(30, wall.height * 0.13) : 0;
  const sill = { ...wall, y: opening.y + opening.height, height: lintel.height - underneath };
  const level = floor - 8 - underneath / 2;
  return {
    lintel,
    opening,
    sill,
    bypass: [
      [wall.x, level],
      [wall.x + wall.width, level],
    ],
  };
}
