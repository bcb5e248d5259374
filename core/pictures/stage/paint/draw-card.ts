import { type Box, elided, textWidth } from '../../shapes/shape.ts';
import { cross, hatch, type Point, rect, type TextAnchor } from '../../shapes/canvas.ts';
import { divide, stack } from './divide.ts';
import { drawLowPulse } from './parts/heartbeats.ts';
import { drawBook } from './parts/shelf.ts';
import { drawPart } from './parts/table.ts';
import { markOf } from './pen.ts';
import { phoneWidth } from './phone.ts';
import { partInWire, partsInBox } from './plan-across.ts';
import { handOf, roomInWire, roomsOf } from './rooms.ts';
import { baseline, centreOf, clamp, drawStatus, drawTag, frameOf, inset, type Scene, writeFitting } from './scene.ts';
import type { CardBox, StageBox, Status } from '../stage.ts';
import { indexAt, valueAt } from '../track.ts';

/** A person or a process: its mark and name, its thing, and what it believes. */
export function drawCard(scene: Scene, card: CardBox): void {
  const { stage, plan } = scene;
  const { head, body, foot } = roomsOf(scene, card);
  const parts = partsInBox(stage, card, plan.isAcross);
  const hasPortrait = parts.length === 0 && body.height >= 40;
  drawPlate(
    scene,
    card,
    frameOf(scene, card.id),
    stage.steps.length === 0 || stage.isStory === true || card.id === scene.openCard,
  );
  drawHeading(scene, card, !hasPortrait);
  if (hasPortrait) drawPortrait(scene, card, centreOf(body), Math.min(28, body.height / 3));
  const rooms = (body.width > body.height ? divide : stack)(
    body,
    parts.map(() => 1),
    6,
  );
  if (body.width > 0 || parts[0]?.is === 'draft')
    for (const [index, part] of parts.entries()) drawPart(scene, part, rooms[index]!);
  if (!plan.isAcross && card.parts[0]?.is === 'heartbeats')
    drawLowPulse(scene, card.parts[0], frameOf(scene, card.id), head);
  const status = waitBehindHang(scene, card) ?? valueAt(card.status, scene.now);
  const [x, y] = centreOf(foot);
  const book = valueAt(card.book ?? [], scene.now);
  if (book)
    drawBook(
      scene.pen,
      bookSpot(frameOf(scene, card.id)),
      book === 'real' ? 'holds' : (status?.tone ?? ''),
      book === 'phantom',
    );
  // Only words that can't be shortened enough may reach into the card's padding.
  const isShort = status && !status.isFalse && textWidth(status.short ?? status.text, plan.sizes.text) < foot.width - 6;
  if (status) drawStatus(scene, status, [x, y - 1, 'middle'], foot.width + (isShort ? -6 : 4), plan.sizes.text);
  const inWire = plan.isAcross && partInWire(stage, card);
  if (inWire) drawPart(scene, inWire, roomInWire(scene, card.id));
}

/** Behind a hung holder nothing else moves, so a waiter's card counts how long it has waited. */
function waitBehindHang({ stage, now }: Scene, card: CardBox): Status | undefined {
  if (card.parts[0]?.is !== 'heartbeats' || valueAt(card.condition, now)) return undefined;
  if (!stage.boxes.some(({ condition }) => valueAt(condition, now) === 'hung')) return undefined;
  const [sinceMs = 0, , status] = card.status[indexAt(card.status, now)] ?? [];
  const seconds = Math.floor((now.atMs - sinceMs) / 1000);
  if (status?.tone !== 'waits' || seconds < 1) return undefined;
  return { ...status, text: `has waited ${seconds} s`, short: `waits ${seconds} s` };
}

/** Inside a wide card, and under a narrow one. */
function bookSpot({ x, y, width, height }: Box): Box {
  const size = width < 200 ? 20 : Math.min(52, height - 14);
  return {
    x: x + width - size * 0.7 - 10,
    y: width < 200 ? y + height + 1 : y + (height - size) / 2,
    width: size * 0.7,
    height: size,
  };
}

/** Writes a box's name, after its mark if there are others to tell it from. */
export function drawHeading(scene: Scene, box: StageBox, mayHaveMark = true): void {
  const { stage, plan } = scene;
  const { head } = roomsOf(scene, box);
  if (stage.keepsNames && box.kind === 'card' && stage.lock?.contenders.includes(box.id) && head.width >= 60)
    head.width -= 2 * handOf(scene, box.id).radius;
  const [y, radius] = [head.y + head.height / 2 + 1, clamp(head.height * 0.28, 7.5, 13)];
  const isAlone = stage.steps.length === 0 && stage.boxes.length < 3;
  const hasMark = box.kind === 'card' && mayHaveMark && !isAlone && textWidth(box.name, 12) + 2.9 * radius < head.width;
  if (hasMark) drawPortrait(scene, box, [head.x + radius * 1.2, y], radius);
  const x = head.x + (hasMark ? radius * (radius > 11 ? 3.2 : 2.9) : 3);
  const width = head.x + head.width - x;
  if (stage.keepsNames && textWidth(box.name, 13) > width * 1.08)
    return drawLongName(scene, box.name, { ...head, x, width });
  const size = textWidth(box.name, plan.sizes.name) <= width ? plan.sizes.name : 13;
  writeFitting(scene, [box.name], [x, baseline(y, size)], { look: 'strong ink', size, width });
}

