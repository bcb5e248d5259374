/** The pipes between the boxes. Each is as wide as its traffic, and every dot in it is a call of the run. */
import { cross, type Point } from '../../../core/pictures/shapes/canvas.ts';
import type { Scene } from '../../../core/pictures/stage/paint/scene.ts';
import { isSkipping } from './bypass.ts';
import { countBy, isAnsweringLate, isHanging, rateAt, type StageTiers } from './data.ts';
import { fullRate, type PipeLayout, pipeLayoutOf } from './layout.ts';

interface PipeScene {
  scene: Scene;
  tiers: StageTiers;
  layout: PipeLayout;
}

interface Pipe {
  fromX: number;
  toX: number;
  y: number;
  /** When each call leaves the cache or reaches it, whichever this pipe's calls do. */
  times: readonly number[];
  tone: 'calls' | 'holds' | 'harm';
}

interface DrawnPipe extends Pipe {
  /** Calls a second. */
  rate: number;
  halfWidth: number;
}

/** How fast a dot moves, in pixels for each second on screen. */
const dotSpeed = { wide: 260, tight: 130 };
/** How long a refused query takes to drop from the gate, on screen. */
const dropMs = 450;

const perSecond = (rate: number): string => `${Math.round(rate)}/s`;
/** @returns a number between 0 and 1 that is far from those of the indexes next to it. */
const scattered = (index: number): number => (index * 0.618) % 1;

export function drawPipes(scene: Scene, tiers: StageTiers): void {
  const pipes = { scene, tiers, layout: pipeLayoutOf(scene, tiers) };
  drawArrivals(pipes);
  drawLookups(pipes);
  drawQueries(pipes);
  if (scene.now.atMs >= (tiers.answersMs[0] ?? Infinity)) drawAnswers(pipes);
}

function drawPipe({ scene, tiers, layout }: PipeScene, pipe: Pipe): DrawnPipe {
  const { pen, plan, now, stage } = scene;
  const { fromX, toX, y, times, tone } = pipe;
  const rate = rateAt(tiers, times, now.atMs);
  const halfWidth = 1 + (Math.min(1, rate / fullRate) * (layout.widest - 2)) / 2;
  pen.layer();
  if (rate === 0) {
    pen.line('wire dotted', [fromX, y], [toX, y]);
    return { ...pipe, rate, halfWidth };
  }
  const neck = toX - Math.sign(toX - fromX) * (plan.isTight ? 7 : 11);
  const side = (sign: number): Point[] => [
    [fromX, y + sign * halfWidth],
    [neck, y + sign * halfWidth],
    [neck, y + sign * (halfWidth + 4)],
  ];
  pen.polygon(`under ${tone}`, ...side(-1), [toX, y], ...side(1).toReversed());
  const wayMs = (1000 * Math.abs(neck - fromX) * (stage.clock?.speed ?? 1)) / dotSpeed[plan.isTight ? 'tight' : 'wide'];
  const radius = plan.isTight ? 2 : 3;
  const leavesCache = fromX >= layout.left && toX > fromX;
  const atNeckMs = leavesCache ? now.atMs - wayMs : now.atMs;
  for (let index = countBy(times, atNeckMs); times[index]! < atNeckMs + wayMs; index++) {
    const across = (2 * scattered(index) - 1) * Math.max(0, halfWidth - radius - 1);
    pen.dot(`fill ${tone}`, [neck + ((fromX - neck) * (times[index]! - atNeckMs)) / wayMs, y + across], radius);
  }
  return { ...pipe, rate, halfWidth };
}

function label(
  scene: Scene,
  pipe: DrawnPipe,
  side: 'above' | 'below',
  look: string,
  text: string,
  wideSize = 15,
): void {
  const size = scene.plan.isTight ? 13 : wideSize;
  const distance = pipe.halfWidth + size / 2 + 3;
  scene.pen.text(look, [(pipe.fromX + pipe.toX) / 2, pipe.y + (side === 'above' ? -distance : distance)], text, size);
}

function drawArrivals(pipes: PipeScene): void {
  const { scene, tiers, layout } = pipes;
  const { left, right } = layout.entrance;
  const pipe = drawPipe(pipes, {
    fromX: left,
    toX: right,
    y: layout.y.arrivals,
    times: tiers.arrivalsMs,
    tone: 'calls',
  });
  if (!scene.plan.isTight && pipe.rate > 0) label(scene, pipe, 'above', 'strong calls', perSecond(tiers.load), 17);
}

