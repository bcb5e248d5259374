import type { StateMark, StateWords, Words } from '../frame/reading/words.ts';
import type { Actors } from '../kernel/actor.ts';

/** How a machine describes a state: its mark as the first tag, and a phrase for what it does there, as if about a person. */
interface Described {
  tags?: string | readonly string[];
  description?: string;
  states?: Readonly<Record<string, Described>>;
}

/** @returns how every actor's states appear in a figure. A state without its own words inherits its parent's. */
export function wordsOf(actors: Actors): Words {
  const known = new Map<object, Record<string, StateWords>>();
  return Object.fromEntries(
    Object.entries(actors).map(([address, { machine }]) => {
      const words = known.get(machine) ?? Object.fromEntries(within(machine.config as Described, '', undefined));
      known.set(machine, words);
      return [address, words];
    }),
  );
}

function within({ states = {} }: Described, path: string, around: StateWords | undefined): [string, StateWords][] {
  return Object.entries(states).flatMap(([name, state]) => {
    const { description } = state;
    const [mark, ...others] = [state.tags ?? []].flat();
    const own =
      mark === undefined || description === undefined
        ? around
        : { mark: mark as StateMark, word: description, ...(others.includes('gives-up') && { givesUp: true }) };
    return [...(own ? [[path + name, own] as [string, StateWords]] : []), ...within(state, `${path}${name}.`, own)];
  });
}
