/** Tracks which `at`, `onRestart` or method still waits, and where, so that the host can tell a hang from an end. */

import type { DesignScope } from '../../machines/program/design-protocol.ts';
import { crash } from '../errors.ts';
import { inScope, nextId, perProcess, running } from './process.ts';

/** `open` counts a task's unsettled promises, and `parked` those that are meant to stay so. */
const tasks = perProcess(() => new Map<string, { open: number; parked: number }>());

/** Reports the state of the running task, and the line that it has reached. */
export function reportTask(line = running().line): void {
  const { scope, turn } = running();
  const id = scope.task ?? '';
  const task = tasks().get(id);
  if (!task) return;
  const branches = task.open - task.parked;
  turn.tasks.set(id, { id, line, branches, state: branches > 0 ? 'waiting' : task.parked > 0 ? 'parked' : 'finished' });
  if (task.open + task.parked === 0) tasks().delete(id);
}

/** Keeps the running task open, or parked, until the promise settles. */
export function keepTask<T>(state: 'open' | 'parked', promise: Promise<T>): Promise<T> {
  const id = running().scope.task;
  if (id === undefined) return promise;
  const task = tasks().get(id) ?? { open: 0, parked: 0 };
  const release = (): void => {
    task[state]--;
    reportTask();
  };
  tasks().set(id, task);
  task[state]++;
  reportTask();
  promise.then(release, release);
  return promise;
}

/** The same, unless a `timeout` around the running code may abandon the promise. */
export function keepUntimedTask<T>(state: 'open' | 'parked', promise: Promise<T>): Promise<T> {
  return running().scope.timeouts ? promise : keepTask(state, promise);
}

/** Calls `work` at once. What it throws becomes a rejection. */
export const promiseOf = (work: () => unknown): Promise<unknown> => new Promise((resolve) => resolve(work()));

/** Runs code that nobody awaits. @param outer the scope that it continues, if any. */
export function startTask(work: () => unknown, outer: DesignScope = {}): void {
  const task = nextId();
  const scope = { origin: running().setup.name, flow: task, ...outer, task };
  inScope(scope, () => void keepTask('open', promiseOf(work)).catch(crash));
}
