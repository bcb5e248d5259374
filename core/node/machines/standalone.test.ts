import { createInspector } from '@statelyai/inspect';
import { describe, expect, test } from 'vitest';
import { createActor, createMachine, sendTo, setup, SimulatedClock, waitFor } from 'xstate';
import type { AnyEventObject, AnyMachineSnapshot, AnyStateMachine } from 'xstate';
import { getShortestPaths } from 'xstate/graph';
import * as all from './index.ts';

const { breakerMachine, lockMachine, retryMachine, sessionMachine, withClock } = all;
const call = { type: 'call', call: 'a', from: 'app' } as const;
const lock = { path: '/l', contender: 'ana', permits: 1 };
const timeout = { callersDeadline: 'kept', onTimeout: 'cancels' };
const jittered = { name: 'breaker', rules: all.breakerCorrected() };
const timed = (resetTimeoutMs: number) => ({ name: 'breaker', rules: all.opossum({ resetTimeoutMs }) });

/** The actor's clock is like the default one: it has timers, and doesn't tell the time. */
function run(machine: AnyStateMachine, input: object, ...events: AnyEventObject[]) {
  const time = new SimulatedClock();
  const delaysMs: number[] = [];
  const clock = {
    setTimeout(fire: () => void, delayMs: number) {
      delaysMs.push(delayMs);
      return time.setTimeout(fire, delayMs);
    },
    clearTimeout: (id: number) => time.clearTimeout(id),
  };
  const actor = createActor(machine, { input: { name: 'it', ...input }, clock });
  const errors: string[] = [];
  actor.subscribe({ error: (error) => errors.push((error as Error).message) });
  actor.start();
  events.forEach(actor.send);
  return { actor, time, delaysMs, errors, state: (): unknown => (actor.getSnapshot() as AnyMachineSnapshot).value };
}

describe('under plain createActor', () => {
  test('a disconnected session stays suspended, and dials again', () => {
    const message = { type: 'connected', timeoutMs: 30_000, sessionId: '0x1', password: '' };
    const events = [{ type: 'opened' }, { type: 'received', message }, { type: 'disconnected' }];
    const { time, delaysMs, state } = run(sessionMachine, { timeoutMs: 30_000, servers: 1 }, ...events);
    time.increment(2000);
    expect(state()).toMatchObject({ suspended: { reaching: 'dialling' } });
    expect(delaysMs.filter((delayMs) => !(delayMs <= 30_000))).toEqual([]);
  });

  test.each([
    ['retry', retryMachine, all.retryCorrected({ tryTimeoutMs: undefined, deadlineMs: undefined }), call],
    ['lock', lockMachine, lock, { type: 'acquire' }],
    ['timeout', all.callTimeoutMachine, timeout, call],
  ])('a %s without a limit waits with no timer', (_, machine, input, event) => {
    const { delaysMs, errors, state } = run(machine, input, event);
    expect([delaysMs, errors]).toEqual([[], []]);
    expect(state()).not.toBe('idle');
  });

  test.each([
    ['breaker', breakerMachine, jittered, { type: 'trip' }],
    ['breaker', breakerMachine.provide({}), timed(5), call],
    ['lock', lockMachine, { ...lock, acquireWithinMs: 5 }, { type: 'acquire' }],
    ['retry', retryMachine, all.retryCorrected(), call],
    ['callTimeout', all.callTimeoutMachine, { ...timeout, totalMs: 5 }, call],
    ['hedge', all.hedgeMachine, { totalCalls: 2, hedgingDelayMs: 5 }, { ...call, leftMs: 9 }],
    ['bulkhead', all.bulkheadMachine, { maxConcurrent: 1, queueLength: 1, maxWaitMs: 5 }, call],
    ['adaptiveLimit', all.adaptiveLimitMachine, { rule: all.aimd, queueLength: 0 }, call],
    ['limiterPolicy', all.limiterPolicyMachine, { quota: { kind: 'paced', intervalMs: 5, toleranceMs: 0 } }, call],
    ['retryBudget', all.retryBudgetMachine, { budget: all.ratioBudget(), counts: 'anything' }, call],
  ])('%s does what it does under withClock (%#)', (_, machine: AnyStateMachine, input, event) => {
    const [plain, clocked] = [machine, withClock(machine)].map((logic) => {
      const clock = new SimulatedClock();
      const actor = createActor(logic, { input: { name: 'it', ...input }, clock }).start();
      clock.increment(700);
      actor.send(event);
      clock.increment(1);
      const { status, value, context } = actor.getSnapshot() as AnyMachineSnapshot;
      // A breaker's open time is random.
      return { status, value: value as unknown, context: { ...(context as object), openForMs: 0 } };
    });
    expect(plain).toEqual({ ...clocked, status: 'active' });
  });

  test('a breaker uses real time and randomness', async () => {
    const opened = async () => {
      const breaker = createActor(breakerMachine, { input: jittered }).start();
      breaker.send({ type: 'trip' });
      return (await waitFor(breaker, (snapshot) => snapshot.matches({ open: 'resting' }))).context;
    };
    const contexts = await Promise.all(Array.from({ length: 5 }, opened));
    expect(contexts[0]!.openSinceMs).toBeGreaterThan(performance.timeOrigin);
    expect(new Set(contexts.map(({ openForMs }) => openForMs)).size).toBeGreaterThan(1);
  });

  test('waiting for the program to draw does not prolong a backoff', () => {
    const clock = new SimulatedClock();
    const retry = createActor(retryMachine, { input: { name: 'it', ...all.retryCorrected() }, clock }).start();
    const attempts: string[] = [];
    retry.on('call', ({ call }) => attempts.push(call));
    retry.send(call);
    const outcome = { type: 'failed', error: 'refused', definite: true } as const;
    retry.send({ type: 'settled', call: attempts[0]!, to: 'it', outcome });
    clock.increment(1000);
    // A timer that is set during an increment fires in the next.
    clock.increment(0);
    expect(attempts).toHaveLength(2);
  });

  test.each([true, false])('a program may supply both itself; listening for draw: %s', (listens) => {
    const { actor, time, errors, state } = run(breakerMachine, {
      ...jittered,
      rules: { ...jittered.rules, halfOpen: { ...jittered.rules.halfOpen, deadlineMs: 10_000 } },
    });
    if (listens) actor.on('draw', () => {});
    actor.send({ type: 'trip', nowMs: 1000 });
    if (listens) time.increment(5);
    actor.send({ type: 'drawn', draw: 0 });
    actor.send({ ...call, nowMs: 6000 });
    time.increment(10_000);
    expect(actor.getSnapshot()).toMatchObject({ context: { openSinceMs: 16_000 } });
    if (listens) expect([errors, state()]).toEqual([[], { open: 'drawing' }]);
  });

  test('a delay above 2^31 ms is waited in parts', () => {
    const { time, delaysMs, state } = run(breakerMachine, timed(2 ** 31 + 9), { type: 'trip', nowMs: 0 });
    time.increment(2 ** 31 - 1);
    expect([delaysMs, state()]).toEqual([[2 ** 31 - 1, 10], { open: 'waiting' }]);
    time.increment(10);
    expect(state()).toHaveProperty('halfOpen');
  });

  test('a delay that is not a number is an error', () => {
    expect(run(sessionMachine, { timeoutMs: 5 }).errors).toEqual([expect.stringContaining('"dialTimeout"')]);
  });

  test('xstate/graph needs no clock', () => {
    const paths = getShortestPaths(breakerMachine, {
      input: timed(5),
      events: [{ type: 'trip' }],
      serializeState: ({ value }) => JSON.stringify(value),
    });
    expect(paths.map(({ state }) => state.value)).toEqual(['closed', { open: 'waiting' }]);
  });
});

