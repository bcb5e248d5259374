/** Callers of a model with limited concurrency: unguarded, or behind a limiter, a lock or a semaphore. */

import { count, ms, sessionTimeoutKnob } from '../../kit/knobs.ts';
import { actorsFor, named } from '../../../core/simulator/cast/groups.ts';
import { callers, limit } from '../../../core/pictures/timeline/lanes/callers.ts';
import type { Actor, Actors } from '../../../core/kernel/actor.ts';
import type { CallerInput } from '../../../core/machines/workload/caller.ts';
import { limiterPolicyMachine } from '../../../core/machines/limit/limiter-policy.ts';
import type { Quota } from '../../../core/machines/limit/limiter-quota.ts';
import { readLock, writeLock } from '../../../core/machines/lock/read-write-lock.ts';
import { type Scenario, startCue } from '../../../core/simulator/scenario/scenario.ts';
import {
  limiter,
  lockedCaller,
  model,
  plainCaller,
  type LockSettings,
} from '../../../core/simulator/cast/zookeeper.ts';
import { networkKnobs, setOf, staged } from './set.ts';
import { queueLockPath, semaphoreMachine } from '../../../core/machines/lock/semaphore.ts';
import { throttled } from '../../timing-not-load/checks.ts';

const knobs = {
  callers: count('Callers', 20, { min: 1, max: 200 }, 'callers'),
  spreadMs: ms('Callers arrive within', 0, { min: 0, max: 120_000, step: 500 }),
  limit: count('The model serves at once', 5, { min: 1, max: 50 }, 'calls'),
  serviceMs: ms('One call takes', 1000, { min: 10, max: 20_000, step: 10 }),
  retryMs: ms('A throttled caller waits', 1000, { min: 10, max: 60_000, step: 10 }),
  permits: count('Semaphore permits', 5, { min: 1, max: 50 }, 'permits'),
  quotaPerMinute: count('Rate limit', 120, { min: 1, max: 6000 }, '1/min'),
  burst: count('Burst or window size', 5, { min: 1, max: 100 }, 'calls'),
  sessionTimeoutMs: sessionTimeoutKnob,
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

type Make = (input: CallerInput) => Actors;

function callersBefore(knobs: Knobs, gate: CallerInput['gate'], make: Make, gateActors: Actors = {}): Scenario {
  const { callers, spreadMs, limit, serviceMs, retryMs } = knobs;
  const names = named('caller', callers);
  return staged(knobs, {
    actors: {
      ...actorsFor(names, (name) => make({ name, gate, retryMs, callTimeoutMs: 20 * serviceMs + 1000 })),
      ...gateActors,
      ...model({ limit, serviceMs }),
    },
    script: names.map((name, index) => startCue(Math.round(200 + (index * spreadMs) / callers), `${name}/caller`)),
    endMs: 900_000,
  });
}

function limited(knobs: Knobs, quota: Quota): Scenario {
  const limiter = { machine: limiterPolicyMachine, input: { name: 'limiter', quota }, clocked: true };
  return callersBefore(knobs, 'limiter', plainCaller, { limiter });
}

function locked(knobs: Knobs, permits: number, servers: number, make = lockedCaller): Scenario {
  const lock = { path: '/model-gate', permits, sessionTimeoutMs: knobs.sessionTimeoutMs, servers };
  return callersBefore(knobs, 'lock', (input) => make(input, lock));
}

/** Every second caller writes. The others read, and may hold the lock together. */
function readingOrWriting(input: CallerInput, gate: LockSettings): Actors {
  const of = { path: gate.path, contender: input.name };
  const actors = lockedCaller(input, gate);
  const lock = actors[`${input.name}/lock`] as Actors[string];
  const side = Number(input.name.replace(/.*-/, '')) % 2 === 0 ? readLock(of) : writeLock(of);
  // Each session uses only one side of the lock, so its requests need no prefix.
  const { as: _, ...own } = side;
  return { ...actors, [`${input.name}/lock`]: { ...lock, input: own } };
}

const intervalOf = (knobs: Knobs) => 60_000 / knobs.quotaPerMinute;

export const gates = setOf({
  id: 'gates',
  title: 'Gates before a model',
  question: 'Slow the model down while they wait. Which gate still keeps it from throttling?',
  summary: 'Callers, a rate limiter, a lock or a semaphore in ZooKeeper, and a model with a concurrency limit.',
  path: 'Overload',
  outcome: [throttled],
  figure: { lanes: [limit('The limit'), callers('callers', 'The callers')] },
  knobs,
  turns: { serviceMs: (serviceMs) => [{ to: 'model', event: { type: 'slow', serviceMs } }] },
  variants: {
    none: {
      title: 'None',
      summary: 'They go straight to the model, and retry when throttled.',
      scenario: (knobs) => callersBefore(knobs, 'none', plainCaller),
    },
    limiter: {
      title: 'Limiter',
      summary: 'As written: one at a time, at the quota.',
      scenario: (knobs) =>
        callersBefore(knobs, 'limiter', plainCaller, limiter({ capacity: 1, intervalMs: intervalOf(knobs) })),
    },
    'fixed-window': {
      title: 'Fixed window',
      summary: 'A fixed number of calls per window of time.',
      scenario: (knobs) =>
        limited(knobs, { kind: 'fixedWindow', quota: knobs.burst, windowMs: knobs.burst * intervalOf(knobs) }),
    },
    'token-bucket': {
      title: 'Token bucket',
      summary: 'One token per interval. Unused tokens are saved.',
      scenario: (knobs) =>
        limited(knobs, { kind: 'tokenBucket', capacity: knobs.burst, intervalMs: intervalOf(knobs) }),
    },
    paced: {
      title: 'Paced',
      summary: 'Calls are evenly spaced (GCRA with no burst).',
      scenario: (knobs) => limited(knobs, { kind: 'paced', intervalMs: intervalOf(knobs), toleranceMs: 0 }),
    },
    lock: {
      title: 'Lock',
      summary: 'One at a time, in a line of znodes.',
      scenario: (knobs, { servers }) => locked(knobs, 1, servers),
    },
    'read-write': {
      title: 'Read/write',
      summary: 'Every second caller writes. Readers share the lock.',
      scenario: (knobs, { servers }) => locked(knobs, 1, servers, readingOrWriting),
    },
    semaphore: {
      title: 'Semaphore',
      summary: 'The first few in the line hold a permit.',
      scenario: (knobs, { servers }) => locked(knobs, knobs.permits, servers),
    },
    leases: {
      title: 'Leases',
      summary: 'kazoo’s and Curator’s semaphore: a lock keeps the line for a few leases.',
      scenario: (knobs, { servers }) => locked(knobs, knobs.permits, servers, leasingCaller),
    },
  },
});

/** A caller that takes one of a semaphore's leases. A separate lock orders the waiters. */
function leasingCaller(input: CallerInput, gate: LockSettings): Actors {
  const { name } = input;
  const [lock, line, session] = [`${name}/lock`, `${name}/line`, `${name}/session`];
  const both = [lock, line];
  const results = { held: [lock], failed: [lock], doubted: [lock], lost: [lock], released: [lock] };
  const actors = lockedCaller(input, { ...gate, path: queueLockPath(gate.path), permits: 1 });
  const [below, client] = [actors[lock] as Actor, actors[session] as Actor];
  return {
    ...actors,
    [lock]: {
      machine: semaphoreMachine,
      input: { path: gate.path, lease: name, permits: gate.permits },
      wires: { ...below.wires, acquire: [line], release: [line] },
    },
    [line]: { ...below, wires: { submit: [session], ...results, queued: [] } },
    [session]: {
      ...client,
      wires: { connected: both, suspended: both, expired: both, replied: both, notified: both, closed: both },
    },
  };
}
