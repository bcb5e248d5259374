import { formatRoughDuration } from '../../text/duration.ts';
import type { Band, Timeline } from './timeline.ts';
import { type Box, isInside, touch, smallest } from '../shapes/shape.ts';
import { type Canvas, line, rect, textBox, type TextAnchor } from '../shapes/canvas.ts';
import { ownBandHeight } from './plan.ts';
import { lanePosition, write, mention, x, type Sheet, type TextStyle } from './sheet.ts';

/** Bands between two lanes: amber by default, and vermilion once they do harm. One that lasts to the end stays open. */
export function drawBands(sheet: Sheet, { bands, endMs }: Timeline): void {
  for (const band of bands) {
    const box = bandBox(sheet, band);
    if (!box) continue;
    const right = box.x + box.width;
    const harmful =
      band.harmsFromMs === undefined ? right : Math.min(right, x(sheet, Math.min(band.harmsFromMs, sheet.nowMs)));
    const { tone = 'waits' } = band;
    if (harmful > box.x) rect(sheet, `band ${tone}`, { ...box, width: harmful - box.x });
    if (right > harmful) rect(sheet, 'band harm', { ...box, x: harmful, width: right - harmful });
    const edge = (at: number, tone: string) => {
      line(sheet, `line ${tone}`, [at, box.y], [at, box.y + box.height]);
      sheet.lines.push({ x: at - 2, y: box.y, width: 4, height: box.height });
    };
    edge(box.x, harmful > box.x ? tone : 'harm');
    if (band.toMs <= sheet.nowMs && band.toMs !== endMs) edge(right, right > harmful ? 'harm' : tone);
  }
}

interface BandLabel {
  band: Band;
  box: Box;
  isHarm: boolean;
  /** The longest first. */
  texts: string[];
  /** None for a band that is still open, where it would only measure the timeline. */
  duration: string | undefined;
  style: TextStyle;
}

/** A band is the point of its timeline, so one of each kind is named even where that takes crossing lines. */
export function nameBands(sheet: Sheet, timeline: Timeline): void {
  const { bands } = timeline;
  const labels = bands.flatMap((band) => labelOf(sheet, band, timeline) ?? []);
  const named = labels.filter((label) => {
    const written = writeInClear(sheet, label, bands);
    if (written && sheet.room.explains) pointAt(sheet, written, label);
    return written;
  });
  const crowded = labels.filter((label) => !named.includes(label));
  for (const label of crowded.sort((a, b) => Number(b.isHarm) - Number(a.isHarm) || b.box.width - a.box.width)) {
    const isExplained = named.some(({ band, isHarm }) => band.label === label.band.label && isHarm === label.isHarm);
    if (!isExplained && writeAcross(sheet, label)) named.push(label);
    else write(sheet, [label.duration], [centreOf(label)], { ...label.style, within: label.box });
  }
  for (const label of labels) {
    const look = `band ${label.isHarm ? 'harm' : (label.band.tone ?? 'waits')}`;
    const { label: means, fromMs: atMs } = label.band;
    const draw = (canvas: Canvas, box: Box) => rect(canvas, look, box);
    mention(sheet, { look, text: label.texts[0]!, means, atMs, isLabelled: named.includes(label), draw });
  }
}

/** A label beside its band would seem to be about the time at which it stands. */
function pointAt(sheet: Sheet, text: Box, { box, isHarm, band }: BandLabel): void {
  if (touch(text, box)) return;
  const y = text.y + text.height / 2;
  const start = text.x > box.x ? text.x - 3 : text.x + text.width + 3;
  const look = isHarm ? 'harm' : (band.tone ?? 'waits');
  const middle = box.x + box.width / 2;
  line(sheet, `line ${look}`, [start, y], [middle, y]);
  rect(sheet, `fill ${look}`, { x: middle - 3, y: y - 3, width: 6, height: 6 }, 3);
}

/** The first few milliseconds of a band would be taken for its whole length. */
const leastTimedWidth = 10;

function labelOf(sheet: Sheet, band: Band, { endMs, isRecorded }: Timeline): BandLabel | undefined {
  const box = bandBox(sheet, band);
  if (!box) return undefined;
  const isHarm = band.harmsFromMs !== undefined && band.harmsFromMs <= sheet.nowMs;
  const isJustBegun = sheet.room.explains && sheet.nowMs < Math.min(band.toMs, endMs) && box.width < leastTimedWidth;
  // The end of a recording is a fact about the run, so a band that reaches it has lasted at least that long.
  const isOpen = (band.toMs === endMs && !(isRecorded && band.isAtLeast)) || isJustBegun;
  const length = formatRoughDuration(Math.min(band.toMs, sheet.nowMs) - band.fromMs);
  const duration = isOpen ? undefined : `${band.isAtLeast ? 'at least ' : ''}${length}`;
  const endings = duration ? [` for ${duration}`] : isHarm && sheet.nowMs >= endMs ? [' from here on', ''] : [''];
  const texts = endings.flatMap((ending) => [band.label, band.short].flatMap((text) => (text ? text + ending : [])));
  const { left, right } = sheet.plan.axis;
  const style = {
    size: sheet.plan.isWide ? 16 : 14,
    look: `strong ${isHarm ? 'harm' : (band.tone ?? 'waits')}`,
    within: { ...box, x: left, width: right - left },
  };
  return { band, box, isHarm, texts, duration, style };
}