/** On two lines if there is room, broken at the boundary of words that is nearest to the middle. */
function drawLongName(scene: Scene, name: string, { x, y, width, height }: Box): void {
  const offCentre = (at: number) => Math.abs(at - name.length / 2);
  const breaks = [...name.matchAll(/(?<=[ ._-]).|(?<=\p{Ll})\p{Lu}/gu)].map(({ index }) => index);
  const [at] = height < 26 ? [] : breaks.sort((a, b) => offCentre(a) - offCentre(b));
  const lines = at === undefined ? [name] : [name.slice(0, at).trim(), name.slice(at)];
  for (const [i, line] of lines.entries()) {
    const middle = y + height / 2 + 1 + 13 * (i - (lines.length - 1) / 2);
    writeFitting(scene, [line, elided(line, width, 13)], [x, baseline(middle, 13)], {
      look: 'strong ink',
      size: 13,
      width,
    });
  }
}

/** The mark, in a ring that drains while its owner waits or works. That of a dead process is a cross. */
function drawPortrait(scene: Scene, card: CardBox, at: Point, radius: number): void {
  const { pen, now, stage } = scene;
  const [condition, timer] = [valueAt(card.condition, now), valueAt(card.timer, now)];
  if (condition === 'dead') return cross(scene, 'line thick round', at, radius * 0.65);
  pen.mark(markOf(stage, card.id), at, radius, condition === 'frozen' ? 'done' : 'ink');
  if (
    condition ||
    !timer ||
    (stage.clock && timer.toMs - timer.fromMs < 100) ||
    radius < 10 ||
    partsInBox(stage, card).length > 0
  )
    return;
  const look = `line round ${radius > 20 ? 'heavy' : ''} ${valueAt(card.status, now)?.tone ?? ''}`;
  pen.arc(look, at, radius * 1.42, (timer.toMs - now.atMs) / (timer.toMs - timer.fromMs));
}

/** A box's background. A frozen box is hatched, a hung one has a heavy dotted edge, and a dead one is only an outline. */
export function drawPlate(scene: Scene, box: StageBox, frame: Box, isLit: boolean): void {
  const condition = valueAt(box.condition, scene.now);
  const status = box.kind === 'panel' || box.kind === 'card' ? valueAt(box.status, scene.now) : undefined;
  const ailment = status?.isAiling ? status.tone : undefined;
  // A card that ails is stuck, like a service that hangs.
  const stuck = condition === 'hung' ? (ailment ?? 'doubtful') : box.kind === 'card' && ailment;
  const plain = box.tier === 'client' ? 'plate' : ailment ? `ailing ${ailment}` : 'box';
  const look = condition === 'dead' ? 'dashed' : stuck ? `ailing ${stuck}` : isLit ? 'lit' : plain;
  rect(scene, look, inset(frame, 0.75), 10);
  if (condition === 'frozen') hatch(scene, 'frost', inset(frame, 3));
  if (stuck) rect(scene, `line thick dotted ${stuck}`, inset(frame, 1), 10);
  if (!condition || (ailment && box.kind === 'panel')) return;
  const hasPulse = partsInBox(scene.stage, box, scene.plan.isAcross)[0]?.is === 'heartbeats';
  // Its cardiogram carries the tag, which leaves the card's edge to the fault's switch.
  if (condition === 'frozen' && hasPulse && roomsOf(scene, box).body.width > 0) return;
  const [sinceMs] = box.condition[indexAt(box.condition, scene.now)]!;
  // One that is down from the start hasn't died.
  if (condition === 'dead' && sinceMs === 0) return;
  // On a phone, the tag would lie in the way of the next card's messages. The status and the flat cardiogram say the same.
  if (condition === 'dead' && hasPulse && status && scene.plan.width < phoneWidth && hasCaptionAbove(scene, frame))
    return;
  const hungMs = scene.now.atMs - sinceMs;
  const isTimed = condition === 'hung' && hasPulse && scene.plan.width >= phoneWidth && hungMs >= 1000;
  const words = isTimed && !hasCaptionAbove(scene, frame) ? `hung for ${Math.floor(hungMs / 1000)} s` : condition;
  drawTag(scene, words, condition === 'hung' ? 'doubtful' : 'ink', tagSpot(scene, frame));
}

/** In a story, the room above the top card of a middle column is for its caption. */
function hasCaptionAbove({ plan, stage }: Scene, { x, y }: Box): boolean {
  const column = [...plan.frames.values()].filter((other) => other.x === x);
  return stage.isStory === true && x > 0 && column.length > 1 && column.every((other) => other.y >= y);
}

/** On the edge or beside the box, where it takes no room from the name and the status. */
function tagSpot(scene: Scene, frame: Box): TextAnchor {
  const { plan, stage } = scene;
  const { x, y, width, height } = frame;
  const isAtTop = y < 14;
  if (!plan.isAcross) return [x + 6, isAtTop ? y + height + 5 : y - 5];
  if (x + width > plan.width - 60) return [x - 4, y + 12, 'end'];
  if (hasCaptionAbove(scene, frame)) return [x + width - 6, y + height - 14];
  // Beside a narrow middle column, it would read as part of the next box's name.
  if (plan.width < phoneWidth && x > 0 && !isAtTop) return [x + width / 2, y - 6, 'middle'];
  if (plan.width < phoneWidth && x > 0 && stage.isStory) return [x + width / 2, y + height + 4, 'middle'];
  return isAtTop || plan.isTight ? [x + width + 4, Math.max(12, y + 2)] : [x + width - 42, y - 1, 'end'];
}
