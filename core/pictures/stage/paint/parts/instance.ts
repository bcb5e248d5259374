/** One server of several: its queue leads to a ring, which is the call that it works on. */

import { type Box, textWidth } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { queueWords } from '../call-words.ts';
import { baseline, inset, isAlive, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, StageQueue } from '../../stage.ts';
import { hasHappened, type Instant, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';
import { wasteTone } from './work.ts';

type Instance = PartOf<'instance'>;

const queueRows = 3;
const queueColumns = 9;
const headHeight = 18;

export const instancePart: PartKind<PartOf<'instance'>> = {
  draw: drawInstance,
  describe: (part, now) =>
    `${part.name}: ${valueAt(part.isStalled, now) ? 'stalled, ' : ''}${queueWords(part.queue, now)[0]}`,
  room: () => ({ weight: 3 }),
};

function drawInstance(scene: Scene, part: Instance, room: Box): void {
  const { pen, now, plan } = scene;
  const inner = inset(room, plan.isTight ? 4 : 10, room.height < 90 ? 2 : 8);
  const body = { ...inner, y: inner.y + headHeight, height: inner.height - headHeight };
  const radius = Math.max(2, Math.min(body.height * 0.4, body.width * 0.12));
  const headY = inner.y + headHeight / 2;
  const width = inner.width - textWidth(part.name, 13) - 2;
  const look = valueAt(part.queue.abandoned ?? [], now) ? `strong ${wasteTone(scene)}` : '';
  pen.rect(valueAt(part.isStalled, now) ? 'ground doubtful' : 'listing', room, 8);
  pen.text('ink', [inner.x, headY], part.name, 13, 'start');
  writeFitting(scene, loadWords(part, now), [inner.x + inner.width, baseline(headY, 13), 'end'], {
    look,
    size: 13,
    width,
  });
  drawLine(scene, part.queue, { ...body, width: body.width - 2 * radius - 6 });
  drawWorker(scene, part, [body.x + body.width - radius - 1, body.y + body.height / 2], radius);
}

/** A shorter pause between two calls isn't worth a word. */
const idleMs = 1000;

function loadWords({ queue, jobs, isStalled }: Instance, now: Instant): string[] {
  const abandoned = valueAt(queue.abandoned ?? [], now);
  if (abandoned)
    return [`${abandoned} already timed out`, `${abandoned} timed out`, `${abandoned} late`, `${abandoned}`];
  if (valueAt(isStalled, now)) return ['stalled'];
  const last = jobs.findLast(({ from }) => hasHappened(from, now));
  return now.atMs - (last?.to?.atMs ?? Infinity) > idleMs ? ['idle'] : [];
}

/** The oldest call is next to the ring. One that nobody waits for is hollow. */
function drawLine(scene: Scene, queue: StageQueue, room: Box): void {
  const { pen, now } = scene;
  const pitch = Math.max(0, Math.min(room.width / queueColumns, room.height / queueRows));
  const length = valueAt(queue.length, now) ?? 0;
  const abandoned = valueAt(queue.abandoned ?? [], now) ?? 0;
  const hollow = `hollow ${wasteTone(scene)}`;
  for (let place = 0; place < queueRows * queueColumns; place++) {
    const at: Point = [
      room.x + room.width - (Math.floor(place / queueRows) + 0.5) * pitch,
      room.y + room.height / 2 + ((place % queueRows) - (queueRows - 1) / 2) * pitch,
    ];
    if (place < length) pen.dot(place < abandoned ? hollow : 'fill calls', at, pitch * 0.34);
    else pen.dot('trough', at, pitch * 0.11);
  }
}

function drawWorker(scene: Scene, { jobs, isStalled }: Instance, [x, y]: Point, radius: number): void {
  const { pen, now } = scene;
  const job = jobs.find((each) => isAlive(each, now));
  pen.layer();
  pen.dot('paper', [x, y], radius);
  if (job) {
    const waste = hasHappened(job.abandoned, now) ? wasteTone(scene) : undefined;
    const share = (now.atMs - job.from.atMs) / ((job.dueMs ?? Infinity) - job.from.atMs);
    pen.arc(`line round medium ${waste ?? 'holds'}`, [x, y], radius, share);
    pen.dot(waste ? `hollow ${waste}` : 'fill calls', [x, y], radius * 0.3);
  } else if (valueAt(isStalled, now)) {
    for (const left of [-0.4, 0.12]) pen.bar('fill doubtful', x + left * radius, y - radius / 2, radius * 0.28, radius);
  }
}