function centreOf({ box, style }: BandLabel): TextAnchor {
  return [box.x + box.width / 2, box.y + box.height / 2 + style.size * 0.36, 'middle'];
}

/** Inside the band, or else beside it. */
function writeInClear(sheet: Sheet, label: BandLabel, bands: readonly Band[]): Box | undefined {
  const { band, box, texts, style } = label;
  const [middle, base] = centreOf(label);
  const centred = [0, 0.36, -0.36, 0.25, -0.25].map((part): TextAnchor => [middle, base + part * box.height, 'middle']);
  const after = centred.map(([, y]): TextAnchor => [box.x + box.width + 8, y]);
  const inside = { ...style, within: box };
  const smaller = { ...inside, size: 14 };
  const backing = sheet.room.explains ? `hollow ${label.isHarm ? 'harm' : (band.tone ?? 'waits')}` : 'backdrop';
  // Drawn over the previous band, the label would seem to belong to that one.
  const before: TextAnchor[] = bands.some(({ toMs }) => toMs === band.fromMs) ? [] : [[box.x - 8, base, 'end']];
  return (
    write(sheet, texts.slice(0, 1), centred, inside) ??
    write(sheet, texts.slice(0, 1), centred, smaller) ??
    writeInTwoLines(sheet, label, band.label) ??
    write(sheet, texts, centred, smaller) ??
    // Across the arrows in it, the label is still more clearly its own than beside it.
    write(sheet, texts, centred, { ...smaller, isName: true, backing }) ??
    writeInTwoLines(sheet, label, band.short) ??
    write(sheet, texts, [[box.x + box.width + 8, base]], { ...style, size: 14 }) ??
    write(sheet, texts, before, { ...style, size: 14 }) ??
    // A band may span a lane, which then takes its middle.
    write(sheet, texts, sheet.room.explains ? after : [], { ...style, size: 14 })
  );
}

/** A narrow band may have room for its words above its length. */
function writeInTwoLines(sheet: Sheet, { box, duration, style }: BandLabel, text?: string): Box | undefined {
  if (!sheet.room.explains || duration === undefined || box.height < 2.6 * smallest) return undefined;
  const middle = box.x + box.width / 2;
  const centre = box.y + box.height / 2;
  const wording = { ...style, size: smallest, within: box };
  const words = write(sheet, [text], [[middle, centre - 4.6, 'middle']], wording);
  if (words) write(sheet, [`for ${duration}`], [[middle, centre + 11.8, 'middle']], wording);
  return words;
}

/** Anywhere on the band, where it covers the fewest lines. The duration is dropped before the words are. */
function writeAcross(sheet: Sheet, { band, box, texts, style }: BandLabel): boolean {
  const offsets = (reach: number, step: number): number[] =>
    Array.from({ length: Math.max(0, reach / step) + 1 }, (_, at) => [at * step, -at * step]).flat();
  const [middle, base] = [box.x + box.width / 2, box.y + box.height / 2 + smallest * 0.275];
  return [texts.at(-1), band.short ?? band.label].some((text = '') => {
    const centred = textBox(text, middle, base, smallest, 'middle', true);
    const spots = offsets((box.width + centred.width) / 2 - 8, 8).flatMap((dx) =>
      offsets((box.height - centred.height) / 2, Math.max(2, box.height / 24)).flatMap((dy) => {
        const exact = { ...centred, x: centred.x + dx, y: centred.y + dy };
        if (!isInside(exact, style.within!) || sheet.bars.some((bar) => touch(bar, exact))) return [];
        // With room for a wider font.
        const moved = { ...exact, x: exact.x - 0.1 * exact.width, width: 1.2 * exact.width };
        const count = (boxes: Box[]): number => boxes.filter((other) => touch(other, moved)).length;
        const spot: TextAnchor = [middle + dx, base + dy, 'middle'];
        return { spot, covered: count(sheet.lines) + 10 * count(sheet.taken) };
      }),
    );
    const best = spots.sort((a, b) => a.covered - b.covered).map(({ spot }) => spot);
    return write(sheet, [text], best, { look: `halo ${style.look}`, size: smallest, isName: true });
  });
}

function bandBox(sheet: Sheet, { between, fromMs, toMs }: Band): Box | undefined {
  const [upper, lower] = between.map((id) => lanePosition(sheet, id)).sort((a, b) => (a?.y ?? 0) - (b?.y ?? 0));
  if (!upper || !lower || fromMs >= sheet.nowMs) return undefined;
  const [left, y] = [x(sheet, fromMs), upper.y + upper.height];
  return {
    x: left,
    y,
    width: x(sheet, Math.min(toMs, sheet.nowMs)) - left,
    height: upper === lower ? ownBandHeight : lower.y - y,
  };
}
