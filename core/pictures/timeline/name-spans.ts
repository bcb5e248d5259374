/** Labels the spans of a lane: on the bar if there is room, else beside it, else in the legend. */
import { groupBy } from '../../collections/group-by.ts';
import { formatRoughDuration } from '../../text/duration.ts';
import { boxOf, drawSpan, isGrowing, isLine, isSpeck, rowLookOf, toneOf } from './draw-spans.ts';
import type { Timeline, Lane, Span } from './timeline.ts';
import { type LanePosition, labelSize } from './plan.ts';
import { writeInOneOrTwoLines } from './two-lines.ts';
import { type Box, textWidth, touch, smallest } from '../shapes/shape.ts';
import { line, rect, type TextAnchor } from '../shapes/canvas.ts';
import { drawNumber, keepClear, type Sheet, spotsAlong, write, mention, x } from './sheet.ts';

export interface SpanLabel {
  place: LanePosition;
  span: Span;
  box: Box;
  /** Its words without a length. */
  words: string;
  /** The longest first. */
  texts: string[];
  isWritten: boolean;
}

/** A wait shorter than this isn't worth timing. */
const timedFromMs = 500;

/** Writes the labels that fit on their bars. @returns all the lane's labels, for `nameLeftOverSpans`. */
export function nameSpans(sheet: Sheet, place: LanePosition, { endMs }: Timeline): SpanLabel[] {
  if (place.lane.rows > 1) {
    nameRows(sheet, place);
    return [];
  }
  const labels = stretchesOf(sheet, place.lane).flatMap((span): SpanLabel[] => {
    const box = boxOf(sheet, place, span);
    if (isSpeck(span, box)) return [];
    const words = wordsOf(sheet, span);
    const isOver = span.toMs <= sheet.nowMs && span.toMs < endMs && !span.isTorn;
    return [{ place, span, box, words, texts: textsOf(span, words, isOver), isWritten: false }];
  });
  // Where not all labels fit, those of harm stay.
  labels.sort((a, b) => Number(b.span.tone === 'harm') - Number(a.span.tone === 'harm'));
  for (const label of labels)
    label.isWritten = writeOnSpan(sheet, label, timedTexts(label)) || writeAhead(sheet, label);
  return labels;
}

/** A length that is the point goes beside its span sooner than being left out. */
function timedTexts({ span, words, texts }: SpanLabel): string[] {
  const timed = span.isTimed ? texts.filter((text) => text !== words && text !== span.short) : [];
  return timed.length > 0 && span.look !== 'thin' ? timed : texts;
}

/** On the site, a lane's head says what its unlabelled spans mean. */
function wordsOf({ room }: Sheet, { label, says }: Span): string {
  return label ?? (room.explains ? says : '');
}

/** @returns the spans so far. Neighbours that differ only in colour share one label. */
function stretchesOf(sheet: Sheet, { spans }: Lane): Span[] {
  const stretches: Span[] = [];
  for (const span of spans) {
    if (span.fromMs >= sheet.nowMs || span.look === 'none') continue;
    const last = stretches.at(-1);
    const isSame =
      last?.toMs === span.fromMs &&
      (last.look === span.look || span.wrong) &&
      last.wrong === span.wrong &&
      last.number === span.number &&
      last.shortest === span.shortest &&
      (last.tone === span.tone || (span.look === 'bar' && lookOnSpan(last) === lookOnSpan(span))) &&
      wordsOf(sheet, last) === wordsOf(sheet, span);
    if (isSame) last.toMs = span.toMs;
    else stretches.push({ ...span });
  }
  return stretches;
}

function textsOf({ fromMs, toMs, look, tone, isTimed, remark, short }: Span, words: string, isOver: boolean): string[] {
  if (words === '') return [];
  const length = formatRoughDuration(toMs - fromMs);
  const isLongWait = tone === 'waits' && toMs - fromMs >= timedFromMs;
  // A wait's words often have a “for” of their own.
  const ending = look === 'thin' ? isLongWait && ` (${length})` : isTimed && ` for ${length}`;
  const timed = [words, short ?? words].map((text) => (isOver && ending ? text + ending : text));
  return [...new Set([...(remark ? [`${timed[0]}: ${remark}`] : []), ...timed, words, short || words])];
}

