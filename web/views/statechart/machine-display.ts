import type { Lives } from '../../../core/frame/views/statechart-life.ts';
import { machineOf } from '../../../core/trace/participant-of.ts';
import type { RowNow } from '../../../core/frame/views/statechart.ts';

/** Turns a transition's label into plain English: `after gap [isEven | else]` → `after gap if even or otherwise`. */
export function toPlainEnglish(code: string): string {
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

/** In pixels: a line's height, a progress bar's height, and an average letter's width. */
const sizes = { line: 15, bar: 6, letter: 6.8 };

/**
 * @param across the width available for a row's events.
 * @param room the height available for all rows.
 * @param least the height of a single-line row.
 * @returns how many rows fit; at least one.
 */
export function countFittingRows(rows: readonly RowNow[], across: number, room: number, least = 30): number {
  let left = room;
  const rest = rows.findIndex(({ row, part }) => {
    const lines = Math.max(1, Math.ceil((row.label.length * sizes.letter) / Math.max(60, across)));
    left -= Math.max(least, 10 + lines * sizes.line) + (part === null ? 0 : sizes.bar);
    return left < 0;
  });
  return rest === -1 ? rows.length : Math.max(1, rest);
}
