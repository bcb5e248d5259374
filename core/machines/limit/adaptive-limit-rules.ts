/**
 * Algorithms that adapt a concurrency limit to the outcomes of calls, as pure functions: `limit' = f(limit, sample)`.
 *
 * None of them raises the limit while less than half of it is in use. AIMD reacts to losses, like TCP Reno. Vegas
 * estimates the queue from the shortest round trip it has seen. Gradient2 compares the latest round trip with a
 * long-term average.
 *
 * Source: Netflix concurrency-limits: AIMDLimit, VegasLimit, Gradient2Limit, and their defaults. There the times may be
 * averages over a window; here each call is a sample.
 */

import { log10 } from '../reproducible-math.ts';

export interface Sample {
  /** From admission to outcome. Greater than 0. */
  rttMs: number;
  /** How many ran when it was let through, itself included. */
  inFlight: number;
  /** Whether it timed out or was rejected below, which signals overload. */
  dropped: boolean;
}

export type LimitRule =
  /** Always the same: a bulkhead. */
  | { kind: 'fixed'; limit: number }
  /** Adds one on success, and multiplies by `ratio` on a drop or a call slower than `timeoutMs`. */
  | { kind: 'aimd'; start: number; min: number; max: number; ratio: number; timeoutMs: number }
  /**
   * Keeps the queue between α = 3·log10 L and β = 6·log10 L. Measures the shortest round trip again after a random 50
   * to 100 % of `probe`·L calls.
   */
  | { kind: 'vegas'; start: number; max: number; smoothing: number; probe: number }
  /** L·max(½, min(1, tolerance·long/short)) + `queue`, smoothed; the long average goes over `window` calls. */
  | {
      kind: 'gradient2';
      start: number;
      min: number;
      max: number;
      smoothing: number;
      tolerance: number;
      queue: number;
      window: number;
    };

/**
 * Adds one to the limit after a success, and multiplies it by `ratio` after a sign of overload, such as a timeout or a
 * call slower than `timeoutMs`. Its value is
 * `{ kind: 'aimd', start: 20, min: 1, max: 200, ratio: 0.9, timeoutMs: 5000 }`.
 */
export const aimd: LimitRule = { kind: 'aimd', start: 20, min: 1, max: 200, ratio: 0.9, timeoutMs: 5000 };
/**
 * Estimates the service's queue from the shortest round trip that it has seen, and keeps that queue small. Its value is
 * `{ kind: 'vegas', start: 20, max: 1000, smoothing: 1, probe: 30 }`.
 */
export const vegas: LimitRule = { kind: 'vegas', start: 20, max: 1000, smoothing: 1, probe: 30 };
/**
 * Lowers the limit when a call takes more than `tolerance` times the average of the last `window` calls. Its value is
 * `{ kind: 'gradient2', start: 20, min: 20, max: 200, smoothing: 0.2, tolerance: 1.5, queue: 4, window: 600 }`.
 */
export const gradient2: LimitRule = {
  kind: 'gradient2',
  start: 20,
  min: 20,
  max: 200,
  smoothing: 0.2,
  tolerance: 1.5,
  queue: 4,
  window: 600,
};

export interface Limit {
  /** May be fractional. Its floor is the number of permits. */
  limit: number;
  /** The shortest round trip for Vegas, the long-term average for Gradient2. 0 before the first sample. */
  rttMs: number;
  /** Samples since the last probe for Vegas, and during warm-up for Gradient2. */
  count: number;
  /** For Vegas: the fraction of its span that must pass before it checks again. Absent until drawn, which means all of it. */
  span?: number;
}

type RuleOf<K extends LimitRule['kind']> = Extract<LimitRule, { kind: K }>;

/** During warm-up, the long average is a plain mean of this many samples. */
const warmUp = 10;

export function startingLimit(rule: LimitRule): Limit {
  return { limit: rule.kind === 'fixed' ? rule.limit : rule.start, rttMs: 0, count: 0 };
}

/** Whether the time of the next probe has yet to be drawn. */
export function probeNeedsDraw(rule: LimitRule, { span }: Limit): boolean {
  return rule.kind === 'vegas' && span === undefined;
}

/** @param draw in [0, 1). The jitter keeps clients of one server from probing at the same time. */
export function drawn(limit: Limit, draw: number): Limit {
  return { ...limit, span: 0.5 + draw / 2 };
}

export function permitsOf({ limit }: Limit): number {
  return Math.floor(limit);
}

export function adjusted(rule: LimitRule, limit: Limit, sample: Sample): Limit {
  switch (rule.kind) {
    case 'fixed':
      return limit;
    case 'aimd':
      return adjustedByLoss(rule, limit, sample);
    case 'vegas':
      return adjustedByQueue(rule, limit, sample);
    case 'gradient2':
      return adjustedByGradient(rule, limit, sample);
  }
}

function adjustedByLoss(
  { min, max, ratio, timeoutMs }: RuleOf<'aimd'>,
  { limit, ...rest }: Limit,
  sample: Sample,
): Limit {
  if (sample.dropped || sample.rttMs > timeoutMs) {
    const less = Math.min(limit - 1, Math.floor(limit * ratio));
    return { limit: between(min, less, max), ...rest };
  }
  return { limit: sample.inFlight * 2 >= limit ? between(min, limit + 1, max) : limit, ...rest };
}

function adjustedByQueue(rule: RuleOf<'vegas'>, before: Limit, sample: Sample): Limit {
  const { limit, rttMs, count, span = 1 } = before;
  if (span * rule.probe * limit <= count + 1) return { limit, rttMs: sample.rttMs, count: 0 };
  const after = { ...before, count: count + 1 };
  if (rttMs === 0 || sample.rttMs < rttMs) return { ...after, rttMs: sample.rttMs };
  const queue = Math.ceil(limit * (1 - rttMs / sample.rttMs));
  const wanted = between(1, limit + growth(limit, queue, sample), rule.max);
  return { ...after, limit: limit * (1 - rule.smoothing) + wanted * rule.smoothing };
}

/** How much Vegas would raise the limit, with this many in the queue. */
function growth(limit: number, queue: number, { dropped, inFlight }: Sample): number {
  // As many as the limit has digits after the first, and at least one.
  const step = Math.max(1, Math.floor(log10(Math.floor(limit)) + 1e-9));
  if (dropped) return -step;
  if (inFlight * 2 < limit) return 0;
  if (queue <= step) return 6 * step;
  if (queue < 3 * step) return step;
  return queue > 6 * step ? -step : 0;
}

function adjustedByGradient(rule: RuleOf<'gradient2'>, { limit, rttMs, count }: Limit, sample: Sample): Limit {
  const longMs = averaged(rule, rttMs, count, sample.rttMs);
  const after = {
    // After a long overload the average is far too high, so speed up its decay.
    rttMs: longMs / sample.rttMs > 2 ? longMs * 0.95 : longMs,
    count: Math.min(warmUp, count + 1),
  };
  if (sample.inFlight < limit / 2) return { limit, ...after };
  const gradient = between(0.5, (rule.tolerance * longMs) / sample.rttMs, 1);
  const wanted = limit * gradient + rule.queue;
  const smoothed = limit * (1 - rule.smoothing) + wanted * rule.smoothing;
  return { limit: between(rule.min, smoothed, rule.max), ...after };
}

function averaged({ window }: RuleOf<'gradient2'>, averageMs: number, count: number, rttMs: number): number {
  const weight = count < warmUp ? 1 / (count + 1) : 2 / (window + 1);
  return averageMs * (1 - weight) + rttMs * weight;
}

function between(min: number, value: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
