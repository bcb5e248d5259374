import { gzipSync } from 'node:zlib';
import { type AnyStateMachine, StateMachine } from 'xstate';
import type { StaticChart } from '../../../core/pictures/statechart/chart.ts';
import { machineTitle } from '../../../core/pictures/statechart/words.ts';
import { lessons } from '../../../lessons/index.ts';
import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { dataModule, lazyImports, type Targets, targetsFor } from '../target.ts';
import { chartOf, staticChartOf } from './chart-of.ts';
import { elkIn } from './elk.ts';
import { descendantsOf } from './graph.ts';

const files = import.meta.glob<Record<string, unknown>>(
  ['../../../core/machines/**/*.ts', '!../../../core/machines/**/*.test.ts', '!../../../core/machines/fixtures/**'],
  { eager: true },
);

/** Every machine by its id, with the lessons that run it. */
export function allMachines(): Map<string, { machine: AnyStateMachine; users: Model[] }> {
  const byLesson = new Map<Model, AnyStateMachine[]>(lessons.map((lesson) => [lesson, machinesIn(lesson)]));
  const exported = Object.values(files)
    .flatMap((exports) => Object.values(exports))
    .filter((value): value is AnyStateMachine => value instanceof StateMachine);
  return new Map(
    [...new Set([...exported, ...[...byLesson.values()].flat()])].filter(hasStates).map((machine) => {
      const users = lessons.filter((lesson) => byLesson.get(lesson)!.some(({ id }) => id === machine.id));
      return [machine.id, { machine, users }];
    }),
  );
}

/** A machine that has only one state has nothing to draw. */
function hasStates({ root }: AnyStateMachine): boolean {
  return descendantsOf(root).length > 1;
}

function machinesIn(lesson: Model): AnyStateMachine[] {
  const casts = lesson.variants.map((variant) => variant.scenario(defaultKnobs(lesson, variant), { servers: 1 }));
  return [...new Set(casts.flatMap(({ actors }) => Object.values(actors).map(({ machine }) => machine)))];
}

/** @param root the repository. */
export function staticCharts(root: string): Promise<StaticChart[]> {
  return Promise.all([...allMachines().values()].map(({ machine }) => staticChartOf(machine, elkIn(root))));
}

/**
 * `zootrope:statecharts` exports a lazy import for each machine's chart. Charts are plain data, so a page loads only those that it
 * shows, and neither XState nor ELK. `statecharts.json.gz` has all of them, for the figures that Node draws, and
 * `embed/chart-ID.js` has one for the element.
 *
 * @param root the repository.
 */
export function chartTargets(root: string): Targets {
  const machines = allMachines();
  const loaders = lazyImports([...machines.keys()], (id) => `zootrope:statechart/${id}`);
  const group = 'ELK';
  const chartFor = (id: string) => chartOf(machines.get(id)!.machine, elkIn(root));
  return {
    'zootrope:statecharts': { kind: 'module', make: () => `export const charts = ${loaders};` },
    ...targetsFor([...machines.keys()], (id) => ({
      [`zootrope:statechart/${id}`]: {
        kind: 'module',
        group,
        make: async () => dataModule(await chartFor(id)),
      },
    })),
    'statecharts.json.gz': {
      kind: 'file',
      group,
      make: async () => gzipSync(JSON.stringify(await staticCharts(root))),
    },
    ...targetsFor([...machines], ([id, { machine }]) => ({
      [`embed/chart-${id}.js`]: {
        kind: 'module',
        group,
        async make() {
          const { whole: _, ...chart } = await staticChartOf(machine, elkIn(root));
          return dataModule({ ...chart, name: machineTitle(chart) });
        },
      },
    })),
  };
}
