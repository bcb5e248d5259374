import type { Actors } from '../kernel/actor.ts';
import { participantOf } from '../trace/participant-of.ts';

/** @returns by name the machine that is told to start: the first of each participant that has several. */
export function firstOfEach(actors: Actors): Map<string, string> {
  const first = new Map<string, string>();
  for (const address of Object.keys(actors)) {
    const name = participantOf(address);
    if (name !== address && !first.has(name)) first.set(name, address);
  }
  return first;
}
