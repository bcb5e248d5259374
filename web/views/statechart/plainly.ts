import type { Lives } from '../../../core/frame/views/statechart-life.ts';
import { machineOf } from '../../../core/trace/participant-of.ts';

/** Turns a transition's label into plain English: `after gap [isEven | else]` → `after gap if even or otherwise`. */
export function plainly(code: string): string {
  return code
    .replaceAll(' [else]', ' otherwise')
    .replaceAll('| else', '| otherwise')
    .replace(/ \[(.*?)\]/g, ' if $1')
    .replace(/\bis(?=[A-Z])/g, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[(.]/g, ' ')
    .replaceAll(')', '')
    .replaceAll('|', 'or')
    .replaceAll('&', 'and')
    .toLowerCase();
}

/**
 * @returns the actor to show first: one whose machine the lesson is named after, a lock, or the one with most states.
 * Limitation: the first rule guesses from the lesson's id.
 */
export function mainActor({ byActor }: Pick<Lives, 'byActor'>, lesson: string): string {
  const rank = (actor: string) => {
    const machine = machineOf(actor);
    const named = lesson.replace('retries', 'retry').includes(machine) ? 2000 : machine === 'lock' ? 1000 : 0;
    return named || new Set(byActor.get(actor)?.states).size;
  };
  return [...byActor.keys()].sort((a, b) => rank(b) - rank(a))[0] ?? '';
}
