import { AsyncResource } from 'node:async_hooks';
import * as v from 'valibot';
import { checkOptions, numberThat, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import { withRefusals } from '../wire/refusals.ts';
import type { OpenService, ServiceUse } from './service-host.ts';
import type { TestService, TestServiceOptions } from './service/test-service.ts';
import { checkText, serviceEntries } from './virtual/options.ts';

/** @internal */
export const serviceOptionEntries = {
  ...serviceEntries,
  port: v.optional(
    numberThat((port) => Number.isInteger(port) && port >= 0 && port <= 65_535, 'a whole number from 0 to 65535'),
  ),
} satisfies EntriesOf<TestServiceOptions>;

const optionsSchema = strictOptions(serviceOptionEntries);

/**
 * Serves a simulated HTTP service on 127.0.0.1. Its clock is real, and starts with the first request. A run lasts at most
 * ten minutes.
 *
 * The service accepts any `Origin` and `Host`, and refuses a body over 16 MB. It counts every request except a browser's
 * preflight and favicon requests.
 *
 * Rejects if the scenario or an option is invalid, or the port is taken.
 *
 * @see docs/test/http-server.md
 */
export async function startService(scenario: string, options: TestServiceOptions = {}): Promise<TestService> {
  const { service } = await withRefusals(() => {
    checkText(scenario, 'startService');
    return openService(scenario, checkOptions(optionsSchema, options, 'startService: options'));
  });
  return { ...service, fault: (faults) => withRefusals(() => service.fault(faults)) };
}

/** @internal `startService`, for a test's fixture or the command line, which check the options themselves. */
export async function openService(
  text: string,
  options: TestServiceOptions,
  use: ServiceUse = {},
): Promise<OpenService> {
  // After a kill, requests arrive in the asynchronous context of whoever has reopened the port.
  const bound = Object.entries(options).map(([name, value]: [string, unknown]) => [
    name,
    typeof value === 'function' ? AsyncResource.bind(value as () => unknown) : value,
  ]);
  // Loaded on demand: `startEnsemble` doesn't need the language.
  return (await import('./service/http-service.ts')).httpService(
    text,
    Object.fromEntries(bound) as TestServiceOptions,
    use,
  );
}
