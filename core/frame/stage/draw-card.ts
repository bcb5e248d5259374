import { type Box, textWidth } from '../figure/shape.ts';
import { hatch, line, placeText, rect } from '../figure/sheet.ts';
import { blameNow, codeWidthOf, drawBlameNote, drawCode, drawHighlight, drawStroke } from './draw-listing.ts';
import { drawPart } from './draw-parts.ts';
import { cardPartHeight, divide, gutter, isNoteBeside } from './plan.ts';
import {
  arrowhead,
  baseline,
  boxesOfKind,
  clamp,
  drawStatus,
  drawTag,
  fitsSqueezed,
  frameOf,
  inset,
  middleOf,
  type Scene,
  tagWidth,
  writeFitting,
} from './scene.ts';
import type { CardBox, StageBox, Status } from './stage.ts';
import { hasHappened, valueAt } from './track.ts';
import { linesAround } from './window.ts';

export function drawCard(scene: Scene, card: CardBox): void {
  const frame = frameOf(scene, card.id);
  const { sizes, sharedListing } = scene.plan;
  if (sharedListing) return drawTab(scene, card, frame);
  drawPlate(scene, card, frame, card.id === scene.openCard);
  const y = frame.y + sizes.head / 2 + 1;
  const room = frame.width - 2 * sizes.padding;
  const lettering = { look: 'strong ink', size: sizes.name, width: room * 0.6 };
  const used = writeFitting(scene, [card.name], [frame.x + sizes.padding, baseline(y, sizes.name)], lettering);
  const status = valueAt(card.status, scene.now);
  if (status) drawStatus(scene, status, [frame.x + sizes.padding + room, y, 'end'], room - used - 6, sizes.text);
  drawListing(scene, card, { ...frame, y: frame.y + sizes.head, height: frame.height - sizes.head }, [card]);
}

/** A box's background. A frozen box is hatched, and a dead one is only an outline. */
export function drawPlate(scene: Scene, box: StageBox, frame: Box, isLit: boolean): void {
  const condition = valueAt(box.condition, scene.now);
  const plain = box.tier === 'code' ? 'plate' : 'box';
  rect(scene, condition === 'dead' ? 'dashed' : isLit ? 'lit' : plain, inset(frame, 0.75), 10);
  if (condition === 'frozen') hatch(scene, 'frost', inset(frame, 3));
  // On the edge, where it takes no room from the name and the belief.
  if (condition) drawTag(scene, condition, 'ink', [frame.x + 6, Math.max(9, frame.y - (scene.plan.isTight ? 5 : 1))]);
}

function drawTab(scene: Scene, card: StageBox, frame: Box): void {
  const isOpen = card.id === scene.openCard;
  drawPlate(scene, card, { ...frame, height: frame.height + (isOpen ? 12 : 0) }, isOpen);
  // A narrow tab needs all of its width.
  const [x, width] = [middleOf(frame), frame.width - (frame.width > 140 ? 24 : 6)];
  writeFitting(scene, [card.name], [x, frame.y + 14, 'middle'], { look: 'strong ink', size: 14, width });
  const status = card.kind === 'card' ? valueAt(card.status, scene.now) : undefined;
  if (status) drawStatus(scene, status, [x, frame.y + 26, 'middle'], width, 13);
}

/** Where cards are tabs: the open card's code, with the line and the values of every card that runs the same code. */
export function drawSharedListing(scene: Scene, frame: Box): void {
  const cards = boxesOfKind(scene.stage, 'card');
  const open = cards.find(({ id }) => id === scene.openCard);
  rect(scene, 'lit', inset(frame, 0.75), 8);
  if (!open) return;
  const { lines } = open.listing;
  // One line may differ, such as that of a waiter who gives up.
  const alike = cards.filter(
    ({ listing }) =>
      listing.lines.length === lines.length &&
      listing.lines.filter(({ text }, i) => text !== lines[i]!.text).length <= 1,
  );
  const blamed = [open, ...alike].find(({ listing }) => blameNow(listing, scene) !== undefined);
  const listing = { ...open.listing, blame: blamed?.listing.blame };
  const culprit = alike.length > 1 ? blamed?.name : undefined;
  drawListing(scene, { ...open, listing }, { ...frame, y: frame.y + 3 }, alike, culprit);
}

