import { validOptions } from '../client/arguments.ts';
import { namesOf } from '../client/option-names.ts';
import { writeErr } from '../wire/terminal.ts';
import type { RequestList } from './request-log.ts';
import type { CallsResult } from './result.ts';
import type { ServiceHost } from './service-host.ts';
import type { TestService, TestServiceOptions } from './service/test-service.ts';
import { checkService, demand, type WithFunctions } from './virtual/options.ts';

/* oxlint-disable typescript/unified-signatures -- see the second overload. */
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
export function startService<Service extends TestService & RequestList = TestService & RequestList>(
  text: string,
  options?: WithFunctions<TestServiceOptions>,
): Promise<Service>;
/** No call selects this overload. It lets a stub return a plain `TestService`, as `TestEnsemble.fault` explains. */
export function startService<Service extends TestService & RequestList = TestService & RequestList>(
  text: string,
  options?: WithFunctions<TestServiceOptions>,
): Promise<Service>;
export function startService(
  text: string,
  options: WithFunctions<TestServiceOptions> = {},
): Promise<TestService & RequestList> {
  return openService(text, options);
}

/** `startService`, for a test's fixture. */
export async function openService(
  text: string,
  options: WithFunctions<TestServiceOptions>,
  host?: ServiceHost,
): Promise<TestService & RequestList> {
  validOptions(options, namesOf<typeof options>({ seed: true, answer: true, chunks: true, lostAs: true, port: true }));
  checkService(text, options);
  const { port = 0 } = options;
  demand(Number.isInteger(port) && port >= 0 && port <= 65_535, 'port must be a whole number from 0 to 65535', port);
  // Loaded on demand: `startEnsemble` doesn't need the language.
  return (await import('./service/http-service.ts')).httpService(text, options, host);
}

/** A text that expects nothing is only a backdrop for a test's own assertions, so a bad verdict is just a warning. */
export async function failsOrWarns(text: string, { holds, why }: CallsResult, hasOtherCheck = false): Promise<boolean> {
  const { parseText } = await import('../../authoring/language/parse/parse-text.ts');
  if (parseText(text).script.expects.length > 0) return !holds;
  if (!hasOtherCheck) writeErr(`zootrope: the text has no “expect” line, so its verdict fails nothing. ${why}\n`);
  return false;
}

/** @returns a warning if a verdict holds although its caller never reacted to a missing reply. */
export async function waitingCallerIn({ why }: CallsResult): Promise<string | undefined> {
  const { callerStillWaits } = await import('./service/blind-spots.ts');
  return why.includes(callerStillWaits) ? callerStillWaits : undefined;
}

/** Whether the service got no request, and its text needs none, as with `expect at most 1 charge`. */
export async function isRightlyUnused(text: string, { why }: CallsResult): Promise<boolean> {
  const { noRequests } = await import('./service/blind-spots.ts');
  if (!why.endsWith(noRequests)) return false;
  const { parseText } = await import('../../authoring/language/parse/parse-text.ts');
  return parseText(text).script.expects.every(({ claim }) =>
    'least' in claim ? claim.least === 0 : claim.how === 'never',
  );
}
