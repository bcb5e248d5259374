/** The systems that `zootrope watch --example` can run. */
import type { ServiceHabits } from './flaky-service.ts';

export interface Example {
  /** In `docs/examples/watch`. */
  program: string;
  names: readonly string[];
  /** As in the program. */
  gate: { path: string; permits: number };
  /** The variable in which the program expects the service's address. */
  serviceVariable: string;
  /** Slow enough for a reader to follow each call. It fails often enough to show retries, and too seldom to open a breaker. */
  habits: ServiceHabits;
  words: { process: string; service: string; holder: string; permit: string; opening: string };
}

export const examples = {
  lock: {
    program: 'replica.mjs',
    names: ['billing-1', 'billing-2', 'billing-3'],
    gate: { path: '/billing', permits: 1 },
    serviceVariable: 'BANK',
    habits: { takesMs: 2500, failsEvery: 5, capacity: Infinity },
    words: {
      process: 'replica',
      service: 'service',
      holder: 'the holder',
      permit: 'the lock',
      opening: 'Three real processes take turns under one lock. Freeze the one that holds it, and watch the other two.',
    },
  },
  gate: {
    program: 'worker.mjs',
    names: ['w1', 'w2', 'w3'],
    gate: { path: '/llm/gate', permits: 2 },
    serviceVariable: 'MODEL',
    habits: { takesMs: 2500, failsEvery: 11, capacity: 2 },
    words: {
      process: 'worker',
      service: 'model',
      holder: 'a holder',
      permit: 'a permit',
      opening:
        'Three real workers call a model through a gate with two permits. Freeze one that holds a permit, and watch the limit.',
    },
  },
} satisfies Record<string, Example>;
