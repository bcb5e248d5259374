/** Who waits for the answers: one user's page, and a mark for every question. */
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { gridOf } from '../../../core/pictures/stage/paint/dot-grids.ts';
import { wasteTone } from '../../../core/pictures/stage/paint/parts/work.ts';
import { polar } from '../../../core/pictures/stage/paint/pen.ts';
import {
  baseline,
  centreOf,
  clamp,
  frameOf,
  inset,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import { valueAt } from '../../../core/pictures/stage/track.ts';
import { counted } from '../../../core/text/count.ts';
import { hasCrowd, madeBy, outcomeAt, pageAt, type StageCascade } from './data.ts';
import { pageWords } from './words.ts';

/** A page that has loaded for this long has failed its user. */
const patienceMs = 5000;

export function drawUsers(scene: Scene, cascade: StageCascade): void {
  const frame = frameOf(scene, cascade.callers);
  const isFlat = frame.width > 2 * frame.height;
  const page = isFlat ? { ...frame, width: frame.width * 0.38 } : { ...frame, height: frame.height * 0.5 };
  const rest = isFlat
    ? { ...frame, x: frame.x + page.width + 12, width: frame.width - page.width - 14 }
    : { ...frame, y: frame.y + page.height + 4, height: frame.height - page.height - 4 };
  drawPage(scene, cascade, inset(page, 2));
  (hasCrowd(cascade) ? drawQuestions : drawMostCalls)(scene, cascade, rest);
}

function toneOfWait(scene: Scene, waitedMs: number): string {
  return waitedMs >= patienceMs && wasteTone(scene) === 'harm' ? 'harm' : 'waits';
}

/** A chat: the question's bubble, and under it an answer, a spinner or an error. */
function drawPage(scene: Scene, cascade: StageCascade, frame: Box): void {
  const { pen, now } = scene;
  const page = pageAt(cascade, now);
  const body = inset(frame, clamp(frame.height / 12, 5, 14));
  const bubble = body.height * 0.13;
  pen.rect('grip', frame, 12);
  if (!page) return;
  const { outcome, waitedMs } = page;
  const tone = { answered: 'holds', waiting: toneOfWait(scene, waitedMs), failed: 'harm', timedOut: wasteTone(scene) }[
    outcome
  ];
  const size = body.width > 130 ? 18 : body.width > 100 ? 16 : 13;
  const reply = { ...body, y: body.y + bubble + 4, height: body.height - bubble - size - 8 };
  const centre = centreOf(reply);
  const radius = clamp(reply.height * 0.36, 2, 30);
  pen.rect(`band ${tone}`, inset(frame, 1), 11);
  pen.rect('pale', { ...body, x: body.x + body.width * 0.4, width: body.width * 0.6, height: bubble }, bubble / 2);
  if (outcome === 'answered') drawAnswer(scene, reply);
  else if (outcome === 'waiting') drawSpinner(scene, tone, centre, radius);
  else pen.diamond(`fill ${tone}`, centre, radius * 0.8);
  const y = baseline(body.y + body.height - size / 2, size);
  const lettering = { look: `strong ${tone}`, size, width: frame.width - 14 };
  writeFitting(scene, pageWords(cascade, page), [middleOf(frame), y, 'middle'], lettering);
}

function drawAnswer({ pen }: Scene, room: Box): void {
  const pitch = Math.min(room.height / 3, 22);
  const top = room.y + (room.height - 2.5 * pitch) / 2;
  for (const [line, share] of [0.9, 0.8, 0.5].entries())
    pen.rect('fill holds', { ...room, y: top + line * pitch, width: room.width * share, height: pitch / 2 }, pitch / 4);
}

/** It turns once in a second on screen. */
function drawSpinner({ pen, now, stage }: Scene, tone: string, centre: Point, radius: number): void {
  const dots = 8;
  const lead = Math.floor((now.atMs * dots) / (1000 * Math.max(1, stage.clock?.speed ?? 1)));
  for (let dot = 0; dot < dots; dot++)
    pen.dot(`fill ${tone}`, polar(centre, radius, (lead - dot) / dots), radius * (0.3 - 0.025 * dot));
}

function drawQuestions(scene: Scene, { questions }: StageCascade, room: Box): void {
  const { pen, now } = scene;
  const asked = questions.slice(0, madeBy(questions, now.atMs));
  const waiting = asked.filter((question) => outcomeAt(question, now) === 'waiting');
  const failed = asked.filter((question) => outcomeAt(question, now) === 'failed');
  const size = room.width > 150 ? 18 : 14;
  const isOneLine = room.width > 200;
  const head = size + (isOneLine ? 8 : 22);
  const { radius, spot } = gridOf({ ...room, y: room.y + head, height: room.height - head }, questions.length);
  const waitedMs = now.atMs - (waiting[0]?.fromMs ?? now.atMs);
  const y = room.y + size / 2 + 3;
  const look = `strong ${waitedMs > 1000 ? toneOfWait(scene, waitedMs) : ''}`;
  const words = [`${waiting.length} waiting`];
  writeFitting(scene, words, [room.x + 2, baseline(y, size)], { look, size, width: room.width - (isOneLine ? 72 : 2) });
  const errorsAt: Point = isOneLine ? [room.x + room.width, y + 1] : [room.x + 2, y + size / 2 + 9];
  if (failed.length > 0)
    pen.text('strong harm', errorsAt, counted(failed.length, 'errors'), 13, isOneLine ? 'end' : 'start');
  for (const [index, question] of asked.entries()) {
    const outcome = outcomeAt(question, now);
    if (outcome === 'failed') pen.diamond('fill harm', spot(index), radius * 0.9);
    else
      pen.dot(
        outcome === 'answered' ? 'fill holds' : 'fill waits',
        spot(index),
        outcome === 'answered' ? radius * 0.7 : radius,
      );
  }
}

function drawMostCalls({ pen, now }: Scene, { mostCalls }: StageCascade, room: Box): void {
  const [x, y] = centreOf(room);
  const size = clamp(Math.round(room.width / 5), 17, 36);
  pen.text('strong calls', [x, y - 9], counted(valueAt(mostCalls, now) ?? 0, 'calls'), size);
  pen.text('', [x, y + size / 2 + 1], 'per question');
}