/**
 * @param owners the cards whose lines and values it shows.
 * @param culprit the name of the one that the note on the line at fault is about, where that could be any of them.
 */
function drawListing(scene: Scene, card: CardBox, frame: Box, owners: readonly CardBox[], culprit?: string): void {
  const { sizes } = scene.plan;
  const blame = blameNow(card.listing, scene);
  let y = frame.y;
  for (const [index, code] of linesAround(card.listing, lineInView(scene, card))) {
    const row = { x: frame.x + 5, y, width: frame.width - 10, height: sizes.line };
    const isBlamed = blame?.line === index;
    const end = drawLine(scene, card, index, row, isBlamed);
    const note = isBlamed ? blame.note : undefined;
    const right = frame.x + frame.width - 4;
    y += sizes.line;
    const isBeside = note !== undefined && isNoteBeside(card.listing, sizes, frame.width);
    let areNamed = false;
    if (isBeside) drawBlameNote(scene, note, [end + 8, y - sizes.line / 2], right - end, '←', culprit);
    else if (owners.length > 1) areNamed = drawOwners(scene, owners, index, row, end);
    else drawValue(scene, card, index, row, end);
    drawMarker(scene, card, areNamed ? [card] : owners, index, row);
    if (note === undefined || isBeside) continue;
    const x = frame.x + gutter + codeWidthOf(scene, /^ */.exec(code.text)![0]);
    drawBlameNote(scene, note, [x, y + sizes.line / 2], right - x, '↑', culprit);
    y += sizes.line;
  }
  const top = frame.y + frame.height - cardPartHeight - 6;
  const room = inset({ ...frame, y: top, height: cardPartHeight }, gutter, 0);
  // Clocks are there to be compared, so a shared listing has those of all its owners.
  const parts = card.parts[0]?.is === 'clock' ? owners.flatMap((owner) => owner.parts) : card.parts;
  const cells = divide(
    { ...room, width: Math.min(room.width, 300) },
    parts.map(() => 1),
    12,
  );
  for (const [index, part] of parts.entries()) drawPart(scene, part, cells[index]!);
}

/** The line at fault at the harm and at the end, and otherwise the one that the step is about or that ran last. */
function lineInView(scene: Scene, card: CardBox): number {
  const { step, stage, now } = scene;
  const blame = blameNow(card.listing, scene);
  if (blame && (step.isHarm || step === stage.steps.at(-1))) return blame.line;
  const told = step.focus === card.id && step.messages.length > 0 ? step.line : undefined;
  return told ?? card.line.findLast(([atMs, seq, index]) => index >= 0 && hasHappened({ atMs, seq }, now))?.[2] ?? 0;
}

/** @returns where its text ends. */
function drawLine(scene: Scene, card: CardBox, index: number, row: Box, isBlamed: boolean): number {
  const { now, step, rests, openCard } = scene;
  const code = card.listing.lines[index]!;
  const current = valueAt(card.line, now);
  const isOnStep = rests && scene.now.atMs === step.atMs;
  const told = step.focus === card.id && isOnStep && step.messages.length > 0 ? (step.line ?? current) : current;
  const tone = valueAt(card.status, now)?.tone ?? 'done';
  const spot = [row.x + gutter - 5, row.y + row.height / 2] as const;
  // The step that does the harm has one line to look at.
  const isOutshone = step.isHarm === true && blameNow(card.listing, scene) !== undefined;
  if (isBlamed || (index === told && !isOutshone)) drawHighlight(scene, row, tone === 'harm' ? 'done' : tone, isBlamed);
  if (index === current) drawTimer(scene, card, row);

  const isKey = index === current || valueAt(card.values[index] ?? [], now)?.isFalse === true;
  if (isKey || isSpelledOut(scene, card)) {
    const look = isBlamed || index === told || card.id === openCard ? 'ink' : '';
    return drawCode(scene, code, spot, row.x + row.width + 3 - spot[0], look);
  }
  drawStroke(scene, code, spot);
  return spot[0] + codeWidthOf(scene, code.text);
}

