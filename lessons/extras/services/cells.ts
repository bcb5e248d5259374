/** Summarizes the runs of one trial in a few words. The same words are used for simulated and for real runs. */

import type { LockRules } from '../../../core/machines/lock-service/rules.ts';
import type { FaultKind } from '../../../core/simulator/scenario/faults.ts';
import type { MapNote } from '../../kit/map/atlas.ts';
import { faultKindOf, type ServiceTrial, type Times, type TrialId } from './trials.ts';

/** When Bo gets the lock. `on-return`: once Ana is back. `sometimes`: at once in some runs, and never in the others. */
export type NextValue = 'never' | 'on-return' | 'at-once' | 'sometimes' | 'later';
type FateValue = 'kept' | 'lost' | 'maybe-lost';

export interface Cell extends Omit<MapNote, 'about'> {
  /** What code branches on. The other fields are only for display. */
  value?: NextValue | FateValue;
}

/** How long a freeze or a partition lasts. */
export const awayMs = 30_000;

/** @param digits after the point. @returns when Bo gets the lock. */
export function nextCell({ nextMs }: Times, trialId: TrialId, digits = 0): Cell & { value: NextValue } {
  const times = nextMs.filter((ms) => ms !== null);
  if (times.length === 0) return { value: 'never', says: 'never', tone: 'waits' };
  if (waitedForHer(nextMs, trialId)) return { value: 'on-return', says: 'when she’s back', tone: 'waits' };
  const isAlways = times.length === nextMs.length;
  const says = rangeOf(times, digits) + (isAlways ? '' : ', or never');
  if (!isAtOnce(times)) return { value: 'later', says };
  return { value: isAlways ? 'at-once' : 'sometimes', says };
}

/** @returns when Ana learns that the lock is gone: after she wakes up, or after the partition began. */
export function toldCell({ nextMs, toldMs }: Times, trialId: TrialId, digits = 0): Cell {
  const times = toldMs.filter((ms) => ms !== null);
  if (times.length === 0) return { says: waitedForHer(nextMs, trialId) ? 'still hers' : 'never' };
  const sinceWaking = times.map((ms) => ms - awayMs);
  if (trialId === 'frozen') return { says: rangeOf(sinceWaking, digits) };
  return { says: times.every((ms) => ms >= awayMs) ? 'when she’s back' : rangeOf(times, digits) };
}

/** @returns the cell with what its time hides: that the news comes only after her write, or that a warning came first. */
export function withHow(cell: Cell, trials: readonly Pick<ServiceTrial, 'how' | 'warnedMs'>[]): Cell {
  if (trials.every(({ how }) => how === 'release'))
    return { says: 'only at release', more: `after her write (${cell.says})`, tone: 'harm' };
  const warnings = trials.map(({ warnedMs }) => warnedMs ?? Infinity);
  return warnings.every((ms) => ms < awayMs) ? { ...cell, more: `warned after ${rangeOf(warnings, 0)}` } : cell;
}

/** @returns the cell with whether a kept lock gets a whole new term. No run shows that while its holder renews it. */
export function withTermAfter(fate: Cell, trialId: TrialId, after: LockRules['after']): Cell {
  const fates: Partial<Record<FaultKind, string>> = after;
  const startsAgain = fate.value === 'kept' && fates[faultKindOf(trialId)] === 'startsAgain';
  return startsAgain ? { ...fate, more: 'timeout restarts' } : fate;
}

/**
 * @param calm the runs in which she works on and nothing breaks: a lock that watches a clock ends there, too.
 * @returns whether a healthy holder keeps the lock.
 */
export function fateCell({ nextMs }: Times, calm: Times): Cell {
  const dueMs = Math.min(...calm.nextMs.map((ms) => ms ?? Infinity)) - 1000;
  const lost = nextMs.filter((ms) => ms !== null && ms < dueMs).length;
  if (lost === 0) return { value: 'kept', says: 'kept' };
  if (lost === nextMs.length) return { value: 'lost', says: 'lost', tone: 'harm' };
  return { value: 'maybe-lost', says: 'may be lost', tone: 'harm' };
}

function waitedForHer(nextMs: Times['nextMs'], trialId: TrialId): boolean {
  return (trialId === 'frozen' || trialId === 'cut-off') && nextMs.every((ms) => ms === null || ms >= awayMs);
}

const isAtOnce = (times: readonly number[]): boolean => Math.max(...times) < 500;

function rangeOf(times: readonly number[], digits: number): string {
  if (isAtOnce(times)) return 'at once';
  const [least, most] = [Math.min(...times), Math.max(...times)].map((ms) => (ms / 1000).toFixed(digits));
  return least === most ? `${least} s` : `${least}–${most} s`;
}
