import type { Shape } from '../../shapes/shape.ts';
import { drawPlainBoxes } from './draw-boxes.ts';
import { drawListings } from './listings/draw-code.ts';
import { drawFlights } from './wires/draw-flights.ts';
import { drawMessages } from './wires/draw-messages.ts';
import { Pen } from './pen.ts';
import { type LivePosition, momentOf, type StagePosition } from './playback.ts';
import { type DrawBoxes, type HandleTrack, inset, type Scene, type StagePlan } from './scene.ts';
import type { Stage } from '../stage.ts';
import { hasHappened } from '../track.ts';

export interface StagePicture {
  shapes: Shape[];
  pills: Scene['pills'];
}

interface Emphasis {
  /** The boxes to look at, or `code`. The rest is dimmed. */
  look?: readonly string[] | undefined;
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
  { look = [] }: Emphasis = {},
): StagePicture {
  const scene = openScene(stage, plan, position, open, look);
  const { pen } = scene;
  const spotlightOf = plan.drawing?.spotlightOf ?? ((_: Scene, id: string) => plan.frames.get(id));
  for (const frame of look.flatMap((id) => spotlightOf(scene, id) ?? [])) pen.rect('spotlight', frame, 10);
  const drawBoxes: DrawBoxes = (boxes, draw) => {
    for (const box of boxes) dimUnless(look.length === 0 || look.includes(box.id), pen, () => draw(scene, box));
  };
  const { draw = drawPlainBoxes, drawTraffic = drawPlainTraffic } = plan.drawing ?? {};
  draw(scene, drawBoxes);
  if (look.includes('code'))
    for (const frame of new Set(plan.listings.map((own) => own.frame))) pen.rect('spotlight', inset(frame, -1.5), 12);
  dimUnless(look.length === 0 || look.includes('code'), pen, () => drawListings(scene));
  drawTraffic?.(scene);
  return { shapes: scene.shapes, pills: scene.pills };
}

/** @returns where the stage's drawing wants a handle that sets a time of the run. */
export function handleTrackOf(
  stage: Stage,
  plan: StagePlan,
  position: StagePosition | LivePosition,
): HandleTrack | undefined {
  return plan.drawing?.handleTrackOf?.(openScene(stage, plan, position, undefined, []));
}

function drawPlainTraffic(scene: Scene): void {
  drawFlights(scene);
  drawMessages(scene);
}

/** @returns only the plan's listings, for a page that shows them apart from the system. */
export function codePicture(
  stage: Stage,
  plan: StagePlan,
  position: StagePosition | LivePosition,
  open?: string,
): Shape[] {
  const scene = openScene(stage, plan, position, open, []);
  drawListings(scene);
  return scene.shapes;
}

function openScene(
  stage: Stage,
  plan: StagePlan,
  position: StagePosition | LivePosition,
  open: string | undefined,
  look: readonly string[],
): Scene {
  const moment = momentOf(stage, position);
  // While only time passes, the focus stays where it was. In continuous time it would flicker.
  const told = 'step' in position && !stage.clock ? position.step - Number(moment.step.focus === '') : -1;
  const lookedAt = stage.clock && stage.boxes.find(({ id, tier }) => tier === 'client' && look.includes(id));
  const openCard = open ?? lookedAt?.id ?? cardInFocus(stage, told);
  const pen = new Pen([], moment.pace);
  return {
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
}

/** Areas and lines fade. Words only lose their colour and weight, so that they can still be read. */
function dimUnless(isLookedAt: boolean, pen: Pen, draw: () => void): void {
  if (isLookedAt) return draw();
  const first = pen.shapes.length;
  pen.layer();
  draw();
  pen.layer();
  for (const shape of pen.shapes.slice(first)) shape.look += shape.is === 'text' ? ' muted' : ' dim';
}

/** @returns the card at fault if this step does harm, or the one that it is about, or else the one that the last such step was about. */
export function cardInFocus({ boxes, steps }: Stage, step: number): string | undefined {
  const cards = boxes.filter(({ tier }) => tier === 'client').map(({ id }) => id);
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
