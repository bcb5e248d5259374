import { apiName, type ChartGraph, type StaticChart } from '../../frame/chart/chart.ts';
import type { Diagram } from '../../frame/chart/diagram.ts';
import { overviewOf } from '../../frame/chart/flat-overview.ts';
import { sceneOf, wordedFor } from '../../frame/chart/scene.ts';
import { machineTitle } from '../../frame/chart/words.ts';
import type { Stage, StageMachine } from '../../frame/stage/stage.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import { formatFirst, formatList } from '../../text/sentence.ts';
import { UsageError } from '../wire/usage-error.ts';
import { builtCharts } from './package-data.ts';

/** @throws {UsageError} */
export function findChart(id: string): StaticChart {
  const charts = builtCharts();
  if (!charts) throw new UsageError('the statecharts are not built yet; run "npm run build" in Zootrope\'s folder');
  const found = charts.find((chart) => chart.id === id);
  if (found) return found;
  const ids = charts.map((chart) => chart.id).sort();
  throw new UsageError(`there is no machine "${id}"; ${suggestOrList(id, ids, 'the machines are:')}`);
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

/** @param name as for `chooseMachine`. @returns the states and arrows that the run's own statechart shows. */
export function usedPart(chart: ChartGraph, stage: Stage, name?: string): Diagram {
  const { machine, box } = chooseMachine(stage, name);
  const now = stage.steps[0]!;
  const { states, arrows } = sceneOf(wordedFor(chart, machine), { stage, machine, box, now, since: now }).outline;
  const labelled = arrows.map(({ from, to, words }) => ({ from, to, labels: [words] }));
  const shown = states.map(apiName);
  const unused = [...new Set(chart.states.map(apiName))].filter((state) => !shown.includes(state));
  const note = unused.length > 0 ? `Not shown, as this run doesn’t use them: ${formatList(unused, 'and')}.` : undefined;
  return { ...overviewOf(chart, states, labelled), note };
}