function writeOnSpan(sheet: Sheet, { place, span, box }: SpanLabel, texts: readonly string[]): boolean {
  const size = labelSize(sheet, place);
  if (isLine(sheet, span)) {
    const within = { ...box, y: place.y - 2 * size, height: box.y - place.y + 2 * size };
    // Just above the line, or else above the ticks on it.
    const spots = [box.y - 5, place.y - 5].flatMap((base) =>
      spotsAlong(sheet, [box.x + 2, base], box.x, box.x + box.width),
    );
    return write(sheet, texts, spots, { size, look: `halo ${span.tone}`, within }) !== undefined;
  }
  // A text's box reaches a little below its letters.
  const within = { ...box, x: box.x + 4, width: box.width - 8, height: box.height + 1 };
  // At the beginning, or else after a mark or an arrow that is in the way.
  const obstacles = [...sheet.taken, ...sheet.lines].filter((other) => touch(other, within));
  const lefts = [box.x + 8, box.x + 4, ...obstacles.map((other) => other.x + other.width + 4).sort((a, b) => a - b)];
  const spots = lefts.map((left): TextAnchor => [left, box.y + box.height / 2 + size * 0.36]);
  const isLight = sheet.room.explains && (span.look === 'bar' || span.look === 'ghost');
  const isHatched = span.wrong || span.look === 'hatched' || span.look === 'ghost' || span.look === 'silent';
  const look = (isLight && !span.wrong) || span.look === 'thin' ? 'ink' : lookOnSpan(span);
  const style = { size, look, within, isOnBar: true, isBacked: isHatched && !isLight };
  // Among many arrows, a bar's label covers some of them.
  const filled = span.look === 'bar' && !span.wrong ? `fill ${toneOf(span)}` : 'backdrop';
  const backing = isLight ? `light ${toneOf(span)}` : filled;
  const text =
    writeInOneOrTwoLines(sheet, texts, spots, style) ??
    (span.look === 'ground' ? undefined : write(sheet, texts, spots, { ...style, isName: true, backing }));
  const after = text ? text.x + text.width + 16 : box.x + 14;
  if (span.number !== undefined) drawNumber(sheet, span.number, [[after, box.y + box.height / 2]], [], box);
  return text !== undefined;
}

function lookOnSpan(span: Span): string {
  const tone = toneOf(span);
  if (span.wrong) return 'strong ink';
  if (span.look === 'bar') return tone === 'calls' ? 'onpill' : 'onbar';
  return tone !== 'done' ? tone : span.look === 'gap' && !span.isTimed ? 'done' : 'ink';
}

/** With more spans of one kind, a label beside the first would seem to be about that one alone. */
const mostCalledOut = 2;

/** Labels one of each kind of span that is too small for its words, and leaves the rest to the legend. */
export function nameLeftOverSpans(sheet: Sheet, labels: readonly SpanLabel[]): void {
  for (const same of groupBy(labels, ({ words, span }) => `${lookOf(span)} ${words}`).values()) {
    const isFew = sheet.room.explains ? same.length <= mostCalledOut : same[0]!.span.look !== 'ground';
    for (const label of same.toSorted((a, b) => b.box.width - a.box.width)) {
      const { span, box, texts } = label;
      if (label.isWritten) continue;
      const isWorthIt =
        (span.label !== undefined || box.width >= 10 || span.look === 'bar') &&
        !same.some(({ isWritten }) => isWritten);
      const mayGoBeside = isFew && (span.isTimed === true || isWorthIt);
      label.isWritten =
        (mayGoBeside && writeBesideSpan(sheet, label, timedTexts(label))) ||
        (span.isTimed === true &&
          (writeOnSpan(sheet, label, texts) || (mayGoBeside && writeBesideSpan(sheet, label, texts))));
      if (!label.isWritten && span.shortest) writeOnSpan(sheet, label, [span.shortest]);
    }
    for (const { span, words, texts, isWritten } of same)
      mention(sheet, {
        look: lookOf(span),
        text: (same.length === 1 ? texts[0] : words && span.means) ?? words,
        means: span.means ?? words,
        atMs: span.fromMs,
        isLabelled: isWritten,
        draw: (canvas, box) => drawSpan(canvas, span, box, true),
      });
  }
}

