/** Warns of options that are valid, but have no effect where they are given. Obeying them would change released programs. */

import { timeoutsCorrected } from '../../machines/calls/call-timeout.ts';
import type { BreakerRules } from '../../machines/breaker/rules.ts';
import type { RetryBudget } from '../../machines/retry/budget.ts';
import { corrected } from '../../machines/retry/policy.ts';
import { likelyTypos } from '../client/likely-typos.ts';
import { namesOf } from '../client/option-names.ts';
import { repeatsAnyCall, type StackedPolicy } from './host.ts';
import { breakerChanges, sharedNames, type wrapperShapes } from './option-shapes.ts';
import { tolerate, warnOnce } from './valid-shape.ts';
import type { CallOptions } from './work.ts';

export type WrapperName = keyof typeof wrapperShapes;
type Given = Record<string, unknown>;

/** By option: why it would be ignored, or false if it wouldn't. */
type Reasons = Record<string, string | false>;

/** What a wrapper is put around. */
interface WrappedWork {
  isHttp: boolean;
  /** The classifier of the whole stack. */
  meaningOf: unknown;
  /** Whether that is the user's, whose classes may have any name. */
  hasOwnClasses: boolean;
}

const onlyIfIdempotent = "set whenUnsure: 'ifIdempotent' on a retry, or hedges: 'idempotent' on a hedge";
const callOptionNames = namesOf<CallOptions>({ signal: true, leftMs: true, idempotent: true, key: true });

const reasonsByWrapper: Record<WrapperName, (given: Given, work: WrappedWork) => Reasons> = {
  retry: (given) => ({
    ...sameReason(['capMs', 'floorMs', 'windowCapMs', 'incrementMs', 'delaysMs'], 'it belongs inside backoff'),
    // A number may be meant for a breaker that shares the object.
    jitter: (given['jitter'] === true || Number.isNaN(Number(given['jitter']))) && 'it belongs inside backoff',
    tryTimeoutMs: outlasts(given, 'tryTimeoutMs', 'deadlineMs', corrected.deadlineMs!),
  }),
  timeout: (given, { isHttp }) => ({
    readTimeoutMs: outlasts(given, 'readTimeoutMs', 'totalMs', timeoutsCorrected.totalMs!),
    connectTimeoutMs: isHttp
      ? "http(…) can't tell when it has connected, so use totalMs"
      : outlasts(given, 'connectTimeoutMs', 'totalMs', timeoutsCorrected.totalMs!),
  }),
  circuitBreaker: ({ rules }) => ({
    fallback: "catch the error 'rejected' instead",
    'rules.slowMs': !!rules && ignoresSlowMs(rules as BreakerRules) && "these rules don't count slow calls",
  }),
  bulkhead: queueReasons,
  adaptiveLimit: queueReasons,
  rateLimit: ({ per }) => ({ per: per === 'caller' && "a wrapper can't tell callers apart, so create one for each" }),
  retryBudget: ({ budget, counts }) => ({
    counts:
      counts !== 'anything' &&
      !(budget as RetryBudget | undefined)?.perFailure &&
      "this budget doesn't charge for failures, as grpcThrottling() does",
  }),
  hedge: () => ({}),
};

export function warnOfIgnoredOptions(wrapper: WrapperName, options: unknown, work: WrappedWork): void {
  const given = Object(options) as Given;
  const perCall = 'it belongs to a call, so pass it to .with({ … })';
  const isAppConfig = Object.keys(given).some((name) => ![...sharedNames, ...callOptionNames].includes(name));
  warnOf(`${wrapper}: options`, given, {
    ...sameReason(['signal', 'leftMs', 'idempotencyKey'], perCall),
    ...sameReason(['onRetry', 'onFailedAttempt'], 'use onRecord to follow the attempts'),
    key: !isAppConfig && perCall,
    idempotent: given['idempotent']
      ? "to repeat any call, set whenUnsure: 'always' on a retry, or hedges: 'everything' on a hedge"
      : `for work that must not happen twice, ${onlyIfIdempotent}`,
    meaningOf: given['meaningOf'] !== work.meaningOf && 'give it to the innermost wrapper',
    ...(!work.hasOwnClasses && classReasons(given)),
    ...reasonsByWrapper[wrapper](given, work),
  });
}

