/** Validates what an author passes. Every error says what would be right. */

import { suggestOrList } from '../../text/did-you-mean.ts';
import { dayMs } from '../../text/duration.ts';
import { formatValue } from './labels.ts';
import { idOf } from './pack.ts';
import { running, type AuthorFunction } from './process.ts';

const unitsMs: Record<string, number> = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: dayMs };
/** Far more would overflow the simulator's microseconds. */
const maxDays = 3650;

const quoted = (value: unknown): string =>
  typeof value === 'string' ? `'${value.slice(0, 40)}'` : formatValue(value).slice(0, 40);

/** @returns milliseconds. */
export function parseTime(time: unknown): number {
  const [, amount, unit = ''] = (typeof time === 'string' && /^(\d*\.?\d+) ?([a-z]+)$/.exec(time)) || [];
  const ms = typeof time === 'number' ? time : Number(amount) * unitsMs[unit]!;
  if (!(ms >= 0))
    throw new TypeError(
      `${quoted(time)} is not a time. Write '200ms', '3s', '10min', '24h' or a number of milliseconds from 0 up`,
    );
  if (ms > maxDays * dayMs) throw new TypeError(`${quoted(time)} is too long here. The limit is '${maxDays}d'`);
  return Math.round(ms * 1000) / 1000;
}

/** For a wait or a limit. As with `setTimeout`, one that has already run out is 0. */
export function parseDelay(time: unknown): number {
  const hasRunOut = typeof time === 'string' ? /^-\d*\.?\d+ ?m?s$/.test(time) : typeof time === 'number' && time < 0;
  return hasRunOut ? 0 : parseTime(time);
}

/** @returns undefined for no time, and for `Infinity`. */
export const optionalTime = (time: unknown, parse = parseTime): number | undefined =>
  time === undefined || time === Infinity ? undefined : parse(time);

/** Also accepts a time of day, of which the first becomes time 0. */
export function parseInstant(time: unknown): number {
  const [, hours, minutes, seconds = 0] = /^(\d\d?):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?$/.exec(String(time)) ?? [];
  if (hours === undefined) return parseTime(time);
  const ms = Math.round(((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000);
  const firstMs = (running().plan.clockMs ??= ms);
  if (ms < firstMs)
    throw new TypeError(
      "Write the earliest time of day first, since the run starts then. After midnight, write '24:05'",
    );
  return ms - firstMs;
}

export function validOptions<Name extends string>(
  of: string,
  options: unknown,
  known: readonly Name[],
): Partial<Record<Name, unknown>> {
  if (options === undefined) return {};
  if (typeof options !== 'object' || options === null || idOf(options))
    throw new TypeError(`${of} takes options instead of ${quoted(options)}: { ${known.join(', ')} }`);
  const unknown = Object.keys(options).find((name) => !known.includes(name as Name));
  if (unknown !== undefined)
    throw new TypeError(`${of} has no option "${unknown}"; ${suggestOrList(unknown, known, 'it has')}`);
  return options;
}

export function validCallback(value: unknown, usage: string): AuthorFunction {
  if (typeof value !== 'function') throw new TypeError(`This needs a function. Write ${usage}`);
  return value as AuthorFunction;
}

export function validCount(value: unknown, name: string): number {
  if (!Number.isInteger(value) || (value as number) < 1)
    throw new TypeError(`${name} must be a whole number from 1 up, not ${quoted(value)}`);
  return value as number;
}

export function validNumber(value: unknown, name: string, most: number): number {
  if (typeof value !== 'number' || !(value > 0 && value <= most))
    throw new TypeError(`${name} must be a number above 0 and at most ${most}, not ${quoted(value)}`);
  return value;
}

/** @param who a participant, or its name. @returns its id. */
export function validParticipant(who: unknown, usage: string): string {
  const { columns } = running().plan;
  const named = columns.filter(({ name }) => name === who);
  const id =
    idOf(who) ?? columns.find(({ title }) => title === who)?.id ?? (named.length === 1 ? named[0]!.id : undefined);
  if (id === undefined) throw new TypeError(`${quoted(who)} is not a participant. Write ${usage}`);
  return id;
}

/** Has a name such as `claim.never` say which ones exist. */
export function withMembers<T extends object>(name: string, target: T, members: Record<string, unknown>): T {
  return new Proxy(Object.assign(target, members), {
    get(_, key): unknown {
      if (typeof key === 'symbol' || key in target || key === 'then') return Reflect.get(target, key);
      throw new TypeError(`There is no ${name}.${key}; ${suggestOrList(key, Object.keys(members), `${name} has`)}`);
    },
  });
}
