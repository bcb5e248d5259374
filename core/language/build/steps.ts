import type { RunView } from '../../frame/figure/run.ts';
import { stepsOf } from '../../facts/steps.ts';
import type { ErrandStep } from '../../machines/lock/errand.ts';
import { lockAddress, type Locks } from './locks-by-path.ts';
import { actionOf, type Participant } from './setup.ts';

/** An actor's steps, in order. If it repeats them, it releases everything between rounds. */
export function stepsOfActions(name: string, actions: Participant['actions'], locks: Locks): ErrandStep[] {
  let held: string[] = [];
  let work: ErrandStep[] = [];
  const letGo = (path: string): ErrandStep => ({ does: 'letGo', lock: lockAddress(name, path, locks) });
  const steps = actions.flatMap((action): ErrandStep[] => {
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
        const write: ErrandStep = { does: 'write', to: 'resource' };
        const more = Array.from({ length: (action.times ?? 1) - 1 }, () => [...work, write]);
        return [write, ...more.flat()];
      }
      default:
        return [];
    }
  });
  const rounds = actionOf(actions, 'repeat')?.times ?? 1;
  const round = [...steps, ...held.toReversed().map(letGo)];
  return rounds === 1 ? steps : Array.from({ length: rounds }, () => round).flat();
}

/** Who has gone through all of their steps, once for each time that they do so. */
export function errandsDone(run: RunView, parts: readonly Participant[]): { who: string; atMs: number }[] {
  return parts.flatMap(({ name: who, actions }) => {
    const times = actionOf(actions, 'repeat')?.times ?? 1;
    const works = actions.filter(({ does }) => does === 'work').length * (actionOf(actions, 'write')?.times ?? 1);
    const steps = stepsOf(run.trace, `${who}/errand`);
    const ends = steps.filter(({ to }) => to === 'done');
    if (times === 1 || works === 0)
      return ends.flatMap(({ atMs }) => Array.from({ length: times }, () => ({ who, atMs })));
    const worked = steps.filter(({ from, to }) => from?.startsWith('working') && !to.startsWith('working'));
    return worked.filter((_, at) => at % works === works - 1).map(({ atMs }) => ({ who, atMs }));
  });
}
