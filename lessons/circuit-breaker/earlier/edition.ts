/** The released edition: a steady day and several bad ones, under six sets of breaker rules. */

import { breakerFigure } from '../lanes.ts';
import { flakyService } from '../../../core/simulator/cast/breaker.ts';
import { actorsFor } from '../../../core/simulator/cast/groups.ts';
import { breakerMachine } from '../../../core/machines/breaker/breaker.ts';
import { libraries } from '../../../core/machines/breaker/libraries.ts';
import {
  breakerAsWritten,
  breakerCorrected,
  byFailureRate,
  type BreakerRules,
} from '../../../core/machines/breaker/rules.ts';
import { endpointCallMachine } from '../../../core/machines/calls/endpoint-call.ts';
import { arrivalsMachine } from '../../../core/machines/workload/arrivals.ts';
import { type Cue, assembleScenario, startCue } from '../../../core/simulator/scenario/scenario.ts';
import type { Edition, Variant } from '../../kit/model.ts';
import { count, ms } from '../../kit/knobs.ts';
import { claims, trials } from './claims.ts';

const knobs = {
  failing: count('Calls that fail', 40, { min: 1, max: 500 }, 'of 1,000'),
  perSecond: count('Calls a second', 3, { min: 1, max: 100 }, 'calls a second'),
  calls: count('Calls on the steady day', 480, { min: 30, max: 8000 }, 'calls'),
  threshold: count('Failures that open the breaker, as written', 5, { min: 1, max: 100 }, 'failures'),
  openMs: ms('It stays open for, as written', 30_000, { min: 1000, max: 120_000, step: 1000 }),
  burst: count('Callers at once, half-open', 100, { min: 10, max: 1000 }, 'calls'),
  latencyMs: ms('Network delay, one way', 20, { min: 0, max: 200 }),
};
type Settings = Readonly<Record<keyof typeof knobs, number>>;

const callers = ['caller-1', 'caller-2', 'caller-3'];

/** By this time the breaker has seen a healthy service. */
const badFromMs = 5000;

interface Day {
  /** The total number of calls; the steady day's by default. */
  calls?: number;
  /** Per thousand; the knob's value by default. */
  failing?: number;
  script?: readonly Cue[];
}

const asWritten = ({ threshold, openMs }: Settings) =>
  breakerAsWritten({ failureThreshold: threshold, recoveryTimeoutMs: openMs, halfOpenRequests: trials });
const withWindow = (settings: Settings) => byFailureRate(asWritten(settings));
const corrected = () =>
  breakerCorrected({ permits: trials, deadlineMs: 5000, openForMs: { firstMs: 5000, factor: 2, maxMs: 60_000 } });

/** A burst of calls arrives as the open period ends, while the service still refuses everything. */
function crowd(settings: Settings): Day {
  const { openMs, burst } = settings;
  const openByMs = badFromMs + opensWithinMs(settings);
  const rush = callers.map((caller, index): Cue => {
    const calls = Math.ceil((burst - index) / callers.length);
    return { atMs: openByMs + openMs + 100, to: `${caller}/client`, event: { type: 'burst', calls } };
  });
  return { calls: callsUntil(settings, openByMs), failing: 0, script: [turns(badFromMs, 'broke'), ...rush] };
}

function silence(settings: Settings): Day {
  return { calls: callsUntil(settings, badFromMs + 40_000), failing: 0, script: [turns(badFromMs, 'hung')] };
}

/** Three calls hang and later ones fail, so the breaker opens. The three are answered while its next probe hangs. */
function late(settings: Settings): Day {
  const { perSecond, openMs } = settings;
  const refusesMs = badFromMs + (3 * 1000) / perSecond;
  const openByMs = refusesMs + opensWithinMs(settings);
  const triesByMs = openByMs + openMs + 1000 / perSecond;
  const script = [
    turns(badFromMs, 'hung'),
    turns(refusesMs, 'broke'),
    turns(openByMs + openMs / 2, 'hung'),
    { atMs: triesByMs + 500, to: 'service', event: { type: 'thawed', calls: 3 } },
  ];
  return { calls: callsUntil(settings, triesByMs + 10_000), failing: 0, script };
}

/** The service hangs, refuses, hangs again while old calls are answered late, and then recovers. */
function badDay(settings: Settings): Day {
  const lateAnswers = Array.from({ length: 25 }, (_, index): Cue => {
    return { atMs: 58_000 + index * 800, to: 'service', event: { type: 'thawed', calls: 1 } };
  });
  const script = [
    ...[turns(20_000, 'hung'), turns(40_000, 'broke'), turns(56_000, 'hung')],
    ...lateAnswers,
    turns(80_000, 'recovered'),
  ];
  return { calls: callsUntil(settings, 140_000), script };
}

