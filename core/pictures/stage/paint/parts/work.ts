/** Workers, threads, and the queues that lead to them. A call is a blue dot, and hollow once nobody waits for it. */

import type { Tone } from '../../../timeline/timeline.ts';
import type { Box } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { queueWords } from '../call-words.ts';
import { winding } from '../dot-grids.ts';
import { drawCaption, isTall } from '../draw-caption.ts';
import { mix } from '../pen.ts';
import { boxesOfKind, inset, isAlive, middleOf, type Scene } from '../scene.ts';
import type { PartOf, StageJob, StageQueue } from '../../stage.ts';
import { hasHappened, type Instant, recentChanges, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

/** Beyond this many, a queue's label has to tell its length. */
const mostDots = 180;
/** A service without a limit gets this many places at a time. */
const openPlaces = 20;
const moveMs = 200;
const queueWeight = 3.6;

export const queuePart: PartKind<PartOf<'queue'>> = {
  draw: drawQueue,
  describe: (part, now) => queueWords(part, now, part.label)[0],
  room: () => ({ weight: queueWeight }),
};

export const slotsPart: PartKind<PartOf<'slots'>> = {
  draw: drawSlots,
  describe: describeWorkers,
  room: ({ queue }) => ({ weight: 5 + (queue ? queueWeight : 0), isTall: true }),
};

export const threadsPart: PartKind<PartOf<'threads'>> = {
  draw: drawThreads,
  describe: describeWorkers,
  room: () => ({ weight: 5 }),
};

/** Work that nobody waits for is grey where the judge has found no harm in it. */
export function wasteTone({ stage: { steps } }: Scene): Tone {
  return steps.length === 0 || steps.some(({ isHarm }) => isHarm) ? 'harm' : 'done';
}

/** Calls enter at its tail and slide along it. */
function drawChannel(scene: Scene, queue: StageQueue, room: Box, label = '', tone: Tone = 'calls'): void {
  const { pen, now, plan } = scene;
  const longest = queue.places ?? queue.length.reduce((most, [, , length]) => Math.max(most, length), 1);
  const places = Math.min(mostDots, longest);
  const { pitch, spot } = winding(inset(room, 0, label ? 16 : 0), places, plan.isTight ? 15 : 26);
  const look = pitch >= 21 ? 'channel' : pitch >= 11.5 ? 'channel slim' : 'wire o2';
  pen.text('', [middleOf(room), spot(0)[1] - 19], label);
  pen.layer();
  pen.line(look, spot(0), ...Array.from({ length: places }, (_, index) => spot(index)));
  const [count = 0, dead = 0] = [queue.length, queue.abandoned ?? []].map((track) => valueAt(track, now));
  const moves = recentChanges(queue.length, now, moveMs).map(({ by, ageMs }) => ({
    by,
    left: 1 - pen.tween(ageMs, moveMs),
  }));
  const behind = moves.reduce((sum, { by, left }) => sum + (by === -1 ? left : 0), 0);
  const entering = moves.filter(({ by }) => by === 1);
  const [shown, hollow] = [Math.min(count, places), `hollow ${wasteTone(scene)}`];
  for (let index = 0; index < shown; index++) {
    const place = Math.min(places - 1, index + behind + (places - index) * (entering[shown - 1 - index]?.left ?? 0));
    const at = mix(spot(Math.floor(place)), spot(Math.ceil(place)), place % 1);
    pen.dot(index < Math.floor((dead * shown) / count) ? hollow : `fill ${tone}`, at, Math.min(5.5, pitch * 0.31));
  }
}

function drawQueue(scene: Scene, part: PartOf<'queue'>, room: Box): void {
  drawChannel(scene, part, drawCaption(scene, room, queueWords(part, scene.now, part.label)), '', part.tone);
}

function split(room: Box, share: number): [Box, Box] {
  const width = room.width * share;
  return [
    { ...room, width },
    { ...room, x: room.x + width, width: room.width - width },
  ];
}

/** A job that has ended still anchors its answer, which is on its way. */
function recentJobs({ now }: Scene, jobs: readonly StageJob[]): StageJob[] {
  return jobs.filter(({ from, to }) => hasHappened(from, now) && now.atMs < (to?.atMs ?? Infinity) + 1000);
}

export function drawSlots(scene: Scene, part: PartOf<'slots'>, room: Box, { isColumn = false } = {}): void {
  const { pen, now, plan } = scene;
  const jobs = recentJobs(scene, part.jobs);
  const busiest = jobs.reduce((most, { slot }) => Math.max(most, slot + 1), 1);
  const count = Math.min(mostDots, part.count ?? Math.ceil(busiest / openPlaces) * openPlaces);
  const queue = part.queue?.places ? part.queue : undefined;
  const owner = boxesOfKind(scene.stage, 'panel').find(({ parts }) => parts.includes(part));
  const symptom = plan.isTight ? undefined : valueAt(owner?.status ?? [], now)?.symptom;
  const [left, right] = captionSlots(scene, { ...part, jobs, queue }, room, symptom);
  if (queue) drawChannel(scene, queue, left);
  const widest = count === 1 ? 96 : 44;
  const { pitch, spot } = winding(right, count, isColumn ? Math.min(widest, right.height / count) : widest);
  const [ring, radius] = [pitch * 0.39, Math.min(plan.dotRadius, pitch * 0.19)];
  const distance = ([x, y]: Point) => x + Math.abs(y - right.y - right.height / 2) * 1.1;
  const places = Array.from({ length: count }, (_, index) => spot(index)).sort((a, b) => distance(a) - distance(b));
  const placeOf = (slot: number) => places[slot % count]!;
  pen.layer();
  for (let slot = 0; slot < count; slot++)
    pen.dot(part.count ? 'paper' : 'trough', spot(slot), part.count ? ring : radius * 0.45);
  // Beside a queue, answers start at the door, or they would seem to spill out of it.
  for (const { call, slot } of jobs) if (call && !queue) scene.slots.set(call, placeOf(slot));
  const newest = new Map(jobs.filter((job) => isAlive(job, now)).map((job) => [job.slot % count, job]));
  // Behind a queue, calls are so short that a filled slot would flicker.
  for (const [slot, { abandoned }] of part.count && !queue ? newest : [])
    pen.dot(`pale ${hasHappened(abandoned, now) ? wasteTone(scene) : 'calls'}`, placeOf(slot), ring);
  const trial = scene.stage.flights?.findLast((flight) => flight.kind === 'trial' && hasHappened(flight.from, now));
  const weight = ring > 22 ? 'heavy' : ring > 11 ? 'medium' : '';
  for (const [slot, { call, from, dueMs = Infinity, abandoned }] of newest) {
    const waste = hasHappened(abandoned, now) ? wasteTone(scene) : undefined;
    const [ageMs, place] = [now.atMs - from.atMs, placeOf(slot)];
    const arrived = pen.tween(ageMs, moveMs);
    // A straight path from the door would cross the queue.
    const at = mix(queue ? [place[0] - ring, place[1]] : scene.door, place, arrived);
    if (now.atMs <= dueMs)
      pen.arc(`line round ${weight} ${waste ?? 'holds'}`, place, ring, ageMs / (dueMs - from.atMs));
    pen.dot(waste ? `hollow ${waste}` : `fill ${call && call === trial?.call ? 'doubtful' : 'calls'}`, at, radius);
  }
}

/** @returns the rooms that are left for the queue and for the workers. */
function captionSlots(scene: Scene, part: PartOf<'slots'>, room: Box, symptom?: string): [Box, Box] {
  const { now } = scene;
  const { count, jobs, queue } = part;
  const abandoned = jobs.filter((job) => hasHappened(job.abandoned, now) && isAlive(job, now)).length;
  const waste = count ? ['working for nobody', 'too late'] : [`${abandoned} abandoned`];
  // A single ring, or dots without a limit, need no words.
  const usual = symptom ? [symptom] : (count ?? 1) > 1 ? busyWords(part, now) : [];
  const caption = (within: Box) =>
    abandoned ? drawCaption(scene, within, waste, `strong ${wasteTone(scene)}`) : drawCaption(scene, within, usual);
  if (!queue) return split(caption(room), 0);
  if (isTall(room))
    return split(
      drawCaption(scene, caption(room), queueWords(queue, now), '', true),
      count! > 6 ? 0.45 : count === 1 ? 0.76 : 0.68,
    );
  const [left, right] = split(room, count! > 2 ? 0.5 : 0.72);
  return [drawCaption(scene, left, queueWords(queue, now)), caption(right)];
}

/** A busy thread drains towards its timeout. It turns amber past halfway, and all take their card's colour once none is left. */
function drawThreads(scene: Scene, part: PartOf<'threads'>, room: Box): void {
  const { pen, now } = scene;
  const { count, queue } = part;
  const queued = valueAt(queue.length, now);
  const status = valueAt(boxesOfKind(scene.stage, 'card').find(({ parts }) => parts.includes(part))?.status ?? [], now);
  const alarm = status?.isAiling ? status.tone : undefined;
  const words = queued ? [`${queued} queued for a thread`, `${queued} queued`] : busyWords(part, now);
  const [left, right] = split(
    drawCaption(scene, room, words, queued ? `strong ${alarm ?? 'ink'}` : '', true),
    queue.places ? 0.27 : 0,
  );
  const isLabelled = isTall(left) && !scene.plan.isTight;
  if (queue.places) drawChannel(scene, queue, left, isLabelled ? 'queue' : '', alarm);
  const { pitch, spot } = winding(right, count, 48);
  const radius = pitch * 0.39;
  pen.layer();
  for (let slot = 0; slot < count; slot++) pen.dot('paper', spot(slot), radius);
  for (const job of recentJobs(scene, part.jobs)) {
    const { call = '', slot, from, dueMs = Infinity } = job;
    scene.seats.set(call, spot(slot));
    if (!isAlive(job, now)) continue;
    const share = 1 - (now.atMs - from.atMs) / (dueMs - from.atMs);
    const own = alarm ?? (share < 0.5 ? 'waits' : 'calls');
    pen.dot(`ground ${own}`, spot(slot), radius);
    pen.arc(`${alarm ? 'fill' : 'pale'} ${own}`, spot(slot), radius, share, true);
  }
}

function busyWords({ is, count, jobs }: PartOf<'slots' | 'threads'>, now: Instant): string[] {
  const busy = jobs.filter((job) => isAlive(job, now)).length;
  if (count === undefined) return [`${busy} in progress`];
  if (count === 1) return [busy > 0 ? 'working' : 'idle'];
  return [`${busy} of ${count} ${is} busy`, `${busy} of ${count} busy`, `${busy}/${count}`];
}

function describeWorkers(part: PartOf<'slots' | 'threads'>, now: Instant): string {
  return [busyWords(part, now)[0], part.queue && queueWords(part.queue, now)[0]].filter(Boolean).join('; ');
}
