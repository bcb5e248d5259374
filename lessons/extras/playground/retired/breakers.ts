/** Three callers share a breaker, under various rules, in front of a service that may hang or fail. */

import { breakerFigure } from '../../../circuit-breaker/lanes.ts';
import { named } from '../../../../core/simulator/cast/groups.ts';
import {
  breakerAsWritten,
  breakerCorrected,
  byFailureRate,
  type BreakerRules,
} from '../../../../core/machines/breaker/rules.ts';
import { libraries } from '../../../../core/machines/breaker/libraries.ts';
import { type Scenario, startCue } from '../../../../core/simulator/scenario/scenario.ts';
import { behindBreaker } from '../../../../core/simulator/cast/breaker.ts';
import { count, ms } from '../../../kit/knobs.ts';
import { breakerOutcome } from '../../../circuit-breaker/outcome.ts';
import { serviceKnobs, unwell } from '../outage.ts';
import { networkKnobs, setOf, staged } from '../set.ts';

const knobs = {
  perSecond: count('Calls per second', 5, { min: 1, max: 100 }, '1/s'),
  calls: count('Calls in all', 300, { min: 3, max: 3000 }, 'calls'),
  ...serviceKnobs,
  hangs: { ...serviceKnobs.hangs, value: 1 },
  threshold: count('Failures to open, as written', 5, { min: 1, max: 100 }, 'calls'),
  openMs: ms('Open for, as written', 10_000, { min: 500, max: 120_000, step: 500 }),
  limitMs: ms('Call timeout', 0, { min: 0, max: 5000, step: 100 }, 'none'),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const asWritten = ({ threshold, openMs }: Knobs) =>
  breakerAsWritten({ failureThreshold: threshold, recoveryTimeoutMs: openMs });

const designs: Record<string, { title: string; summary: string; rules: (knobs: Knobs) => BreakerRules }> = {
  'as-written': {
    title: 'As written',
    summary: 'It opens after a number of failures, however far apart they are.',
    rules: asWritten,
  },
  window: {
    title: 'Window',
    summary: 'As written, but a failure counts for ten seconds, and by share.',
    rules: (knobs) => byFailureRate(asWritten(knobs)),
  },
  corrected: {
    title: 'Corrected',
    summary: 'A window, few probes, slow calls count, stale answers do not.',
    rules: () => breakerCorrected(),
  },
  cockatiel: {
    title: 'cockatiel',
    summary: 'The rules of cockatiel 4, ConsecutiveBreaker.',
    rules: () => libraries.cockatiel,
  },
  opossum: { title: 'opossum', summary: 'The rules of opossum 10.', rules: () => libraries.opossum },
  resilience4j: {
    title: 'resilience4j',
    summary: 'The rules of resilience4j 2.3.',
    rules: () => libraries.resilience4j,
  },
};

function behind(knobs: Knobs, rules: BreakerRules): Scenario {
  const callers = named('caller', 3);
  const { perSecond, calls, failing, limitMs } = knobs;
  const traffic = { perSecond, forMs: (calls * 1000) / perSecond, failing, limitMs };
  return staged(knobs, {
    actors: behindBreaker(callers, rules, traffic),
    script: [
      ...callers.map((name, index) => startCue(Math.round((index * 1000) / perSecond), `${name}/client`)),
      ...unwell(knobs),
    ],
    endMs: 900_000,
  });
}

export const breakers = setOf({
  id: 'breakers',
  title: 'Circuit breakers',
  question: 'The service hangs. Which breaker notices?',
  summary: 'Three callers, a breaker as written, corrected or by a library’s rules, and a service that fails at times.',
  path: 'Overload',
  outcome: [breakerOutcome],
  figure: breakerFigure((variant, knobs) => designs[variant]!.rules(knobs as Knobs)),
  knobs,
  variants: Object.fromEntries(
    Object.entries(designs).map(([id, { rules, ...about }]) => {
      return [id, { ...about, scenario: (knobs: Knobs) => behind(knobs, rules(knobs)) }];
    }),
  ),
});
