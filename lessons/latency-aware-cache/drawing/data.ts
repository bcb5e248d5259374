import { bisect } from '../../../core/collections/bisect.ts';

/**
 * A local cache, the store that refills it, and the source that it falls back on. A pipe is as wide as its traffic.
 *
 *                              ╭──misses──▶ store
 *   customers ──▶ local cache ◀╯──refills───╯
 *       ▲              ╰──timeouts──▶ source
 *       ╰──────────not cached───────────╯
 *
 * All lists of times ascend.
 */
export interface StageTiers {
  boxes: Record<'customers' | 'cache' | 'store' | 'source', string>;
  customers: TierCall[];
  /** For each key, when it was cached. A time before the run is negative. */
  cachedMs: number[][];
  ttlMs: number;
  arrivalsMs: number[];
  /** Customers a second, on average. */
  load: number;
  lookupsMs: number[];
  refillsMs: number[];
  /** Queries that leave the cache, and those of them that a limit refuses. */
  queriesMs: number[];
  refusalsMs: number[];
  /** The queries that reach the source, which answers them in this order. */
  jobs: TierCall[];
  answersMs: number[];
  /** How many queries the source can answer in a second. */
  capacity: number;
  /** How many queries the source may have at once. */
  limit: number | undefined;
  /** Whether the source's answers are cached. */
  storesAnswers: boolean;
  hang: TierCall | undefined;
}

export interface TierCall {
  fromMs: number;
  toMs: number;
  isRefused?: boolean;
}

/** A longer wait is harm. */
export const patienceMs = 1000;

export function countBy(times: readonly number[], atMs: number): number {
  return bisect(times, (time) => time > atMs);
}

export function isHanging({ hang }: StageTiers, atMs: number): boolean {
  return hang !== undefined && atMs >= hang.fromMs && atMs <= hang.toMs;
}

const windowMs = 4000;
/** A number that changed at every frame couldn't be read. */
const rateStepMs = 500;

/**
 * The window is centred on now, so that a rate doesn't lag behind the picture, and never reaches across an end of the hang.
 * Before the hang nothing changes, so it covers the whole time.
 */
function windowAt({ hang, arrivalsMs }: StageTiers, nowMs: number): TierCall {
  const lastMs = Math.max(arrivalsMs.at(-1) ?? 0, nowMs);
  if (!hang || nowMs < hang.fromMs) return { fromMs: 0, toMs: hang?.fromMs ?? lastMs };
  const phase = nowMs <= hang.toMs ? hang : { fromMs: hang.toMs, toMs: lastMs };
  const atMs = Math.round(nowMs / rateStepMs) * rateStepMs;
  const aheadMs = Math.min(windowMs / 2, Math.max(2 * rateStepMs, atMs - phase.fromMs));
  const toMs = Math.min(phase.toMs, atMs + aheadMs);
  return { fromMs: Math.max(phase.fromMs, toMs - windowMs), toMs };
}

/** @returns events a second. While customers arrive, this is a share of their average rate, so that chance clusters don't show. */
export function rateAt(tiers: StageTiers, times: readonly number[], nowMs: number): number {
  const { fromMs, toMs } = windowAt(tiers, nowMs);
  const countIn = (all: readonly number[]): number => countBy(all, toMs) - countBy(all, fromMs);
  const arrivals = toMs <= (tiers.arrivalsMs.at(-1) ?? 0) ? countIn(tiers.arrivalsMs) : 0;
  if (arrivals > 0) return (tiers.load * countIn(times)) / arrivals;
  return toMs > fromMs ? (1000 * countIn(times)) / (toMs - fromMs) : 0;
}

/** @returns for each key, the share of its lifetime that is left; 0 if it isn't cached. */
export function freshnessAt({ cachedMs, ttlMs }: StageTiers, atMs: number): number[] {
  return cachedMs.map((times) => Math.max(0, 1 - (atMs - (times[countBy(times, atMs) - 1] ?? -Infinity)) / ttlMs));
}

export function queueAt({ jobs }: StageTiers, atMs: number): TierCall[] {
  return jobs.filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
}

/** Whether the source's latest answer kept its customer waiting too long. */
export function isAnsweringLate({ jobs, answersMs }: StageTiers, atMs: number): boolean {
  const latest = jobs[countBy(answersMs, atMs) - 1];
  return latest !== undefined && latest.toMs - latest.fromMs > patienceMs;
}

export type Fate = 'served' | 'waiting' | 'late' | 'refused';

export function hasHung({ hang }: StageTiers, atMs: number): boolean {
  return hang !== undefined && atMs >= hang.fromMs;
}

/** @returns what has become of each customer so far. The count starts again when the store hangs. */
export function fatesAt(tiers: StageTiers, atMs: number): Fate[] {
  const { customers, arrivalsMs, hang } = tiers;
  const first = hasHung(tiers, atMs) ? countBy(arrivalsMs, hang!.fromMs) : 0;
  return customers.slice(first, countBy(arrivalsMs, atMs)).map(({ fromMs, toMs, isRefused }) => {
    if (Math.min(atMs, toMs) - fromMs > patienceMs) return 'late';
    if (atMs < toMs) return 'waiting';
    return isRefused ? 'refused' : 'served';
  });
}

export function countOf(fates: readonly Fate[], wanted: Fate): number {
  return fates.filter((fate) => fate === wanted).length;
}
