import type { RunView } from '../../frame/figure/run.ts';
import { stepsOf } from '../../facts/steps.ts';
import type { Actors } from '../../kernel/actor.ts';
import { stepListMachine, type ListedStep } from '../../machines/lock/step-list.ts';
import { holdingsOf, type Holding } from '../../facts/holdings.ts';
import { findAction, type Participant } from './participants.ts';

export interface Locks {
  paths: readonly string[];
  /** A lock that all writers take, if there is one. */
  guard: string | undefined;
}

export function takes(actions: Participant['actions'], path: string): boolean {
  return actions.some((action) => action.does === 'take' && action.path === path);
}

/** The guard's machine is at the plain `NAME/lock`, where the lanes look to decide whose write is late. */
export function lockAddress(name: string, path: string, { paths, guard }: Locks): string {
  return `${name}/lock${path === guard ? '' : `-${paths.indexOf(path) + 1}`}`;
}

/** The holders of one of several locks, in order. */
export function holdingsAt({ trace, endMs }: RunView, path: string): Holding[] {
  return holdingsOf(trace, endMs, { path, permits: 1 });
}

/** An actor's steps, in order. If it repeats them, it releases everything between rounds. */
export function stepListOf(name: string, actions: Participant['actions'], locks: Locks): ListedStep[] {
  let held: string[] = [];
  let work: ListedStep[] = [];
  const letGo = (path: string): ListedStep => ({ does: 'letGo', lock: lockAddress(name, path, locks) });
  const steps = actions.flatMap((action): ListedStep[] => {
    switch (action.does) {
      case 'take':
        held.push(action.path);
        return [{ does: 'take', lock: lockAddress(name, action.path, locks) }];
      case 'letGo': {
        const path = action.path ?? held.at(-1)!;
        held = held.filter((other) => other !== path);
        return [letGo(path)];
      }
      case 'work':
        work = [{ does: 'work', ms: action.ms }];
        return work;
      case 'read':
        return [{ does: 'read', to: 'resource' }];
      case 'write': {
        const write: ListedStep = { does: 'write', to: 'resource' };
        const more = Array.from({ length: (action.times ?? 1) - 1 }, () => [...work, write]);
        return [write, ...more.flat()];
      }
      default:
        return [];
    }
  });
  const rounds = findAction(actions, 'repeat')?.times ?? 1;
  const round = [...steps, ...held.toReversed().map(letGo)];
  return rounds === 1 ? steps : Array.from({ length: rounds }, () => round).flat();
}

/** One entry for each time that a client gets through its steps. */
export function finishedJobs(run: RunView, clients: readonly Participant[]): { who: string; atMs: number }[] {
  return clients.flatMap(({ name: who, actions }) => {
    const times = findAction(actions, 'repeat')?.times ?? 1;
    const works = actions.filter(({ does }) => does === 'work').length * (findAction(actions, 'write')?.times ?? 1);
    const steps = stepsOf(run.trace, `${who}/errand`);
    const ends = steps.filter(({ to }) => to === 'done');
    if (times === 1 || works === 0)
      return ends.flatMap(({ atMs }) => Array.from({ length: times }, () => ({ who, atMs })));
    const worked = steps.filter(({ from, to }) => from?.startsWith('working') && !to.startsWith('working'));
    return worked.filter((_, at) => at % works === works - 1).map(({ atMs }) => ({ who, atMs }));
  });
}

/** The actor for the steps of a client whose one lock is at `NAME/lock` and needs no session. */
export function stepListActor({ name, actions }: Participant, paths: readonly string[]): Actors {
  const input = { name, steps: stepListOf(name, actions, { paths, guard: paths[0] }) };
  const wires = { acquire: [`${name}/lock`], release: [`${name}/lock`], close: [] };
  return { [`${name}/errand`]: { machine: stepListMachine, input, wires } };
}