function turns(atMs: number, type: 'broke' | 'hung' | 'recovered'): Cue {
  return { atMs, to: 'service', event: { type } };
}

/** The time from the first failure until a counting breaker opens. */
function opensWithinMs({ threshold, perSecond, latencyMs }: Settings): number {
  return ((threshold + 1) * 1000) / perSecond + 4 * latencyMs;
}

function callsUntil({ perSecond }: Settings, atMs: number): number {
  return Math.ceil((atMs / 1000) * perSecond);
}

function scenario(rules: (settings: Settings) => BreakerRules, day: (settings: Settings) => Day): Variant['scenario'] {
  return (values) => {
    const settings = values as Settings;
    const { perSecond, latencyMs } = settings;
    const { calls = settings.calls, failing = settings.failing, script = [] } = day(settings);
    const gapMs = (callers.length * 1000) / perSecond;
    const clients = actorsFor(callers, (name, index) => {
      const input = { name: `${name}/client`, gapMs, calls: Math.ceil((calls - index) / callers.length) };
      return { [input.name]: { machine: arrivalsMachine, input, wires: { call: ['breaker'] }, reachesFrozen: true } };
    });
    const starts = callers.map((name, index) => startCue(Math.round((index * 1000) / perSecond), `${name}/client`));
    return assembleScenario({
      actors: {
        ...clients,
        breaker: {
          machine: breakerMachine,
          input: { name: 'breaker', rules: rules(settings) },
          clocked: true,
          wires: { call: ['breaker/call'], cancel: ['breaker/call'], settled: [] },
        },
        'breaker/call': {
          machine: endpointCallMachine,
          input: { name: 'breaker/call', endpoint: 'service' },
          wires: { settled: ['breaker'] },
        },
        ...flakyService(failing),
      },
      script: [...starts, ...script],
      latencyMs,
      endMs: 3_600_000,
    });
  };
}

const steady = () => ({});

/** A variant's breaker rules, for the figure. */
const rulesOf = (variant: string, settings: Settings): BreakerRules => {
  if (variant === 'window') return withWindow(settings);
  if (variant === 'corrected') return corrected();
  return Object.hasOwn(libraries, variant) ? libraries[variant as keyof typeof libraries] : asWritten(settings);
};

const { openWhileHealthy, neverForgets, theory, onlyWhenSick, free, rush, deaf, staleCloses } = claims;
const { fewTry, hears, probesClose, protects, oneTries, keepsWaiting } = claims;

export const earlier: Edition = {
  knobs,
  figure: breakerFigure((variant, knobs) => rulesOf(variant, knobs as Settings)),
  variants: [
    {
      id: 'as-written',
      title: 'As written',
      summary: 'Five failures open it, however far apart they are.',
      scenario: scenario(asWritten, steady),
      claims: [openWhileHealthy, neverForgets, theory],
    },
    {
      id: 'window',
      title: 'A window',
      summary: 'A failure counts for ten seconds, and half of the calls must fail.',
      scenario: scenario(withWindow, steady),
      claims: [onlyWhenSick, free],
    },
    {
      id: 'probes',
      title: 'Probes',
      summary: 'The service is down, and many call when the open time is over.',
      scenario: scenario(asWritten, crowd),
      claims: [rush],
    },
    {
      id: 'hung',
      title: 'Hung',
      summary: 'The service doesn’t fail: it stops answering.',
      scenario: scenario(asWritten, silence),
      claims: [deaf],
    },
    {
      id: 'stale',
      title: 'Stale',
      summary: 'Three calls hang before it opens, and are answered late.',
      scenario: scenario(asWritten, late),
      claims: [staleCloses],
    },
    {
      id: 'corrected',
      title: 'Corrected',
      summary: 'The service hangs, fails, hangs, answers late and is well.',
      scenario: scenario(corrected, badDay),
      claims: [onlyWhenSick, fewTry, hears, probesClose, protects],
    },
    {
      id: 'cockatiel',
      title: 'cockatiel',
      summary: 'The same day under the rules of cockatiel’s ConsecutiveBreaker.',
      scenario: scenario(() => libraries.cockatiel, badDay),
      claims: [deaf, oneTries, keepsWaiting, probesClose],
    },
    {
      id: 'opossum',
      title: 'opossum',
      summary: 'The same day under the rules of opossum, without its call timeout.',
      scenario: scenario(() => libraries.opossum, badDay),
      claims: [deaf, oneTries, staleCloses],
    },
    {
      id: 'resilience4j',
      title: 'resilience4j',
      summary: 'The same day under the rules of resilience4j.',
      scenario: scenario(() => libraries.resilience4j, badDay),
      claims: [deaf, fewTry, staleCloses],
    },
  ],
};
