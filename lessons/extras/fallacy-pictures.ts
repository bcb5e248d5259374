/** The stage draws neither distance, nor size, nor what a worker spends its time on. Three fallacies are about those. */

import { range } from '../../core/collections/range.ts';
import type { Box, Shape } from '../../core/pictures/frame/figure/shape.ts';
import { queueWords } from '../../core/pictures/frame/stage/call-words.ts';
import { pictureOf } from '../../core/pictures/frame/stage/picture.ts';
import { ease, Pen } from '../../core/pictures/frame/stage/pen.ts';
import type { StagePlan } from '../../core/pictures/frame/stage/plan.ts';
import { type LivePosition, momentOf, type StagePosition } from '../../core/pictures/frame/stage/playback.ts';
import { boxesOfKind, inset, isAlive, middleOf } from '../../core/pictures/frame/stage/scene.ts';
import type { PartOf, Stage, StageJob } from '../../core/pictures/frame/stage/stage.ts';
import { type Instant, valueAt } from '../../core/pictures/frame/stage/track.ts';
import { formatDuration } from '../../core/text/duration.ts';
import type { Fallacy } from './fallacies.ts';
import { faultMs, latenciesMs, packetMs, startMs, workMs } from './fallacy-runs.ts';

interface View {
  stage: Stage;
  plan: StagePlan;
  position: StagePosition | LivePosition;
  isFalse: boolean;
}

const pictures: Partial<Record<Fallacy['id'], (view: View) => Shape[]>> = {
  latency: distancePicture,
  bandwidth: pipePicture,
  cost: workersPicture,
};

export function fallacyPicture(id: Fallacy['id'], view: View): Shape[] {
  return pictures[id]?.(view) ?? pictureOf(view.stage, view.plan, view.position).shapes;
}

/** It has room for its label. */
const shortestDistance = 50;

/** The service stands next door, or moves off to the far end of the figure. */
function distancePicture({ stage, plan, position, isFalse }: View): Shape[] {
  const app = plan.frames.get('app')!;
  const far = plan.frames.get('service')!;
  const left = app.x + app.width;
  const nextDoor = left + Math.max(shortestDistance, (far.x - left) / 5);
  const moved = isFalse ? ease((momentOf(stage, position).now.atMs - startMs) / (faultMs - startMs)) : 0;
  const service = { ...far, x: nextDoor + (far.x - nextDoor) * moved };
  const { shapes } = pictureOf(stage, { ...plan, frames: new Map(plan.frames).set('service', service) }, position);
  const pen = new Pen(shapes);
  const x = (left + service.x) / 2;
  const y = app.y + app.height * 0.8;
  const time = formatDuration(latenciesMs[Number(isFalse)]!);
  pen.line('line thinly ink', [left + 3, y], [service.x - 3, y]);
  for (const end of [left + 3, service.x - 3]) pen.line('line thinly ink', [end, y - 5], [end, y + 5]);
  if (isFalse) pen.text('strong halo ink', [x, y + 16], `${time} each way`, plan.isTight ? 13 : 17);
  else pen.text('strong halo ink', [x, y + 16], time);
  return shapes;
}

function workersOf(stage: Stage): Required<Pick<PartOf<'slots'>, 'jobs' | 'queue' | 'count'>> {
  const parts = boxesOfKind(stage, 'panel').flatMap((panel) => panel.parts);
  const { jobs, queue, count } = parts.find((part) => part.is === 'slots')!;
  return { jobs, queue: queue!, count: count! };
}

function drawBox(pen: Pen, look: string, box: Box, name: string, { sizes }: StagePlan): void {
  pen.rect(look, inset(box, 0.75), 10);
  pen.text('strong ink', [box.x + sizes.padding, box.y + sizes.head / 2 + 1], name, sizes.name, 'start');
}

const packetKilobytes = 10;
/** How many the pipe holds when it's full. */
const packetsInPipe = 12;

const packetsOf = ({ from, dueMs = from.atMs }: StageJob): number => Math.round((dueMs - from.atMs) / packetMs);

/** A message is a block of packets, and the link is a pipe that takes them in single file. */
function pipePicture({ stage, plan, position, isFalse }: View): Shape[] {
  const { now } = momentOf(stage, position);
  const { jobs, queue } = workersOf(stage);
  const pen = new Pen();
  const app = { x: 0, y: 0, width: plan.width * (plan.isTight ? 0.5 : 0.44), height: plan.height };
  const service = { ...app, x: plan.width * 0.8, width: plan.width * 0.2 };
  const pitch = Math.min(16, (service.x - app.width) / packetsInPipe);
  const y = plan.height / 2;
  const pipe = { x: app.width, y: y - pitch / 2 - 2, width: service.x - app.width, height: pitch + 4 };
  const packets = isFalse && now.atMs >= faultMs ? 10 : 1;
  const waiting = valueAt(queue.length, now) ?? 0;
  drawBox(pen, 'lit', app, 'Your app', plan);
  drawBox(pen, 'box', service, 'Service', plan);
  pen.rect('trough', pipe);
  for (const edge of [pipe.y, pipe.y + pipe.height]) pen.line('line ink', [pipe.x, edge], [service.x, edge]);
  pen.text('strong ink', [middleOf(pipe), pipe.y - 30], 'Link', plan.sizes.text);
  pen.text('', [middleOf(pipe), pipe.y - 13], `${(packetKilobytes * 1000) / packetMs} kB/s`);
  pen.text('strong harm', [middleOf(pipe), pipe.y + pipe.height + 14], waiting > 1 ? 'full' : '', plan.sizes.text);
  for (const job of jobs)
    for (const packet of range(packetsOf(job))) {
      const share = (now.atMs - job.from.atMs - packet * packetMs) / (packetsInPipe * packetMs);
      const x = pipe.x + share * (pipe.width - pitch);
      if (share >= 0 && share < 1) pen.bar('fill calls', x, y - pitch / 2 + 1, pitch - 2, pitch - 2);
    }
  const received = jobs.filter(({ to }) => to && to.atMs > startMs && to.atMs <= now.atMs).length;
  pen.text('strong ink', [middleOf(service), y - 6], String(received), 26);
  pen.text('', [middleOf(service), y + 18], 'received');
  drawOutbox(pen, inset(app, plan.sizes.padding, 0), plan, packets, waiting);
  pen.text('strong ink', [middleOf(app), plan.height - 14], queueWords(queue, now)[0]!, plan.sizes.text);
  return pen.shapes;
}

