import type { Shape } from '../figure/shape.ts';
import { drawCard } from './draw-card.ts';
import { drawListings } from './draw-code.ts';
import { drawCrowd } from './draw-crowd.ts';
import { drawFlights } from './draw-flights.ts';
import { drawLock } from './draw-lock.ts';
import { drawMessages } from './draw-messages.ts';
import { drawPanel } from './draw-panel.ts';
import { drawWire } from './draw-wires.ts';
import { drawZooKeeper } from './draw-zookeeper.ts';
import { Pen } from './pen.ts';
import type { StagePlan } from './plan.ts';
import { type LivePosition, momentOf, type StagePosition } from './playback.ts';
import { boxesOfKind, type Scene } from './scene.ts';
import type { Stage } from './stage.ts';
import { hasHappened } from './track.ts';

export interface StagePicture {
  shapes: Shape[];
  pills: Scene['pills'];
}

/**
 * @param open the card whose code to spell out. By default it is the one that the step is about.
 * @returns what to draw at a position: a pure function, so the picture is the same from either direction.
 */
export function pictureOf(
  stage: Stage,
  plan: StagePlan,
  position: StagePosition | LivePosition,
  open?: string,
): StagePicture {
  const openCard = open ?? cardInFocus(stage, 'step' in position ? position.step : -1);
  const moment = momentOf(stage, position);
  const pen = new Pen([], moment.pace);
  const scene: Scene = {
    ...moment,
    stage,
    plan,
    pen,
    openCard,
    shapes: pen.shapes,
    pills: [],
    seats: new Map(),
    slots: new Map(),
    door: [0, 0],
  };
  // A crowd's wires start at its seats.
  if (!plan.hidesCards) for (const box of boxesOfKind(stage, 'crowd')) drawCrowd(scene, box);
  for (const wire of stage.wires) drawWire(scene, wire);
  for (const box of boxesOfKind(stage, 'zookeeper')) drawZooKeeper(scene, box);
  for (const box of boxesOfKind(stage, 'panel')) drawPanel(scene, box);
  if (!plan.hidesCards) for (const box of boxesOfKind(stage, 'card')) drawCard(scene, box);
  if (stage.lock && !plan.hidesCards) drawLock(scene, stage.lock);
  drawListings(scene);
  drawFlights(scene);
  drawMessages(scene);
  return { shapes: scene.shapes, pills: scene.pills };
}

/** @returns the card at fault if this step does harm, or the one that it is about, or else the one that the last such step was about. */
export function cardInFocus({ boxes, steps }: Stage, step: number): string | undefined {
  const cards = boxes.filter(({ tier }) => tier === 'code').map(({ id }) => id);
  const harm = steps[step]?.isHarm ? steps[step] : undefined;
  const blamed = boxes.filter((box) => harm && box.kind === 'card' && hasHappened(box.listing.blame?.from, harm));
  if (blamed.length === 1) return blamed[0]!.id;
  for (let index = step; index >= 0; index--) {
    const { focus, messages } = steps[index]!;
    const card = [focus, ...messages.flatMap(({ from, to }) => [from, to])].find((id) => cards.includes(id));
    if (card !== undefined) return card;
  }
  return cards[0];
}
