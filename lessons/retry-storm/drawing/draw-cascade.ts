/** The layers of a cascade: a column each, through which the tries fan out. A branch is dotted until a call takes it. */
import { range } from '../../../core/collections/range.ts';
import { type Box, textWidth } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { drawPlate } from '../../../core/pictures/stage/paint/draw-card.ts';
import { courseThrough } from '../../../core/pictures/stage/paint/wires/draw-flights.ts';
import { drawStrand } from '../../../core/pictures/stage/paint/wires/draw-wires.ts';
import { wasteTone } from '../../../core/pictures/stage/paint/parts/work.ts';
import { roomsOf } from '../../../core/pictures/stage/paint/rooms.ts';
import {
  baseline,
  type DrawBoxes,
  boxesOfKind,
  centreOf,
  clamp,
  frameOf,
  middleOf,
  type Scene,
  writeFitting,
  writeStretched,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { CardBox } from '../../../core/pictures/stage/stage.ts';
import { valueAt } from '../../../core/pictures/stage/track.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { capitalize } from '../../../core/text/sentence.ts';
import {
  type CascadeCall,
  type CascadeLayer,
  callsMade,
  leavesPerBranch,
  longestHopMs,
  madeBy,
  outcomeAt,
  type StageCascade,
} from './data.ts';
import { drawBacklog, drawQuestions } from './draw-ends.ts';
import { drawJar } from './draw-jar.ts';

/** A branch is lit for this long after a call, in the run's time. */
const litMs = 8000;
/** How long a call is drawn crossing one layer: on screen, and at most in the run. */
const hop = { screenMs: 170, longestMs: longestHopMs };
/** The share of a column's height that a budget's jar takes. */
const jarShare = 0.38;
/** The room for a leaf, at the right of the last layer. */
const leafWidth = 9;
/** In a lower column, a branch would cross large words under it. */
const lowColumn = 230;
/** In a narrower column, large words would reach its edge. */
const narrowColumn = 100;

interface Tree {
  /** Between two leaves. */
  pitch: number;
  /** For each leaf, the way to it: from the callers, through a fork in each layer. */
  ways: Point[][];
  /** Between the layers' headings and their counts. */
  room: Box;
}

/** Draws each box, and dims it unless the story points at it. */
export function drawCascade(scene: Scene, cascade: StageCascade, drawBoxes: DrawBoxes): void {
  const tree = treeOf(scene, cascade);
  drawBoxes(boxesOfKind(scene.stage, 'panel'), (_, panel) =>
    (panel.id === cascade.service ? drawBacklog : drawQuestions)(scene, cascade, panel),
  );
  drawBoxes(boxesOfKind(scene.stage, 'card'), (_, card) => drawLayer(scene, cascade, tree, card));
  drawCalls(scene, cascade, tree);
}

/** @returns for each try, how far from the middle it runs. The first goes straight on, so calls that work make one line. */
function offsetsOf(limit: number): number[] {
  return range(limit)
    .map((place) => place - (limit - 1) / 2)
    .sort((a, b) => Math.abs(a) - Math.abs(b));
}

function treeOf(scene: Scene, cascade: StageCascade): Tree {
  const { layers, leaves, callers } = cascade;
  const frames = layers.map(({ box }) => frameOf(scene, box));
  const first = frames[0]!;
  const head = scene.plan.isTight ? 42 : 60;
  const room = { ...first, y: first.y + head, height: first.height - head - (scene.plan.isTight ? 24 : 32) };
  const height = room.height * (layers.some(({ budget }) => budget) ? 1 - jarShare : 1);
  const pitch = Math.min(room.height / 8, height / leaves.length);
  const middle = room.y + Math.min(room.height / 2, height - (pitch * leaves.length) / 2);
  const ways = leaves.map((_, leaf) => {
    let y = middle;
    const forks = layers.map(({ limit }, depth): Point => {
      const span = leavesPerBranch(cascade, depth);
      const { x, width } = frames[depth]!;
      y += offsetsOf(limit)[Math.floor(leaf / span) % limit]! * span * pitch;
      return [x + width - (depth === layers.length - 1 ? leafWidth : 0), y];
    });
    const source = frameOf(scene, callers);
    return [[source.x + source.width, middle] satisfies Point, ...forks];
  });
  return { pitch, ways, room };
}

function drawLayer(scene: Scene, cascade: StageCascade, tree: Tree, card: CardBox): void {
  const { pen, plan, now } = scene;
  const depth = cascade.layers.findIndex(({ box }) => box === card.id);
  const { limit, budget } = cascade.layers[depth]!;
  const frame = frameOf(scene, card.id);
  const column = { ...tree.room, x: frame.x };
  const x = middleOf(frame);
  const headY = centreOf(roomsOf(scene, card).head)[1] + 1;
  const footY = (column.y + column.height + frame.y + frame.height) / 2;
  const size = plan.isTight ? 13 : 17;
  const name = capitalize(card.name);
  const calls = callsMade(cascade, depth, now);
  drawPlate(scene, card, frame, false);
  writeStretched(scene, name, [x, baseline(headY, size), 'middle'], {
    look: plan.isTight ? 'ink' : 'strong ink',
    size,
    width: Math.min(frame.width - 4, textWidth(name, size) * 0.92),
  });
  pen.text(limit > 1 ? 'strong ink' : '', [x, headY + size + 6], counted(limit, 'tries'), size + 2);
  // With many questions, only the total that reaches the service matters.
  if (cascade.questions.length <= 1 || depth === cascade.layers.length - 1)
    writeFitting(scene, [counted(calls, 'calls'), formatCount(calls)], [x, baseline(footY, size), 'middle'], {
      look: 'strong calls',
      size,
      width: frame.width - 4,
    });
  drawBranches(scene, cascade, tree, depth);
  if (depth === 0) drawMostCalls(scene, cascade, column);
  if (depth === cascade.layers.length - 1) drawLeaves(scene, cascade, tree);
  if (budget) drawTolls(scene, cascade, tree, depth, drawBudget(scene, budget, column));
}

function drawBranches(scene: Scene, cascade: StageCascade, { ways }: Tree, depth: number): void {
  const { now, pen, plan } = scene;
  const span = leavesPerBranch(cascade, depth);
  const weight = plan.isTight ? (span > 1 ? '' : 'thinly') : span > 3 ? 'heavy' : span > 1 ? 'medium' : '';
  const branches = range(ways.length, span).map((leaf) => {
    const below = cascade.leaves.slice(leaf, leaf + span);
    const lastMs = Math.max(...below.map((calls) => latestOf(calls, now.atMs)?.fromMs ?? -1));
    return { way: ways[leaf]!, lastMs };
  });
  pen.layer();
  // Where branches part, the one that was taken last lies on top.
  for (const { way, lastMs } of branches.sort((a, b) => a.lastMs - b.lastMs)) {
    const taken = `line round calls ${now.atMs - lastMs < litMs ? `o4 ${weight}` : 'o2 thinly'}`;
    drawStrand(scene, [way[depth]!, way[depth + 1]!], lastMs < 0 ? 'wire dotted' : taken);
  }
}

function latestOf(calls: readonly CascadeCall[], atMs: number): CascadeCall | undefined {
  return calls[madeBy(calls, atMs) - 1];
}

/** Each leaf shows what became of the latest call that took its way. */
function drawLeaves(scene: Scene, { leaves }: StageCascade, { ways, pitch }: Tree): void {
  const { pen, now } = scene;
  const radius = clamp(pitch * 0.4, 1.6, 5.5);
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

/** It stands in the corner that the fan leaves free, under the first layer's tries. */
function drawMostCalls({ pen, plan, now }: Scene, { mostCalls, questions }: StageCascade, column: Box): void {
  const most = valueAt(mostCalls, now);
  if (most === undefined) return;
  const x = column.x + (plan.isTight ? 4 : 8);
  const y = column.y + column.height;
  const limit = most > 1 && questions.length > 1 ? 'up to' : '';
  if (plan.isTight) {
    pen.text('', [x, y - 25], limit, 13, 'start');
    pen.text('strong halo ink', [x, y - 9], `×${most}`, 19, 'start');
  } else if (column.height < lowColumn) {
    pen.text('strong ink', [x, y - 22], `${limit} ${counted(most, 'calls')}`.trim(), 15, 'start');
    pen.text('', [x, y - 6], 'per question', 13, 'start');
  } else {
    pen.text('', [x, y - 52], limit, 13, 'start');
    pen.text('strong halo ink', [x, y - 32], counted(most, 'calls'), column.width < narrowColumn ? 19 : 26, 'start');
    pen.text('halo', [x, y - 11], 'per question', 13, 'start');
  }
}

/** The jar stands under its layer's branches, above its words. @returns the top of its lid. */
function drawBudget(scene: Scene, { tokens, denied }: NonNullable<CascadeLayer['budget']>, column: Box): Point {
  const { plan, now } = scene;
  const count = valueAt(denied, now) ?? 0;
  const lines = [
    { texts: ['Retry budget', 'Budget'], look: 'strong ink' },
    ...(plan.isTight ? [] : [{ texts: [`${formatCount(count)} denied`], look: count > 0 ? 'waits' : '' }]),
  ];
  const pitch = plan.isTight ? 13 : 16;
  const wordsY = column.y + column.height - lines.length * pitch;
  const height = column.height * jarShare - lines.length * pitch;
  for (const [row, { texts, look }] of lines.entries()) {
    const y = baseline(wordsY + (row + 0.75) * pitch, 13);
    writeFitting(scene, texts, [middleOf(column), y, 'middle'], { look, size: 13, width: column.width - 4 });
  }
  return drawJar(scene, tokens, { ...column, y: wordsY - height, height });
}

/** A bar across each retry of a layer, on a line from its jar. First tries pass freely. */
function drawTolls({ pen, now }: Scene, cascade: StageCascade, { ways, pitch }: Tree, depth: number, lid: Point): void {
  const { limit, budget } = cascade.layers[depth]!;
  const span = leavesPerBranch(cascade, depth);
  const tone = (valueAt(budget!.tokens, now) ?? 0) < 1 ? 'waits' : 'holds';
  const reach = Math.min(8, pitch * 0.25);
  const levels = range(ways.length, span)
    .filter((leaf) => (leaf / span) % limit > 0)
    .map((leaf) => courseThrough(ways[leaf]!.slice(depth, depth + 2))(0.55)[1]);
  pen.layer();
  pen.line('line thinly dotted ink', lid, [lid[0], Math.min(lid[1], ...levels)]);
  for (const y of levels) pen.line(`line heavy ${tone}`, [lid[0], y - reach], [lid[0], y + reach]);
}

/** A call sets out from the layer that retries, early enough to reach the service on time. An answer goes all the way back. */
function drawCalls(scene: Scene, cascade: StageCascade, { ways }: Tree): void {
  const { pen, now, plan, stage } = scene;
  const { layers } = cascade;
  const hopMs = Math.min(hop.longestMs, hop.screenMs * (stage.clock?.speed ?? 1));
  const wayMs = hopMs * layers.length;
  const radius = plan.isTight ? 2.6 : 4;
  pen.layer();
  for (const [leaf, calls] of cascade.leaves.entries()) {
    const course = courseThrough(ways[leaf]!);
    const retrying = layers.findIndex((_, depth) => leaf % leavesPerBranch(cascade, depth) === 0);
    const leavesMs = hopMs * (layers.length - retrying);
    for (const { fromMs } of calls.slice(madeBy(calls, now.atMs), madeBy(calls, now.atMs + leavesMs)))
      pen.dot('fill calls', course(1 - (fromMs - now.atMs) / wayMs), radius);
    for (const { toMs, outcome } of calls)
      if (outcome === 'answered' && toMs <= now.atMs && now.atMs < toMs + wayMs)
        pen.dot('fill holds', course(1 - (now.atMs - toMs) / wayMs), radius + 1);
  }
}
