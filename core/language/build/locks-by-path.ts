import type { RunView } from '../../frame/figure/run.ts';
import { byZnodes, type Holding } from '../../lanes/holdings.ts';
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

/** Who had one of several locks, in order. */
export function holdingsAt({ index: { queue }, endMs }: RunView, lock: string): Holding[] {
  const contenders = queue.contenders.filter(({ path }) => path.startsWith(`${lock}/`));
  return byZnodes({ ...queue, contenders, permits: 1 }, endMs).sort((a, b) => a.fromMs - b.fromMs);
}
