import { formatDuration } from '../../../../text/duration.ts';
import type { Box } from '../../../shapes/shape.ts';
import { drawCaption, isTall } from '../draw-caption.ts';
import { polar, seconds } from '../pen.ts';
import { hasTimers } from '../plan-across.ts';
import { windowRoom } from '../rooms.ts';
import { boxesOfKind, centreOf, frameOf, type Scene } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import type { Instant } from '../../track.ts';
import type { PartKind } from './kind.ts';
import { elapsedMs } from './stopwatch-rows.ts';
import { drawTimers } from './stopwatch-timers.ts';

export const stopwatchPart: PartKind<PartOf<'stopwatch'>> = {
  draw: drawStopwatch,
  describe: (part, now) =>
    `the call has taken ${formatDuration(elapsedMs(part, now))}, ${stopwatchWords(part, now)[0]}`,
  room: () => ({ weight: 4 }),
};

function drawStopwatch(scene: Scene, part: PartOf<'stopwatch'>, room: Box): void {
  const { stage, plan } = scene;
  drawFace(scene, part, room);
  if (!plan.isAcross || !hasTimers(stage)) return;
  const card = boxesOfKind(stage, 'card').find(({ parts }) => parts.includes(part))!;
  drawTimers(scene, part, windowRoom(scene, frameOf(scene, card.id)));
}

/** A call's time is blue up to its deadline, and then takes the part's tone. */
function drawFace(scene: Scene, part: PartOf<'stopwatch'>, room: Box): void {
  const { pen, now, plan } = scene;
  const [ms, turnMs] = [elapsedMs(part, now), Math.max(10_000, part.deadlineMs * 1.25)];
  const [isLate, isLarge] = [Math.round(ms) > part.deadlineMs, isTall(room)];
  const [look, size] = [`strong ${isLate ? part.tone : 'ink'}`, plan.isTight || !isLarge ? 17 : 26];
  const side = isLarge ? 0 : Math.min(room.height, room.width / 3);
  const beside = { ...room, x: room.x + side, width: room.width - side };
  const rest =
    room.height < 32 ? beside : drawCaption(scene, beside, [...stopwatchWords(part, now), ''], isLate ? look : '');
  pen.text(look, [centreOf(rest)[0], rest.y + rest.height - size / 2], seconds(ms), size);

  const face = isLarge ? { ...rest, height: rest.height - size - 4 } : { ...room, width: side };
  const [centre, radius] = [centreOf(face), Math.min(face.width, face.height) * 0.46];
  pen.dot('paper', centre, radius);
  if (isLate) pen.arc(`pale ${part.tone}`, centre, radius, ms / turnMs, true);
  pen.arc(ms > 0 ? 'pale calls' : 'band calls', centre, radius, part.deadlineMs / turnMs, true);
  pen.arc('fill calls', centre, radius, Math.min(ms, part.deadlineMs) / turnMs, true);
  for (let tick = 0; tick < 10; tick++)
    pen.line('line thinly', polar(centre, radius * 0.88, tick / 10), polar(centre, radius, tick / 10));
  pen.line('line round ink', centre, polar(centre, radius * 0.94, ms / turnMs));
  pen.dot('solid ink', centre, radius / 14);
}

function stopwatchWords(part: PartOf<'stopwatch'>, now: Instant): string[] {
  const isLate = Math.round(elapsedMs(part, now)) > part.deadlineMs;
  return isLate
    ? ['deadline missed', 'overdue']
    : [`deadline: ${seconds(part.deadlineMs)}`, `of ${seconds(part.deadlineMs)}`];
}
