import { askingFor } from './choose.ts';
import type { Choices } from './run.ts';

/** The version of the link format, not of the lessons. */
export const linkVersion = 1;

/** @returns a run's query string. It names every knob, so that it opens the same run after a default changes. */
export function queryOf(choices: Choices<{ id: string }>): string {
  const { seed, knobs, decisions } = askingFor(choices);
  const all = [['v', String(linkVersion)], ['seed', seed], ...knobs, ...decisions.map((decision) => ['do', decision])];
  return all.map(([key, value = '']) => `${key}=${encodeURIComponent(value)}`).join('&');
}

/** @returns the page on which a run can be explored, within the site. */
export function linkTo(lesson: { id: string }, choices: Choices<{ id: string }>): string {
  return `explore.html#/${lesson.id}/${choices.variant.id}?${queryOf(choices)}`;
}
