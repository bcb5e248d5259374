import * as v from 'valibot';
import { checkOptions, numberThat, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import { withRefusals } from '../wire/refusals.ts';
import type { OpenService, ServiceHost } from './service-host.ts';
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
 * Serves the service of a text over HTTP, in real time from the first request.
 *
 *     await using bank = await startService('shop pays the bank. expect 1 charge');
 *     await bank.fault('drop the next message from the bank to shop');
 *     await pay(bank.url);
 *     (await bank.verdict()).assert();
 *
 * Rejects if the text or an option is invalid, or the port is taken.
 */
export async function startService(text: string, options: TestServiceOptions = {}): Promise<TestService> {
  const { service } = await withRefusals(() => {
    checkText(text, 'startService');
    return openService(text, checkOptions(optionsSchema, options, 'startService: options'));
  });
  return { ...service, fault: (faults) => withRefusals(() => service.fault(faults)) };
}

/** @internal `startService`, for a test's fixture or the command line, which check the options themselves. */
export async function openService(text: string, options: TestServiceOptions, host?: ServiceHost): Promise<OpenService> {
  // Loaded on demand: `startEnsemble` doesn't need the language.
  return (await import('./service/http-service.ts')).httpService(text, options, host);
}
