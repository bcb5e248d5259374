import { callsTo } from '../../core/analysis/facts/calls.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { CacheInput } from '../../core/machines/cache/cache.ts';
import type { Trace } from '../../core/trace/record.ts';
import { patienceMs } from './checks.ts';
import type { ShopKnobs } from './knobs.ts';

/** Whether the run falls back on the database, and a longer hang would have made customers wait for it. */
export function isExposed(trace: Trace, actors: Actors): boolean {
  const { perSecond, products, databaseMs } = trace.header.knobs as ShopKnobs;
  const { rules, source } = actors['cache']!.input as CacheInput;
  const isLimited = source !== 'database';
  const isLineShort = rules.singleFlight && products * databaseMs <= patienceMs;
  if (isLimited || isLineShort || callsTo(trace, 'database').length === 0) return false;
  // A product is queried again once its price has expired and the next customer asks for it.
  const queryEveryMs = (rules.keeps.fallback ? rules.absentTtlMs : 0) + (1000 * products) / perSecond;
  return products * databaseMs > queryEveryMs;
}
