import { stepsOf } from '../../../../analysis/facts/steps.ts';
import { type Words, wordsFor } from '../../../words/state-words.ts';
import type { Actors } from '../../../../kernel/actor.ts';
import type { QualifiedState } from '../../../../machines/catalogue.ts';
import { ownedBy } from '../actors.ts';
import type { ListingLine, Program, ProgramCode } from './listing.ts';

export function programOf(members: readonly string[], { actors, trace }: Omit<Program, 'own'>): Program {
  return { own: firstClient(ownedBy(members, actors)), actors, trace };
}

/** Limitation: of a process with a client for each of several services (`ana/etcd/lock`), only the first is shown. */
function firstClient(own: Actors): Actors {
  const client = /^[^/]+\/[^/]+\//.exec(Object.keys(own)[0] ?? '')?.[0] ?? '';
  if (client === '') return own;
  return Object.fromEntries(Object.entries(own).filter(([address]) => address.startsWith(client)));
}

const mostStates = 6;
const title = 'States';

/** @returns a line for each thing that the main machine does in this run, or can do in an open one, in the words of its states. */
export function describe({ own, trace }: Program, words: Words): ProgramCode {
  const addresses = Object.keys(own);
  const address = addresses.find((candidate) => own[candidate]!.machine.id !== 'session') ?? addresses[0];
  if (address === undefined) return { main: '', lines: [] };
  const main = own[address]!.machine.id;
  const statesByWord = new Map<string, QualifiedState[]>();
  const visited = stepsOf(trace, address).flatMap(({ actor, to }) => (actor === address ? [to] : []));
  for (const state of new Set(visited.length > 0 ? visited : Object.keys(words[address] ?? {}))) {
    const { word } = wordsFor(words, address, state);
    statesByWord.set(word, [...(statesByWord.get(word) ?? []), `${main}:${state.split(' + ')[0]}` as QualifiedState]);
  }
  const lines = [...statesByWord].map(([word, at]): ListingLine => ({ text: word, at }));
  if (lines.length <= mostStates) return { main, lines, title };
  const rest: ListingLine = {
    text: 'does something else',
    at: lines.slice(mostStates - 1).flatMap(({ at = [] }) => at),
  };
  return { main, lines: [...lines.slice(0, mostStates - 1), rest], title };
}
