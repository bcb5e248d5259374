/** The chart of a run that is still going. It has no steps, so transitions play by the clock. */
import { formatList } from '../../../text/sentence.ts';
import { type Shape, textWidth } from '../../shapes/shape.ts';
import { Pen } from '../../stage/paint/pen.ts';
import type { StageSize } from '../../stage/paint/plan.ts';
import type { Stage } from '../../stage/stage.ts';
import { type Instant, instantAt, valueAt } from '../../stage/track.ts';
import type { ChartGraph } from '../chart.ts';
import { drawChart } from './draw-chart.ts';
import { type ChartScene, sceneOf } from './scene.ts';
import { machineTitle } from '../words.ts';

const flashMs = 900;
const titleHeight = 17;

/** @returns the chart under its title. Beside that is who can't move, or else the last event if its arrow has no room for it. */
export function chartShapes(
  chart: ChartGraph,
  stage: Stage,
  now: Instant,
  { width, height }: StageSize,
  { isStill = false }: { isStill?: boolean } = {},
): Shape[] {
  const scene = liveScene(chart, stage, now, isStill);
  const { shapes, labelled } = drawChart(scene, { x: 0, y: titleHeight, width, height: height - titleHeight }, stage);
  const title = width < 480 ? 'State machine' : `State machine: ${machineTitle(chart)}`;
  const pen = new Pen();
  pen.text('strong', [1, 9], title, 13, 'start');
  const key = scene.outline.isCounted ? undefined : scene.lit?.arrow;
  const last = key === undefined || labelled.includes(key) ? '' : `last: ${scene.arrows[key]!.words}`;
  const stopped = stage.boxes.flatMap(({ name, tier, condition }) => {
    const fault = tier === 'client' && valueAt(condition, now);
    return fault ? `${name} is ${fault}` : [];
  });
  const note = stopped.join(', ') || last;
  if (textWidth(title + note, 13, true) < width) pen.text('ink', [width - 1, 9], note, 13, 'end');
  return [...pen.shapes, ...shapes];
}

/** @returns a sentence for the latest change of state. A crowd is counted by state instead. */
export function latestChange(
  chart: ChartGraph,
  stage: Stage,
  now: Instant,
): { atMs: number; text: string } | undefined {
  const { lit, outline, states } = liveScene(chart, stage, now, true);
  const counts = states.flatMap(({ names, short }) => (names.length > 0 ? `${names.length} ${short}` : []));
  return lit && { atMs: lit.atMs, text: outline.isCounted ? `${formatList(counts, 'and')}.` : lit.sentence };
}

function liveScene(chart: ChartGraph, stage: Stage, now: Instant, isStill: boolean): ChartScene {
  const machine = stage.machines?.find(({ id }) => id === chart.id) ?? { id: chart.id, moves: [], actors: [] };
  const progressOf = isStill ? undefined : ({ atMs }: Instant) => (now.atMs - atMs) / flashMs;
  return sceneOf(chart, { stage, machine, box: '', now, since: instantAt(now.atMs - flashMs), progressOf });
}
