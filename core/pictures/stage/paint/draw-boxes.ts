/** Draws all of a stage's boxes, in the order in which they cover each other. */
import { drawCard } from './draw-card.ts';
import { drawCrowd } from './draw-crowd.ts';
import { drawLock } from './draw-lock.ts';
import { drawPanel } from './draw-panel.ts';
import { drawWire } from './wires/draw-wires.ts';
import { drawZooKeeper } from './zookeeper/draw-zookeeper.ts';
import { boxesOfKind, type DrawBoxes, type Scene } from './scene.ts';

export function drawPlainBoxes(scene: Scene, drawBoxes: DrawBoxes): void {
  const { stage, plan } = scene;
  // A crowd's wires start at its seats.
  if (!plan.hidesCards) drawBoxes(boxesOfKind(stage, 'crowd'), drawCrowd);
  for (const wire of stage.wires) drawWire(scene, wire);
  drawBoxes(boxesOfKind(stage, 'zookeeper'), drawZooKeeper);
  drawBoxes(boxesOfKind(stage, 'panel'), drawPanel);
  drawCards(scene, drawBoxes);
}

export function drawCards(scene: Scene, drawBoxes: DrawBoxes): void {
  const { stage, plan } = scene;
  if (plan.hidesCards) return;
  drawBoxes(boxesOfKind(stage, 'card'), drawCard);
  if (stage.lock) drawLock(scene, stage.lock);
}
