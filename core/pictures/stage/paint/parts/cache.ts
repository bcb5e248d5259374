/** A cache's card: its lookups in the store, the answers that it keeps, and the way to its source, whose wire shows its rates. */

import { formatDuration } from '../../../../text/duration.ts';
import type { Box } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import { winding } from '../dot-grids.ts';
import { routeOf } from '../routes.ts';
import { arrowhead, baseline, boxesOfKind, centreOf, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { PanelBox, PartOf } from '../../stage.ts';
import { valueAt } from '../../track.ts';
import { describeCache, latencyWindow, openQueries, rateOf, type StageCache } from '../../cache-data.ts';
import type { PartKind } from './kind.ts';

const litMs = 700;
const labelHeight = 18;
const numberHeight = 34;
/** With less, there is room for only its upper section. */
const leastHeight = 130;
const shownLookups = 8;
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
  const services = boxesOfKind(stage, 'panel').filter(({ tier }) => tier === 'service');
  const [store, source] = services;
  if (!plan.isAcross || room.height < leastHeight || !store || !source) return drawDecision(scene, cache, store, room);
  const [[, level]] = routeOf(scene, card.id, source.id);
  const gateTop = level - (plan.isTight ? 14 : 22);
  const upper = { ...room, height: gateTop - room.y - 4 };
  drawDecision(scene, cache, store, upper);
  drawGate(scene, cache, room, level);
  const gateFoot = level + gateReach(scene) + 2;
  drawBacklog(scene, cache, source, { ...room, y: gateFoot, height: room.y + room.height - gateFoot });
  if (valueAt(cache.bypass?.isOn ?? [], now)) drawOpenSwitch(scene, card.id, store.id);
  drawStreams(scene, card.id, source.id, cache);
}

/** Only what decides whether a call goes to the source. */
function drawDecision(scene: Scene, cache: StageCache, store: PanelBox | undefined, room: Box): void {
  if (cache.keys.length > 0) drawMemory(scene, cache, room);
  else if (cache.bypass) drawLatencies(scene, cache, cache.bypass, room);
  else drawLookups(scene, cache, store?.name ?? 'Store', room);
}

/** @returns the rest of the room. */
function drawLabel(scene: Scene, room: Box, texts: readonly string[], look = 'ink'): Box {
  const { text: size } = scene.plan.sizes;
  writeFitting(scene, texts, [room.x, baseline(room.y + labelHeight / 2 - 1, size)], { look, size, width: room.width });
  return { ...room, y: room.y + labelHeight, height: room.height - labelHeight };
}

/** A mark for each of the latest lookups. While they time out, an arrow leads down to the fallback. */
function drawLookups(scene: Scene, cache: StageCache, store: string, room: Box): void {
  const { pen, now, plan } = scene;
  const timeouts = latencyWindow(cache, now)
    .samples.slice(-shownLookups)
    .map((ms) => ms >= cache.timeoutMs);
  const rest = drawLabel(scene, room, [`Lookups in ${store}`, 'Lookups'], 'strong ink');
  const height = plan.isTight ? 14 : 28;
  if (rest.height < height) return;
  const cells = divide({ ...rest, height }, Array<number>(shownLookups).fill(1), 0);
  for (const [index, hasTimedOut] of timeouts.entries())
    if (hasTimedOut) pen.diamond('fill doubtful', centreOf(cells[index]!), height / 4.5);
    else pen.tick('line round holds', centreOf(cells[index]!), height / 4.5);
  if (!timeouts.at(-1) || rest.height < height + labelHeight) return;
  const below = drawLabel(scene, { ...rest, y: rest.y + height }, ['time out'], 'strong doubtful');
  const x = middleOf(room);
  const bottom = room.y + room.height;
  if (bottom - below.y < 12) return;
  pen.line('line heavy calls', [x, below.y + 2], [x, bottom - 8]);
  arrowhead(scene, 'fill calls', [x, below.y], [x, bottom], 14);
}

/** A bar for each latency in the window, a solid line at their average, and a dashed one at its limit. */
export function drawLatencies(
  scene: Scene,
  cache: StageCache,
  bypass: NonNullable<StageCache['bypass']>,
  room: Box,
): void {
  const { pen, now } = scene;
  const { samples, averageMs } = latencyWindow(cache, now);
  const average = `${averageMs.toFixed(1)} ms`;
  const rest = drawLabel(scene, room, [`Average: ${average}`, average], 'strong ink');
  if (rest.height < labelHeight + 10) return;
  const chart = drawLabel(scene, rest, [`Skip above ${bypass.aboveMs} ms`, `Skip > ${bypass.aboveMs} ms`], 'waits');
  const right = chart.x + chart.width;
  const foot = chart.y + chart.height;
  const yOf = (ms: number) => foot - ((chart.height - 2) * ms) / cache.timeoutMs;
  const pitch = chart.width / cache.windowSize;
  pen.rect('box', chart, 3);
  for (const [index, ms] of samples.entries()) {
    const x = right - (samples.length - index) * pitch;
    pen.bar(`pale ${ms >= cache.timeoutMs ? 'doubtful' : 'holds'}`, x, yOf(ms), pitch * 0.75, foot - yOf(ms));
  }
  pen.line('dashed waits', [chart.x, yOf(bypass.aboveMs)], [right, yOf(bypass.aboveMs)]);
  // It is shorter than the limit's line, which it would otherwise hide.
  if (samples.length > 0) pen.line('line thick ink', [middleOf(chart), yOf(averageMs)], [right, yOf(averageMs)]);
}

/** A tag for each key whose last answer it still has. It lights up when that answer is served. */
function drawMemory(scene: Scene, cache: StageCache, room: Box): void {
  const { pen, now } = scene;
  const shelf = drawLabel(scene, room, ['Answers in memory', 'Memory'], 'strong holds');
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

/** The backlog is not a caller's wait: it includes refreshes, which nobody waits for. */
function drawBacklog(scene: Scene, cache: StageCache, source: PanelBox, room: Box): void {
  const { limit } = cache;
  const rule =
    limit === undefined ? ['Fallback: no limit', 'No limit'] : [`Fallback: ${limit} at a time`, `Limit: ${limit}`];
  const open = Math.min(openQueries(cache, scene.now), limit ?? Infinity);
  const capacity = source.parts.find((part) => part.is === 'slots')?.capacity;
  const rest = drawLabel(scene, room, rule, 'strong ink');
  if (!capacity || open === 0) return;
  const work = formatDuration((1000 * open) / capacity);
  if (scene.plan.isTight || rest.height < numberHeight + labelHeight) {
    drawLabel(scene, rest, [`${work} of queued work`, `${work} of work`, work]);
    return;
  }
  scene.pen.text('strong ink', [rest.x, rest.y + 18], work, 26, 'start');
  drawLabel(scene, { ...rest, y: rest.y + numberHeight }, ['of queued work', 'of work'], '');
}

/** Calls above, and answers below. */
function drawStreams(scene: Scene, card: string, service: string, { source, refused }: StageCache): void {
  const { pen, now } = scene;
  const lanes = [
    {
      sender: card,
      receiver: service,
      rate: rateOf(source.asked, now) - rateOf(refused, now),
      tone: 'calls',
      side: -1,
    },
    { sender: service, receiver: card, rate: rateOf(source.answered, now), tone: 'holds', side: 1 },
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
