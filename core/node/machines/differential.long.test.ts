/** The same seeded events go to the kernel and to `createActor`. Each runs its own timers, and they must agree at every step. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createActor, SimulatedClock, StateMachine, type AnyMachineSnapshot, type AnyStateMachine } from 'xstate';
import { statePath } from '../../kernel/configuration.ts';
import { Kernel, type Batch } from '../../kernel/kernel.ts';
import { timerName } from '../../kernel/xstate.ts';
import { failure, success } from '../../machines/calls/layer.ts';
import { clientPresets } from '../../machines/session/behaviour.ts';
import type { Typed } from '../../trace/record.ts';
import * as all from './index.ts';

type Choose = <T>(...choices: T[]) => T;
/** Makes the next event, given the latest effect of each type. */
type World = (choose: Choose, latest: Record<string, Typed | undefined>, step: number) => Typed;

const monthMs = 30 * 86_400_000;

const calls: World = (choose, latest, step) => {
  const outcome = choose<object>(success(), failure('refused', true), failure('timeout', false));
  const settled = { type: 'settled', call: latest['call']?.['call'] ?? 'none', to: 'it', outcome };
  const call = { type: 'call', call: `c${step}`, from: 'app', idempotent: true, ...choose({}, {}, { leftMs: 4000 }) };
  return choose<Typed>(call, call, settled, settled, { type: 'cancel', call: `c${step - 1}` });
};

const server: World = (choose, _, step) => {
  const granted = { type: 'connected', timeoutMs: choose(6000, 6000, 6000, 0), sessionId: '0x1', password: '' };
  return choose<Typed>(
    { type: step > 55 ? 'close' : 'opened' },
    { type: 'received', message: granted },
    { type: 'received', message: { type: 'reply', xid: -2, zxid: 1, error: null, body: null } },
    { type: 'submit', id: `r${step}`, request: { op: 'sync', path: '/' } },
    { type: 'disconnected', draw: choose(0, 0.25, 0.75), silentMs: choose(0, 500) },
  );
};

const session: World = (choose, latest) => {
  const [other, own] = ['_c_2-bo-lock-0000000000', '_c_1-ana-lock-0000000001'];
  const body = { path: `/l/${own}`, stat: { czxid: 5 }, children: choose([own], [other, own]) };
  const reply = { type: 'replied', id: latest['submit']?.['id'] ?? '', error: null, body };
  const upset = choose<Typed>(
    { ...reply, error: choose('ConnectionLoss', 'NoNode'), body: null },
    { type: 'notified', event: 'NodeDeleted', path: `/l/${other}` },
    { type: choose('release', 'cancel', 'suspended', 'expired') },
  );
  return choose<Typed>(reply, reply, upset, upset, { type: 'acquire' }, { type: 'connected', sessionId: '0x1' });
};

const kept = { callersDeadline: 'kept', onTimeout: 'cancels' };
const breakers = [
  all.breakerCorrected({ minimumCalls: 2 }),
  all.opossum({ resetTimeoutMs: 3000 }),
  all.opossum({ resetTimeoutMs: monthMs }),
  all.cockatielConsecutive({ threshold: 2, halfOpenAfterMs: 1000 }),
  all.resilience4j({ minimumNumberOfCalls: 2, waitDurationInOpenStateMs: 1000, maxWaitDurationInHalfOpenStateMs: 500 }),
];
const unlimited = { tryTimeoutMs: undefined, deadlineMs: undefined };

/** The last column has the timers that must have fired. */
const cases: [AnyStateMachine, World, inputs: object[], string][] = [
  [
    all.sessionMachine,
    server,
    Object.values(clientPresets).map((behaviour) => ({ timeoutMs: 6000, servers: 3, behaviour })),
    'connectTimeout dialTimeout patience pingInterval readTimeout reconnectWait',
  ],
  [
    all.lockMachine,
    session,
    [undefined, 3000, monthMs].map((acquireWithinMs) => ({
      path: '/l',
      contender: 'ana',
      permits: 1,
      acquireWithinMs,
    })),
    'acquireDeadline',
  ],
  [
    all.retryMachine,
    calls,
    [{}, unlimited, { ...unlimited, tryTimeoutMs: monthMs }].map(all.retryCorrected),
    'backoff patience',
  ],
  [all.breakerMachine, calls, breakers.map((rules) => ({ rules })), 'deadline openTime'],
  [
    all.callTimeoutMachine,
    calls,
    [kept, { ...kept, totalMs: 900 }, { ...kept, connectTimeoutMs: 300 }],
    'connectTimeout readTimeout',
  ],
  [
    all.hedgeMachine,
    calls,
    [{ totalCalls: 3, hedgingDelayMs: 200, nonFatal: 'anything', hedges: 'everything' }],
    'hedgingDelay',
  ],
  [all.bulkheadMachine, calls, [{ maxConcurrent: 2, queueLength: 3, maxWaitMs: 800 }], 'patience'],
  [all.adaptiveLimitMachine, calls, [all.aimd, all.vegas, all.gradient2].map((rule) => ({ rule, queueLength: 2 })), ''],
  [all.limiterPolicyMachine, calls, [{ quota: { kind: 'tokenBucket', capacity: 1, intervalMs: 2000 } }], 'turn'],
  [
    all.retryBudgetMachine,
    (choose, ...rest) => ({ ...calls(choose, ...rest), attempt: choose(1, 2) }),
    [{ budget: all.ratioBudget({ ratio: 0.5, windowMs: 5000 }), counts: 'anything' }],
    '',
  ],
];

