/** The program of a client that takes locks: its steps, in the order of the text. It is the same on every service. */
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { resourceMachine } from '../../../machines/lock/resource.ts';
import { stepListMachine, type ListedStep, type StepListInput } from '../../../machines/lock/step-list.ts';
import { findAction, findInAny, lockPaths, roundsOf, type Participant, type Participants } from './participants.ts';
import type { Setup } from './setup.ts';

export interface Locks {
  paths: readonly string[];
  /** A lock that all writers take, if there is one. */
  guard: string | undefined;
}

export function locksOf(clients: readonly Participant[]): Locks {
  const paths = lockPaths(clients);
  const writers = clients.filter(({ actions }) => findAction(actions, 'write'));
  return { paths, guard: paths.find((path) => writers.every((writer) => lockPaths([writer]).includes(path))) };
}

/** The guard's machine is at the plain `NAME/lock`, where the lanes look to decide whose write is late. */
export function lockAddress(name: string, path: string, { paths, guard }: Locks): string {
  return `${name}/lock${path === guard ? '' : `-${paths.indexOf(path) + 1}`}`;
}

export const programAddress = (name: string): string => `${name}/errand`;

function stepListOf({ name, actions }: Participant, locks: Locks): ListedStep[] {
  let held: string[] = [];
  let workMs: number | undefined;
  return actions.flatMap((action): ListedStep[] => {
    switch (action.does) {
      case 'take':
        held.push(action.path);
        return [{ does: 'take', lock: lockAddress(name, action.path, locks) }];
      case 'letGo': {
        const path = action.path ?? held.at(-1)!;
        held = held.filter((other) => other !== path);
        return [{ does: 'letGo', lock: lockAddress(name, path, locks) }];
      }
      case 'work':
        workMs = action.ms;
        return [{ does: 'work', ms: workMs }];
      case 'read':
        return [{ does: 'read', to: 'resource' }];
      case 'write':
        return [{ does: 'write', to: 'resource', times: action.times, betweenMs: workMs }];
      default:
        return [];
    }
  });
}

/** What takes the lock in each client: by default, its list of steps. */
export interface LockProgram {
  address: (name: string) => string;
  /** @param close the actors to tell when it is done. */
  actors: (client: Participant, locks: Locks, stopsOn: StepListInput['stopsOn'], close: string[]) => Actors;
}

export const stepProgram: LockProgram = { address: programAddress, actors: programActor };

function programActor(client: Participant, locks: Locks, stopsOn: StepListInput['stopsOn'], close: string[]): Actors {
  const { name, actions } = client;
  const input: StepListInput = { name, steps: stepListOf(client, locks), rounds: roundsOf(actions), stopsOn };
  const own = lockPaths([client]).map((path) => lockAddress(name, path, locks));
  return { [programAddress(name)]: { machine: stepListMachine, input, wires: { acquire: own, release: own, close } } };
}

/** What is read or written, if anything is. */
export function resourceActor({ clients, written, checks }: Participants): Actors {
  const isUsed = written !== undefined || findInAny(clients, 'read') !== undefined;
  return isUsed ? { resource: { machine: resourceMachine, input: { checks } } } : {};
}

/** What the run and its judge need to know of such programs. @param lapseMs how long the lock of a silent holder may last. */
export function programSetup(clients: readonly Participant[], lapseMs: number): Pick<Setup, 'jobs' | 'progress'> {
  const patienceMs = Math.max(...clients.map(({ actions }) => findAction(actions, 'giveUp')?.ms ?? 0));
  return {
    jobs: (run) => clients.flatMap(({ name }) => finishedJobs(run, name)),
    progress: { machine: 'errand', settleMs: lapseMs + patienceMs, doing: (_, state) => doingIn(state) },
  };
}

function doingIn(state: string): 'works' | 'waits' | undefined {
  if (state.startsWith('working')) return 'works';
  return ['done', 'refused', 'hanging'].includes(state) ? undefined : 'waits';
}

function finishedJobs({ trace }: RunView, who: string): { who: string; atMs: number }[] {
  const ends = stepsOf(trace, programAddress(who)).filter(({ values }) => Number(values?.['jobs']) > 0);
  return ends.map(({ atMs }) => ({ who, atMs }));
}