/** One message with its size, above those that wait for the link. */
function drawOutbox(pen: Pen, room: Box, { sizes }: StagePlan, packets: number, waiting: number): void {
  const perRow = 4;
  const pitch = Math.min(10, room.width / (perRow * 5.7), (room.height - sizes.head - 62) / (5 * 2.6));
  function drawMessage(x: number, y: number): void {
    for (const packet of range(packets))
      pen.bar('fill calls', x + (packet % 5) * pitch, y + Math.floor(packet / 5) * pitch, pitch - 1, pitch - 1);
  }
  const legendY = sizes.head + 10;
  drawMessage(room.x, legendY - (packets > 1 ? pitch : pitch / 2));
  const words = `${packets * packetKilobytes} kB a message`;
  pen.text('strong calls', [room.x + Math.min(packets, 5) * pitch + 6, legendY], words, sizes.text, 'start');
  for (const place of range(waiting))
    drawMessage(
      room.x + room.width - ((place % perRow) + 1) * pitch * 5.7,
      legendY + 22 + Math.floor(place / perRow) * pitch * 2.6,
    );
}

/** Each worker's call is a bar as long as it takes: first the decoding, then the work. */
function workersPicture({ stage, plan, position }: View): Shape[] {
  const { now } = momentOf(stage, position);
  const { jobs, queue, count } = workersOf(stage);
  const { sizes } = plan;
  const pen = new Pen();
  const frame = { x: 0, y: 0, width: plan.width, height: plan.height };
  const line = { x: sizes.padding, y: sizes.head, width: plan.width * 0.26, height: plan.height - sizes.head - 30 };
  const left = line.x + line.width + 12;
  const bench = { ...line, x: left, width: plan.width - left - sizes.padding };
  const busy = jobs.filter((job) => isAlive(job, now));
  drawBox(pen, 'box', frame, 'Service', plan);
  drawLine(pen, line, valueAt(queue.length, now) ?? 0, queue.places ?? 0);
  for (const slot of range(count)) {
    const row = { ...bench, y: bench.y + (slot * bench.height) / count, height: bench.height / count };
    const job = busy.find((own) => own.slot === slot);
    drawWorker(pen, inset(row, 0, 4), job, now);
  }
  const words = queueWords(queue, now)[Number(plan.isTight)]!;
  pen.text('strong ink', [middleOf(line), plan.height - 15], words, sizes.text);
  pen.text('strong ink', [middleOf(bench), plan.height - 15], `${busy.length} of ${count} workers busy`, sizes.text);
  return pen.shapes;
}

function drawLine(pen: Pen, room: Box, waiting: number, places: number): void {
  const rows = 4;
  const pitch = Math.min(room.height / rows, room.width / Math.ceil(places / rows));
  for (const place of range(places)) {
    const x = room.x + room.width - (Math.floor(place / rows) + 0.5) * pitch;
    const y = room.y + (((place % rows) + 0.5) * room.height) / rows;
    pen.dot(place < waiting ? 'fill calls' : 'trough', [x, y], Math.min(7, pitch * 0.3));
  }
}

function drawWorker(pen: Pen, row: Box, job: StageJob | undefined, now: Instant): void {
  const y = row.y + row.height / 2;
  pen.rect('paper', row, 5);
  if (job?.dueMs === undefined) return pen.text('', [row.x + 10, y], 'idle', 13, 'start');
  const pxPerMs = row.width / workMs.withDecoding;
  const phases = [
    { name: 'decoding', tone: 'waits', fromMs: job.from.atMs, toMs: job.dueMs - workMs.alone },
    { name: 'work', tone: 'holds', fromMs: job.dueMs - workMs.alone, toMs: job.dueMs },
  ];
  for (const { name, tone, fromMs, toMs } of phases.filter((phase) => phase.toMs - phase.fromMs >= 1)) {
    const bar = { ...row, x: row.x + (fromMs - job.from.atMs) * pxPerMs, width: (toMs - fromMs) * pxPerMs };
    const words = `${name}, ${formatDuration(Math.round(toMs - fromMs))}`;
    pen.rect(`ground ${tone}`, bar, 5);
    pen.rect(`pale ${tone}`, { ...bar, width: Math.min(bar.width, (now.atMs - fromMs) * pxPerMs) }, 5);
    pen.text('ink', [middleOf(bar), y], bar.width > 110 ? words : name);
  }
}
