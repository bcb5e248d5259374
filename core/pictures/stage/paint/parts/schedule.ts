import type { Box } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { divide } from '../divide.ts';
import { polar, seconds } from '../pen.ts';
import { baseline, type Scene, writeFitting } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { hasHappened, type Instant, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

export const schedulePart: PartKind<PartOf<'schedule'>> = {
  draw: drawSchedule,
  describe: (part, now) => timerWords(part, now)[0],
  room: () => ({ weight: 4 }),
};

/** @returns what a replica's timer has done, and the same in fewer words. */
function timerWords({ fired, lateMs }: PartOf<'schedule'>, now: Instant): string[] {
  if (!fired) return ['no timer'];
  if (!hasHappened(fired, now)) return ['timer is set'];
  if (lateMs === 0) return ['timer fired'];
  return [`fired ${seconds(lateMs)} later`, `${seconds(lateMs)} later`];
}

/** A replica's own alarm clock, beside a segment for each item of its job. */
function drawSchedule(scene: Scene, part: PartOf<'schedule'>, room: Box): void {
  const { pen, now } = scene;
  const hasFired = hasHappened(part.fired, now);
  const radius = Math.min(16, room.height * 0.34);
  const y = room.y + room.height / 2;
  const left = room.x + radius * 2.6 + 8;
  const width = room.x + room.width - left - 2;
  if (part.fired) drawAlarmClock(scene, [room.x + radius * 1.3 + 2, y + 1], radius, hasFired);
  const size = room.height > 44 ? 14 : 13;
  const lettering = { look: hasFired ? 'strong ink' : '', size, width };
  writeFitting(scene, timerWords(part, now), [left, baseline(y - radius * 0.6, size)], lettering);
  const bar = { x: left, y: y + radius * 0.3, width, height: radius * 0.7 };
  const finished = valueAt(part.finished, now) ?? 0;
  for (const [index, segment] of divide(bar, Array<number>(part.items).fill(1), 3).entries())
    pen.rect(index < finished ? 'fill holds' : 'trough', segment, 3);
}

function drawAlarmClock({ pen }: Scene, at: Point, radius: number, hasFired: boolean): void {
  const tone = hasFired ? 'ink' : 'done';
  for (const side of [-1, 1]) {
    pen.dot(`fill ${tone}`, polar(at, radius * 1.1, side * 0.11), radius * 0.4);
    pen.line(`line round ${tone}`, polar(at, radius, side * 0.4), polar(at, radius * 1.3, side * 0.4));
  }
  pen.layer();
  pen.dot(`hollow ${tone}`, at, radius);
  pen.line(`line round ${tone}`, polar(at, radius * 0.7, hasFired ? 0 : 0.85), at, polar(at, radius * 0.45, 0));
}