/** In the gutter: an arrow at the card's current line, or the initials of all who are there if another owner is. */
function drawMarker(scene: Scene, card: CardBox, owners: readonly CardBox[], index: number, row: Box): void {
  const present = ownersAt(scene, owners, index);
  const y = row.y + row.height / 2;
  // A count would run into the line numbers that a window has.
  if (card.listing.window === undefined && present.some(({ id }) => id !== card.id)) {
    const texts = [present.map(({ name }) => name[0]).join(''), `${present.length}×`];
    writeFitting(scene, texts, [row.x + 6, baseline(y, 13), 'middle'], { look: 'strong ink', size: 13, width: 16 });
  } else if (present.length > 0) {
    const { status } = present.find(({ id }) => id === card.id) ?? present[0]!;
    const tone = valueAt(status, scene.now)?.tone ?? 'done';
    arrowhead(scene, `solid ${tone}`, [0, y], [row.x + gutter - 8, y], 8);
  }
}

function ownersAt({ now }: Scene, owners: readonly CardBox[], index: number): CardBox[] {
  return owners.filter(({ line }) => valueAt(line, now) === index);
}

/** Of three or more cards, only the one in focus and the one at fault show all of their code. */
function isSpelledOut(scene: Scene, { id, listing }: CardBox): boolean {
  return id === scene.openCard || boxesOfKind(scene.stage, 'card').length < 3 || blameNow(listing, scene) !== undefined;
}

/** An underline that grows until the line's wait or work is over. */
function drawTimer(scene: Scene, card: CardBox, { x, y, width, height }: Box): void {
  const timer = valueAt(card.timer, scene.now);
  if (!timer || timer.toMs <= timer.fromMs) return;
  const share = clamp((scene.now.atMs - timer.fromMs) / (timer.toMs - timer.fromMs), 0, 1);
  if (share > 0) line(scene, 'line done', [x + 3, y + height - 1], [x + 3 + (width - 6) * share, y + height - 1]);
}

/** @param end where the line's code ends. */
function drawValue(scene: Scene, card: CardBox, index: number, row: Box, end: number): void {
  const value = valueAt(card.values[index] ?? [], scene.now);
  const right = row.x + row.width - 4;
  if (value && (value.isFalse === true || isSpelledOut(scene, card)))
    drawValueText(scene, value, row, right, right - end - 4);
}

function drawValueText(
  scene: Scene,
  { text, short, tone, isFalse }: Status,
  row: Box,
  right: number,
  room: number,
): number {
  const [y, size] = [row.y + row.height / 2, scene.plan.sizes.text];
  const shown = [text, short].find((candidate) => candidate && tagWidth(candidate, size) - 8 <= room);
  if (shown === undefined) return 0;
  if (isFalse) return drawTag(scene, shown, tone, [right + 2, y, 'end'], size);
  placeText(scene, 'strong ink', shown, size, [right, baseline(y, size), 'end']);
  return textWidth(shown, size, true);
}

/**
 * Beside a line of a shared listing: the values that clash, as `Ana 10`, or else who is at the line, as `← Ana, Bo`.
 *
 * @returns whether it has named those who are at the line.
 */
function drawOwners(scene: Scene, owners: readonly CardBox[], index: number, row: Box, end: number): boolean {
  const clashing = owners.flatMap(({ name, values }): Status[] => {
    const value = valueAt(values[index] ?? [], scene.now);
    return value?.isFalse ? [{ ...value, text: `${name} ${value.text}`, short: value.text }] : [];
  });
  let right = row.x + row.width - 4;
  for (const [place, value] of clashing.toReversed().entries())
    right -= drawValueText(scene, value, row, right, (right - end - 4) / (clashing.length - place)) + 4;
  if (clashing.length > 0) return false;
  const names = ownersAt(scene, owners, index).map(({ name }) => name);
  if (names.length === 0) {
    const open = owners.find(({ id }) => id === scene.openCard)!;
    drawValue(scene, open, index, row, end);
    return false;
  }
  const [text, width] = [`← ${names.join(', ')}`, right - end - 4];
  if (!fitsSqueezed(text, width, 13)) return false;
  writeFitting(scene, [text], [end + 6, baseline(row.y + row.height / 2, 13)], { look: '', size: 13, width });
  return true;
}
