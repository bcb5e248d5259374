/** Candidates for leader on one lock: kazoo's election, a latch, and a selector. */

import { bothHold } from '../../../core/lanes/bands.ts';
import { beliefs, leading } from '../../../core/lanes/beliefs.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { latch, lockAroundFunction, selector, type ElectionInput } from '../../../core/machines/lock/election.ts';
import { type EnsembleSettings, type Scenario, startCue } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { elector, kazooElector } from '../../../core/cast/elections.ts';
import { leaders } from '../../kit/outcome/locks.ts';
import { networkKnobs, setOf, staged, knobValue } from './set.ts';

const names = ['ana', 'bo', 'cleo', 'dan', 'eve'];

type Make = (name: string, input: ElectionInput, gate: Parameters<typeof kazooElector>[2]) => Actors;

function standing(knobs: Knobs, options: Partial<ElectionInput>, make: Make, servers: 1 | 3 = 1): Scenario {
  const standing = names.slice(0, knobValue(knobs, 'electors'));
  const gate = { path: '/leader', sessionTimeoutMs: knobValue(knobs, 'sessionTimeoutMs'), servers };
  const ensemble: EnsembleSettings = servers === 3 ? { servers } : {};
  const input = { ...options, termMs: knobValue(knobs, 'termMs') } as ElectionInput;
  return staged(knobs, {
    actors: Object.assign({}, ...standing.map((name) => make(name, input, gate))) as Actors,
    ensemble,
    script: standing.map((name, place) => startCue(200 + 300 * place, `${name}/election`)),
    endMs: knobValue(knobs, 'endMs'),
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
  knobs: {
    electors: { label: 'Candidates', unit: '', value: 3, min: 1, max: 5 },
    termMs: { label: 'Length of a term', unit: 'ms', value: 8000, min: 100, max: 60_000, step: 100 },
    sessionTimeoutMs: { label: 'Session timeout', unit: 'ms', value: 6000, min: 4000, max: 40_000, step: 1000 },
    endMs: { label: 'The run ends after', unit: 'ms', value: 30_000, min: 1000, max: 120_000, step: 1000 },
    ...networkKnobs,
  },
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
