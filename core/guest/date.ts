/** `Date` on the run's clock, and in UTC: QuickJS would use the time zone of the computer that it runs on. */

import { current, readClock } from './turn.ts';

/** When a simulated run begins. */
export const simulatedEpochMs = Date.UTC(2026, 2, 1);

const NativeDate = Date;
const nativeParse = Date.parse;

function now(): number {
  const { startedAtMs = simulatedEpochMs, clockAheadMs = 0 } = current.setup;
  return Math.floor(startedAtMs + clockAheadMs + (current.skewMs ?? 0) + readClock());
}

function parse(text: string): number {
  const isAbsolute = /^[\d-]+$|Z$|GMT|UTC|:.*[+-]\d/.test(text);
  return nativeParse(isAbsolute ? text : `${text}${/\dT\d/.test(text) ? 'Z' : ' UTC'}`);
}

function timeOf(given: unknown[]): unknown {
  if (given.length === 0) return now();
  if (given.length > 1) return NativeDate.UTC(...(given as [number]));
  return typeof given[0] === 'string' ? parse(given[0]) : given[0];
}

const isoPart = (from: number, to: number) =>
  function (this: Date): string {
    return this.toISOString().slice(from, to);
  };

/** Patches the native class. @returns the constructor that replaces it. */
export function patchDate(): DateConstructor {
  const constructor = new Proxy(Object.assign(NativeDate, { now, parse }), {
    construct: (target, given: unknown[], subclass) => Reflect.construct(target, [timeOf(given)], subclass) as Date,
    apply: () => new NativeDate(now()).toString(),
  });
  const methods = NativeDate.prototype as unknown as Record<string, unknown>;
  for (const name of Object.getOwnPropertyNames(methods)) methods[name.replace('UTC', '')] = methods[name];
  const [day, time] = [isoPart(0, 10), isoPart(11, 19)];
  Object.assign(methods, {
    constructor,
    getTimezoneOffset: () => 0,
    getYear: undefined,
    setYear: undefined,
    toDateString: day,
    toLocaleDateString: day,
    toTimeString: time,
    toLocaleTimeString: time,
    toLocaleString: methods['toUTCString'],
  });
  return constructor;
}
