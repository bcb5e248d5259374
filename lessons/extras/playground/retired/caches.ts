/** A cache with a fast store in front of a slow source: as written, as intended, and corrected. */

import { count, ms } from '../../../kit/knobs.ts';
import { named } from '../../../../core/simulator/cast/groups.ts';
import { callsTo } from '../../../../core/analysis/facts/calls.ts';
import { outageCues } from '../../../../core/simulator/cast/breaker.ts';
import type { Actors } from '../../../../core/kernel/actor.ts';
import { breakerCorrected } from '../../../../core/machines/breaker/rules.ts';
import { breakerMachine } from '../../../../core/machines/breaker/breaker.ts';
import { bulkheadMachine } from '../../../../core/machines/limit/bulkhead.ts';
import {
  cacheAsWritten,
  cacheCorrected,
  cacheWiredNaively,
  type CacheRules,
} from '../../../../core/machines/cache/rules.ts';
import { cacheMachine } from '../../../../core/machines/cache/cache.ts';
import { endpointCallMachine } from '../../../../core/machines/calls/endpoint-call.ts';
import { flakyServiceMachine } from '../../../../core/machines/workload/flaky-service.ts';
import type { Cue, Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { networkKnobs, setOf, staged, tally } from '../set.ts';
import { activityLane } from '../../../../core/pictures/timeline/lanes/states.ts';

const knobs = {
  reads: count('Reads', 60, { min: 1, max: 1000 }, 'reads'),
  everyMs: ms('One every', 100, { min: 1, max: 5000 }),
  keys: count('Keys', 30, { min: 1, max: 1000 }, 'keys'),
  crowd: count('Readers of one new key at the end', 10, { min: 0, max: 500 }, 'reads'),
  ttlMs: ms('A value is kept for', 2000, { min: 10, max: 60_000, step: 10 }),
  hangsFromMs: ms('The store hangs from', 2000, { min: 0, max: 60_000, step: 100 }),
  hangsForMs: ms('For so long', 3000, { min: 0, max: 60_000, step: 100 }),
  openMs: ms('The breaker is open for', 2000, { min: 100, max: 60_000, step: 100 }),
  places: count('Calls to the source at once', 5, { min: 1, max: 100 }, 'calls'),
  ...networkKnobs,
  latencyMs: { ...networkKnobs.latencyMs, value: 5 },
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** Readers call the cache, which calls the store and the source over the network. */
function cached(knobs: Knobs, rules: CacheRules, guarded: boolean): Scenario {
  const { hangsFromMs, hangsForMs } = knobs;
  const [toStore, toSource] = guarded ? ['cache/breaker', 'cache/bulkhead'] : ['cache/store-call', 'cache/source-call'];
  const breaker = breakerCorrected({ slowMs: 40, openForMs: knobs.openMs, windowMs: 5000, minimumCalls: 10 });
  const guards: Actors = {
    'cache/breaker': {
      machine: breakerMachine,
      input: { name: 'cache/breaker', rules: breaker },
      clocked: true,
      wires: { call: ['cache/store-call'], cancel: ['cache/store-call'], settled: ['cache/cache'] },
    },
    'cache/bulkhead': {
      machine: bulkheadMachine,
      clocked: true,
      input: { name: 'cache/bulkhead', maxConcurrent: knobs.places, queueLength: 1000 },
      wires: { call: ['cache/source-call'], cancel: ['cache/source-call'], settled: ['cache/cache'] },
    },
  };
  return staged(knobs, {
    actors: {
      'cache/cache': {
        machine: cacheMachine,
        clocked: true,
        input: { name: 'cache/cache', store: toStore, source: toSource, rules: { ...rules, ttlMs: knobs.ttlMs } },
        wires: { call: [toStore, toSource], cancel: [toStore, toSource], settled: [] },
      },
      ...(guarded && guards),
      ...callTo('store', guarded ? 'cache/breaker' : 'cache/cache'),
      ...callTo('source', guarded ? 'cache/bulkhead' : 'cache/cache'),
      store: { machine: flakyServiceMachine, input: { failing: 0 } },
      source: { machine: flakyServiceMachine, input: { failing: 0 } },
    },
    script: [
      ...asked(knobs),
      ...(hangsForMs === 0 ? [] : outageCues('hung', hangsFromMs, hangsFromMs + hangsForMs, 'store')),
    ],
    endMs: 120_000,
  });
}

function callTo(endpoint: string, hears: string): Actors {
  const name = `cache/${endpoint}-call`;
  return { [name]: { machine: endpointCallMachine, input: { name, endpoint }, wires: { settled: [hears] } } };
}

/** Reads that cycle through the readers and a few keys, then a burst for one key. */
function asked({ reads, keys, everyMs, crowd }: Knobs): Cue[] {
  const get = (atMs: number, call: string, key: string): Cue => {
    return { atMs, to: 'cache/cache', event: { type: 'call', call, from: 'reader', key } };
  };
  const read = (index: number) => get(100 + index * everyMs, `read#${index + 1}`, `key-${index % keys}`);
  const rush = named('crowd', crowd).map((name) => get(100 + reads * everyMs, `${name}#1`, 'key-new'));
  return [...Array.from({ length: reads }, (_, index) => read(index)), ...rush];
}

export const caches = setOf({
  id: 'caches',
  title: 'A latency-aware cache',
  question: 'The store hangs. Who still asks it, and what does the source get?',
  summary: 'A cache over a store that may hang and a source; corrected, with a breaker and a bulkhead below it.',
  path: 'Overload',
  outcome: [tally('Calls to the source', 'The source gets', 'calls', (trace) => callsTo(trace, 'source'))],
  figure: { lanes: [activityLane('cache/breaker', 'breaker'), activityLane('store'), activityLane('source')] },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'It measures the store, and does nothing about it.',
      scenario: (knobs) => cached(knobs, cacheAsWritten, false),
    },
    'as-meant': {
      title: 'As it reads',
      summary: 'The measurement is asked before every read: once over, for ever.',
      scenario: (knobs) => cached(knobs, cacheWiredNaively, false),
    },
    corrected: {
      title: 'Corrected',
      summary: 'One lookup for all who want the same; a breaker and a bulkhead below.',
      scenario: (knobs) => cached(knobs, cacheCorrected, true),
    },
  },
});
