/** Workers that list, claim and run tasks stored as znodes: as written, corrected, and with a leader. */

import { count, ms } from '../../../kit/knobs.ts';
import { actorsFor, named } from '../../../../core/simulator/cast/groups.ts';
import {
  taskRulesAsWritten,
  taskRulesCorrected,
  withEphemeralClaims,
  type TaskRules,
} from '../../../../core/machines/tasks/task-rules.ts';
import { type Scenario, startCue } from '../../../../core/simulator/scenario/scenario.ts';
import { fillPool, poolFiller, taskWorker } from '../../../../core/simulator/cast/task-pool.ts';
import { networkKnobs, setOf, staged } from '../set.ts';
import { activityLane } from '../../../../core/pictures/timeline/lanes/states.ts';
import { taskClaims } from '../../../thundering-herd/checks.ts';

const knobs = {
  workers: count('Workers', 4, { min: 1, max: 120 }),
  tasks: count('Tasks', 10, { min: 1, max: 300 }),
  workMs: ms('A task takes', 800, { min: 10, max: 20_000, step: 10 }),
  sessionTimeoutMs: ms('Session timeout', 4000, { min: 2000, max: 20_000, step: 500 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const path = '/tasks';

function pool(knobs: Knobs, rules: TaskRules, servers: number): Scenario {
  const workers = named('worker', knobs.workers);
  const work = { ...rules, leaves: true, path, workers: workers.length, workMs: knobs.workMs };
  const actors = actorsFor(workers, (name) => taskWorker({ ...work, name }, knobs.sessionTimeoutMs, servers));
  return staged(knobs, {
    actors: { ...actors, ...poolFiller(servers) },
    ensemble: { tickTimeMs: 1000 },
    script: [...fillPool(path, knobs.tasks, 800), ...workers.map((name) => startCue(1000, `${name}/worker`))],
    endMs: 120_000,
  });
}

export const tasks = setOf({
  id: 'tasks',
  title: 'A task pool',
  question: 'More workers than tasks: how many claims are wasted? Kill one who works: who does its task?',
  summary: 'Workers that claim tasks in ZooKeeper, one by one, by turns, or in a transaction.',
  path: 'Locks and sessions',
  outcome: [taskClaims],
  figure: { lanes: named('worker', 8).map((name) => activityLane(`${name}/worker`)) },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'Persistent claims, everybody at once, and again without a wait.',
      scenario: (knobs, { servers }) => pool(knobs, taskRulesAsWritten, servers),
    },
    ephemeral: {
      title: 'Ephemeral',
      summary: 'As written, with claims that go with the session.',
      scenario: (knobs, { servers }) => pool(knobs, withEphemeralClaims, servers),
    },
    corrected: {
      title: 'Corrected',
      summary: 'A transaction, back-off, and attempts in proportion to what is left.',
      scenario: (knobs, { servers }) => pool(knobs, taskRulesCorrected, servers),
    },
    batches: {
      title: 'Batches',
      summary: 'Corrected, with three claims on the strength of one listing.',
      scenario: (knobs, { servers }) => pool(knobs, { ...taskRulesCorrected, batch: 3 }, servers),
    },
    led: {
      title: 'Led',
      summary: 'Corrected, but only a leader lists and claims, and steps down to work.',
      scenario: (knobs, { servers }) => pool(knobs, { ...taskRulesCorrected, turns: 'led' }, servers),
    },
  },
});
