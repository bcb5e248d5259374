/** The two ends of a cascade: a mark for each question, and the service's load and pile of calls. */
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { queueWords } from '../../../core/pictures/stage/paint/call-words.ts';
import { gridOf } from '../../../core/pictures/stage/paint/dot-grids.ts';
import { drawHeading, drawPlate } from '../../../core/pictures/stage/paint/draw-card.ts';
import { drawPanel } from '../../../core/pictures/stage/paint/draw-panel.ts';
import { wasteTone } from '../../../core/pictures/stage/paint/parts/work.ts';
import { roomsOf } from '../../../core/pictures/stage/paint/rooms.ts';
import {
  baseline,
  clamp,
  frameOf,
  inset,
  isAlive,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { PanelBox, PartOf, StageQueue } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, indexAt, valueAt } from '../../../core/pictures/stage/track.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { loadAt, madeBy, outcomeAt, type StageCascade } from './data.ts';

/** The pile has room for this many calls in every run, so that its height compares. Beyond that, they shrink. */
const pilePlaces = 600;
const lineHeight = 16;
/** A lower service has no room to name the timeout under the wait. */
const tallFrame = 220;
/** The load that fills its bar in every run, in calls a second. */
const fullLoad = 40;
const tallyTones = { answered: 'holds', waiting: 'waits', failed: 'harm' } as const;

function writeLine(scene: Scene, texts: readonly string[], look: string, { x, y, width }: Box, line = 0): void {
  writeFitting(scene, texts, [x, baseline(y + lineHeight * (line + 0.5), 13)], { look, size: 13, width });
}

export function drawQuestions(scene: Scene, { questions }: StageCascade, panel: PanelBox): void {
  if (questions.length <= 1) return drawPanel(scene, panel);
  const { pen, now, plan } = scene;
  const frame = frameOf(scene, panel.id);
  const { body } = roomsOf(scene, panel);
  const rowHeight = plan.isTight ? 27 : 24;
  const tallyY = frame.y + frame.height - 3 * rowHeight - (plan.isTight ? 4 : 8);
  const { radius, spot } = gridOf({ ...body, height: tallyY - body.y - 4 }, questions.length);
  const outcomes = questions.slice(0, madeBy(questions, now.atMs)).map((question) => outcomeAt(question, now));
  drawPlate(scene, panel, frame, false);
  drawHeading(scene, panel);
  for (const [index, outcome] of outcomes.entries()) {
    if (outcome === 'failed') pen.diamond('fill harm', spot(index), radius * 0.9);
    else pen.dot(outcome === 'answered' ? 'fill holds' : 'ground waits', spot(index), radius);
  }
  for (const [row, [label, tone]] of Object.entries(tallyTones).entries()) {
    const count = outcomes.filter((outcome) => outcome === label).length;
    if (count === 0 && label === 'failed') continue;
    const look = count > 0 ? tone : '';
    const y = tallyY + (row + 0.5) * rowHeight;
    if (plan.isTight) {
      pen.text(`strong ${look}`, [middleOf(frame), y - 6], String(count), 14);
      pen.text(look, [middleOf(frame), y + 6], label);
    } else {
      pen.text(`strong ${look}`, [body.x + 32, y], String(count), 19, 'end');
      pen.text(look, [body.x + 37, y + 1], label, 13, 'start');
    }
  }
}

export function drawBacklog(scene: Scene, cascade: StageCascade, panel: PanelBox): void {
  const frame = frameOf(scene, panel.id);
  const body = inset(roomsOf(scene, panel).body, 3, 0);
  const slots = panel.parts.find((part) => part.is === 'slots')!;
  const workerHeight = scene.plan.isTight ? 32 : 52;
  const worker = { ...body, y: frame.y + frame.height - workerHeight - 3, height: workerHeight };
  const top = { ...body, y: body.y - 4 };
  const load = { ...top, y: top.y + (scene.plan.isTight ? 2 : 1.3) * lineHeight };
  const hasLoad = cascade.questions.length > 1;
  const countY = load.y + (hasLoad ? 2 * loadRowHeight(frame) + 2 : 0);
  const countHeight = (hasLoad && frame.height >= tallFrame ? 2 : 1) * lineHeight;
  const pileY = countY + countHeight + 2;
  const pile = { ...body, y: pileY, height: worker.y - pileY };
  drawPlate(scene, panel, frame, false);
  drawHeading(scene, panel);
  drawHealth(scene, panel, top);
  if (hasLoad) drawLoad(scene, cascade, load);
  if (hasLoad) drawWait(scene, cascade, slots.queue!, { ...top, y: countY, height: countHeight });
  else if (valueAt(slots.queue!.length, scene.now))
    writeLine(scene, queueWords({ length: slots.queue!.length }, scene.now), 'strong ink', { ...top, y: countY });
  if (cascade.waitingRoom === undefined) drawPile(scene, slots.queue!, pile);
  else drawShortQueue(scene, cascade, slots.queue!, pile);
  drawWorker(scene, slots, worker);
}

