/** The service behind a doorway: how fast it is, a column of slots, and its refusals, level with the crowd's tally. */
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { drawCaption } from '../../../core/pictures/stage/paint/draw-caption.ts';
import { drawHeading, drawPlate } from '../../../core/pictures/stage/paint/draw-card.ts';
import { drawSlots } from '../../../core/pictures/stage/paint/parts/work.ts';
import { roomsOf } from '../../../core/pictures/stage/paint/rooms.ts';
import { centreOf, clamp, drawStatus, frameOf, isAlive, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import type { PanelBox, PartOf, StageJob } from '../../../core/pictures/stage/stage.ts';
import { recentChanges, valueAt } from '../../../core/pictures/stage/track.ts';
import type { StageDoorway } from './data.ts';
import { drawTally, tallyHeight } from './draw-visitors.ts';

const lineHeight = 16;

export function drawService(scene: Scene, doorway: StageDoorway, service: PanelBox): void {
  const { plan, now } = scene;
  const frame = frameOf(scene, service.id);
  const { body, foot } = roomsOf(scene, service);
  const height = plan.isTight ? lineHeight : tallyHeight.columns;
  const under = { ...foot, y: foot.y + foot.height - height - 4, height };
  const slots = { ...body, y: body.y + lineHeight, height: under.y - body.y - lineHeight };
  const status = valueAt(service.status, now);
  drawPlate(scene, service, frame, false);
  drawHeading(scene, service);
  if (status) drawStatus(scene, status, [body.x + 3, body.y + 4], body.width - 3, plan.sizes.text);
  scene.door = [frame.x, centreOf(frame)[1]];
  for (const part of service.parts) {
    if (part.is === 'slots') drawMarkedSlots(scene, doorway, part, slots);
    if (part.is !== 'count') continue;
    const { label, tone } = part;
    const count = valueAt(part.count, now) ?? 0;
    if (!plan.isTight) drawTally(scene, [{ count, tone, label: `${count === 1 ? 'call' : 'calls'} ${label}` }], under);
    else if (count > 0) drawCaption(scene, { ...frame, y: under.y, height }, [`${count} ${label}`], `strong ${tone}`);
  }
}

/** On screen, how long a refusal stays at the door. */
const refusalMs = 450;

/** Calls that find no slot bounce off the service's door, with their status code. */
export function drawRefusal(scene: Scene, service: PanelBox): void {
  const { pen, now, stage } = scene;
  const refused = service.parts.find((part) => part.is === 'count')?.count ?? [];
  const [latest] = recentChanges(refused, now, refusalMs * (stage.clock?.speed ?? 1));
  if (!latest) return;
  const frame = frameOf(scene, service.id);
  const radius = clamp(frame.height / 15, 17, 30);
  const at: Point = [frame.x - radius * 0.35, centreOf(frame)[1]];
  pen.layer();
  pen.diamond('solid harm', at, radius);
  pen.text('strong onpill', at, '429', Math.max(13, Math.round(radius * 0.7)));
}

/** A slot that works for a dead caller has that caller's cross. */
function drawMarkedSlots(scene: Scene, { visitors }: StageDoorway, part: PartOf<'slots'>, room: Box): void {
  const dead = visitors.filter(({ phase }) => valueAt(phase, scene.now) === 'dead');
  const accepted = dead.flatMap(({ phase }) => phase.filter(([, , own]) => own === 'served').map(([, seq]) => seq));
  const isOrphan = (job: StageJob): boolean => accepted.includes(job.from.seq) && isAlive(job, scene.now);
  // The scene learns where a job's slot is only if the job has an id.
  const jobs = part.jobs.map((job) => (isOrphan(job) ? { call: `orphan-${job.slot}`, ...job } : job));
  drawSlots(scene, { ...part, jobs }, room, { isColumn: true });
  for (const { call = '' } of jobs.filter(isOrphan)) {
    scene.pen.layer();
    scene.pen.mark({ letter: '×', place: 0 }, scene.slots.get(call)!, 9);
  }
}
