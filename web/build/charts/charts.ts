import { type AnyStateMachine, StateMachine } from 'xstate';
import { lessons } from '../../../lessons/index.ts';
import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { movesIn } from '../runs.ts';
import { lazyImports, type Targets, targetsFor } from '../target.ts';
import { chartOf } from './chart-of.ts';
import { elkIn } from './elk.ts';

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
    [...new Set([...exported, ...[...byLesson.values()].flat()])].map((machine) => {
      const users = lessons.filter((lesson) => byLesson.get(lesson)!.some(({ id }) => id === machine.id));
      return [machine.id, { machine, users }];
    }),
  );
}

function machinesIn(lesson: Model): AnyStateMachine[] {
  const casts = lesson.variants.map((variant) => variant.scenario(defaultKnobs(lesson, variant), { servers: 1 }));
  return [...new Set(casts.flatMap(({ actors }) => Object.values(actors).map(({ machine }) => machine)))];
}

const movesStep = ({ id }: Model): string => `moves/${id}`;

/**
 * `zootrope:statecharts` exports a lazy import for each machine's chart. Charts are plain data, so a page loads only those that it
 * shows, and neither XState nor ELK.
 *
 * @param root the repository.
 */
export function chartTargets(root: string): Targets {
  const machines = allMachines();
  const loaders = lazyImports([...machines.keys()], (id) => `zootrope:statechart/${id}`);
  const movesOf = (lesson: Model) => lesson.variants.map((variant) => movesIn(lesson, variant));
  return {
    'zootrope:statecharts': { kind: 'module', make: () => `export const charts = ${loaders};` },
    ...targetsFor(lessons, (lesson) => ({
      [movesStep(lesson)]: { kind: 'step', lesson: lesson.id, make: () => movesOf(lesson) },
    })),
    ...targetsFor([...machines], ([id, { machine, users }]) => ({
      [`zootrope:statechart/${id}`]: {
        kind: 'module',
        needs: users.map(movesStep),
        async make() {
          const runs = users.flatMap(movesOf).map((moves) => moves[id] ?? []);
          return `export default ${JSON.stringify(await chartOf(machine, runs, elkIn(root)))};`;
        },
      },
    })),
  };
}
