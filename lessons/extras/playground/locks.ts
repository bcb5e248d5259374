/** Workers that share a lock and write to the resource it protects. */

import { kazooLockHolder } from '../../../core/cast/kazoo.ts';
import { lockHolder, resource, type Gate } from '../../../core/cast/zookeeper.ts';
import { stepsInto } from '../../../core/facts/steps.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { bothHold } from '../../../core/lanes/bands.ts';
import { beliefs } from '../../../core/lanes/beliefs.ts';
import { lock } from '../../../core/lanes/lock.ts';
import { stored } from '../../../core/lanes/stored.ts';
import type { LockHolderInput } from '../../../core/machines/lock/holder.ts';
import { type Scenario, startCue } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { choice } from '../../kit/knobs.ts';
import { inWords, topic, who } from '../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../kit/outcome/outcome.ts';
import { twoHolders, stuckInLine, lateWrite } from '../../kit/outcome/locks.ts';
import { knobValue, networkKnobs, setOf, staged } from './set.ts';

const names = ['ana', 'bo', 'cleo', 'dan', 'eve', 'finn', 'gil', 'hana'];
const reasons = ['nothing', 'loss', 'doubt'] as const;

type Make = (input: LockHolderInput, gate: Gate) => Actors;

function holding(knobs: Knobs, servers: number, make: Make): Scenario {
  const holders = names.slice(0, knobValue(knobs, 'holders'));
  const gate = { path: '/lock', permits: 1, sessionTimeoutMs: knobValue(knobs, 'sessionTimeoutMs'), servers };
  const actors = holders.map((name) => {
    const input: LockHolderInput = {
      name,
      resource: 'resource',
      workMs: knobValue(knobs, 'workMs'),
      writes: knobValue(knobs, 'writes'),
      rounds: knobValue(knobs, 'rounds'),
      stopsOn: reasons[knobValue(knobs, 'heeds')] ?? 'nothing',
    };
    return make(input, gate);
  });
  return staged(knobs, {
    actors: { ...(Object.assign({}, ...actors) as Actors), ...resource({ checks: knobValue(knobs, 'checks') === 1 }) },
    script: holders.map((name, place) => startCue(200 + place * knobValue(knobs, 'apartMs'), `${name}/caller`)),
    endMs: 300_000,
  });
}

const gaveUp: OutcomeReader = (trace) => {
  const steps = stepsInto(trace, 'caller', 'refused');
  const names = inWords([...new Set(steps.map(({ actor }) => who(actor)))]);
  return steps[0] ? [topic('gave-up', 'Gave up waiting')('open', names, undefined, steps[0].atMs)] : [];
};

export const locks = setOf({
  id: 'locks',
  title: 'Locks and their holders',
  question: 'Freeze the holder for 20 s, longer than its session lasts. Whose write wins?',
  summary: 'Up to eight workers who share a lock in ZooKeeper, and a resource that may check fencing tokens.',
  path: 'Locks and sessions',
  outcome: [twoHolders, lateWrite, stuckInLine, gaveUp],
  figure: {
    lanes: [lock('The lock'), ...names.map((name) => beliefs(name)), stored('resource', 'The resource', 'numbers')],
    bands: [bothHold(names, 'both think they hold it', 'two holders')],
  },
  knobs: {
    holders: { label: 'Holders', unit: '', value: 3, min: 1, max: 8 },
    apartMs: { label: 'Time between arrivals', unit: 'ms', value: 500, min: 0, max: 10_000, step: 100 },
    rounds: { label: 'Each takes the lock', unit: 'times', value: 1, min: 1, max: 10 },
    workMs: { label: 'Work before each write', unit: 'ms', value: 2000, min: 10, max: 20_000, step: 10 },
    writes: { label: 'Writes per turn', unit: '', value: 2, min: 1, max: 10 },
    heeds: choice('They stop working on', reasons),
    checks: choice('The resource', ['takes every write', 'refuses old tokens']),
    patienceMs: { label: 'Give up waiting after', unit: 'ms', value: 5000, min: 100, max: 60_000, step: 100 },
    sessionTimeoutMs: { label: 'Session timeout', unit: 'ms', value: 6000, min: 4000, max: 40_000, step: 1000 },
    ...networkKnobs,
  },
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'kazoo’s lock and client: the lock never tells a holder that it’s lost.',
      scenario: (knobs, { servers }) => holding(knobs, servers, (input, gate) => kazooLockHolder(input, gate)),
    },
    lock: {
      title: 'Lock',
      summary: 'A line of znodes, each watching the one before it; with a fencing token.',
      scenario: (knobs, { servers }) => holding(knobs, servers, (input, gate) => lockHolder(input, gate)),
    },
    patient: {
      title: 'Giving up',
      summary: 'The same, but a worker that waits too long gives up.',
      scenario: (knobs, { servers }) => {
        const acquireWithinMs = knobValue(knobs, 'patienceMs');
        return holding(knobs, servers, (input, gate) => lockHolder(input, { ...gate, acquireWithinMs }));
      },
    },
  },
});
