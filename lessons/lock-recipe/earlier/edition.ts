/** The lesson as it was released: a line of workers who all watch the holder. Stored links and traces open it. */

import { actorsFor } from '../../../core/simulator/cast/groups.ts';
import { homemadeLock } from '../../../core/simulator/cast/homemade-lock.ts';
import { everyoneWakes, wokenAtOnce } from '../../../core/analysis/check/herd.ts';
import { reached } from '../../../core/analysis/check/verdict.ts';
import { total } from '../../../core/pictures/timeline/lanes/total.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { holding, lockHolder, resource } from '../../../core/simulator/cast/zookeeper.ts';
import { crowding, namesOf } from '../cast.ts';
import { count, ms, sessionTimeoutKnob } from '../../kit/knobs.ts';
import { edition } from '../../kit/lesson.ts';
import { requestsATurn } from '../checks.ts';
import { waitingLine } from '../../../core/pictures/timeline/lanes/line.ts';

const knobs = {
  workers: count('Workers', 20, { min: 2, max: 60 }, 'workers'),
  workMs: ms('Each holds the lock for', 500, { min: 100, max: 5000, step: 100 }),
  sessionTimeoutMs: sessionTimeoutKnob,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** Workers who take turns with one lock. */
const workers =
  (make: typeof lockHolder) =>
  ({ workers, workMs, sessionTimeoutMs }: Knobs, { servers }: { servers: number }): Actors => {
    const gate = { path: '/lock', permits: 1, sessionTimeoutMs, servers };
    const worker = (name: string) => make({ name, resource: 'resource', workMs, stopsOn: 'nothing' }, gate);
    return { ...actorsFor(namesOf(workers), worker), ...resource({ checks: false }) };
  };

const homemade = (how: { pollMs?: number } = {}) =>
  workers((input, gate) => ({ ...holding(input), ...homemadeLock(input.name, `${input.name}/caller`, gate, how) }));

const few = requestsATurn(10);
const oneWakes = wokenAtOnce(1);

export const earlier = edition({
  knobs,
  cast: homemade(),
  starts: ({ workers }) => crowding(workers),
  lanes: [total('zookeeper', 'ZooKeeper', 'requests', 'submit'), waitingLine('workers', 'The workers')],
  remedies: {
    often: {
      title: 'Look every 0.2 s',
      summary: 'Keeps ZooKeeper even busier.',
      cast: homemade({ pollMs: 200 }),
    },
    rarely: {
      title: 'Look every second',
      summary: 'The lock sits idle between turns. A long line still keeps ZooKeeper busy.',
      cast: homemade({ pollMs: 1000 }),
    },
    corrected: {
      title: 'Watch only the one before you',
      summary: 'A few more lines: if that one leaves early, you have to look for the one before them.',
      cast: workers(lockHolder),
    },
  },
  claims: {
    'all-wake': {
      statement: 'One release wakes everyone who waits.',
      check: everyoneWakes,
    },
    'one-wakes': {
      statement: 'A release wakes one worker at most.',
      check: oneWakes,
      of: ['often', 'rarely', 'corrected'],
    },
    'many-requests': {
      statement: 'On average, ZooKeeper has more than ten requests to answer for each turn.',
      check: reached(few),
      of: ['as-written', 'often'],
    },
    'few-requests': {
      statement: 'On average, ZooKeeper has at most five requests to answer for each turn, however long the line is.',
      check: requestsATurn(5),
      of: ['corrected'],
    },
  },
});
