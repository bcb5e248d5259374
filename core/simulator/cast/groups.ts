import type { Actors } from '../../kernel/actor.ts';

/** @returns `caller-1`, `caller-2`, … up to `count`. */
export function named(word: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${word}-${index + 1}`);
}

/** @returns the actors of all members, in order. */
export function actorsFor<T>(members: readonly T[], actorsOf: (member: T, index: number) => Actors): Actors {
  return Object.assign({}, ...members.map(actorsOf)) as Actors;
}
