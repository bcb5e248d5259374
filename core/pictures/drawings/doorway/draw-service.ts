/** The service behind a doorway: how fast it is, a column of slots, and its refusals, level with the crowd's tally. */
import { drawCaption } from '../../stage/paint/draw-caption.ts';
import { drawHeading, drawPlate } from '../../stage/paint/draw-card.ts';
import { drawSlots } from '../../stage/paint/parts/work.ts';
import { roomsOf } from '../../stage/paint/rooms.ts';
import { centreOf, drawStatus, frameOf, type Scene } from '../../stage/paint/scene.ts';
import type { PanelBox } from '../../stage/stage.ts';
import { valueAt } from '../../stage/track.ts';
import { drawTally, tallyHeight } from './draw-visitors.ts';

const lineHeight = 16;

export function drawService(scene: Scene, service: PanelBox): void {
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
    if (part.is === 'slots') drawSlots(scene, part, slots, { isColumn: true });
    if (part.is !== 'count') continue;
    const { label, tone } = part;
    const count = valueAt(part.count, now) ?? 0;
    if (plan.isTight)
      drawCaption(scene, { ...frame, y: under.y, height }, [`${count} ${label}`], count > 0 ? tone : '');
    else drawTally(scene, [{ count, tone, label: `${count === 1 ? 'call' : 'calls'} ${label}` }], under);
  }
}
