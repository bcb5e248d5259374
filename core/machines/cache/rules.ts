/** Cache settings: the published version and a corrected one. */

export interface CacheRules {
  storeTimeoutMs: number;
  /** How long a value, or its absence, is cached here. */
  ttlMs: number;
  absentTtlMs: number;
  /** The fraction of the TTL that is randomized: 0.2 gives 80 to 100 % of it. */
  ttlJitter: number;
  /** How long an expired entry is still served while it is refreshed. */
  staleMs: number;
  /** The maximum number of keys. The oldest is evicted first. */
  capacity: number;
  /** Whether to cache empty strings, missing values, and values from the source. */
  keeps: { empty: boolean; absent: boolean; fallback: boolean };
  /** Whether concurrent calls for one key share a lookup. */
  singleFlight: boolean;
  /** Whether to ask the source only after a timeout, or after any failure. */
  fallsBack: 'onTimeout' | 'onFailure';
  /** If absent, the cache doesn't decide whether to ask the store: put a breaker below it. */
  bypass?: BypassRules;
}

/** As in "Distributed Systems: Hard Lessons from Production": the bypass exists but is never consulted. */
export const cacheAsWritten: CacheRules = {
  storeTimeoutMs: 50,
  ttlMs: 60_000,
  absentTtlMs: 0,
  ttlJitter: 0,
  staleMs: 0,
  capacity: Infinity,
  keeps: { empty: false, absent: false, fallback: false },
  singleFlight: false,
  fallsBack: 'onTimeout',
  bypass: { window: 100, minimum: 10, aboveMs: 40, consulted: false },
};

/** The same with the bypass consulted before every call, as was presumably intended. */
export const cacheWiredNaively: CacheRules = {
  ...cacheAsWritten,
  bypass: { ...cacheAsWritten.bypass!, consulted: true },
};

/** Meant for use with a slow-call breaker in front of the store, and a bulkhead in front of the source. */
export const cacheCorrected: CacheRules = {
  storeTimeoutMs: 50,
  ttlMs: 60_000,
  absentTtlMs: 5000,
  ttlJitter: 0.2,
  staleMs: 10_000,
  capacity: 10_000,
  keeps: { empty: true, absent: true, fallback: true },
  singleFlight: true,
  fallsBack: 'onFailure',
};

interface BypassRules {
  /** How many latencies are kept, however old, and how many are needed for a decision. */
  window: number;
  minimum: number;
  /** A mean above this is too slow. */
  aboveMs: number;
  consulted: boolean;
}

/** Oldest first. */
export type Latencies = readonly number[];

export function withLatency(latencies: Latencies, latencyMs: number, { window }: BypassRules): Latencies {
  return [...latencies, latencyMs].slice(-window);
}

export function isTooSlow(latencies: Latencies, { minimum, aboveMs }: BypassRules): boolean {
  if (latencies.length < minimum) return false;
  return latencies.reduce((sum, latencyMs) => sum + latencyMs, 0) / latencies.length > aboveMs;
}
