/** A receiver's price, a chart of its recent prices, and the highest token that it has seen. */
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { markOf } from '../../../core/pictures/stage/paint/pen.ts';
import {
  centreOf,
  clamp,
  drawTag,
  frameOf,
  inset,
  middleOf,
  type Scene,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { PanelBox } from '../../../core/pictures/stage/stage.ts';
import { hasHappened } from '../../../core/pictures/stage/track.ts';
import { type ElectionBoard, type PriceOrder, pricesIn, type Restart } from './data.ts';

/** The chart spans the time in which a leader gives this many orders. */
const chartedOrders = 8;
const lowestChart = 14;
/** A narrower box has room only for its name. */
const widthForState = 130;

export function drawReceiver(scene: Scene, election: ElectionBoard, { id, name }: PanelBox): void {
  const { pen, plan, now } = scene;
  const frame = frameOf(scene, id);
  const given = election.orders.filter((order) => hasHappened(order, now));
  const prices = pricesIn(given).filter(({ receiver }) => receiver === id);
  const line = plan.isTight ? 19 : frame.height < 140 ? 24 : 30;
  const foot = election.orders.some(({ token }) => token !== undefined) ? line : 5;
  const paper = inset({ ...frame, y: frame.y + line, height: frame.height - line - foot }, plan.isTight ? 4 : 9, 0);
  pen.rect('box', inset(frame, 0.75), 10);
  const restart = election.restarts.findLast(({ receiver, fromMs }) => receiver === id && fromMs <= now.atMs);
  const state = restart && (now.atMs < restart.toMs ? 'down' : 'restarted');
  const title = state && frame.width >= widthForState ? `${name}, ${state}` : name;
  pen.text('strong ink', [middleOf(frame), frame.y + line / 2 + 1], title, plan.sizes.name);
  pen.rect(prices.at(-1)?.fate === 'harmful' ? 'ground harm' : 'paper', paper, 6);
  const priceHeight = clamp(paper.height * 0.5, 26, 60);
  const chart = inset({ ...paper, y: paper.y + priceHeight, height: paper.height - priceHeight }, 8, 4);
  const hasChart = chart.height >= lowestChart;
  drawPrice(scene, prices.at(-1), hasChart ? { ...paper, height: priceHeight } : paper);
  // Until the price has changed, its chart would be only a speck.
  const hasChanged = prices.some(({ price }) => price !== prices[0]!.price);
  if (hasChart && hasChanged) drawChart(scene, election, prices, { ...chart, height: chart.height - 2 });
  drawToken(scene, given, id, { ...frame, y: paper.y + paper.height, height: foot }, restart);
}

/** With the mark of whoever set it. */
function drawPrice({ pen, stage }: Scene, order: PriceOrder | undefined, room: Box): void {
  if (!order) return;
  const tone = order.fate === 'harmful' ? 'harm' : 'ink';
  const size = Math.round(Math.min(room.width * 0.3, room.height * 0.72, 40));
  const radius = Math.max(7.5, size * 0.32);
  const [x, y] = centreOf(room);
  pen.mark(markOf(stage, order.who), [x - size * 0.8 - 2, y + 1], radius, tone);
  pen.text(`strong ${tone}`, [x - size * 0.8 + radius + 3, y + 1], order.price!, size, 'start');
}

const amountOf = ({ price = '' }: PriceOrder): number => Number(/\d+/.exec(price)?.[0] ?? 0);

/** A step for each price. Two leaders make it jump up and down. */
function drawChart({ pen, plan, now }: Scene, election: ElectionBoard, prices: readonly PriceOrder[], room: Box): void {
  const spanMs = chartedOrders * election.everyMs;
  const startMs = Math.max(0, now.atMs - spanMs);
  const amounts = pricesIn(election.orders)
    .filter(({ atMs }) => atMs <= startMs + spanMs)
    .map(amountOf);
  const lowest = Math.min(...amounts);
  const range = Math.max(...amounts) - lowest || 1;
  const xOf = (atMs: number) => room.x + (room.width * Math.max(0, atMs - startMs)) / spanMs;
  const yOf = (order: PriceOrder) => room.y + room.height * (1 - (amountOf(order) - lowest) / range);
  for (const [index, order] of prices.entries()) {
    const untilMs = prices[index + 1]?.atMs ?? now.atMs;
    if (untilMs < startMs) continue;
    const start: Point = [xOf(order.atMs), yOf(order)];
    const before = order.atMs < startMs ? order : (prices[index - 1] ?? order);
    const look = order.fate === 'harmful' ? `line round ${plan.isTight ? '' : 'thick '}harm` : 'line round done';
    pen.line(look, [start[0], yOf(before)], start, [xOf(untilMs), start[1]]);
  }
}

function drawToken(scene: Scene, given: readonly PriceOrder[], receiver: string, row: Box, restart?: Restart): void {
  const { isTight } = scene.plan;
  const own = given.filter((order) => order.receiver === receiver);
  const highest = own.findLast(({ fate }) => fate !== 'refused')?.token;
  if (highest === undefined) return;
  const refused = own.findLast(({ fate }) => fate === 'refused');
  const isBehind = given.some(({ token = 0 }) => token > highest);
  const at = [...centreOf(row), 'middle'] as const;
  const size = isTight ? 13 : 14;
  const known = own.findLast(({ fate, atMs }) => fate !== 'refused' && atMs < (restart?.fromMs ?? 0))?.token;
  const isRelearnt = own.some(({ token = 0, atMs }) => atMs > (restart?.fromMs ?? 0) && token >= (known ?? 0));
  if (restart && !restart.keepsToken && !isRelearnt)
    drawTag(scene, `forgot ${isTight ? '' : 'token '}${known}`, 'waits', at, size);
  else if (refused) drawTag(scene, `${refused.token} < ${highest}${isTight ? '' : ': refused'}`, 'holds', at, size);
  else if (isBehind) drawTag(scene, `${isTight ? '' : 'still on '}token ${highest}`, 'waits', at, size);
  else
    scene.pen.text(isTight ? '' : 'strong ink', centreOf(row), `${isTight ? '' : 'has seen '}token ${highest}`, size);
}
