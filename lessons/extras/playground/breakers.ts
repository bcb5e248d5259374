/** Three callers share a breaker, under various rules, in front of a service that may hang or fail. */

import { harms } from '../../../core/lanes/bands.ts';
import { breaker, countsOfBreaker } from '../../../core/lanes/breaker.ts';
import { service } from '../../../core/lanes/calls.ts';
import {
  breakerAsWritten,
  breakerCorrected,
  byFailureRate,
  type BreakerRules,
} from '../../../core/machines/breaker/rules.ts';
import { libraries } from '../../../core/machines/breaker/libraries.ts';
import { type Cue, type Scenario, startCue } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { behindBreaker, outageCues } from '../../../core/cast/breaker.ts';
import { choice } from '../../kit/knobs.ts';
import { breakerOutcome } from '../../circuit-breaker/outcome.ts';
import { named, networkKnobs, setOf, staged, knobValue } from './set.ts';

const rulesOf = {
  'as-written': asWritten,
  window: (knobs) => byFailureRate(asWritten(knobs)),
  corrected: () => breakerCorrected(),
  cockatiel: () => libraries.cockatiel,
  opossum: () => libraries.opossum,
  resilience4j: () => libraries.resilience4j,
} satisfies Record<string, (knobs: Knobs) => BreakerRules>;
type Variant = keyof typeof rulesOf;

const behind =
  (variant: Variant) =>
  (knobs: Knobs): Scenario => {
    const callers = named('caller', 3);
    const perSecond = knobValue(knobs, 'perSecond');
    const traffic = {
      perSecond,
      forMs: (knobValue(knobs, 'calls') * 1000) / perSecond,
      failing: knobValue(knobs, 'failing'),
      limitMs: knobValue(knobs, 'limitMs'),
    };
    return staged(knobs, {
      actors: behindBreaker(callers, rulesOf[variant](knobs), traffic),
      script: [
        ...callers.map((name, index) => startCue(Math.round((index * 1000) / perSecond), `${name}/client`)),
        ...unwell(knobs),
      ],
      endMs: 900_000,
    });
  };

function asWritten(knobs: Knobs): BreakerRules {
  const [failureThreshold, recoveryTimeoutMs] = [knobValue(knobs, 'threshold'), knobValue(knobs, 'openMs')];
  return breakerAsWritten({ failureThreshold, recoveryTimeoutMs });
}

/** The service refuses or hangs for a while, then recovers. Empty if the duration is 0. */
export function unwell(knobs: Knobs): Cue[] {
  const [fromMs, forMs] = [knobValue(knobs, 'unwellFromMs'), knobValue(knobs, 'unwellForMs')];
  return forMs === 0 ? [] : outageCues(knobValue(knobs, 'hangs') === 1 ? 'hung' : 'broke', fromMs, fromMs + forMs);
}

/** The service's failure rate and its outage. */
export const serviceKnobs = {
  failing: { label: 'Calls that fail by chance', unit: 'of 1000', value: 40, min: 0, max: 1000 },
  unwellFromMs: { label: 'The outage starts at', unit: 'ms', value: 10_000, min: 0, max: 120_000, step: 500 },
  unwellForMs: { label: 'The outage lasts', unit: 'ms', value: 10_000, min: 0, max: 120_000, step: 500 },
  hangs: choice('During it, the service', ['refuses calls', 'hangs']),
};

export const breakers = setOf({
  id: 'breakers',
  title: 'Circuit breakers',
  question: 'The service hangs. Which breaker notices?',
  summary: 'Three callers, a breaker as written, corrected or by a library’s rules, and a service that fails at times.',
  path: 'Overload',
  outcome: [breakerOutcome],
  figure: {
    lanes: [
      service('The service'),
      breaker('The breaker', (found, { variant, knobs }) => countsOfBreaker(found, rulesOf[variant as Variant](knobs))),
    ],
    bands: [harms(['service', 'breaker'], 'refuses calls to a healthy service', 'refuses calls')],
  },
  knobs: {
    perSecond: { label: 'Calls per second', unit: '1/s', value: 5, min: 1, max: 100 },
    calls: { label: 'Calls in all', unit: 'calls', value: 300, min: 3, max: 3000 },
    ...serviceKnobs,
    hangs: { ...serviceKnobs.hangs, value: 1 },
    threshold: { label: 'Failures to open, as written', unit: 'calls', value: 5, min: 1, max: 100 },
    openMs: { label: 'Open for, as written', unit: 'ms', value: 10_000, min: 500, max: 120_000, step: 500 },
    limitMs: { label: 'Call timeout (0: none)', unit: 'ms', value: 0, min: 0, max: 5000, step: 100 },
    ...networkKnobs,
  },
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'It opens after a number of failures, however far apart they are.',
      scenario: behind('as-written'),
    },
    window: {
      title: 'Window',
      summary: 'As written, but a failure counts for ten seconds, and by share.',
      scenario: behind('window'),
    },
    corrected: {
      title: 'Corrected',
      summary: 'A window, few probes, slow calls count, stale answers do not.',
      scenario: behind('corrected'),
    },
    cockatiel: {
      title: 'cockatiel',
      summary: 'The rules of cockatiel 4, ConsecutiveBreaker.',
      scenario: behind('cockatiel'),
    },
    opossum: {
      title: 'opossum',
      summary: 'The rules of opossum 10.',
      scenario: behind('opossum'),
    },
    resilience4j: {
      title: 'resilience4j',
      summary: 'The rules of resilience4j 2.3.',
      scenario: behind('resilience4j'),
    },
  },
});
