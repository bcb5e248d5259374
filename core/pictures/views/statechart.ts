import type { ChartGraph } from '../statechart/chart.ts';
import { drawChart } from '../statechart/running/draw-chart.ts';
import { type ChartPlace, type ChartScene, describeScene, sceneOf, wordedFor } from '../statechart/running/scene.ts';
import { machineTitle } from '../statechart/words.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../shapes/in-page.ts';
import type { Box } from '../shapes/shape.ts';
import { markOf } from '../stage/paint/pen.ts';
import { momentOf, type StagePosition } from '../stage/paint/playback.ts';
import type { Stage, StageMachine } from '../stage/stage.ts';
import { centred, chartWidths, minScale } from '../statechart/chart-size.ts';
import { withFootnote } from '../shapes/footnote.ts';
import { rules } from '../stage/paint/rules.ts';
import { askedPosition, everyMoment, steppedView } from './stops.ts';
import type { AskedTime, ViewSteps } from './view.ts';
import { formatFirst } from '../../text/sentence.ts';
import { UsageError } from '../../text/usage-error.ts';

interface StatechartInput {
  figure: Timeline;
  stage: Stage;
  /** These two are from `chooseMachine`. */
  machine: StageMachine;
  box: string;
  chart: ChartGraph;
}

export function showStatechart(input: StatechartInput, at?: AskedTime): ViewSteps {
  const { stage, machine, box } = input;
  const chart = wordedFor(input.chart, machine);
  const draw = (position: StagePosition, size: DrawingSize): PageDrawing => {
    const { now } = momentOf(stage, position);
    return chartDrawing(chart, { stage, machine, box, now, since: stage.steps[position.step - 1] ?? now }, size);
  };
  return steppedView(input, askedPosition(input, at), { ...everyMoment(stage), draw });
}

/**
 * @param name `ana`, `session` or `ana/session`. Defaults to the run's main machine.
 * @returns the machine, and the box whose moves come first.
 * @throws {UsageError}
 */
export function chooseMachine({ machines = [], boxes }: Stage, name?: string): { machine: StageMachine; box: string } {
  const all = machines.flatMap((machine) =>
    boxes.filter(({ id }) => machine.actors.some(({ box }) => box === id)).map((box) => ({ machine, box })),
  );
  if (all.length === 0) throw new UsageError('this run has no statechart to show; choose another view');
  const wanted = name?.toLowerCase();
  const findBy = (nameOf: (machine: StageMachine) => string) =>
    all.find(({ machine, box }) => {
      const owners = [box.id, box.name, ...box.members];
      const forms = [nameOf(machine), ...owners, ...owners.map((who) => `${who}/${nameOf(machine)}`)];
      return wanted === undefined || forms.some((form) => form.toLowerCase() === wanted);
    });
  // A figure calls `kazooLock` by its title, “lock”.
  const found = findBy(({ id }) => id) ?? findBy(machineTitle);
  if (found) return { machine: found.machine, box: found.box.id };
  const names = formatFirst(
    all.map(({ machine, box }) => `${box.id}/${machine.id}`),
    20,
  );
  throw new UsageError(`this run has no statechart for "${name}"; it has ${names}`);
}

/** Draws the states that a run uses, and who is in them. */
function chartDrawing(chart: ChartGraph, place: ChartPlace, size: DrawingSize): PageDrawing {
  const scene = sceneOf(chart, place);
  const [used, all] = [scene.states.length, chart.states.length];
  const marks = new Set(place.machine.actors.map(({ box, name }) => `${markOf(place.stage, box).letter}: ${name}`));
  const key = scene.isSolo || scene.outline.isCounted ? '' : ` ${[...marks].join(', ')}.`;
  const note = `The ${machineTitle(place.machine)} machine${used < all ? `: ${used} of its ${all} states` : ''}.${key}`;
  const { view, shapes } = drawChart(scene, roomFor(scene, size), place.stage);
  const description = describeScene(scene).join(' ');
  const minWideColumn = Math.round(chartWidths.wide * minScale);
  return withFootnote(centred({ view, shapes, rules, description, minWideColumn }, pageRooms[size].width), note);
}

/** A page has no limit on height, so a chart gets as much as its labels need. */
function roomFor(scene: ChartScene, size: DrawingSize): Box {
  return { x: 0, y: 0, width: chartWidths[size], height: 130 * Math.ceil(scene.states.length / 2 + 1) };
}
