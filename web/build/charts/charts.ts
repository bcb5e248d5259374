import { gzipSync } from 'node:zlib';
import { type AnyStateMachine, StateMachine } from 'xstate';
import { lessons } from '../../../lessons/index.ts';
import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
import { baseline, type Model } from '../../../lessons/kit/model.ts';
import { movesIn } from '../runs.ts';
import { dataModule } from '../deflate.ts';
import { lazyImports, type Targets, targetsFor } from '../target.ts';
import { chartOf, type KnownMoves, withNarrowLayout, withUsualTriggersFirst } from './chart-of.ts';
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

const movesStep = ({ id }: Model): string => `moves/${id}`;

/**
 * `zootrope:statecharts` exports a lazy import for each machine's chart. Charts are plain data, so a page loads only those that it
 * shows, and neither XState nor ELK. `statecharts.json.gz` has all of them, for the figures that Node draws.
 *
 * @param root the repository.
 */
export function chartTargets(root: string): Targets {
  const machines = allMachines();
  const loaders = lazyImports([...machines.keys()], (id) => `zootrope:statechart/${id}`);
  const chartFor = (id: string) => {
    const { machine, users } = machines.get(id)!;
    return chartOf(machine, knownMoves(id, users), elkIn(root));
  };
  return {
    'zootrope:statecharts': { kind: 'module', make: () => `export const charts = ${loaders};` },
    ...targetsFor(lessons, (lesson) => ({
      [movesStep(lesson)]: {
        kind: 'step',
        lesson: lesson.id,
        make: () => lesson.variants.map((variant) => movesIn(lesson, variant)),
      },
    })),
    ...targetsFor([...machines], ([id, { users }]) => ({
      [`zootrope:statechart/${id}`]: {
        kind: 'module',
        needs: users.map(movesStep),
        make: async () => dataModule(await chartFor(id)),
      },
    })),
    'statecharts.json.gz': {
      kind: 'file',
      needs: [...machines.keys()].map((id) => `zootrope:statechart/${id}`),
      async make() {
        const charts = [...machines].map(async ([id, { users }]) =>
          withUsualTriggersFirst(await withNarrowLayout(await chartFor(id), elkIn(root)), knownMoves(id, users)),
        );
        return gzipSync(JSON.stringify(await Promise.all(charts)));
      },
    },
  };
}

/** No lesson runs a reader's code, so its chart is laid out for the states that such code usually goes through. */
const usualPrograms = [
  'idle waiting working waiting returned',
  'idle waiting working waiting gaveUp, waiting returned, waiting crashed',
  'idle waiting working calling waiting returned, working waiting calling, working returned',
  'idle calling waiting calling returned, calling crashed',
  'idle waiting calling waiting returned, calling returned crashed, calling crashed, waiting crashed',
];

function movesAlong(path: string): KnownMoves['all'] {
  return path.split(' ').map((to, index, states) => ({ from: states[index - 1] ?? null, to, event: '' }));
}

/** A story tells the run that breaks, and the one that is corrected. */
function knownMoves(machine: string, users: readonly Model[]): KnownMoves {
  if (machine === 'program') {
    const told = usualPrograms.map((paths) => paths.split(', ').flatMap(movesAlong));
    return { told, all: told.flat() };
  }
  const runs = users.flatMap((lesson) =>
    lesson.variants.map((variant) => ({
      isTold: variant.id === baseline || variant.id === 'corrected',
      moves: movesIn(lesson, variant)[machine] ?? [],
    })),
  );
  return {
    told: runs.filter(({ isTold }) => isTold).map(({ moves }) => moves),
    all: runs.flatMap(({ moves }) => moves),
  };
}
