/** A story's timeline: a few named lanes up to now, and the key lane of another run beside its own. */
import { formatCount } from '../../text/count.ts';
import { type Axis, axisOf, nowText, ticksOf, tickText, xOf } from '../figure/axis.ts';
import { drawMarks } from '../figure/draw-counts.ts';
import { drawSpans, toneOf } from '../figure/draw-spans.ts';
import type { Figure, Lane } from '../figure/figure.ts';
import { planOf } from '../figure/plan.ts';
import { type Box, type Shape, textWidth } from '../figure/shape.ts';
import { hatch, type Point } from '../figure/sheet.ts';
import { drawCursor } from './draw-cursor.ts';
import { Pen } from './pen.ts';
import { stack } from './plan-across.ts';
import type { StageSize } from './plan.ts';
import { baseline, inset, writeFitting } from './scene.ts';

interface StripRow {
  lane: Lane;
  isGhost?: boolean;
  /** The other run's count, which shares this row and its scale. */
  ghostStairs?: Lane['stairs'];
}

export interface StripPlan extends StageSize {
  figure: Figure;
  axis: Axis;
  rows: (StripRow & { box: Box })[];
}

const [axisHeight, leastPitch] = [21, 17];

/** A breaker is read by its states, and its count is on the stage. */
const isCount = ({ id, stairs }: Lane): boolean => stairs.length > 0 && id !== 'breaker';
const weightOf = ({ lane }: StripRow): number => (isCount(lane) ? 2 : lane.rows > 1 || lane.cells ? 1.6 : 1);

export function planStrip(figure: Figure, ghost: Figure | undefined, size: StageSize): StripPlan {
  const height = size.height - axisHeight - 2;
  const compared = comparedRows(figure, ghost);
  const rows = figure.lanes.flatMap((lane) => (lane === compared[0]?.lane ? compared : [{ lane }]));
  const weight = () => rows.reduce((sum, row) => sum + weightOf(row), 0);
  // The last lanes give way.
  for (const row of rows.toReversed())
    if (weight() * leastPitch > height + 3 && rows.length > 1 && !compared.includes(row))
      rows.splice(rows.indexOf(row), 1);
  const names = Math.max(50, ...figure.lanes.map((lane) => textWidth(nameOf(lane), 13)));
  const left = Math.min(names, size.width * 0.3) + 8;
  const used = Math.min(height, weight() * (rows.every((row) => weightOf(row) === 1) ? 26 : 50));
  const boxes = stack({ x: left, y: height - used, width: size.width - left, height: used }, rows.map(weightOf), 3);
  const axis = axisOf(figure, left, size.width - 1);
  return { ...size, figure, axis, rows: rows.map((row, index) => ({ ...row, box: boxes[index]! })) };
}

const nameOf = ({ name }: Lane): string => name.replace(/ \(.*\)$/, '');

/** Of the lanes that differ, the first that is a count or shows harm, or else the first. */
function comparedRows({ lanes }: Figure, ghost: Figure | undefined): StripRow[] {
  const pairs = lanes.flatMap((lane) => {
    const other = ghost?.lanes.find(({ id }) => id === lane.id);
    return other && JSON.stringify(other) !== JSON.stringify(lane) ? [{ lane, other }] : [];
  });
  const isKey = (lane: Lane) => isCount(lane) || [...lane.spans, ...lane.marks].some(({ tone }) => tone === 'harm');
  const { lane, other } = pairs.find((pair) => isKey(pair.other)) ?? pairs[0] ?? {};
  if (!lane || !other) return [];
  return isCount(other) ? [{ lane, ghostStairs: other.stairs }] : [{ lane }, { lane: other, isGhost: true }];
}