/** How long the last call in the queue takes at the service's present speed, above the timeout that it has to beat. */
function drawWait(scene: Scene, { capacity, layers }: StageCascade, queue: StageQueue, room: Box): void {
  const count = valueAt(queue.length, scene.now) ?? 0;
  const waitMs = (1000 * (count + 1)) / (valueAt(capacity, scene.now) ?? Infinity);
  const wait = formatDuration(waitMs < 10_000 ? Math.round(waitMs / 50) * 50 : Math.round(waitMs / 1000) * 1000);
  const { timeoutMs = Infinity } = layers.at(-1)!;
  const isLate = waitMs > timeoutMs;
  const look = `strong ${isLate ? wasteTone(scene) : 'ink'}`;
  const queued = formatCount(count);
  writeLine(
    scene,
    [`${queued} in the queue: a wait of ${wait}`, `${queued} queued: wait ${wait}`, `wait ${wait}`],
    look,
    room,
  );
  if (timeoutMs === Infinity || room.height < 2 * lineHeight) return;
  const timeout = formatDuration(timeoutMs);
  const words = [
    `${isLate ? 'longer than' : 'within'} the timeout of ${timeout}`,
    `timeout ${timeout}`,
    `limit ${timeout}`,
  ];
  writeLine(scene, words, isLate ? look : '', room, 1);
}

function loadRowHeight(frame: Box): number {
  return clamp(frame.height / 11, lineHeight + 5, lineHeight + 19);
}

/** The calls that the service gets, above those that it can serve, on one scale. Retries are pale. */
function drawLoad(scene: Scene, cascade: StageCascade, room: Box): void {
  const { pen, now } = scene;
  const { calls, retries, capacity } = loadAt(cascade, now);
  const rowHeight = loadRowHeight(frameOf(scene, cascade.service));
  const widthOf = (rate: number) => room.width * Math.min(1, rate / fullLoad);
  const bar = (look: string, row: number, rate: number) =>
    pen.bar(look, room.x, room.y + row * rowHeight + lineHeight + 1, widthOf(rate), (rowHeight - lineHeight) * 0.7);
  const gets = `gets ${calls}/s`;
  const share = retries > 0 ? [`${gets}, ${retries} of them retries`, `${gets} (${counted(retries, 'retries')})`] : [];
  writeLine(scene, [...share, gets], `strong ${calls > capacity ? wasteTone(scene) : 'calls'}`, room);
  writeLine(scene, [`can serve ${capacity}/s`, `max ${capacity}/s`], 'strong holds', {
    ...room,
    y: room.y + rowHeight,
  });
  bar('pale calls', 0, calls);
  bar('fill calls', 0, calls - retries);
  bar('fill holds', 1, capacity);
}

/** A slowdown is still named once it is over, since it is what set everything off. */
function drawHealth(scene: Scene, { status }: PanelBox, room: Box): void {
  const index = indexAt(status, scene.now);
  const [sinceMs = 0, , current] = status[index] ?? [];
  const [fromMs = 0, , before] = status[index - 1] ?? [];
  if (!current) return;
  const past = before?.isAiling && sinceMs > fromMs ? `${before.text} ${formatDuration(sinceMs - fromMs)}` : undefined;
  const symptom = current.serviceMs === undefined ? current.symptom : `${formatDuration(current.serviceMs)} a call`;
  const note = past === undefined ? (symptom ?? '') : `was ${past}`;
  const width = scene.plan.isTight ? 0 : current.isAiling ? 36 : 54;
  writeLine(scene, [current.text], `strong ${current.tone}`, room);
  writeLine(scene, [note], 'doubtful', { ...room, x: room.x + width, width: room.width - width }, width ? 0 : 1);
}

