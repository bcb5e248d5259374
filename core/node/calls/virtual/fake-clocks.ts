/** Makes every way of reading the time show the sandbox's clock. */
import os from 'node:os';
import { divert, type CodeSandbox, type Diverted } from './sandbox.ts';
import { redefine, scopeOf, within, type GlobalPatch } from './scope.ts';
import { unsupported } from './supported-options.ts';

/** Replaces what a getter gives the code under test. */
function divertGetter(
  owner: object,
  name: string,
  fake: (sandbox: CodeSandbox, real: unknown) => unknown,
): GlobalPatch {
  const descriptor = Object.getOwnPropertyDescriptor(owner, name);
  function get(this: unknown): unknown {
    const real: unknown = descriptor!.get!.call(this);
    const sandbox = scopeOf()?.sandbox as CodeSandbox | undefined;
    return sandbox ? fake(sandbox, real) : real;
  }
  return () => (descriptor?.get ? redefine(owner, name, { get }) : () => {});
}

/** The dates that the stand-in for `Date` has made. */
const virtualDates = new WeakSet<object>();

/** Called without `new`, it gives the current time as a string. */
function fakeDate({ sandbox, self, real }: Diverted, ...args: unknown[]): unknown {
  if (typeof self !== 'function') return new Date().toString();
  const date = real(args.length > 0 ? args : [sandbox.clock.now]) as Date;
  virtualDates.add(date);
  return date;
}

/**
 * `new` on a saved constructor can't be intercepted, but its date shows a real time that lies within the run.
 * Limitation: this notices only a date that is read as a number.
 */
function readDate({ sandbox, self, real }: Diverted): number {
  const dateMs = real() as number;
  if (!virtualDates.has(self as Date) && dateMs >= sandbox.realStartMs && dateMs <= within(undefined, Date.now))
    sandbox.fail(
      'your code reads the real time, through a Date constructor saved before the run; look Date up when you call it',
    );
  return dateMs;
}

function mark({ real }: Diverted, name: string, options?: object): unknown {
  return real([name, { startTime: performance.now(), ...options }]);
}

/** A measure without an end lasts until now. */
function measure({ real }: Diverted, name: string, start?: string | object, end?: string): unknown {
  const options = typeof start === 'object' ? start : { start };
  return end !== undefined || 'duration' in options ? real() : real([name, { end: performance.now(), ...options }]);
}

/** For clocks that only Node can set. */
function refuse(sandbox: CodeSandbox, name: string, real: unknown): unknown {
  sandbox.fail(unsupported(`the clock of ${name}`));
  return real;
}

function temporalPatches(): GlobalPatch[] {
  const { Now } = Object(Reflect.get(globalThis, 'Temporal')) as { Now?: object };
  const readers = Object.getOwnPropertyNames(Now ?? {}).filter((name) => name !== 'timeZoneId');
  return readers.map((name) => divert(Now!, name, ({ sandbox, real }) => refuse(sandbox, 'Temporal.Now', real())));
}

const formats = Intl.DateTimeFormat.prototype;

export const clockPatches = (): GlobalPatch[] => [
  divert(globalThis, 'Date', fakeDate),
  () => redefine(Date.prototype, 'constructor', { value: Date, writable: true }),
  divert(Date.prototype, 'getTime', readDate),
  divert(Date.prototype, 'valueOf', readDate),
  divert(formats, 'formatToParts', ({ real }, date: Date | undefined) => real([date ?? Date.now()])),
  divertGetter(
    formats,
    'format',
    (_, format) => (date?: Date) => (format as typeof formats.format)(date ?? Date.now()),
  ),
  divertGetter(
    Object.getPrototypeOf(performance) as object,
    'timeOrigin',
    ({ origin }) => origin.dateMs - origin.uptimeMs,
  ),
  divert(performance, 'mark', mark),
  divert(performance, 'measure', measure),
  divert(os, 'uptime', () => Number(process.hrtime.bigint()) / 1e9),
  divertGetter(Event.prototype, 'timeStamp', (sandbox, real) => refuse(sandbox, 'Event.timeStamp', real)),
  divert(globalThis, 'File', ({ real }, parts: unknown, name: string, options?: object) =>
    real([parts, name, { lastModified: Date.now(), ...options }]),
  ),
  ...temporalPatches(),
];
