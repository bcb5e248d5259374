import { expect, onTestFinished, test } from 'vitest';
import { createActor, createMachine, toPromise, type AnyActorLogic, type Snapshot } from 'xstate';
import { startEnsemble } from '../testing.ts';
import { stuckWork } from './fixtures/invoke.ts';
import { progressOf, withBreaker, withRetry, type WorkArgs } from './index.ts';
import { sessionOn, withLock } from './zookeeper.ts';

const options = { totalCalls: 4, backoff: { kind: 'none' } } as const;
const failsOnce = ({ attempt }: WorkArgs) => (attempt === 1 ? Promise.reject(new Error('down')) : Promise.resolve());

function label(snapshot: Snapshot<unknown>): string {
  const { lock, retry } = progressOf(snapshot);
  return [lock?.state, retry && `${retry.state} ${retry.attempt}/${retry.totalCalls}`].filter(Boolean).join(', ');
}

async function labelsOf(src: AnyActorLogic, leaveAt?: string): Promise<string[]> {
  const labels: string[] = [];
  const machine = createMachine({
    initial: 'working',
    states: {
      working: {
        always: { guard: () => labels.some((shown) => shown === leaveAt), target: 'left' },
        invoke: { src, onDone: 'left', onSnapshot: { actions: ({ event }) => labels.push(label(event.snapshot)) } },
      },
      left: { type: 'final' },
    },
  });
  await toPromise(createActor(machine).start());
  return labels;
}

test('concurrent invocations each see their own attempts and backoffs', async () => {
  const logic = withRetry(withBreaker(failsOnce), options);
  const expected = ['trying 1/4', 'waiting 1/4', 'trying 2/4'];
  expect(await Promise.all([labelsOf(logic), labelsOf(logic)])).toEqual([expected, expected]);
});

test('a lock and a retry show through each other, and through a breaker', async () => {
  const ensemble = await startEnsemble();
  onTestFinished(() => ensemble.close());
  const session = sessionOn(ensemble.connectString);
  expect(await labelsOf(withLock(session, '/a', withBreaker(withRetry(failsOnce, options))))).toEqual([
    'waiting',
    'held',
    'held, trying 1/4',
    'held, waiting 1/4',
    'held, trying 2/4',
  ]);
  expect(await labelsOf(withRetry(withLock(session, '/b', failsOnce), options))).toEqual([
    'trying 1/4',
    'waiting, trying 1/4',
    'held, trying 1/4',
    'waiting 1/4',
    'trying 2/4',
    'waiting, trying 2/4',
    'held, trying 2/4',
  ]);
});

test('a machine that leaves when it sees an attempt begin prevents that attempt', async () => {
  let calls = 0;
  await labelsOf(
    withRetry(() => Promise.reject(new Error(`${++calls}`)), options),
    'trying 2/4',
  );
  expect(calls).toBe(1);
});

test('progress is not persisted, starts again on restoring, and ends with the actor', () => {
  const logic = withRetry(stuckWork().work, options);
  const snapshot = createActor(logic).getPersistedSnapshot();
  expect(snapshot).toEqual({ status: 'active' });
  const restored = createActor(logic, { snapshot }).start();
  expect(label(restored.getSnapshot())).toBe('trying 1/4');
  expect(progressOf(restored.stop().getSnapshot())).toEqual({});
});