/** The oldest call is at the bottom, next to the worker, so new calls wait behind all the abandoned ones. */
function drawPile(scene: Scene, queue: StageQueue, room: Box): void {
  const { pen, now } = scene;
  const count = valueAt(queue.length, now) ?? 0;
  const abandoned = valueAt(queue.abandoned ?? [], now) ?? 0;
  const places = Math.max(pilePlaces, count);
  const columns = Math.ceil(Math.sqrt((places * room.width) / room.height));
  const pitch = room.width / columns;
  const rowPitch = room.height / Math.ceil(places / columns);
  const waste = `${pitch > 5 ? 'line thinly' : 'pale'} ${wasteTone(scene)}`;
  pen.rect('trough o1', inset(room, -2, -1), 4);
  for (let index = 0; index < count; index++) {
    const x = room.x + ((index % columns) + 0.5) * pitch;
    const y = room.y + room.height - (Math.floor(index / columns) + 0.5) * rowPitch;
    pen.dot(index < abandoned ? waste : 'fill calls', [x, y], pitch * (pitch > 5 ? 0.36 : 0.46));
  }
  if (abandoned * 3 < places) return;
  const y = room.y + room.height * (1 - abandoned / places / 2);
  const words = scene.plan.isTight ? 'timed out' : `${formatCount(abandoned)} timed out`;
  pen.label(`strong halo onhatch ${wasteTone(scene)}`, [middleOf(room), y], words, scene.plan.isTight ? 13 : 17);
}

/** A row of places, under a count of the calls that found none. */
function drawShortQueue(scene: Scene, { waitingRoom = 0, leaves }: StageCascade, queue: StageQueue, room: Box): void {
  const { pen, now } = scene;
  const count = valueAt(queue.length, now) ?? 0;
  const abandoned = valueAt(queue.abandoned ?? [], now) ?? 0;
  const refused = leaves.flat().filter((call) => outcomeAt(call, now) === 'failed').length;
  const pitch = Math.min(30, room.width / waitingRoom);
  const y = room.y + room.height - pitch / 2 - 4;
  const spot = (place: number): Point => [room.x + (place + 0.5) * pitch, y];
  pen.rect('grip', { x: room.x - 1, y: y - pitch / 2 - 1, width: pitch * waitingRoom + 2, height: pitch + 2 }, 5);
  for (let place = 0; place < waitingRoom; place++) {
    const taken = place < abandoned ? `hollow ${wasteTone(scene)}` : 'fill calls';
    pen.dot(place < count ? taken : 'trough', spot(place), pitch * 0.3);
  }
  const label = { ...room, y: y - pitch / 2 - lineHeight - 3 };
  const isCramped = label.y - room.y < 2.75 * lineHeight;
  const words = isCramped && refused > 0 ? `${formatCount(refused)} refused` : `${waitingRoom} at most`;
  writeLine(scene, [words], 'ink', label);
  if (isCramped || refused === 0) return;
  const middle = (room.y + label.y) / 2;
  pen.diamond('fill harm', [room.x + 6, middle - 8], 4.5);
  pen.text('strong ink', [room.x + 17, middle - 8], formatCount(refused), scene.plan.isTight ? 17 : 26, 'start');
  writeLine(scene, ['calls refused right away', 'calls refused', 'refused'], '', { ...room, y: middle + 4 });
}

function drawWorker(scene: Scene, { jobs }: PartOf<'slots'>, room: Box): void {
  const { pen, now } = scene;
  const radius = room.height * 0.34;
  const centre: Point = [room.x + radius + 1, room.y + room.height / 2 + 1];
  const job = jobs.findLast(({ from }) => hasHappened(from, now));
  pen.layer();
  pen.dot('paper', centre, radius);
  if (!job || !isAlive(job, now)) return;
  const { from, dueMs = Infinity, abandoned } = job;
  const waste = hasHappened(abandoned, now) ? wasteTone(scene) : undefined;
  pen.arc(`line round medium ${waste ?? 'holds'}`, centre, radius, (now.atMs - from.atMs) / (dueMs - from.atMs));
  pen.dot(waste ? `hollow ${waste}` : 'fill calls', centre, radius * 0.32);
  if (!waste) return;
  const left = 2 * radius + (scene.plan.isTight ? 4 : 10);
  const beside = { ...room, x: room.x + left, y: centre[1] - lineHeight, width: room.width - left + 4 };
  const look = scene.plan.isTight ? waste : `strong ${waste}`;
  writeLine(scene, ['working'], look, beside);
  writeLine(scene, ['for nobody', 'in vain'], look, beside, 1);
}
