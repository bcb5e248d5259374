/** A cache's card: the store's latencies, the answers that it keeps, and the way to its source. Its wires show their rates. */

import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { Box } from '../../figure/shape.ts';
import { stack } from '../divide.ts';
import { winding } from '../dot-grids.ts';
import { routeOf } from '../routes.ts';
import { baseline, boxesOfKind, type Scene, writeFitting } from '../scene.ts';
import type { PanelBox, PartOf } from '../stage.ts';
import { valueAt } from '../track.ts';
import { type CacheRoute, describeCache, latencyWindow, openQueries, rateOf, type StageCache } from './cache-data.ts';
import type { PartKind } from './kind.ts';

const litMs = 700;
const labelHeight = 18;
/** With less, there is room for only one of its three sections. */
const leastHeight = 130;
/** Beside the chart of latencies. */
const limitMargin = { roomy: 72, tight: 42 };
/** The rate at which a stream is drawn at its widest, in calls a second. */
const fullRate = 25;

export const cachePart: PartKind<PartOf<'cache'>> = {
  draw: drawCache,
  describe: describeCache,
  room: () => ({ weight: 4 }),
};

function drawCache(scene: Scene, cache: PartOf<'cache'>, room: Box): void {
  const { stage, plan, now } = scene;
  const card = boxesOfKind(stage, 'card').find(({ parts }) => parts.includes(cache))!;
  const services = boxesOfKind(stage, 'panel').filter(({ tier }) => tier === 'above');
  const [store, source] = services;
  const hasMemory = cache.keys.length > 0;
  if (!plan.isAcross || room.height < leastHeight || !store || !source)
    return hasMemory ? drawMemory(scene, cache, room) : drawLatencies(scene, cache, store, room);
  const [[, level]] = routeOf(scene, card.id, source.id);
  const gateTop = level - (plan.isTight ? 14 : 22);
  const upper = { ...room, height: gateTop - room.y - 4 };
  const [window, memory] = stack(upper, hasMemory ? [0.8, 1] : [1], 4);
  drawLatencies(scene, cache, store, window!);
  if (memory) drawMemory(scene, cache, memory);
  drawGate(scene, cache, room, level);
  drawBacklog(scene, cache, source, { ...room, y: level + gateReach(scene) + 2 });
  if (valueAt(cache.bypass?.isOn ?? [], now)) drawOpenSwitch(scene, card.id, store.id);
  else drawStreams(scene, card.id, store.id, cache.store, 0);
  drawStreams(scene, card.id, source.id, cache.source, rateOf(cache.refused, now));
}

/** @returns the rest of the room. */
function drawLabel(scene: Scene, room: Box, texts: readonly string[], look = 'ink'): Box {
  const { text: size } = scene.plan.sizes;
  writeFitting(scene, texts, [room.x, baseline(room.y + labelHeight / 2 - 1, size)], { look, size, width: room.width });
  return { ...room, y: room.y + labelHeight, height: room.height - labelHeight };
}

/** The average above the chart, and the count of timeouts below it. */
function drawLatencies(scene: Scene, cache: StageCache, store: PanelBox | undefined, room: Box): void {
  const { samples, averageMs } = latencyWindow(cache, scene.now);
  const average = `${averageMs.toFixed(cache.bypass ? 1 : 0)} ms`;
  const name = store?.name ?? 'Store';
  const look = valueAt(cache.bypass?.isOn ?? [], scene.now) ? 'strong waits' : 'strong ink';
  const rest = drawLabel(scene, room, [`${name}: average ${average}`, `${name}: ${average}`, average], look);
  if (rest.height < 10) return;
  if (rest.height < 2.5 * labelHeight) return drawLatencyChart(scene, cache, rest);
  const chart = { ...rest, height: rest.height - labelHeight };
  drawLatencyChart(scene, cache, chart);
  const timeouts = samples.filter((ms) => ms >= cache.timeoutMs).length;
  if (timeouts === 0) return;
  const counts = [`${timeouts} of the last ${samples.length} timed out`, counted(timeouts, 'timeouts')];
  drawLabel(scene, { ...chart, y: chart.y + chart.height + 2 }, counts, 'doubtful');
}

/**
 * A bar for each latency in the window, and a line at their average. One that reaches the top has timed out.
 * The limit's line runs on into a margin, where the average can't hide it.
 */
function drawLatencyChart(scene: Scene, cache: StageCache, room: Box): void {
  const { pen, now, plan } = scene;
  const { samples, averageMs } = latencyWindow(cache, now);
  const chart = { ...room, width: room.width - (plan.isTight ? limitMargin.tight : limitMargin.roomy) };
  const right = chart.x + chart.width;
  const foot = chart.y + chart.height;
  const yOf = (ms: number) => foot - ((chart.height - 2) * ms) / cache.timeoutMs;
  const pitch = chart.width / cache.windowSize;
  pen.rect('box', chart, 3);
  for (const [index, ms] of samples.entries()) {
    const x = right - (samples.length - index) * pitch;
    pen.bar(`pale ${ms >= cache.timeoutMs ? 'doubtful' : 'holds'}`, x, yOf(ms), pitch * 0.75, foot - yOf(ms));
  }
  const limitMs = cache.bypass?.aboveMs ?? cache.timeoutMs;
  const tone = cache.bypass ? 'waits' : 'doubtful';
  const level = yOf(limitMs);
  pen.line(`dashed ${tone}`, [chart.x, level], [room.x + room.width, level]);
  if (samples.length > 0) pen.line('line thick ink', [chart.x, yOf(averageMs)], [right, yOf(averageMs)]);
  const lines = [cache.bypass ? ['skip above', 'skip >'] : ['timeout', 'max'], [`${limitMs} ms`]];
  const lettering = { look: tone, size: 13, width: room.width - chart.width - 4 };
  for (const [row, texts] of (foot - level < 26 ? lines.slice(1) : lines).entries())
    writeFitting(scene, texts, [right + 4, baseline(level + 9 + 14 * row, 13)], lettering);
}

