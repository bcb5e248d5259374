/** The data of the picture of a recording's load, and how to read it at an instant. A period that hasn't ended lasts until Infinity. */
import type { GateWords } from '../../analysis/check/gate-story.ts';
import type { Gate } from '../../analysis/facts/gate/account.ts';
import type { Interval } from '../../analysis/facts/steps.ts';
import { groupBy } from '../../collections/group-by.ts';
import { formatCount } from '../../text/count.ts';
import { formatLongDuration } from '../../text/duration.ts';
import { formatFirst, formatList } from '../../text/sentence.ts';
import type { CallFailure } from './call-failure.ts';

export interface LoadBar extends Interval {
  who: string;
  /** From 0, upwards. */
  row: number;
  isFrozen?: boolean;
}

export interface LoadGap extends Interval {
  label: string;
  /** Undefined if it concerns every process. */
  who: string | undefined;
}

export interface GateLoad {
  gate: Gate;
  words: GateWords;
  /** Undefined for a lock that readers share. */
  limit: number | undefined;
  /** Whether the holders are those that the server saw, and not only those that believe so. */
  isObserved: boolean;
  holders: LoadBar[];
  /** The false beliefs. One that exceeds the limit is in a row above it. */
  mistaken: (LoadBar & { isOverLimit: boolean; isExpired: boolean })[];
  /** When too many claimed a permit, and nothing shows who was wrong. */
  excesses: Interval[];
  waiters: LoadBar[];
  gaps: LoadGap[];
}

export interface CallLoad {
  /** The tries that have been sent. */
  flights: LoadBar[];
  /** Of every try, in order. */
  endings: { atMs: number; failure: CallFailure | undefined }[];
  openBreakers: LoadBar[];
  gaps: LoadGap[];
}

export interface LoadStory {
  /** What goes under the headline. */
  text: string;
  /** When the thing that the headline names happened. */
  period?: Interval;
}

export interface Load {
  /** The stretches that fit on one axis, in order. */
  parts: Interval[];
  isTrimmed: boolean;
  story: LoadStory;
  gate: GateLoad | undefined;
  calls: CallLoad | undefined;
  /** The indexes of the steps in which a call fails, a breaker changes, or something befalls a process. */
  troubles: number[];
}

/** A number, and the words that go with it. */
export interface LoadReading {
  value: string;
  detail: string;
}

export function during<Period extends Interval>(periods: readonly Period[], atMs: number): Period[] {
  return periods.filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
}

/** @returns the number of periods from each instant at which it changes, in order. */
export function countsOf(periods: readonly Interval[]): { atMs: number; count: number }[] {
  const changes = periods.flatMap(({ fromMs, toMs }) => [
    { atMs: fromMs, by: 1 },
    { atMs: toMs, by: -1 },
  ]);
  let count = 0;
  return [...groupBy(changes, ({ atMs }) => atMs)]
    .sort(([a], [b]) => a - b)
    .map(([atMs, own]) => ({ atMs, count: (count += own.reduce((sum, { by }) => sum + by, 0)) }));
}

const mostNames = 3;

export function namesOf(bars: readonly LoadBar[]): string {
  const names = [...new Set(bars.map(({ who, isFrozen }) => (isFrozen ? `${who} (frozen)` : who)))];
  names.sort();
  return names.length > mostNames ? formatFirst(names, mostNames) : formatList(names);
}

/** A gap in one process's records leaves the others' known. */
function reading(count: string, details: readonly string[], gaps: readonly LoadGap[]): LoadReading {
  const whole = gaps.find(({ who }) => who === undefined);
  if (whole) return { value: 'unknown', detail: whole.label };
  const unknown = gaps.map(({ who }) => `${who} unknown`);
  return { value: count, detail: [...details, ...new Set(unknown)].filter(Boolean).join('; ') };
}

export function permitsAt({ holders, waiters, limit, gaps }: GateLoad, atMs: number): LoadReading {
  const [holding, { length: waiting }] = [during(holders, atMs), during(waiters, atMs)];
  const count = formatCount(holding.length) + (limit === undefined ? '' : ` of ${formatCount(limit)}`);
  return reading(
    count,
    [namesOf(holding), waiting > 0 ? `${formatCount(waiting)}\u00A0waiting` : ''],
    during(gaps, atMs),
  );
}

export function flightsAt({ flights, gaps }: CallLoad, atMs: number): LoadReading {
  const flying = during(flights, atMs);
  return reading(formatCount(flying.length), [namesOf(flying)], during(gaps, atMs));
}

export interface FailureRow {
  reason: string;
  /** `Retry-After 2 s`, or empty. */
  detail: string;
  timesMs: number[];
}

/** @returns a row for each reason, in the order of their first failures, so that a new reason moves no other row. */
export function failureRows(endings: CallLoad['endings']): FailureRow[] {
  const failed = endings.flatMap(({ atMs, failure }) => (failure ? { atMs, ...failure } : []));
  return [...groupBy(failed, ({ reason }) => reason)].map(([reason, own]) => {
    const waits = own.flatMap(({ retryAfterMs }) => retryAfterMs ?? []).sort((a, b) => a - b);
    const range = [...new Set([...waits.slice(0, 1), ...waits.slice(-1)].map(formatLongDuration))].join(' to ');
    const share = waits.length < own.length ? ` on ${formatCount(waits.length)}` : '';
    return { reason, detail: range && `Retry-After ${range}${share}`, timesMs: own.map(({ atMs }) => atMs) };
  });
}
