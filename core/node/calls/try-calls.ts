import { syncBuiltinESMExports } from 'node:module';
import { withRefusals } from '../wire/refusals.ts';
import type { CallsResult } from './result.ts';
import { checkArguments, type CreateCaller, type TryCallsOptions } from './virtual/options.ts';
import { realTimeoutPatches, savedClockPatches, savedSleepPatch } from './virtual/saved-clocks.ts';
import { scopeOf } from './virtual/scope.ts';

// These stay, so that a copy saved by a module that loads later shows the virtual time during a run.
for (const patch of [...savedClockPatches(), savedSleepPatch]) patch();
for (const patch of realTimeoutPatches) patch();
syncBuiltinESMExports();

const otherRuntimes: readonly string[] = ['Bun', 'Deno'];

/** Runs patch the same globals, so they take turns. */
let queue: Promise<unknown> = Promise.resolve();

/**
 * Runs your HTTP client against a simulated service in virtual time, and judges it. A run ends after ten virtual minutes,
 * or after 1,000 requests for one call.
 *
 * Rejects if the scenario or an option is invalid, if timers are faked, inside another `tryCalls`, and on Bun or Deno.
 *
 * @param scenario Says who calls what, what goes wrong, and what you expect.
 * @param setUp Is called with the service's `{ url }` once for each run. It creates your clients, and returns or resolves
 * to a function that makes one call. That function gets `{ caller }`, the caller's name.
 * @example
 * ```js
 * import { tryCalls } from 'zootrope/testing';
 *
 * const result = await tryCalls('web calls api. kill api for 10 s', ({ url }) => {
 *   return () => fetch(url);
 * });
 * console.log(result.status); // broken
 * ```
 * @see docs/test/http.md
 */
export function tryCalls(scenario: string, setUp: CreateCaller, options: TryCallsOptions = {}): Promise<CallsResult> {
  return withRefusals(() => judgeInTurn(scenario, setUp, options));
}

function judgeInTurn(text: string, create: CreateCaller, options: TryCallsOptions): Promise<CallsResult> {
  checkArguments(text, create, options);
  const runtime = otherRuntimes.find((name) => name.toLowerCase() in process.versions);
  if (runtime !== undefined)
    throw new Error(
      `tryCalls needs Node, whose async hooks tell your code from the rest; on ${runtime}, use startService`,
    );
  const outer = scopeOf()?.sandbox;
  if (outer) {
    const reason = 'tryCalls cannot run inside another tryCalls; call them one after the other';
    outer.fail(reason);
    throw new Error(reason);
  }
  const result = queue.then(async () => {
    if (areTimersFaked())
      throw new Error(
        'tryCalls has its own clock, so turn fake timers off first, as with vi.useRealTimers() or mock.timers.reset()',
      );
    // Loaded on demand: `startEnsemble` needs neither the language nor fake timers.
    return (await import('./virtual/judge-code.ts')).judgeCode(text, create, options);
  });
  queue = result.catch(() => {});
  return result;
}

/** Vitest, Jest and Sinon mark their fakes with `clock`; those of node:test are bound methods of its own. */
function areTimersFaked(): boolean {
  return [setTimeout, setInterval, setImmediate, Date].some(
    (api) => 'clock' in api || 'isMock' in api || api.name.startsWith('bound #'),
  );
}
