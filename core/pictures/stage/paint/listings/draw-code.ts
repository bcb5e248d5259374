/** The code under the system. Each listing is drawn once, with the marks of those who run it at their lines. */
import { sum } from '../../../../collections/sum.ts';
import { type Box, textWidth } from '../../../shapes/shape.ts';
import { blameNow, codeWidthOf, drawBlameNote, drawCode, drawHighlight, drawWords } from './draw-listing.ts';
import { markOf } from '../pen.ts';
import {
  type CodeOwner,
  codeWidth,
  gutter,
  hasNoteRow,
  loosestLine,
  type PlannedListing,
  rowsOf,
  tightestLine,
  titleHeight,
} from './plan-code.ts';
import { clamp, drawMeter, drawTag, inset, type Scene, tagWidth, writeFitting } from '../scene.ts';
import type { CardBox, CodeLine, CrowdBox, StageListing, Status } from '../../stage.ts';
import { hasHappened, valueAt } from '../../track.ts';
import { linesAround } from './code-excerpt.ts';

const markPitch = 18;

/** A line of a listing. Its text runs from `start` to `end`. */
interface Row extends Box {
  index: number;
  start: number;
  end: number;
}

export function drawListings(scene: Scene): void {
  const { listings } = scene.plan;
  for (const listing of listings) {
    const inTurn = listings.filter(({ frame }) => frame === listing.frame);
    const open = inTurn.find(({ owners }) => owners.some(({ id }) => id === scene.openCard)) ?? inTurn[0];
    if (listing === open) drawListing(scene, listing);
  }
}

function drawListing(scene: Scene, { owners, frame }: PlannedListing): void {
  const open = owners.find(({ id }) => id === scene.openCard) ?? owners[0]!;
  // Where several make the same mistake, the first of them does the first harm.
  const [blamed] = owners
    .filter(({ listing }) => blameNow(listing, scene))
    .sort((a, b) => a.listing.blame!.from.seq - b.listing.blame!.from.seq);
  const blame = blamed?.listing.blame;
  const culprit = owners.length > 1 ? blamed?.name : undefined;
  const cards = owners.filter((box) => box.kind === 'card');
  const lines = rowsOf(owners, open, frame.width);
  const noteRows = Number(hasNoteRow(owners, frame.width));
  const room = { ...inset(frame, 4, 0), y: frame.y + titleHeight - 3, height: frame.height - titleHeight };
  const most = Math.min(Math.floor(room.height / tightestLine + 0.01) - noteRows, open.listing.window ?? Infinity);
  const [from, to] = linesAround(lines, lineInView(scene, open, blame), most);
  drawSheet(scene, owners, open, frame, to - from < lines.length ? `lines ${from + 1}–${to} of ${lines.length}` : '');
  const height = Math.min(
    loosestLine,
    room.height / (Math.min(most, sum(lines.map(({ length }) => length))) + noteRows),
  );
  const spare = Math.floor((frame.width - codeWidth(owners, scene.plan.sizes.code) - 30) / markPitch);
  const start = frame.x + gutter + markPitch * clamp(spare, 0, Math.min(2, owners.length - 1));
  const right = room.x + room.width;
  const drawRow = open.listing.title ? drawWords : drawCode;
  let { y } = room;
  for (let index = from; index < to; index++) {
    const rows = cutTo(lines[index]!, most);
    const box = { ...room, y, height: height * rows.length };
    const isBlamed = blame?.line === index;
    // The step that does the harm has one line to look at.
    if (isBlamed) drawHighlight(scene, box, 'harm', true);
    else if (!blame || !scene.step.isHarm) drawCurrent(scene, cards, index, box);
    const ends = rows.map((row, at) => drawRow(scene, row, [start, box.y + (at + 0.5) * height], right - start));
    const marksEnd = drawMarks(scene, cards, { ...box, height, index, start, end: ends[0]! });
    y += box.height;
    const last = { ...box, y: y - height, height, index, start, end: rows.length > 1 ? ends.at(-1)! : marksEnd };
    const note = isBlamed ? blame.note : undefined;
    if (note && noteRows === 0)
      drawBlameNote(scene, note, [last.end + 8, y - height / 2], right - last.end - 6, '←', culprit);
    else if (open.kind === 'crowd') drawHeadcount(scene, open, last);
    else if (open.kind === 'card') drawValues(scene, open, cards, last);
    if (!note || noteRows === 0) continue;
    const x = start + codeWidthOf(scene, /^ */.exec(rows[0]!.text)![0]);
    drawBlameNote(scene, note, [x, y + height / 2], right - x, '↑', culprit);
    y += height;
  }
}

/** One line of a reader's own code can be longer than the whole sheet. */
function cutTo(rows: readonly CodeLine[], most: number): readonly CodeLine[] {
  return rows.length > most ? [...rows.slice(0, most - 1), { text: '    …' }] : rows;
}

/** Draws what surrounds the lines. @param range says which lines are shown, unless all are. */
function drawSheet(scene: Scene, owners: readonly CodeOwner[], open: CodeOwner, frame: Box, range: string): void {
  scene.pen.rect('listing', inset(frame, 0.5), 10);
  const same = owners.filter(({ listing }) =>
    listing.lines.every(({ text }, i) => text === open.listing.lines[i]!.text),
  );
  const { title = 'Code' } = open.listing;
  const titles = [`${title}: ${same.map(({ name }) => name).join(', ')}`, `${title}: ${open.name}`, title];
  const { x, y, width } = inset(frame, 10, 16);
  const taken = writeFitting(scene, [range], [x + width, y, 'end'], { look: '', size: 13, width });
  writeFitting(scene, titles, [x, y], { look: 'strong', size: 13, width: width - taken - 8 });
}

