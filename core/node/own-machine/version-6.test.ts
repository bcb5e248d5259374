import { createMachine } from 'xstate';
import { expect, test } from 'vitest';
import { isVersion6 } from './version-6.ts';

const nested = (state: object) => ({ initial: 'a', states: { a: { initial: 'b', states: { b: state } } } });

test.each([
  ['a machine', { root: {}, states: {}, sources: {} }],
  ['a transition that is a function', nested({ on: { go: () => ({ target: 'b' }) } })],
  ['one that was serialized', nested({ always: { '@code': '() => ({})', '@lang': 'ts' } })],
  ['one of an actor', nested({ invoke: [{ src: 'pay', onDone: () => ({ target: 'b' }) }] })],
  ['a state’s timeout', nested({ timeout: 5, onTimeout: { target: 'b' } })],
])('%s is of XState 6', (_what, value) => {
  expect(isVersion6(value)).toBe(true);
});

test('functions as guards and actions are of XState 5', () => {
  const config = nested({ entry() {}, on: { go: [{ guard: () => true, actions() {} }], stop: undefined } });
  expect([config, createMachine(config)].map(isVersion6)).toEqual([false, false]);
});
