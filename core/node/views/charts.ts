import type { Chart } from '../../frame/chart/chart.ts';
import { machineTitle } from '../../frame/chart/words.ts';
import type { Stage, StageMachine } from '../../frame/stage/stage.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import { formatFirst } from '../../text/sentence.ts';
import { UsageError } from '../wire/usage-error.ts';
import { builtCharts } from './package-data.ts';

/** @throws {UsageError} */
export function findChart(id: string): Chart {
  const charts = builtCharts();
  if (!charts) throw new UsageError('the statecharts are not built yet; run "npm run build" in Zootrope\'s folder');
  const found = charts.find((chart) => chart.id === id);
  if (found) return found;
  if (/\.(json|[cm]?[jt]s)\b/.test(id))
    throw new UsageError(`"${id}" is a file, not one of our machines; draw it with "zootrope figure --machine ${id}"`);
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
