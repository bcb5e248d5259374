import { expect, test } from 'vitest';
import { assign, createMachine, fromCallback, fromPromise, sendTo, type AnyActorLogic } from 'xstate';
import { invoke } from './fixtures/invoke.ts';
import { withRetry } from './index.ts';

const down = new Error('down');
const rejects = fromPromise(() => Promise.reject(down));
const atOnce = { totalCalls: 2, backoff: { kind: 'none' } } as const;

function fail(): never {
  throw down;
}

function failsBeside(src: AnyActorLogic): AnyActorLogic {
  return createMachine({ invoke: [{ src, systemId: 'poller' }, { src: rejects }] });
}

const failures: Record<string, (src: AnyActorLogic) => AnyActorLogic> = {
  'a sibling fails': failsBeside,
  'it is a grandchild': (src) => failsBeside(createMachine({ invoke: { src } })),
  'it is inside another wrapper': (src) => failsBeside(withRetry(createMachine({ invoke: { src } }))),
  'a nested machine fails': (src) => createMachine({ invoke: { src: failsBeside(src) } }),
  'an action throws': (src) => createMachine({ invoke: { src }, after: { 0: { actions: fail } } }),
  'its own listener throws': (src) =>
    createMachine({ invoke: { src, id: 'poller' }, after: { 0: { actions: sendTo('poller', { type: 'poll' }) } } }),
};

test.each(Object.entries(failures))('an actor stops before the next attempt if %s', async (_, machineWith) => {
  const log: string[] = [];
  const poller = fromCallback(({ receive }) => {
    log.push('start');
    receive(fail);
    return () => log.push('stop');
  });
  expect(await invoke(withRetry(machineWith(poller), atOnce)).result).toEqual({ error: down });
  expect(log).toEqual(['start', 'stop', 'start', 'stop']);
});

test('an actor that was created in the failing step frees its systemId', async () => {
  const work = createMachine({
    invoke: { src: fromCallback(() => {}), systemId: 'poller' },
    initial: 'failing',
    states: { failing: { entry: assign(fail) } },
  });
  expect(await invoke(withRetry(work, atOnce)).result).toEqual({ error: down });
});