/** The legend is that of the whole run. Until a growing bar has room for its label, the label runs ahead of it. */
function writeAhead(sheet: Sheet, { place, span, box, texts }: SpanLabel): boolean {
  if (!isGrowing(sheet, span)) return false;
  const size = labelSize(sheet, place);
  const left = box.x + box.width + 7;
  const within = { x: left, y: box.y, width: sheet.room.width - left, height: box.height + 1 };
  const style = { size, look: span.tone === 'harm' ? 'halo harm' : 'halo done', within };
  return writeInOneOrTwoLines(sheet, texts, [[left, box.y + box.height / 2 + size * 0.36]], style) !== undefined;
}

function lookOf(span: Span): string {
  return `${span.wrong ? 'wrong' : span.look} ${toneOf(span)}`;
}

/** Above the span or else below it, with a short line that points to it. */
function writeBesideSpan(sheet: Sheet, { place, span, box }: SpanLabel, texts: readonly string[]): boolean {
  const size = labelSize(sheet, place);
  const at = box.x + box.width / 2;
  const look =
    span.wrong || (span.isTimed && span.look !== 'thin')
      ? 'strong halo ink'
      : span.tone === 'harm'
        ? 'halo harm'
        : 'halo done';
  const foot = place.y + place.height;
  const sides = [
    { edge: box.y, tip: box.y - 5, base: box.y - 9 },
    { edge: box.y, tip: place.y - 5, base: place.y - 9 },
    { edge: box.y + box.height, tip: foot + 5, base: foot + size + 4 },
  ];
  // Under the last lane, it would stand among the times.
  const open = sides.filter(({ base }) => base <= sheet.plan.bottom + 4);
  return texts.some((text) =>
    open.some(({ edge, tip, base }) => {
      const width = textWidth(text, size, look.includes('strong'));
      const lefts = [at - width / 2, at - 4, at + 4 - width, box.x + box.width - width];
      const spots = lefts.filter((left) => left >= sheet.plan.axis.left - 4).map((left): TextAnchor => [left, base]);
      const written = write(sheet, [text], spots, { size, look });
      if (!written) return false;
      keepClear(sheet, written);
      line(sheet, 'pointer', [at, edge], [at, tip]);
      return true;
    }),
  );
}

/** In a stack, a label appears once, on the rows with the most room for it: `waiting too long`. */
function nameRows(sheet: Sheet, place: LanePosition): void {
  const { lane } = place;
  const size = sheet.plan.isWide ? 14 : smallest;
  const row = place.height / lane.rows;
  const count = Math.ceil((size * 1.5) / row);
  const named = lane.spans.filter(({ label }) => label !== undefined);
  const roomiest = new Map<string, { box: Box; span: Span }>();
  for (const [i, span] of named.entries()) {
    const { label = '', row: first = 0 } = span;
    const group = named.slice(i, i + count).filter((span, at) => span.label === label && span.row === first + at);
    if (group.length < count) continue;
    const left = x(sheet, Math.max(...group.map(({ fromMs }) => fromMs)));
    const right = x(sheet, Math.min(...group.map(({ toMs }) => toMs)));
    const box = { x: left, y: place.y + first * row, width: right - left, height: count * row };
    if (box.width > (roomiest.get(label)?.box.width ?? 0)) roomiest.set(label, { box, span });
  }
  const written = new Set<string | undefined>();
  for (const [label, { box, span }] of roomiest) {
    // The label stays put as the run plays, and appears only once there are rows under all of it.
    const within = { ...box, width: Math.min(box.width, x(sheet, sheet.nowMs) - box.x) };
    const look = span.look === 'bar' ? `strong onrows ${span.tone}` : 'strong ink';
    const spot: TextAnchor = [box.x + 8, box.y + box.height / 2 + size * 0.36];
    if (write(sheet, [label], [spot], { size, look, within, isOnBar: true })) written.add(label);
  }
  if (sheet.room.explains) mentionRows(sheet, lane, written);
}

function mentionRows(sheet: Sheet, { spans, rowsAre = '' }: Lane, written: ReadonlySet<string | undefined>): void {
  mention(sheet, { look: rowsAre, text: rowsAre, atMs: 0, isLabelled: false });
  const shown = spans.filter(({ look, fromMs, toMs }) => look !== 'none' && fromMs < Math.min(toMs, sheet.nowMs));
  for (const span of shown)
    mention(sheet, {
      look: rowLookOf(span),
      text: span.means ?? span.label ?? span.says,
      atMs: span.fromMs,
      isLabelled: written.has(span.label),
      draw: (canvas, box) => rect(canvas, rowLookOf(span), { ...box, y: box.y + 2, height: 8 }),
    });
}