/** The misses that go to the store, and its answers. */
function drawLookups(pipes: PipeScene): void {
  const { scene, tiers, layout } = pipes;
  const { left, right, y } = layout;
  const hangs = isHanging(tiers, scene.now.atMs);
  const skips = isSkipping(scene.stage, scene.now);
  const lookupsMs = skips ? [] : tiers.lookupsMs;
  const lookups = drawPipe(pipes, { fromX: left, toX: right, y: y.lookups, times: lookupsMs, tone: 'calls' });
  if (skips) label(scene, lookups, 'above', 'strong waits', 'skipped');
  else if (hangs) label(scene, lookups, 'above', 'doubtful', 'time out');
  else label(scene, lookups, 'above', 'strong calls', `${perSecond(lookups.rate)} miss`);
  const refillsMs = hangs || skips ? [] : tiers.refillsMs;
  const refills = drawPipe(pipes, { fromX: right, toX: left, y: y.refills, times: refillsMs, tone: 'holds' });
  if (hangs || skips) label(scene, refills, 'below', 'doubtful', 'no refills');
  else if (refills.rate > 0) label(scene, refills, 'below', 'holds', 'refills');
}

function drawQueries(pipes: PipeScene): void {
  const { scene, tiers, layout } = pipes;
  const { left, right, y } = layout;
  const { limit, queriesMs, capacity } = tiers;
  const toX = limit === undefined ? right : left + (right - left) * 0.6;
  const queries = drawPipe(pipes, { fromX: left, toX, y: y.queries, times: queriesMs, tone: 'calls' });
  const isTooMuch = limit === undefined && Math.round(queries.rate) > capacity;
  const size = layout.widest > 24 ? 24 : 17;
  if (queries.rate > 0)
    label(scene, queries, 'above', `strong ${isTooMuch ? 'harm' : 'calls'}`, perSecond(queries.rate), size);
  else if (limit === undefined) label(scene, queries, 'above', '', 'fallback');
  if (limit !== undefined) drawGate(pipes, queries, limit);
}

/** A limit is a gate in the pipe, from which the refused queries drop. */
function drawGate(pipes: PipeScene, { toX: gateX, y, halfWidth }: DrawnPipe, limit: number): void {
  const { scene, tiers, layout } = pipes;
  const { pen, plan, now, stage } = scene;
  const { refusalsMs, jobs } = tiers;
  drawPipe(pipes, { fromX: gateX, toX: layout.right, y, times: jobs.map(({ fromMs }) => fromMs), tone: 'calls' });
  const reach = layout.widest / 2 + 3;
  for (const sign of [-1, 1]) pen.line('line heavy ink', [gateX, y + sign * reach * 0.4], [gateX, y + sign * reach]);
  pen.text('strong ink', [layout.right - 4, y + reach + 8], `${limit} at once`, 13, 'end');
  // On a phone, that label spans the gap, so the refused queries stay above it.
  const depth = plan.isTight ? reach - halfWidth - 4 : reach;
  const fallMs = dropMs * (stage.clock?.speed ?? 1);
  for (let index = countBy(refusalsMs, now.atMs - fallMs); refusalsMs[index]! <= now.atMs; index++) {
    const part = (now.atMs - refusalsMs[index]!) / fallMs;
    const spread = (0.4 + 0.6 * scattered(index)) * (gateX - layout.left - 14);
    pen.diamond('fill ink', [gateX - 10 - part * spread, y + halfWidth + 3 + part * depth], plan.isTight ? 2 : 3);
  }
}

/** The source's answers refill the cache, or else go past it to one customer each. */
function drawAnswers(pipes: PipeScene): void {
  const { scene, tiers, layout } = pipes;
  const { left, right, y, entrance } = layout;
  const answers = { fromX: right, times: tiers.answersMs, tone: 'holds' } as const;
  if (tiers.storesAnswers) {
    label(scene, drawPipe(pipes, { ...answers, toX: left, y: y.stored }), 'below', 'strong holds', 'cached');
    return;
  }
  const missing = drawPipe(pipes, { ...answers, toX: left, y: y.stored, times: [] });
  cross(scene, 'line thick round harm', [(left + right) / 2, y.stored], 5);
  label(scene, { ...missing, halfWidth: 5 }, 'below', 'strong harm', 'not cached');
  const tone = isAnsweringLate(tiers, scene.now.atMs) ? 'harm' : 'holds';
  drawPipe(pipes, { ...answers, toX: entrance.left, y: y.unstored, tone });
}
