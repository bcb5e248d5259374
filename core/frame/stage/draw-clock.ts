import { formatDuration } from '../../text/duration.ts';
import { type Box, px } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { polar, seconds } from './pen.ts';
import { divide } from './plan.ts';
import { centreOf, frameOf, type Scene, writeFitting } from './scene.ts';
import type { PartOf } from './stage.ts';
import { type Instant, valueAt } from './track.ts';

/** One turn of the hand, so that it points at 5 after five seconds. */
const turnMs = 12_000;

/** @returns the numbers beside the face, each with its label: the counters, or else the time. */
export function clockReadings({ offsetMs = 0, counters }: PartOf<'clock'>, now: Instant): [string, string][] {
  if (counters.length > 0) return counters.map(({ label, value }) => [valueAt(value, now) ?? '', label]);
  const ms = now.atMs + offsetMs;
  const error = `${formatDuration(Math.abs(offsetMs))} ${offsetMs < 0 ? 'slow' : 'fast'}`;
  return [[`${ms < 0 ? '−' : ''}${seconds(Math.abs(ms))}`, offsetMs === 0 ? 'on time' : error]];
}

export function drawClock(scene: Scene, part: PartOf<'clock'>, room: Box): void {
  const { offsetMs, counters, phoned } = part;
  const radius =
    offsetMs === undefined ? 0 : Math.min(room.height / 2 - 2, room.width / (counters.length > 0 ? 5.2 : 4.3));
  const [margin, [, y]] = [Math.max(0, room.width - 200) / 6, centreOf(room)];
  if (offsetMs !== undefined) drawFace(scene, [room.x + margin + radius, y], radius, offsetMs);
  const readings = clockReadings(part, scene.now);
  const beside = { ...room, x: room.x + margin + 2 * radius + 4, width: room.width - 2 * (margin + radius) - 4 };
  const size = room.width < 200 || room.height < 60 ? 17 : 32;
  const tone = counters.length > 0 ? 'calls' : offsetMs ? 'waits' : 'ink';
  for (const [index, cell] of divide(beside, Array<number>(readings.length).fill(1), 0).entries()) {
    const [[value, label], [x], { width }] = [readings[index]!, centreOf(cell), cell];
    writeFitting(scene, [value], [x, y + size / 8, 'middle'], { look: `strong ${tone}`, size, width });
    scene.pen.text(tone, [x, y + size / 4 + 10], label, scene.plan.sizes.text);
  }
  if (phoned && scene.now.atMs >= phoned.atMs) drawPhoneCall(scene, frameOf(scene, phoned.by), room.x);
}

/** An amber wedge spans from the hand to the true time. */
function drawFace({ pen, now }: Scene, centre: Point, radius: number, offsetMs: number): void {
  const at = (share: number, ms: number) => polar(centre, radius * share, ms / turnMs);
  const wedge = Array.from({ length: 25 }, (_, index) => at(0.97, now.atMs + (offsetMs * index) / 24));
  pen.layer();
  pen.dot('grip', centre, radius);
  if (offsetMs !== 0) pen.polygon('pale waits', centre, ...wedge);
  for (let ms = 0; ms < turnMs; ms += 1000) pen.line('line thinly ink', at(0.88, ms), at(1, ms));
  if (radius >= 44) for (const second of [0, 3, 6, 9]) pen.text('ink', at(0.72, second * 1000), String(second));
  pen.line('line round medium ink', centre, at(radius >= 44 ? 0.58 : 0.75, now.atMs + offsetMs));
  pen.dot('solid ink', centre, 2 + radius / 20);
}

/** A handset in the caller's heading, with a coiled cord that leads to the next card. */
function drawPhoneCall({ pen, plan }: Scene, caller: Box, toX: number): void {
  const [y, reach] = [caller.y + plan.sizes.head / 2 + 1, plan.sizes.head * 0.28];
  const x = caller.x + caller.width * 0.66;
  const coilAt = (_: unknown, index: number) =>
    polar([x + 12 + ((toX - x - 12) * index) / 96, y], reach / 2, 0.6 + index / 12);
  pen.line('line thinly round doubtful', [x + 3, y + reach], ...Array.from({ length: 97 }, coilAt));
  pen.path(
    'line heavy round doubtful',
    `M${px(x)} ${px(y - reach)}q${px(-reach * 1.3)} ${px(reach)} 0 ${px(2 * reach)}`,
  );
  for (const side of [-1, 1]) pen.dot('fill doubtful', [x + 1, y + side * reach * 0.85], reach / 2);
  if (caller.width > 280) pen.text('strong doubtful', [x - 18, y], 'on the phone', plan.sizes.text, 'end');
}
