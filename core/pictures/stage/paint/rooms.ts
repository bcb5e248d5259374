/** The places inside a box, and on its wire, that parts and overlays draw into. */
import type { Box } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { phoneWidth } from './phone.ts';
import { partsInBox, windowHeight } from './plan-across.ts';
import { frameOf, inset, middleOf, type Scene, type StagePlan } from './scene.ts';
import type { StageBox } from '../stage.ts';

interface Rooms {
  /** For the mark and the name. */
  head: Box;
  body: Box;
  /** For a line of words. Its height is 0 if there is no room for one. */
  foot: Box;
}

export function roomsOf(scene: Pick<Scene, 'plan' | 'stage'>, box: StageBox): Rooms {
  const { sizes, isAcross } = scene.plan;
  const frame = frameOf(scene, box.id);
  const inner = inset(frame, frame.width < 140 ? 5 : Math.min(10, sizes.padding), 1);
  const rows = (head: number, foot: number, { y, height, ...sides } = inner): Rooms => ({
    head: { ...sides, y, height: head },
    body: { ...sides, y: y + head, height: height - head - foot },
    foot: { ...sides, y: y + height - foot, height: foot },
  });
  const line = frame.height < 160 ? Math.min(sizes.head, 28) : sizes.head;
  if (box.kind !== 'card') return isAcross ? rows(line, line) : rows(line, 0, { ...inner, height: inner.height - 4 });
  const hasParts = partsInBox(scene.stage, box, isAcross).length > 0;
  const twoLines = [inner.height * 0.54, inner.height * 0.46] as const;
  if (!hasParts && frame.height < 100) return rows(...twoLines);
  if (frame.height >= 78 && frame.height < 100 && box.parts[0]?.is === 'draft') return rows(24, 25);
  if (frame.height >= 72) return rows(...(frame.height < 100 ? ([21, 19] as const) : ([line, line] as const)));
  // A low card has its thing at its side, if anywhere.
  const side = frame.width < 140 ? 0 : frame.width < 300 ? inner.height - 8 : inner.width * 0.62;
  const body = { x: inner.x + inner.width - side, y: inner.y + 4, width: side, height: inner.height - 8 };
  return { ...rows(...twoLines, { ...inner, width: inner.width - side }), body };
}

/** @returns where a card holds the lock: beside its copy of a report, or else at the end of its heading. */
export function handOf(scene: Scene, card: string): { at: Point; radius: number } {
  const box = scene.stage.boxes.find(({ id }) => id === card)!;
  const { head, body } = roomsOf(scene, box);
  if (box.kind === 'card' && box.parts[0]?.is === 'draft' && body.width > 140)
    return { at: [body.x + body.width - 18, body.y + body.height / 2 - 7], radius: 21 };
  // The name fills a heading this narrow, so the lock sits on the card's corner.
  if (head.width < 60) return { at: [head.x + head.width - 3, head.y - 2], radius: 7 };
  const radius = Math.min(17, head.height * 0.42, head.width / 9);
  return { at: [head.x + head.width - radius, head.y + head.height / 2 + 1], radius };
}

/** @returns the room of the part that sits in a card's wire. Its middle is between the two lanes. */
export function roomInWire(scene: Scene, card: string): Box {
  const frame = frameOf(scene, card);
  const [gap, width] = scene.plan.width < phoneWidth ? [6, 66] : [scene.plan.width / 22, 138];
  const height = Math.min(frame.height, 200);
  return { x: frame.x + frame.width + gap, y: frame.y + (frame.height - height) / 2, width, height };
}

/** @returns the terminals of a switch in the upper lane. */
export function switchIn({ lane }: StagePlan, room: Box): [Point, Point] {
  const [x, y, reach] = [
    middleOf(room),
    room.y + room.height / 2 - lane,
    Math.min(36, room.width * 0.28, room.height * 0.22),
  ];
  return [
    [x - reach, y],
    [x + reach, y],
  ];
}

const captionHeight = 24;

/** In a story without code, it leaves the room under the boxes to their captions. */
export function windowRoom({ stage, plan }: Scene, card: Box): Box {
  const gap = plan.isTight ? 5 : 14;
  const y = card.y + card.height + gap;
  const height = windowHeight(stage, plan.width) - gap;
  const shift = stage.isStory && !plan.showsCode ? Math.min(captionHeight, plan.height - y - height) : 0;
  return { x: 0, y: y + shift, width: plan.width, height };
}
