/** The globals that Node has and QuickJS lacks, on the clock and the seed of the run. */

import { streams } from '../simulator/sim/server/streams.ts';
import { GuestAbortController, GuestAbortSignal } from './abort.ts';
import { guestConsole } from './console.ts';
import { patchDate } from './date.ts';
import { encodingGlobals } from './encoding.ts';
import { errorClasses } from './error-classes.ts';
import { watchPromises } from './errors.ts';
import { timerGlobals, timerMethods } from './timers.ts';
import { current, emit, readClock } from './turn.ts';

function random(): number {
  if (!current.random) {
    emit({ type: 'usedRandom' });
    current.random = streams(current.setup.seed)(`program ${current.setup.name} ${current.bornMs}`);
  }
  return current.random();
}

function randomUUID(): string {
  return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => Math.floor(random() * 16).toString(16));
}

function getRandomValues(array: Uint32Array): Uint32Array {
  array.set(array.map(() => random() * 2 ** 32));
  return array;
}

export function installGlobals(): void {
  Math.random = random;
  watchPromises();
  for (const [name, value] of Object.entries(timerMethods)) Object.defineProperty(Number.prototype, name, { value });
  Object.assign(globalThis, {
    ...timerGlobals,
    ...encodingGlobals,
    ...errorClasses,
    AbortController: GuestAbortController,
    AbortSignal: GuestAbortSignal,
    Date: patchDate(),
    console: guestConsole,
    crypto: { getRandomValues, randomUUID },
    performance: { now: readClock },
  });
  // The first two depend on the garbage collector, and `eval` could reach the line markers.
  for (const name of ['WeakRef', 'FinalizationRegistry', 'eval']) Reflect.deleteProperty(globalThis, name);
}