/** The line that the step is about, if that isn't the box's current line. */
function toldLine(scene: Scene, { id }: CodeOwner): number | undefined {
  const step = scene.labelled ?? scene.step;
  return step.focus === id && step.messages.length > 0 ? step.line : undefined;
}

/** The line at fault when it is blamed, at the harm and at the end, and otherwise the one that the step is about or that ran last. */
function lineInView(scene: Scene, box: CodeOwner, blame: StageListing['blame']): number {
  const { step, stage, now, since } = scene;
  const blamed = blame?.line;
  if (box.kind === 'crowd')
    return (
      blamed ??
      centreOf(
        box.places[0]!.map(([, , { line }]) => line),
        box,
      )
    );
  if (box.kind !== 'card')
    return (
      blamed ??
      Math.max(
        0,
        box.listing.lines.findIndex(({ changed }) => changed),
      )
    );
  if (isStream(scene, box))
    return (
      blamed ??
      centreOf(
        box.line.map(([, , line]) => line),
        box,
      )
    );
  if (blame && (!hasHappened(blame.from, since) || step.isHarm || step === stage.steps.at(-1))) return blame.line;
  const last = box.line.findLast(([atMs, seq, index]) => index >= 0 && hasHappened({ atMs, seq }, now));
  return toldLine(scene, box) ?? last?.[2] ?? 0;
}

/** Code that many run at once is shown around the middle of the lines that they stop at. */
function centreOf(visited: readonly number[], { listing }: CodeOwner): number {
  const inside = [...new Set(visited)].filter((line) => line in listing.lines);
  return inside.length > 0 ? Math.round((Math.min(...inside) + Math.max(...inside)) / 2) : 0;
}

/** In a stream of calls, a mark at the current line would only flicker. */
function isStream({ stage }: Scene, { line }: CardBox): boolean {
  return stage.clock !== undefined && line.length > 60;
}

/** The line with a card's mark and its highlight. */
function markedLine(scene: Scene, card: CardBox): number | undefined {
  const { now, step, stage } = scene;
  if (isStream(scene, card)) return undefined;
  // In a story, which doesn't rest at every step, the mark would jump back and forth.
  const isTold = now.atMs === scene.labelled?.atMs || (scene.rests && now.atMs === step.atMs && !stage.isStory);
  return (isTold ? toldLine(scene, card) : undefined) ?? valueAt(card.line, now);
}

function drawCurrent(scene: Scene, cards: readonly CardBox[], index: number, row: Box): void {
  const { now, openCard } = scene;
  const card = cards.find(({ id }) => id === openCard);
  if (!card) return;
  const tone = valueAt(card.status, now)?.tone ?? 'done';
  if (index === markedLine(scene, card)) drawHighlight(scene, row, tone === 'harm' ? 'done' : tone);
}

/** Marks fill the gutter, and the rest follow the code. @returns where the line then ends. */
function drawMarks(scene: Scene, cards: readonly CardBox[], row: Row): number {
  const { pen, stage, now } = scene;
  const inGutter = Math.floor((row.start - row.x) / markPitch);
  let { end } = row;
  for (const [place, { id, condition }] of cards.filter((card) => markedLine(scene, card) === row.index).entries()) {
    if (place >= inGutter && end + markPitch > row.x + row.width) break;
    if (place >= inGutter) end += markPitch;
    const x = place < inGutter ? row.x + 10 + place * markPitch : end - 5;
    pen.mark(markOf(stage, id), [x, row.y + row.height / 2], 8, valueAt(condition, now) ? 'done' : 'ink');
  }
  return end;
}

/** How many of a crowd are at the line, as a number and a bar. */
function drawHeadcount(scene: Scene, { places }: CrowdBox, { x, y, width, height, index, end }: Row): void {
  const here = places.map((place) => valueAt(place, scene.now)).filter((place) => place?.line === index);
  if (here.length === 0) return;
  scene.pen.text('strong ink', [x + width - 4, y + height / 2], String(here.length), scene.plan.sizes.text, 'end');
  const bar = { x: x + width * 0.85 - 34, y: y + height / 2 - 4, width: width * 0.15, height: 8 };
  if (bar.x > end + 4) drawMeter(scene, here[0]!.tone, bar, here.length / places.length);
}

/** Beside a line: everybody's value, as `Ana 10`. Failing that, those that clash, or else that of the open card. */
function drawValues(scene: Scene, open: CardBox, cards: readonly CardBox[], row: Row): void {
  const valueOf = ({ name, values }: CardBox): (Status & { named?: string })[] => {
    const value = valueAt(values[row.index] ?? [], scene.now);
    return value ? [{ ...value, named: cards.length > 1 ? `${name} ${value.text}` : undefined }] : [];
  };
  const all = cards.flatMap(valueOf);
  const clashing = all.filter(({ isFalse }) => isFalse);
  const fitAll = all.every(({ named = '' }) => tagWidth(named, 15) * all.length <= row.x + row.width - row.end);
  const values = fitAll ? all : clashing.length > 0 ? clashing : valueOf(open);
  const [y, size] = [row.y + row.height / 2, scene.plan.sizes.text];
  let right = row.x + row.width - 2;
  for (const [place, { named, text, short, tone, isFalse }] of values.toReversed().entries()) {
    const room = (right - row.end - 4) / (values.length - place);
    const shown = [named, text, short].find(
      (own) => own && (isFalse ? tagWidth(own, size) - 4 : textWidth(own, size, true)) <= room,
    );
    if (shown === undefined) continue;
    if (isFalse) drawTag(scene, shown, tone, [right, y, 'end'], size);
    else scene.pen.text('strong ink', [right - 2, y], shown, size, 'end');
    right -= tagWidth(shown, size) + 4;
  }
}