/** A preset that imitates a library takes only some of that library's options, and none of `breakerCorrected`'s. */
export function warnOfIgnoredPresetOptions(options: unknown, names: string[]): void {
  const given = Object(options) as Given;
  const unused = Object.keys(given).filter((name) => !names.includes(name) && name !== 'name');
  const isMisplaced = (name: string) =>
    name in breakerChanges || ['timeout', 'capacity', 'errorFilter', 'counts', 'meaningOf', 'onRecord'].includes(name);
  // Any other field shows that the object configures more than this preset.
  if (unused.every(isMisplaced))
    warnOf("a preset's options", given, sameReason(unused, `it takes ${names.join(', ')}`));
}

/** Checks the argument of `with`, which goes to `top` and the policies below it. */
export function warnOfIgnoredCallOptions(options: CallOptions | undefined, top: StackedPolicy, isHttp: boolean): void {
  const given = Object(options) as Given;
  const { idempotent, key } = given;
  const policies = policiesFrom(top);
  const others = Object.keys(given).filter((name) => !callOptionNames.includes(name));
  for (const { name, meant } of others.length > 0 ? likelyTypos(given, callOptionNames, sharedNames) : [])
    warnOnce(`with: options.${name} is ignored; did you mean ${meant}?`);
  if (idempotent && idempotent !== true) tolerate(idempotent, 'with: options.idempotent', 'true or false');
  const whyRepeated = policies.some(repeatsAnyCall)
    ? onlyIfIdempotent
    : key !== undefined && !isHttp && 'a call with a key is repeated';
  warnOf('with: options', given, {
    ...sameReason(
      others.filter((name) => name !== 'name' && sharedNames.includes(name)),
      'pass it when you create the wrapper',
    ),
    idempotencyKey: key === undefined && 'did you mean key?',
    idempotent: idempotent === false && whyRepeated,
    leftMs: !policies.some(readsDeadline) && 'no wrapper here keeps a deadline, so add timeout(…)',
  });
}

function warnOf(what: string, given: Given, reasons: Reasons): void {
  for (const [path, reason] of Object.entries(reasons)) {
    const value = reason ? given[path.split(/[.[]/, 1)[0]!] : undefined;
    if (value !== undefined && value !== null) warnOnce(`${what}.${path} is ignored; ${reason}`, `${path} ${reason}`);
  }
}

function sameReason(names: string[], reason: string): Reasons {
  return Object.fromEntries(names.map((name) => [name, reason]));
}

/** Finds statuses, codes and exceptions' names in the lists of error classes. An error may bring its own class, such as `NoNode`. */
function classReasons(given: Given): Reasons {
  const isNoClass = (item: unknown) =>
    typeof item === 'string' && /^(\d\w\w|E[A-Z_]+|\w+Exception|(Type|Timeout|Abort)Error)$/.test(item);
  const wrong = ['retryOn', 'ignored', 'nonFatal', 'counts'].flatMap((name) =>
    [given[name]].flat().flatMap((item, at) => (isNoClass(item) ? `${name}[${at}]` : [])),
  );
  return sameReason(wrong, "name a class such as 'reset' or 'unavailable', or define your own with meaningOf");
}

/** Whether a limit on part of a call is longer than the default limit on all of it. */
function outlasts(given: Given, part: string, whole: string, defaultMs: number): string | false {
  const partMs = Number(given[part]);
  const isCutShort = given[whole] === undefined && partMs > defaultMs && partMs < Infinity;
  return isCutShort && `${whole} is ${defaultMs} by default, so raise that too`;
}

/** Beside a `quota`, `maxWaitMs` is for a rate limit that shares the object. */
function queueReasons({ maxWaitMs, queueLength, quota }: Given): Reasons {
  return { maxWaitMs: !!maxWaitMs && !queueLength && !quota && 'no call waits unless you set queueLength' };
}

function ignoresSlowMs({ slowMs = Infinity, trips, halfOpen }: BreakerRules): boolean {
  return slowMs < Infinity && ![...trips, ...halfOpen.reopens].some(({ of }) => of === 'slow');
}

function policiesFrom(policy: StackedPolicy | undefined): StackedPolicy[] {
  return policy ? [policy, ...policiesFrom(policy.below)] : [];
}

function readsDeadline({ layer: { input } }: StackedPolicy): boolean {
  return ['callersDeadline', 'queueLength', 'sheds', 'quota'].some((name) => !!Reflect.get(input, name));
}
