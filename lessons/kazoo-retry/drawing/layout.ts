import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { phoneWidth } from '../../../core/pictures/stage/paint/phone.ts';
import {
  baseline,
  frameOf,
  inset,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { StageWorkerPool } from './data.ts';

type Part = keyof StageWorkerPool['boxes'];

/** The left and right edge of each box, as shares of the stage's width. */
const columns: Record<'wide' | 'narrow', Record<Part, [number, number]>> = {
  wide: { workers: [0, 0.56], zookeeper: [0.63, 0.81], customers: [0.855, 1] },
  narrow: { workers: [0, 0.5], zookeeper: [0.535, 0.775], customers: [0.795, 1] },
};

export function framesOf({ boxes }: StageWorkerPool, room: Box): Map<string, Box> {
  const edges = columns[room.width < phoneWidth ? 'narrow' : 'wide'];
  return new Map(
    (Object.keys(edges) as Part[]).map((part) => {
      const [left, right] = edges[part];
      return [boxes[part], { ...room, x: room.x + left * room.width, width: (right - left) * room.width }];
    }),
  );
}

/** A box: a heading and a line under it, the marks, and a foot. */
export interface Panel {
  frame: Box;
  body: Box;
  headingY: number;
  subheadingY: number;
  /** The middles of the foot's lines. The workers' box has only the second. */
  footY: [number, number];
  isSmall: boolean;
}

export function panelOf(scene: Scene, pool: StageWorkerPool, part: Part): Panel {
  const frame = frameOf(scene, pool.boxes[part]);
  const isSmall = scene.plan.isTight || frame.height < 260;
  const pad = isSmall ? 5 : 11;
  const line = isSmall ? 15 : 20;
  const inner = inset(frame, pad);
  const top = (part === 'customers' ? 1 : 2) * line + 3;
  const foot = (part === 'workers' ? 1 : 2) * line + 3;
  const bottom = inner.y + inner.height;
  return {
    frame,
    body: { ...inner, y: inner.y + top, height: Math.max(0, inner.height - top - foot) },
    headingY: inner.y + line / 2,
    subheadingY: inner.y + 1.5 * line,
    footY: [bottom - 1.5 * line, bottom - line / 2],
    isSmall,
  };
}

/** Writes the first text that fits, in the middle of a box. @param size unless the box is small. */
export function writeAcross(scene: Scene, panel: Panel, y: number, look: string, texts: string[], size = 15): void {
  const own = panel.isSmall ? 13 : size;
  const lettering = { look, size: own, width: panel.frame.width - 4 };
  writeFitting(scene, texts, [middleOf(panel.frame), baseline(y, own), 'middle'], lettering);
}

export function rowHeight({ body }: Panel, { workers }: StageWorkerPool): number {
  return Math.min(body.height / workers.length, 48);
}

export function rowY(panel: Panel, pool: StageWorkerPool, index: number): number {
  return panel.body.y + (index + 0.5) * rowHeight(panel, pool);
}

/** The queue has room for this many reads before they get thinner, so that runs can be compared by eye. */
const queuePlaces = 34;

/** The queue grows upwards from the server. */
export function slotOf({ body }: Panel, place: number, length: number): Box {
  const height = body.height / Math.max(queuePlaces, length);
  return { ...body, y: body.y + body.height - (place + 1) * height, height: height * 0.75 };
}

const seatRows = 8;

export function seatRadius({ body }: Panel): number {
  return Math.min(body.width / 2, body.height / seatRows) * 0.4;
}

/** Customers fill two columns, from the top. */
export function seatOf({ body }: Panel, index: number): Point {
  const row = Math.floor(index / 2) % seatRows;
  return [body.x + ((index % 2) + 0.5) * (body.width / 2), body.y + ((row + 0.5) * body.height) / seatRows];
}