describe('withClock', () => {
  test('uses real time by default', async () => {
    const breaker = createActor(withClock(breakerMachine), { input: timed(2) }).start();
    breaker.send({ type: 'trip' });
    const { context } = await waitFor(breaker, (snapshot) => snapshot.matches('halfOpen'));
    expect(context.openSinceMs).toBeGreaterThan(performance.timeOrigin);
  });

  test('gives an invoked child the clock of its system, also after provide', () => {
    const clock = new SimulatedClock();
    const breaker = withClock(breakerMachine, { random: () => 0.5 }).provide({});
    const parent = setup({ actors: { breaker } }).createMachine({
      invoke: { id: 'breaker', src: 'breaker', input: jittered },
      after: { 700: { actions: sendTo('breaker', { type: 'trip' }) } },
    });
    const { children } = createActor(parent, { clock }).start().getSnapshot();
    clock.increment(700);
    expect(children['breaker']!.getSnapshot()).toMatchObject({
      value: { open: 'resting' },
      context: { openSinceMs: 700, openForMs: 3750 },
    });
  });

  test.for([breakerMachine, withClock(breakerMachine)])('a restored actor gets its timers back (%#)', (machine) => {
    const snapshot = run(machine, timed(500), { type: 'trip' }).actor.getPersistedSnapshot();
    const clock = new SimulatedClock();
    const restored = createActor(machine, { input: timed(500), snapshot, clock }).start();
    clock.increment(500);
    expect(restored.getSnapshot().value).toHaveProperty('halfOpen');
  });

  test.for([undefined, 7000, 2e12])(
    'a restored retry times out and tries again, if the program’s time is %s',
    (nowMs) => {
      const input = {
        name: 'retry',
        ...all.retryCorrected({ whenUnsure: 'always', backoff: { kind: 'fixed', baseMs: 1000 } }),
      };
      const snapshot = run(retryMachine, input, { ...call, nowMs }).actor.getPersistedSnapshot();
      const clock = new SimulatedClock();
      const timersOnly = { setTimeout: clock.setTimeout.bind(clock), clearTimeout: clock.clearTimeout.bind(clock) };
      const restored = createActor(retryMachine, { input, snapshot, clock: timersOnly }).start();
      const states = [9999, 1, 1000].map((ms) => (clock.increment(ms), restored.getSnapshot().value));
      expect(states).toEqual(['trying', 'waiting', 'trying']);
    },
  );

  test('shows the inspector the whole chart of a lock', async () => {
    const first = await new Promise((send) => {
      const { inspect } = createInspector({ send }, { serializationDepthLimit: 20 });
      createActor(withClock(lockMachine), { input: lock, inspect }).start();
    });
    expect(JSON.parse((first as { definition: string }).definition)).toHaveProperty(
      'states',
      lockMachine.config.states,
    );
  });

  test('refuses what it cannot use', () => {
    expect(run(withClock(breakerMachine), { name: 'b' }).errors[0]).toContain('rules: breakerCorrected()');
    expect(() => withClock(createMachine({}))).toThrow('a machine from zootrope/machines');
    expect(() => withClock(breakerMachine, { clock: 1 } as never)).toThrow('a clock goes to createActor');
    expect(() => withClock(breakerMachine, { now: 1 } as never)).toThrow('now must be a function');
    expect(run(withClock(breakerMachine, { now: () => NaN }), jittered).errors[0]).toContain('now()');
    expect(run(withClock(breakerMachine, { random: () => 1 }), jittered, { type: 'trip' }).errors[0]).toContain(
      'random()',
    );
  });
});