/** A tag for each key whose last answer it still has. It lights up when that answer is served. */
function drawMemory(scene: Scene, cache: StageCache, room: Box): void {
  const { pen, now } = scene;
  const rate = `${Math.round(rateOf(cache.remembered, now))}/s`;
  const shelf = drawLabel(scene, room, [`Memory answers ${rate}`, `Memory: ${rate}`, 'Memory'], 'strong holds');
  const { pitch, spot } = winding(shelf, cache.keys.length, 30);
  for (const [index, key] of cache.keys.entries()) {
    const { untilMs = 0, servedMs = -Infinity } = valueAt(key, now) ?? {};
    const [x, y] = spot(index);
    const dx = pitch * 0.44;
    const dy = pitch * 0.3;
    const look = untilMs <= now.atMs ? 'trough' : now.atMs - servedMs < litMs ? 'solid holds' : 'pale holds';
    pen.polygon(look, [x - dx, y], [x - dx / 3, y - dy], [x + dx, y - dy], [x + dx, y + dy], [x - dx / 3, y + dy]);
  }
}

function streamWidth({ plan }: Scene, rate: number): number {
  return Math.min(1, rate / fullRate) * (plan.isTight ? 20 : 30);
}

const gateReach = (scene: Scene): number => streamWidth(scene, fullRate) / 2 + 2;

/** The stream of queries, which a limit narrows to what the source takes. */
function drawGate(scene: Scene, cache: StageCache, room: Box, level: number): void {
  const { pen, now, plan } = scene;
  const { limit } = cache;
  const asked = rateOf(cache.source.asked, now);
  const wide = streamWidth(scene, asked);
  const narrow = streamWidth(scene, asked - rateOf(cache.refused, now));
  const reach = gateReach(scene);
  const gateX = room.x + room.width * 0.7;
  const exitX = room.x + room.width + Math.min(10, plan.sizes.padding);
  pen.bar('pale calls', room.x, level - wide / 2, gateX - room.x, wide);
  pen.bar('pale calls', gateX, level - narrow / 2, exitX - gateX, narrow);
  if (limit !== undefined)
    for (const side of [-1, 1]) pen.line('line heavy ink', [gateX, level + side * 4], [gateX, level + side * reach]);
}

function drawBacklog(scene: Scene, cache: StageCache, source: PanelBox, room: Box): void {
  const { limit } = cache;
  const rule =
    limit === undefined ? ['Fallback: no limit', 'No limit'] : [`Fallback: ${limit} at a time`, `Limit: ${limit}`];
  const open = Math.min(openQueries(cache, scene.now), limit ?? Infinity);
  const capacity = source.parts.find((part) => part.is === 'slots')?.capacity;
  const rest = drawLabel(scene, room, rule, 'strong ink');
  if (!capacity || open === 0) return;
  const work = formatDuration((1000 * open) / capacity);
  if (scene.plan.isTight) {
    drawLabel(scene, rest, [`${work} backlog`, work]);
    return;
  }
  scene.pen.text('strong ink', [rest.x, rest.y + 18], work, 26, 'start');
  drawLabel(scene, { ...rest, y: rest.y + 34 }, [`of work, in ${counted(open, 'queries')}`, 'of work'], '');
}

/** Calls above, and answers below. @param refusedRate of the calls that never leave the card. */
function drawStreams(scene: Scene, card: string, service: string, route: CacheRoute, refusedRate: number): void {
  const { pen, now } = scene;
  const lanes = [
    { sender: card, receiver: service, rate: rateOf(route.asked, now) - refusedRate, tone: 'calls', side: -1 },
    { sender: service, receiver: card, rate: rateOf(route.answered, now), tone: 'holds', side: 1 },
  ];
  for (const { sender, receiver, rate, tone, side } of lanes) {
    const [[fromX], [x, y], [toX]] = routeOf(scene, sender, receiver);
    const width = streamWidth(scene, rate);
    pen.bar(`pale ${tone}`, Math.min(fromX, toX), y - width / 2, Math.abs(toX - fromX), width);
    // The step's own message takes the place of the rate.
    if (scene.step.messages.some(({ from, to }) => from === sender && to === receiver)) continue;
    pen.text(
      `strong halo ${tone}`,
      [x, y + side * (Math.max(scene.plan.lane * 0.8, width / 2) + 9)],
      `${Math.round(rate)}/s`,
      scene.plan.sizes.text,
    );
  }
}

function drawOpenSwitch(scene: Scene, card: string, store: string): void {
  const { pen, plan } = scene;
  const [[left], [x, y], [right]] = routeOf(scene, card, store);
  const reach = (right - left) * 0.28;
  pen.rect('backdrop', { x: x - reach, y: y - 3, width: 2 * reach, height: 6 });
  pen.line('line thick round waits', [x - reach, y], [x + reach * 0.6, y - reach * 1.1]);
  for (const side of [-1, 1]) pen.dot('hollow ink', [x + side * reach, y], 3);
  if (right - left > 50) pen.text('strong waits', [x, y + 2 * plan.lane + 13], 'skipped');
}