function chooser(seed: number): Choose {
  const numbers = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 499 });
  let at = 0;
  return (...choices) => choices[numbers[at++ % numbers.length]! % choices.length]!;
}

function draws(seed: number): () => number {
  return () => ((seed += 3) % 8) / 8;
}

const effectTypes =
  'call cancel settled connect send disconnect connected suspended expired closed replied submit queued held doubted lost released failed';

function onKernel(
  { config, implementations }: AnyStateMachine,
  input: object,
  random: () => number,
  fired: Set<string>,
) {
  const machine = new StateMachine(config, implementations) as AnyStateMachine;
  const wires = Object.fromEntries(effectTypes.split(' ').map((type) => [type, []]));
  const kernel = new Kernel({ it: { machine, input, wires, clocked: true } });
  const seen = { state: '', effects: [] as Typed[] };
  function apply({ records, requests }: Batch): void {
    for (const record of records) {
      if (record.kind !== 'step') continue;
      seen.state = record.to;
      seen.effects.push(...record.effects.filter(({ type }) => type !== 'draw'));
      fired.add(timerName(record.event.type).split('@')[0]!);
    }
    if (requests.length > 0) apply(kernel.deliver(records[0]!.atMs, 'it', { type: 'drawn', draw: random() }));
  }
  apply(kernel.start(0));
  return { kernel, seen, apply };
}

/** Rounds delays as the kernel does: 100 * 1.1 ms is due at 110 ms. */
class MicrosecondClock extends SimulatedClock {
  override setTimeout(fire: () => void, delayMs: number): number {
    expect(delayMs).toBeLessThan(2 ** 31);
    return super.setTimeout(fire, Math.round(delayMs * 1000) / 1000);
  }
}

function compare(machine: AnyStateMachine, world: World, input: object, seed: number, fired: Set<string>): void {
  const { kernel, seen, apply } = onKernel(machine, input, draws(seed), fired);
  const clock = new MicrosecondClock();
  const actor = createActor(all.withClock(machine, { random: draws(seed) }), { input, clock });
  const effects: Typed[] = [];
  const latest: Record<string, Typed> = {};
  actor.on('*', (effect: Typed) => effects.push((latest[effect.type] = effect)));
  actor.start();

  function advanceAndCheck(nowMs: number): void {
    clock.set(nowMs);
    // SimulatedClock leaves a timer of 0 ms that its last timer set for the next call.
    clock.increment(0);
    while ((kernel.nextDeadlineMs() ?? Infinity) <= nowMs) apply(kernel.wake(nowMs));
    const { value, status } = actor.getSnapshot() as AnyMachineSnapshot;
    const found = [status, statePath(value as string), effects.splice(0)];
    expect(found, `seed ${seed} at ${nowMs} ms`).toEqual(['active', seen.state, seen.effects.splice(0)]);
  }

  const choose = chooser(seed);
  const nextMs = () => Math.ceil(kernel.nextDeadlineMs() ?? Infinity);
  for (let step = 0; step < 60; step++) {
    const event = world(choose, latest, step);
    actor.send(event);
    apply(kernel.deliver(clock.now(), 'it', event));
    advanceAndCheck(clock.now());
    const untilMs = clock.now() + choose(0, 1, 30, 30, 700, 700, 5000, world === server ? 9000 : monthMs);
    for (let dueMs = nextMs(); dueMs <= untilMs; dueMs = nextMs()) {
      advanceAndCheck(dueMs - 1);
      advanceAndCheck(dueMs);
    }
    advanceAndCheck(untilMs);
  }
}

test.each(cases.map((row) => [row[0].id, ...row] as const))(
  '%s does under createActor what it does on the kernel',
  { tags: 'nightly' },
  (_, machine, world, inputs, timers) => {
    const fired = new Set<string>();
    for (let seed = 0; seed < 20; seed++)
      compare(machine, world, { name: 'it', ...inputs[seed % inputs.length] }, seed, fired);
    expect([...fired]).toEqual(expect.arrayContaining(timers.split(' ').filter(Boolean)));
  },
);

test.each(cases.map((row) => [row[0].id, ...row] as const))(
  '%s does so under one seed',
  (_, machine, world, [input]) => {
    compare(machine, world, { name: 'it', ...input }, 0, new Set());
  },
);

test('every exported machine is compared', () => {
  const exported = Object.keys(all).filter((name) => name.endsWith('Machine'));
  expect(cases.map(([{ id }]) => `${id}Machine`).sort()).toEqual(exported.sort());
});
