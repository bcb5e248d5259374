/**
 * A bulkhead that finds its own concurrency limit, from the latency and the failures of its calls.
 *
 * Statechart:
 *   * in any state  ──call, settled, cancel──────▶ .deciding
 *                   ╌╌drawn╌╌
 *   ● open
 *     deciding      ──always [someoneMayGiveUp]──▶ full.besieged
 *                   ──always [isFull]────────────▶ full
 *                   ──always [else]──────────────▶ open
 *     full
 *     ● quiet
 *       besieged    ──after patience─────────────▶ deciding
 *
 * By Little's law, the right limit is the service's sustainable rate times its latency without overload. Both change,
 * so the limit is adjusted after every call. With `sheds`, a call that would miss its deadline, given the queue and the
 * average latency, is answered `shed` at once.
 *
 * Source: Netflix concurrency-limits; the rules are in adaptive-limit-rules.ts. Needs the time.
 */

import type { LimitRule } from './adaptive-limit-rules.ts';
import { emptyBulkhead, bulkheadSetup, bulkheadStates, bulkheadValues, type BulkheadSettings } from './bulkhead.ts';

export interface AdaptiveLimitInput extends BulkheadSettings {
  /**
   * How the limit changes: {@link aimd}, {@link vegas} or {@link gradient2}.
   * @default `aimd`, except in the bare machine, which has no defaults
   */
  rule: LimitRule;
}

export const adaptiveLimitMachine = bulkheadSetup<AdaptiveLimitInput>().createMachine({
  id: 'adaptiveLimit',
  context: ({ input }) => emptyBulkhead(input.rule, input),
  meta: bulkheadValues,
  initial: 'open',
  on: {
    call: { target: '.deciding', actions: 'come' },
    settled: { target: '.deciding', actions: 'leave' },
    cancel: { target: '.deciding', actions: 'takeBack' },
    drawn: { actions: 'jitter' },
  },
  states: bulkheadStates('#adaptiveLimit.deciding'),
});
