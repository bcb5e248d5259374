import { drawHeading, drawPlate } from './draw-card.ts';
import { gridOf } from './draw-parts.ts';
import { roomsOf } from './rooms.ts';
import { frameOf, type Scene } from './scene.ts';
import type { CrowdBox } from './stage.ts';
import { valueAt } from './track.ts';

export function drawCrowd(scene: Scene, crowd: CrowdBox): void {
  drawPlate(scene, crowd, frameOf(scene, crowd.id), true);
  drawHeading(scene, crowd);
  const { radius, spot } = gridOf(roomsOf(scene, crowd).body, crowd.members.length, 9);
  for (const [index, member] of crowd.members.entries()) {
    scene.pen.dot(`fill ${valueAt(crowd.places[index] ?? [], scene.now)?.tone ?? 'done'}`, spot(index), radius);
    scene.seats.set(member, spot(index));
  }
}
