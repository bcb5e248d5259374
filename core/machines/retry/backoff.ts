/**
 * Backoff strategies as pure functions: each wait follows from the previous one and a draw in [0, 1).
 *
 * Sources: Brooker, Exponential Backoff and Jitter (AWS Architecture Blog, 2015) for full, equal and decorrelated jitter;
 * Polly's DecorrelatedJitterBackoffV2 for `smooth`; KazooRetry of kazoo for `compounding`.
 */

import { power, tanh, wholePower } from '../reproducible-math.ts';

export type Backoff =
  | { kind: 'none' }
  /** These delays in order, with the last one repeated. */
  | { kind: 'listed'; delaysMs: readonly number[] }
  /** Always the same window. */
  | ({ kind: 'fixed'; baseMs: number } & Randomization)
  /** A window that grows by as much each time. */
  | ({ kind: 'linear'; baseMs: number; incrementMs: number } & Randomization)
  /** A window that grows by a factor each time: `baseMs`, then `baseMs * factor`, and so on. */
  | ({ kind: 'exponential'; baseMs: number; factor: number } & Randomization)
  /** Somewhere between the base and `factor` times the wait before: U(base, factor * previous). */
  | { kind: 'decorrelated'; baseMs: number; factor: number; capMs: number }
  /** The increments of a smooth curve over (n + draw), which spreads clients out and never gives two waits near 0. */
  | { kind: 'smooth'; medianMs: number; factor: number; capMs: number }
  /**
   * Each wait grows from the previous one including its jitter, so the jitter compounds. The cap applies to the carried
   * value, and the wait itself may be `spread` longer.
   */
  | { kind: 'compounding'; baseMs: number; factor: number; spread: number; capMs: number };

/** How a wait is derived from its window, which is the retry's delay before jitter. */
interface Randomization {
  /** The minimum window; 0 by default. */
  floorMs?: number;
  windowCapMs?: number;
  jitter?: Jitter;
  /** To whole milliseconds, before the last cap. */
  round?: 'down' | 'nearest';
  /** Applied last, after the jitter. */
  capMs?: number;
}

/**
 * `full`: between the floor and the window. `equal`: in the window's upper half. `plusMs`: up to that much longer.
 * `times`: between two multiples of the window. `stepMs`: a positive multiple of the step, below the window.
 */
export type Jitter =
  | 'none'
  | 'full'
  | 'equal'
  | { plusMs: number }
  | { times: readonly [from: number, to: number] }
  | { stepMs: number };

/** One wait, and what the next one has to know. */
export interface BackoffWait {
  /** Counted from 1. */
  retry: number;
  delayMs: number;
  /** The value that the next wait grows from, where that isn't the delay. */
  carried: number;
}

/** @param previous of this call, or undefined for the first; `draw` in [0, 1). */
export function nextWait(backoff: Backoff, previous: BackoffWait | undefined, draw: number): BackoffWait {
  const retry = (previous?.retry ?? 0) + 1;
  const wait = (delayMs: number, carried = delayMs): BackoffWait => ({ retry, delayMs, carried });
  switch (backoff.kind) {
    case 'none':
      return wait(0);
    case 'listed':
      return wait(backoff.delaysMs[Math.min(retry, backoff.delaysMs.length) - 1] ?? 0);
    case 'fixed':
      return wait(randomized(backoff, backoff.baseMs, draw));
    case 'linear':
      return wait(randomized(backoff, backoff.baseMs + backoff.incrementMs * (retry - 1), draw));
    case 'exponential':
      return wait(randomized(backoff, backoff.baseMs * wholePower(backoff.factor, retry - 1), draw));
    case 'decorrelated': {
      const { baseMs, factor, capMs } = backoff;
      return wait(Math.min(capMs, between(baseMs, (previous?.delayMs ?? baseMs) * factor, draw)));
    }
    case 'smooth': {
      const at = retry - 1 + draw;
      const reached = power(backoff.factor, at) * tanh(Math.sqrt(4 * at));
      const step = reached === Infinity ? Infinity : Math.max(0, reached - (previous?.carried ?? 0));
      return wait(Math.min(step * smoothScale * backoff.medianMs, backoff.capMs), reached);
    }
    case 'compounding': {
      const { baseMs, factor, spread, capMs } = backoff;
      const delayMs = (previous?.carried ?? baseMs) * between(1 - spread, 1 + spread, draw);
      return wait(delayMs, Math.min(delayMs * factor, capMs));
    }
  }
}

export function isRandom(backoff: Backoff): boolean {
  if (backoff.kind === 'none' || backoff.kind === 'listed') return false;
  if (backoff.kind === 'decorrelated' || backoff.kind === 'smooth' || backoff.kind === 'compounding') return true;
  return (backoff.jitter ?? 'none') !== 'none';
}

/** So that the median of the first waits is near `medianMs`, as Polly does. */
const smoothScale = 1 / 1.4;

function randomized(settings: Randomization, grownMs: number, draw: number): number {
  const { floorMs = 0, windowCapMs = Infinity, jitter = 'none', round, capMs = Infinity } = settings;
  const windowMs = Math.max(floorMs, Math.min(grownMs, windowCapMs));
  const drawnMs = jittered(jitter, floorMs, windowMs, draw);
  if (round === 'down') return Math.min(Math.floor(drawnMs), capMs);
  return Math.min(round === 'nearest' ? Math.round(drawnMs) : drawnMs, capMs);
}

function jittered(jitter: Jitter, floorMs: number, windowMs: number, draw: number): number {
  if (jitter === 'none') return windowMs;
  if (jitter === 'full') return between(floorMs, windowMs, draw);
  if (jitter === 'equal') return (windowMs + draw * windowMs) / 2;
  if ('plusMs' in jitter) return windowMs + draw * jitter.plusMs;
  if ('stepMs' in jitter) return jitter.stepMs * Math.max(1, Math.floor(draw * (windowMs / jitter.stepMs)));
  return between(...jitter.times, draw) * windowMs;
}

function between(from: number, to: number, draw: number): number {
  return from + (to - from) * draw;
}
