import { memoizeByKey } from '../../../collections/memoize-by-key.ts';
import type { StateMark, StateWords, Words } from '../../words/state-words.ts';
import type { Actors } from '../../../kernel/actor.ts';

/** How a machine describes a state: its mark as the first tag, and a phrase for what it does there, as if about a person. */
interface Described {
  tags?: string | readonly string[];
  description?: string;
  states?: Readonly<Record<string, Described>>;
}

/** @returns how every actor's states appear in a timeline. A state without its own words inherits its parent's. */
export function wordsOf(actors: Actors): Words {
  return Object.fromEntries(
    Object.keys(actors).map((address) => [address, wordsOfMachine(actors[address]!.machine.config as Described)]),
  );
}

const wordsOfMachine = memoizeByKey(
  (config: Described) => Object.fromEntries(within(config, '', undefined)),
  new WeakMap(),
);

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
