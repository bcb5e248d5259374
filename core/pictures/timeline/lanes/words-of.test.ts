import { StateMachine, type AnyStateMachine, type AnyStateNode } from 'xstate';
import { expect, test } from 'vitest';
import { marks } from '../../words/state-words.ts';
import { wordsOf } from './words-of.ts';

const files = import.meta.glob<Record<string, unknown>>(
  ['../../../machines/**/*.ts', '!../../../machines/**/*.test.ts', '!../../../machines/fixtures/**'],
  { eager: true },
);
const machines = Object.values(files)
  .flatMap((exports) => Object.values(exports))
  .filter((each): each is AnyStateMachine => each instanceof StateMachine)
  .map((machine) => [machine.id, machine] as const);

/** States that a machine can be found in: none that it always leaves at once. */
function lasting(node: AnyStateNode): AnyStateNode[] {
  const inner = Object.values(node.states);
  if (inner.length > 0) return inner.flatMap(lasting);
  return node.always?.some(({ guard }) => guard === undefined) ? [] : [node];
}

test.each(machines)('%s has a mark and words for every state that it can be seen in', (_id, machine) => {
  const words = wordsOf({ it: { machine, input: {} } })['it']!;
  const states = lasting(machine.root).map(({ path }) => path.join('.'));
  expect(states.length).toBeGreaterThan(0);
  expect(states.filter((state) => !marks.includes(words[state]?.mark as never))).toEqual([]);
  // A verb in the third person, short enough to stand beside a name.
  expect(
    Object.values(words).filter(({ word }) => !/^(may|[a-z’]+(s|n’t))( .*[^.])?$/.test(word) || word.length > 30),
  ).toEqual([]);
});

test('a state without words of its own has those of the state around it', () => {
  const [, machine] = machines.find(([id]) => id === 'lock')!;
  const words = wordsOf({ it: { machine, input: {} } });
  expect(words['it']!['queued.watching']).toEqual({ mark: 'waits', word: 'waits for the lock' });
});
