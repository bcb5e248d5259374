/** Workers that share a lock and write to the resource it protects. */

import { actorsFor } from '../../../../core/simulator/cast/groups.ts';
import { kazooLockHolder, lockHolder, resource } from '../../../../core/simulator/cast/zookeeper.ts';
import { stepsInto } from '../../../../core/analysis/facts/steps.ts';
import { bothHold } from '../../../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../../../core/pictures/timeline/lanes/beliefs.ts';
import { lock } from '../../../../core/pictures/timeline/lanes/lock.ts';
import { stored } from '../../../../core/pictures/timeline/lanes/stored.ts';
import { type Scenario, startCue } from '../../../../core/simulator/scenario/scenario.ts';
import { choice, count, ms, sessionTimeoutKnob } from '../../../kit/knobs.ts';
import { inWords, topic, who } from '../../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../../kit/outcome/outcome.ts';
import { twoHolders, stuckInLine, lateWrite } from '../../../kit/outcome/locks.ts';
import { networkKnobs, setOf, staged } from '../set.ts';

const names = ['ana', 'bo', 'cleo', 'dan', 'eve', 'finn', 'gil', 'hana'];
const reasons = ['nothing', 'loss', 'doubt'] as const;

const knobs = {
  holders: count('Holders', 3, { min: 1, max: 8 }),
  apartMs: ms('Time between arrivals', 500, { min: 0, max: 10_000, step: 100 }),
  rounds: count('Each takes the lock', 1, { min: 1, max: 10 }, 'times'),
  workMs: ms('Work before each write', 2000, { min: 10, max: 20_000, step: 10 }),
  writes: count('Writes per turn', 2, { min: 1, max: 10 }),
  heeds: choice('They stop working on', reasons),
  checks: choice('The resource', ['takes every write', 'refuses old tokens']),
  patienceMs: ms('Give up waiting after', 5000, { min: 100, max: 60_000, step: 100 }),
  sessionTimeoutMs: { ...sessionTimeoutKnob, value: 6000 },
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

function holding(knobs: Knobs, servers: number, make: typeof lockHolder): Scenario {
  const { apartMs, rounds, workMs, writes, heeds, checks, sessionTimeoutMs } = knobs;
  const holders = names.slice(0, knobs.holders);
  const gate = { path: '/lock', permits: 1, sessionTimeoutMs, servers };
  const work = { resource: 'resource', workMs, writes, rounds, stopsOn: reasons[heeds] ?? 'nothing' };
  return staged(knobs, {
    actors: { ...actorsFor(holders, (name) => make({ name, ...work }, gate)), ...resource({ checks: checks === 1 }) },
    script: holders.map((name, place) => startCue(200 + place * apartMs, `${name}/caller`)),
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
    bands: [bothHold(names, 'both think they hold it', 'both claim it')],
  },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'kazoo’s lock and client: the lock never tells a holder that it’s lost.',
      scenario: (knobs, { servers }) => holding(knobs, servers, kazooLockHolder),
    },
    lock: {
      title: 'Lock',
      summary: 'A line of znodes, each watching the one before it; with a fencing token.',
      scenario: (knobs, { servers }) => holding(knobs, servers, lockHolder),
    },
    patient: {
      title: 'Giving up',
      summary: 'The same, but a worker that waits too long gives up.',
      scenario: (knobs, { servers }) =>
        holding(knobs, servers, (input, gate) => lockHolder(input, { ...gate, acquireWithinMs: knobs.patienceMs })),
    },
  },
});
