/** A holder's two threads: a bar for its work, and a cardiogram of its heartbeats. A hang stops one, and a freeze both. */
import type { Box } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { drawMeter, inset, type Scene, stoppedMsOf } from './scene.ts';
import type { PartOf } from './stage.ts';
import { indexAt, valueAt } from './track.ts';

/** How far back the cardiogram reaches. */
const shownMs = 10_000;

export function drawPulse(scene: Scene, part: PartOf<'heartbeats'>, body: Box): void {
  const room = inset(body, 4, Math.max(2, (body.height - 120) / 2));
  const hasLabels = room.height >= 54;
  const gap = room.height > 90 ? 14 : 0;
  const [indent, traceY] = hasLabels ? [36, room.y + 33 + gap] : [0, room.y + 15];
  if (hasLabels) {
    scene.pen.text('', [room.x, room.y + 6], 'work', 13, 'start');
    scene.pen.text('', [room.x, traceY - 9], 'heartbeat', 13, 'start');
  }
  const leftMs = (valueAt(part.work, scene.now)?.deadlineMs ?? Infinity) - scene.now.atMs;
  const limit = Number.isFinite(leftMs) ? `${Math.max(0, Math.ceil(leftMs / 1000))} s` : '';
  scene.pen.text('strong waits', [room.x + room.width, room.y + 6], limit, 13, 'end');
  drawProgress(scene, part, {
    x: room.x + indent,
    y: room.y + 2,
    width: room.width - indent - (limit ? 29 : 0),
    height: 9,
  });
  drawCardiogram(scene, part, { ...room, y: traceY, height: room.y + room.height - traceY });
}

/** In a card without a body, the bar runs along its lower edge, and the cardiogram stands between its name and its lock. */
export function drawLowPulse(scene: Scene, part: PartOf<'heartbeats'>, frame: Box, head: Box): void {
  drawProgress(scene, part, { ...inset(frame, 10, 0), y: frame.y + frame.height - 3, height: 4 });
  if (head.width > 130) drawCardiogram(scene, part, { ...inset(head, 0, 3), x: head.x + 64, width: head.width - 104 });
}

function drawProgress(scene: Scene, { owner, work }: PartOf<'heartbeats'>, bar: Box): void {
  const [job, stoppedMs] = [valueAt(work, scene.now), stoppedMsOf(scene, owner)];
  const share = job ? ((job.hungMs ?? stoppedMs ?? scene.now.atMs) - job.fromMs) / (job.toMs - job.fromMs) : 0;
  drawMeter(scene, job?.hungMs ? 'doubtful' : stoppedMs === undefined ? 'holds' : 'done', bar, share);
}

function drawCardiogram({ pen, now }: Scene, { beats }: PartOf<'heartbeats'>, { x, y, width, height }: Box): void {
  const [level, spread] = [y + height * 0.7, Math.min(4, width / 24)];
  // Beats for several locks may come too close together to draw apart.
  const recent = beats
    .slice(1, indexAt(beats, now) + 1)
    .filter(([atMs], before) => now.atMs - atMs < shownMs && atMs - beats[before]![0] > 900);
  const spikes = recent.flatMap(([atMs]): Point[] => {
    const left = x + (width - 3 * spread) * (1 - (now.atMs - atMs) / shownMs);
    return [level, y + 1, y + height, level].map((spikeY, index) => [left + index * spread, spikeY]);
  });
  pen.line(`line round ${recent.length > 0 ? 'calls' : 'done'}`, [x, level], ...spikes, [x + width, level]);
}
