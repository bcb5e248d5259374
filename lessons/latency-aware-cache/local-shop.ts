/** The story's shop: a local cache in front of Redis. It has been running for a while, so no result rests on a cold start. */
import { range } from '../../core/collections/range.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { WarmStart } from '../../core/machines/cache/cache.ts';
import { cacheAsWritten, cacheWiredNaively, type CacheRules } from '../../core/machines/cache/rules.ts';
import { bulkheadLayer, cache, endpointLayer, workerQueue } from '../../core/machines/stack/layers.ts';
import { stack } from '../../core/machines/stack/stack.ts';
import { arrivalsMachine } from '../../core/machines/workload/arrivals.ts';
import { flakyServiceMachine } from '../../core/machines/workload/flaky-service.ts';
import type { ShopKnobs } from './knobs.ts';

export interface Fixes {
  /** The database's answers go into the local cache too. */
  stores?: boolean;
  /** The database gets only a few queries at a time. */
  limits?: boolean;
  /** Customers who want the same product share a lookup. */
  shares?: boolean;
  /** Redis is skipped while its latest lookups were slow. */
  skips?: boolean;
}

const customers = 'customers/calls';
/** Customers keep coming for this long after the hang. */
const afterHangMs = 3000;
/** They also keep coming until this time, where the story's shortest timeline ends, so that no queue on it shrinks for want of customers. */
const shortestRunMs = 20_000;

export function localShop(fixes: Fixes, knobs: ShopKnobs): Actors {
  const { hangFromMs, hangMs, perSecond, products, databaseMs, atOnce } = knobs;
  const calls = Math.ceil((perSecond * Math.max(shortestRunMs, hangFromMs + hangMs + afterHangMs)) / 1000);
  const spread = { kind: 'uniform', halfWidth: 0.5 } as const;
  const crowd = { name: customers, gapMs: 1000 / perSecond, calls, keys: products, spread };
  const database = workerQueue('database', { servers: 1, serviceMs: databaseMs });
  const source = fixes.limits ? bulkheadLayer(database, { maxConcurrent: atOnce }) : database;
  const layer = cache(source, { store: endpointLayer('redis'), ...rulesOf(fixes, knobs) });
  return {
    [customers]: { machine: arrivalsMachine, input: crowd, wires: { call: ['cache'] } },
    ...stack('', { ...layer, input: { ...layer.input, warm: steadyState(knobs) } }, { callers: [customers] }),
    redis: { machine: flakyServiceMachine, input: { failing: 0 } },
  };
}

/** The simulated stores return no value, so a price is cached as an absent one. */
function rulesOf({ stores = false, shares = false, skips = false }: Fixes, knobs: ShopKnobs): CacheRules {
  return {
    ...(skips ? cacheWiredNaively : cacheAsWritten),
    storeTimeoutMs: knobs.timeoutMs,
    ttlMs: knobs.oldMs,
    absentTtlMs: knobs.oldMs,
    keeps: { empty: true, absent: true, fallback: stores },
    singleFlight: shares,
  };
}

/** Its multiples spread evenly between 0 and 1, in no visible order. */
const goldenRatio = 0.618_033_988_75;

/** A price is cached for its lifetime, and then missing until somebody asks for it. The products are spread over that cycle. */
function steadyState({ products, perSecond, oldMs, latencyMs }: ShopKnobs): WarmStart {
  const cycleMs = oldMs + (1000 * products) / perSecond;
  const all = range(products).map((at) => ({
    key: `key-${at + 1}`,
    ageMs: Math.round((((at + 0.5) * goldenRatio) % 1) * cycleMs),
  }));
  return {
    entries: all.filter(({ ageMs }) => ageMs < oldMs).sort((a, b) => b.ageMs - a.ageMs),
    latencies: range(cacheAsWritten.bypass!.window).map(() => 2 * latencyMs),
  };
}