export function storyStripShapes(plan: StripPlan, nowMs: number): Shape[] {
  const { axis, rows, figure } = plan;
  const pen = new Pen();
  const room = { ...plan, isCard: true };
  const sheet = { plan: { ...planOf(figure, room), axis }, room, shapes: pen.shapes, bars: [], lines: [], taken: [] };
  for (const row of rows) {
    const { lane, box, isGhost } = row;
    // The reader has already seen the other run.
    const untilMs = isGhost ? axis.toMs : nowMs;
    const lettering = { look: isGhost ? '' : 'ink', size: 13, width: axis.left - 6 };
    writeFitting(
      pen,
      [isGhost ? 'unfixed' : nameOf(lane)],
      [0, baseline(box.y + Math.max(box.height / 2, isCount(lane) || row.ghostStairs ? 23 : 0), 13)],
      lettering,
    );
    pen.rect(isGhost ? 'dashed o3' : 'box', box, 3);
    if (isCount(lane) || row.ghostStairs) drawCount(pen, axis, row, untilMs);
    else if (lane.rows > 1 || lane.cells) drawSpans({ ...sheet, nowMs: untilMs }, { lane, ...box });
    else drawBars(pen, axis, row, untilMs, xOf(axis, nowMs));
    drawMarks({ ...sheet, nowMs: untilMs }, { lane, ...inset(box, 0, box.height / 6) });
  }
  const [x, y] = [xOf(axis, nowMs), plan.height - axisHeight + 1];
  for (const atMs of ticksOf(axis, 70)) {
    const at = xOf(axis, atMs);
    if (Math.abs(at - x) > 46 && at < axis.right - 70) pen.text('', [at, y + 10], tickText(atMs, axis));
  }
  if (x < axis.right - 70) pen.text('', [axis.right, y + 10], tickText(axis.toMs, axis), 13, 'end');
  drawCursor(pen, axis, [x, y], nowText(Math.min(nowMs, axis.toMs), axis), rows[0]?.box.y);
  // Words go on top of the cursor.
  return pen.shapes.sort((a, b) => Number(a.is === 'text') - Number(b.is === 'text'));
}

function drawBars(
  pen: Pen,
  axis: Axis,
  { lane, box }: StripPlan['rows'][number],
  untilMs: number,
  cursor: number,
): void {
  const marks = lane.marks.filter(({ atMs }) => atMs <= untilMs).map(({ atMs }) => xOf(axis, atMs));
  let free = 0;
  for (const span of lane.spans) {
    const { fromMs, toMs, look, wrong, label, short, says } = span;
    if (fromMs >= untilMs || look === 'none') continue;
    const x = xOf(axis, fromMs);
    const bar = { ...box, x, width: Math.max(1, xOf(axis, Math.min(toMs, untilMs)) - x - 1) };
    pen.rect(`${wrong || look === 'gap' || look === 'ghost' ? 'ground ghostly' : 'under'} ${toneOf(span)}`, bar, 3);
    if (look === 'hatched' || look === 'silent') hatch(pen, 'frost', bar);
    const end = Math.min(x + bar.width, ...marks.filter((at) => at > x + 2));
    const texts = [label, short, says].filter((own) => own !== undefined);
    // In the other run's row, the cursor may stand in a label's way.
    const start =
      cursor > x && untilMs === axis.toMs && cursor < x + textWidth(texts[0]!, 13) + 9 && cursor < end ? cursor : x;
    const text = texts.find((own) => start + textWidth(own, 13) + 12 <= end);
    if (text === undefined || x < free) continue;
    pen.text('ink', [start + 9, box.y + box.height / 2], text, 13, 'start');
    free = start + textWidth(text, 13);
  }
}

/** The number at the top is that of the row's upper edge. */
function drawCount(
  pen: Pen,
  axis: Axis,
  { lane, box, ghostStairs = [] }: StripPlan['rows'][number],
  untilMs: number,
): void {
  const { stairs, limit } = lane;
  const most = [...stairs, ...ghostStairs].reduce((max, { count }) => Math.max(max, count), limit?.count ?? 1);
  const yOf = (count: number) => box.y + box.height * (1 - count / most);
  const outline = (steps: Lane['stairs'], toMs: number) =>
    steps.flatMap(({ atMs, count }, index) =>
      atMs > toMs
        ? []
        : [atMs, Math.min(toMs, steps[index + 1]?.atMs ?? toMs)].map((ms): Point => [xOf(axis, ms), yOf(count)]),
    );
  const own = outline(stairs, untilMs);
  pen.layer();
  if (own.length > 0) pen.polygon('pale calls', [own[0]![0], yOf(0)], ...own, [own.at(-1)![0], yOf(0)]);
  if (limit)
    pen.line('line thinly ink o2', ...outline([{ atMs: 0, count: limit.count }, ...(limit.changes ?? [])], axis.toMs));
  pen.line('line ghostly harm', ...outline(ghostStairs, axis.toMs));
  pen.text('strong', [box.x - 5, box.y + 7], formatCount(most), 13, 'end');
  if (limit && box.width > 300)
    pen.text('halo', [box.x + box.width * 0.14, Math.max(box.y + 8, yOf(limit.count) - 8)], limit.label);
  if (ghostStairs.length > 0)
    pen.text(
      'strong halo harm',
      [axis.right - 4, box.y + 8],
      box.width > 300 ? 'without the fix' : 'unfixed',
      13,
      'end',
    );
}
