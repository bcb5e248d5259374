/** Draws all of a stage's boxes, in the order in which they cover each other. */
import { doorwayId, type StageDoorway } from './doorway.ts';
import { drawCard } from './draw-card.ts';
import { drawCrowd } from './draw-crowd.ts';
import { drawDoorway } from './draw-doorway.ts';
import { drawLedgerBox, drawLedgerLine } from './draw-ledger.ts';
import { drawLock } from './draw-lock.ts';
import { drawPanel } from './draw-panel.ts';
import { drawWays } from './draw-passage.ts';
import { drawService } from './draw-service.ts';
import { drawVisitors } from './draw-visitors.ts';
import { drawWire } from './draw-wires.ts';
import { drawZooKeeper } from './draw-zookeeper.ts';
import type { StageLedger } from './ledger.ts';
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

export function drawAroundDoorway(scene: Scene, doorway: StageDoorway, drawBoxes: DrawBoxes): void {
  const services = boxesOfKind(scene.stage, 'panel').filter(({ id }) => id === doorway.service);
  drawBoxes(boxesOfKind(scene.stage, 'crowd'), (_, crowd) => drawVisitors(scene, doorway, crowd));
  drawWays(scene, doorway);
  drawBoxes([{ id: doorwayId }], () => drawDoorway(scene, doorway));
  drawBoxes(services, drawService);
  drawCards(scene, drawBoxes);
}

export function drawLedger(scene: Scene, ledger: StageLedger, drawBoxes: DrawBoxes): void {
  drawBoxes(scene.stage.boxes, (_, box) => drawLedgerBox(scene, ledger, box));
  for (const line of ledger.lines) drawLedgerLine(scene, ledger, line);
}

function drawCards(scene: Scene, drawBoxes: DrawBoxes): void {
  const { stage, plan } = scene;
  if (plan.hidesCards) return;
  drawBoxes(boxesOfKind(stage, 'card'), drawCard);
  if (stage.lock) drawLock(scene, stage.lock);
}
