/** The layers of a cascade: a row each, through which the tries fan out. A branch is dotted until a call takes it. */
import { range } from '../../../core/collections/range.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { px } from '../../../core/pictures/shapes/shape.ts';
import { drawPlate } from '../../../core/pictures/stage/paint/draw-card.ts';
import { wasteTone } from '../../../core/pictures/stage/paint/parts/work.ts';
import { ease, mix } from '../../../core/pictures/stage/paint/pen.ts';
import {
  baseline,
  boxesOfKind,
  clamp,
  type DrawBoxes,
  frameOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { CardBox } from '../../../core/pictures/stage/stage.ts';
import { counted } from '../../../core/text/count.ts';
import { capitalize } from '../../../core/text/sentence.ts';
import {
  type CascadeCall,
  callsMade,
  hasCrowd,
  leavesPerBranch,
  longestHopMs,
  madeBy,
  outcomeAt,
  retriesLeft,
  type StageCascade,
} from './data.ts';
import { drawService } from './draw-service.ts';
import { drawUsers } from './draw-users.ts';

/** A branch is lit for this long after a call, in the run's time. */
const litMs = 8000;
/** On screen, how long a call takes to cross one layer. */
const hopScreenMs = 170;

interface Tree {
  /** Between two leaves. */
  pitch: number;
  /** For each leaf, the way to it: from the root, through a fork in each layer. */
  ways: Point[][];
  /** The width at the left of each layer that is kept for its words. */
  gutter: number;
}

/** Draws each box, and dims it unless the story points at it. */
export function drawCascade(scene: Scene, cascade: StageCascade, drawBoxes: DrawBoxes): void {
  const tree = treeOf(scene, cascade);
  let surfaceY = 0;
  drawBoxes(boxesOfKind(scene.stage, 'panel'), (_, panel) => {
    if (panel.id === cascade.service) surfaceY = drawService(scene, cascade, panel);
    else drawUsers(scene, cascade);
  });
  drawBoxes(boxesOfKind(scene.stage, 'card'), (_, card) => drawLayer(scene, cascade, tree, card));
  drawCalls(scene, cascade, tree, surfaceY);
}

/** @returns for each try, how far from the middle it runs. The first goes straight on, so calls that work make one line. */
function offsetsOf(limit: number): number[] {
  return range(limit)
    .map((place) => place - (limit - 1) / 2)
    .sort((a, b) => Math.abs(a) - Math.abs(b));
}

function treeOf(scene: Scene, cascade: StageCascade): Tree {
  const { layers, leaves } = cascade;
  const frames = layers.map(({ box }) => frameOf(scene, box));
  const first = frames[0]!;
  const gutter = first.width > 420 ? 132 : 104;
  const width = first.width - gutter - 8;
  const pitch = width / Math.max(5, leaves.length);
  const root: Point = [first.x + gutter + width / 2, first.y + 1];
  const ways = leaves.map((_, leaf) => {
    let [x] = root;
    const forks = layers.map(({ limit }, depth): Point => {
      const span = leavesPerBranch(cascade, depth);
      const { y, height } = frames[depth]!;
      x += offsetsOf(limit)[Math.floor(leaf / span) % limit]! * span * pitch;
      return [x, y + height - (depth === layers.length - 1 ? 7 : 0)];
    });
    return [root, ...forks];
  });
  return { pitch, ways, gutter };
}

/** @param legs how many legs of the way lie behind the point; it may be a fraction. */
function pointOn(way: readonly Point[], legs: number): Point {
  const leg = clamp(Math.floor(legs), 0, way.length - 2);
  const along = (part: number): Point => mix(way[leg]!, way[leg + 1]!, part);
  return [along(ease(legs - leg))[0], along(legs - leg)[1]];
}

function drawLayer(scene: Scene, cascade: StageCascade, tree: Tree, card: CardBox): void {
  const depth = cascade.layers.findIndex(({ box }) => box === card.id);
  const layer = cascade.layers[depth]!;
  const frame = frameOf(scene, card.id);
  const left = retriesLeft(layer, scene.now);
  const tone = left === 0 ? 'waits' : 'holds';
  const size = tree.gutter > 120 ? 16 : 13;
  const lines = [{ texts: [`${capitalize(card.name)} ×${layer.limit}`], look: 'strong ink' }];
  if (left !== undefined)
    lines.push({
      texts: left === 0 ? ['budget spent'] : [`budget: ${counted(left, 'retries')}`, `budget: ${left}`],
      look: `strong ${tone}`,
    });
  else if (!hasCrowd(cascade) && frame.height > 2 * size + 6)
    lines.push({ texts: [counted(callsMade(cascade, depth, scene.now), 'calls')], look: 'strong calls' });
  drawPlate(scene, card, frame, false);
  for (const [line, { texts, look }] of lines.entries()) {
    const y = frame.y + frame.height / 2 + (line - (lines.length - 1) / 2) * (size + 2);
    writeFitting(scene, texts, [frame.x + 8, baseline(y, size)], { look, size, width: tree.gutter - 8 });
  }
  drawBranches(scene, cascade, tree, depth);
  if (depth === cascade.layers.length - 1) drawLeaves(scene, cascade, tree);
  if (left !== undefined) drawTolls(scene, cascade, tree, depth, tone);
}

function drawBranches({ now, pen }: Scene, cascade: StageCascade, { ways, pitch }: Tree, depth: number): void {
  const span = leavesPerBranch(cascade, depth);
  const weight = span * pitch > 60 ? 'heavy' : span * pitch > 20 ? 'medium' : '';
  const branches = range(ways.length, span).map((leaf) => {
    const below = cascade.leaves.slice(leaf, leaf + span);
    const lastMs = Math.max(...below.map((calls) => latestOf(calls, now.atMs)?.fromMs ?? -1));
    return { way: ways[leaf]!, lastMs };
  });
  pen.layer();
  // Where branches part, the one that was taken last lies on top.
  for (const { way, lastMs } of branches.sort((a, b) => a.lastMs - b.lastMs)) {
    const taken = `line round calls ${now.atMs - lastMs < litMs ? `o4 ${weight}` : 'o2 thinly'}`;
    pen.path(lastMs < 0 ? 'wire dotted' : taken, branchPath(way[depth]!, way[depth + 1]!));
  }
}

/** With its control points at the thirds, the curve is the one that `pointOn` follows. */
function branchPath([x, y]: Point, [toX, toY]: Point): string {
  const dx = toX - x;
  const dy = toY - y;
  return `M${px(x)} ${px(y)}c${[0, dy / 3, dx, (2 * dy) / 3, dx, dy].map(px).join(' ')}`;
}

function latestOf(calls: readonly CascadeCall[], atMs: number): CascadeCall | undefined {
  return calls[madeBy(calls, atMs) - 1];
}

/** Each leaf shows what became of the latest call that took its way. */
function drawLeaves(scene: Scene, { leaves }: StageCascade, { ways, pitch }: Tree): void {
  const { pen, now } = scene;
  const radius = clamp(pitch * 0.38, 1.6, 5);
  const looks = { waiting: 'fill calls', answered: 'fill holds', timedOut: `hollow ${wasteTone(scene)}` };
  pen.layer();
  for (const [leaf, calls] of leaves.entries()) {
    const call = latestOf(calls, now.atMs);
    const outcome = call && outcomeAt(call, now);
    const at = ways[leaf]!.at(-1)!;
    if (outcome === 'failed') pen.diamond('fill harm', at, radius * 0.85);
    else if (outcome) pen.dot(looks[outcome], at, radius);
  }
}

/** A bar across each retry of a layer that has a budget. First tries pass freely. */
function drawTolls({ pen }: Scene, cascade: StageCascade, { ways, pitch }: Tree, depth: number, tone: string): void {
  const { limit } = cascade.layers[depth]!;
  const span = leavesPerBranch(cascade, depth);
  const reach = Math.min(16, pitch * 0.45);
  pen.layer();
  for (const leaf of range(ways.length, span).filter((first) => (first / span) % limit > 0)) {
    const [x, y] = pointOn(ways[leaf]!, depth + 0.65);
    pen.line(`line heavy ${tone}`, [x - reach, y], [x + reach, y]);
  }
}

/** A call sets out from the layer that retries, early enough to land in the queue on time. An answer goes all the way back. */
function drawCalls({ pen, now, plan, stage }: Scene, cascade: StageCascade, { ways }: Tree, surfaceY: number): void {
  const { layers } = cascade;
  const hopMs = Math.min(longestHopMs, hopScreenMs * (stage.clock?.speed ?? 1));
  const legs = layers.length + 1;
  const radius = plan.isTight ? 3 : 4.5;
  pen.layer();
  for (const [leaf, calls] of cascade.leaves.entries()) {
    const way: Point[] = [...ways[leaf]!, [ways[leaf]!.at(-1)![0], surfaceY]];
    const retrying = layers.findIndex((_, depth) => leaf % leavesPerBranch(cascade, depth) === 0);
    for (const { fromMs } of calls.slice(madeBy(calls, now.atMs), madeBy(calls, now.atMs + hopMs * (legs - retrying))))
      pen.dot('fill calls', pointOn(way, legs - (fromMs - now.atMs) / hopMs), radius);
    for (const { toMs, outcome } of calls)
      if (outcome === 'answered' && toMs <= now.atMs && now.atMs < toMs + hopMs * legs)
        pen.dot('fill holds', pointOn(way, legs - (now.atMs - toMs) / hopMs), radius + 1);
  }
}
