import type { RunView } from '../../frame/figure/run.ts';
import { type Holding, holdingsOf } from '../../facts/holdings.ts';
import type { Participant } from './setup.ts';

export interface Locks {
  paths: readonly string[];
  /** One that all take who write, if there is any. */
  guard: string | undefined;
}

export function takes(actions: Participant['actions'], path: string): boolean {
  return actions.some((action) => action.does === 'take' && action.path === path);
}

/** The address of somebody's lock machine. Lanes know by the plain name who took the lock later, and so whose write is late. */
export function lockAddress(name: string, path: string, { paths, guard }: Locks): string {
  return `${name}/lock${path === guard ? '' : `-${paths.indexOf(path) + 1}`}`;
}

/** Who held one of several locks, in order. */
export function holdingsAt({ trace, endMs }: RunView, path: string): Holding[] {
  return holdingsOf(trace, endMs, { path, permits: 1 });
}
