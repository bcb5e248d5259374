/** Timeouts and backoffs, as dials that drain: blue while a call is out, and amber during a sleep. */

import { formatDuration } from '../../../../text/duration.ts';
import type { Tone } from '../../../timeline/timeline.ts';
import type { Box } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { winding } from '../dot-grids.ts';
import { drawCaption, isTall } from '../draw-caption.ts';
import { seconds } from '../pen.ts';
import { baseline, clamp, inset, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, StageTry, Timed } from '../../stage.ts';
import { indexAt, type Instant, type Track, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

const tones: Record<StageTry['phase'], Tone> = {
  idle: 'done',
  calling: 'calls',
  sleeping: 'waits',
  answered: 'holds',
  failed: 'done',
  timedOut: 'doubtful',
};

export const retriesPart: PartKind<PartOf<'retries'>> = {
  draw: drawRetries,
  describe: (part, now) => retriesWords(part, now)[0],
  room: () => ({ weight: 4 }),
};

export const triesPart: PartKind<PartOf<'tries'>> = {
  draw: drawTries,
  describe: (part, now) => tryWords(part, now)[0],
  room: () => ({ weight: 4 }),
};

/** All of it is left of a wait without a known end. */
export function shareLeft({ dueMs, forMs }: Timed, { atMs }: Instant): number {
  return dueMs === undefined || !forMs ? 1 : clamp((dueMs - atMs) / forMs, 0, 1);
}

export function tryAt(tries: Track<StageTry>, now: Instant): StageTry & { ageMs: number } {
  const entry = tries[indexAt(tries, now)];
  return entry ? { ageMs: now.atMs - entry[0], ...entry[2] } : { ageMs: now.atMs, phase: 'idle' };
}

function drawTries(scene: Scene, part: PartOf<'tries'>, room: Box): void {
  const { pen, now, plan } = scene;
  const current = tryAt(part.tries, now);
  const { phase, dueMs, ageMs } = current;
  const [tone, words, isLarge] = [tones[phase], tryWords(part, now), isTall(room)];
  const rest = isLarge ? inset(room, 0, 14) : { ...room, width: room.height };
  const centre: Point = [middleOf(rest), rest.y + rest.height / 2];
  const radius = clamp(Math.min(rest.width, rest.height) / 2 - 4, 4, plan.isTight ? 38 : 54);
  const isWaiting = phase === 'calling' || phase === 'sleeping';
  const ms = dueMs === undefined ? ageMs : dueMs - now.atMs;
  const time = isWaiting ? (ms < 60_000 ? seconds(ms) : formatDuration(ms)) : '';
  const label = dueMs === undefined ? 'so far' : phase === 'calling' ? 'to timeout' : 'to retry';
  pen.dial(tone, centre, radius, phase === 'idle' ? 0 : shareLeft(current, now), isLarge ? time : '', time && label);
  if (phase === 'idle') pen.dot('fill calls', centre, Math.min(plan.dotRadius, radius / 3));
  else pen.ripple(tone, centre, radius, ageMs);
  if (phase === 'answered') pen.tick(`line round holds ${isLarge ? 'heavy' : ''}`, centre, radius * 0.34);
  if (phase === 'failed') pen.diamond('fill harm', centre, radius * 0.26);
  if (phase === 'timedOut') pen.text('strong doubtful', centre, '?', Math.max(13, Math.round(radius * 0.8)));
  if (isLarge) return void drawCaption(scene, room, words, 'strong ink');
  const texts = [[words[0], time && `${time} ${label}`].filter(Boolean).join(', '), ...words];
  const lettering = { look: tone, size: 13, width: room.width - rest.width - 4 };
  writeFitting(scene, texts, [room.x + rest.width + 4, baseline(centre[1], 13)], lettering);
}

const mostDots = 60;

function drawRetries(scene: Scene, part: PartOf<'retries'>, room: Box): void {
  const [calling = 0, sleeping = 0] = [part.calling, part.sleeping].map((track) => valueAt(track, scene.now));
  const rest = room.height < 30 ? room : drawCaption(scene, room, retriesWords(part, scene.now));
  const { pitch, spot } = winding(rest, mostDots, 20);
  const scale = Math.min(1, mostDots / (calling + sleeping));
  for (let index = 0; index < mostDots; index++) {
    const tone = index < calling * scale ? 'calls' : index < calling + sleeping ? 'waits' : undefined;
    scene.pen.dot(
      tone ? `${pitch < 10 ? 'fill' : 'ground'} ${tone}` : 'trough',
      spot(index),
      pitch * (tone ? 0.38 : 0.15),
    );
  }
}

function tryWords({ limit, tries }: PartOf<'tries'>, now: Instant): string[] {
  const { phase, attempt } = valueAt(tries, now) ?? {};
  if (phase === 'idle' || limit === 1 || !attempt) return [];
  const which = `try ${attempt}${limit ? ` of ${limit}` : ''}`;
  return phase === 'sleeping' ? [`after ${which}`, `after try ${attempt}`] : [which];
}

function retriesWords({ calling, sleeping }: PartOf<'retries'>, now: Instant): string[] {
  const asleep = `${valueAt(sleeping, now) ?? 0} asleep`;
  return [`${valueAt(calling, now) ?? 0} calling, ${asleep}`, asleep];
}
