/** Candidates for leader on one lock: kazoo's election, a latch, and a selector. */

import { count, ms, sessionTimeoutKnob } from '../../kit/knobs.ts';
import { actorsFor } from '../../../core/simulator/cast/groups.ts';
import { bothHold } from '../../../core/pictures/timeline/lanes/bands.ts';
import { beliefs, leading } from '../../../core/pictures/timeline/lanes/beliefs.ts';
import { latch, lockAroundFunction, selector, type ElectionRules } from '../../../core/machines/lock/election.ts';
import { type Scenario, startCue } from '../../../core/simulator/scenario/scenario.ts';
import { elector, kazooElector } from '../../../core/simulator/cast/elections.ts';
import { leaders } from '../../kit/outcome/locks.ts';
import { networkKnobs, setOf, staged } from './set.ts';

const knobs = {
  electors: count('Candidates', 3, { min: 1, max: 5 }),
  termMs: ms('Length of a term', 8000, { min: 100, max: 60_000, step: 100 }),
  sessionTimeoutMs: { ...sessionTimeoutKnob, value: 6000 },
  endMs: ms('The run ends after', 30_000, { min: 1000, max: 120_000, step: 1000 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const names = ['ana', 'bo', 'cleo', 'dan', 'eve'];

function standing(knobs: Knobs, rules: ElectionRules, make: typeof kazooElector, servers: 1 | 3 = 1): Scenario {
  const { electors, termMs, sessionTimeoutMs, endMs } = knobs;
  const candidates = names.slice(0, electors);
  const gate = { path: '/leader', sessionTimeoutMs, servers };
  return staged(knobs, {
    actors: actorsFor(candidates, (name) => make(name, { ...rules, termMs }, gate)),
    ensemble: servers === 3 ? { servers } : {},
    script: candidates.map((name, place) => startCue(200 + 300 * place, `${name}/election`)),
    endMs,
  });
}

export const elections = setOf({
  id: 'elections',
  title: 'Leader election',
  question: 'Cut the leader off from the servers. Who leads, and who only thinks so?',
  summary: 'Up to five candidates who compete for a lock in ZooKeeper, on one server or three.',
  path: 'Locks and sessions',
  outcome: [leaders],
  figure: {
    lanes: names.map((name) => beliefs(name, leading)),
    bands: [bothHold(names, 'both lead', 'two lead', 'election')],
  },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'kazoo’s: a lock around a function, which nothing stops.',
      scenario: (knobs) => standing(knobs, lockAroundFunction, kazooElector),
    },
    latch: {
      title: 'Latch',
      summary: 'Curator’s LeaderLatch stops leading while its session is in doubt.',
      scenario: (knobs) => standing(knobs, latch, elector),
    },
    selector: {
      title: 'Selector',
      summary: 'Curator’s LeaderSelector resigns when in doubt, and rejoins the election.',
      scenario: (knobs) => standing(knobs, selector, elector),
    },
    'three-servers': {
      title: 'Three servers',
      summary: 'A selector on an ensemble of three: kill one of them.',
      scenario: (knobs) => standing(knobs, selector, elector, 3),
    },
  },
});
