import { firstWord, form, type Form, type Value, isVerb } from './form.ts';

/** One clause of a declaration: what a participant does, or a property of a resource. */
export type Action =
  /** `leaseMs` is the lock's TTL. */
  | { does: 'take'; path: string; leaseMs?: number }
  /** By default, three times per TTL. */
  | { does: 'renew'; everyMs?: number }
  /** Without a path, the one taken last. */
  | { does: 'letGo'; path?: string }
  | { does: 'work'; ms: number }
  | { does: 'read'; what: string }
  | { does: 'write'; what: string; times?: number; everyMs?: number }
  | { does: 'giveUp'; ms: number }
  | { does: 'stopWhen'; news: 'disconnected' | 'expired' }
  | { does: 'repeat'; times: number }
  | { does: 'stay' }
  | { does: 'goOn' }
  | { does: 'stand' }
  | { does: 'stepDown'; ms: number }
  | { does: 'register'; path: string; again: boolean }
  | { does: 'waitForOld' }
  /** `withinMs`: each calls once, spread over this time. `isRandom`: `everyMs` is the mean of exponential gaps. */
  | { does: 'call'; target: string; everyMs?: number; withinMs?: number; isRandom?: true }
  | { does: 'pay'; target: string }
  | { does: 'try'; times: number }
  /** Between two tries. */
  | { does: 'wait'; ms: number }
  /** The first wait, which doubles up to `capMs`. */
  | { does: 'backOff'; ms: number; capMs?: number }
  | { does: 'jitter' }
  | { does: 'budget'; percent: number; windowMs?: number }
  | { does: 'retryAfter' }
  /** The callers' own limits, for which calls wait: concurrent calls, and a rate. */
  | { does: 'cap'; count: number }
  | { does: 'pace'; count: number; perMs: number }
  /** A service's limits, beyond which it throttles. */
  | { does: 'serve'; count: number }
  | { does: 'queue'; length: number }
  | { does: 'allow'; count: number; perMs: number }
  | { does: 'bucket' }
  | { does: 'useKey' }
  /** How long after a charge the service remembers its idempotency key. */
  | { does: 'keepKeys'; forMs: number }
  | { does: 'permit'; count: number }
  | { does: 'check' }
  /** A service's latency or failure rate, which reverts after `forMs`. */
  | { does: 'last'; ms: number; forMs?: number }
  | { does: 'fail'; calls: number; of: number; forMs?: number }
  | { does: 'failNext'; count: number; status?: number | undefined; retryAfterMs?: number }
  /** The calls by which a half-open breaker decides. */
  | { does: 'probe'; count: number }
  | { does: 'slowCall'; ms: number }
  | { does: 'open'; failures: number; inARow: boolean; forMs: number }
  | { does: 'openAt'; percent: number; least: number; window: { calls: number } | { ms: number }; forMs: number };

/** The lock, resource or service that an action names. */
export function objectOf(action: Action | undefined): string | undefined {
  if (!action) return undefined;
  if ('path' in action) return action.path;
  if ('what' in action) return action.what;
  return 'target' in action ? action.target : undefined;
}

/** The values of a pattern's slots, in order: `[string, number]` for `write {thing} every {time}`. */
type SlotValues<Pattern> = Pattern extends `${string}{${infer Slot}}${infer Rest}`
  ? [Slot extends 'time' | 'count' | 'share' ? number : string, ...SlotValues<Rest>]
  : [];

/** A form whose `build` takes one argument for each slot. */
function action<P extends string>(pattern: P, example: string, build: (...values: SlotValues<P>) => Action) {
  const plain = ({ kind, text, value }: Value) => (kind === 'word' || kind === 'path' ? text : value);
  return form(pattern, example, (values) => build(...(values.map(plain) as SlotValues<P>)));
}

const callsPer =
  (perMs: number, isRandom?: true) =>
  (target: string, count: number): Action => ({
    does: 'call',
    target,
    everyMs: perMs / count,
    ...(isRandom && { isRandom }),
  });
const failShare = (calls: number, forMs?: number): Action => ({ does: 'fail', calls, of: 100, forMs });
const failNext = (count: number, status?: number, retryAfterMs?: number): Action => ({
  does: 'failNext',
  count,
  status,
  ...(retryAfterMs !== undefined && { retryAfterMs }),
});
const serve = (count: number): Action => ({ does: 'serve', count });
const rateOf =
  (does: 'allow' | 'pace', perMs: number) =>
  (count: number): Action => ({ does, count, perMs });

/** Completions are offered in this order. */
export const actionForms: readonly Form<Action>[] = [
  action('take {path}', 'take /lock', (path) => ({
    does: 'take',
    path,
  })),
  action('take {path} with ttl of {time}', 'take /lock with a TTL of 10 s', (path, leaseMs) => ({
    does: 'take',
    path,
    leaseMs,
  })),
  action('let go of {path}', 'let go of /lock', (path) => ({
    does: 'letGo',
    path,
  })),
  action('let go of lock', 'let go of the lock', () => ({ does: 'letGo' })),
  action('let go', 'let go', () => ({ does: 'letGo' })),
  action('renew it', 'renew it', () => ({ does: 'renew' })),
  action('renew it every {time}', 'renew it every 3 s', (everyMs) => ({ does: 'renew', everyMs })),
  action('take lock', 'take the lock', () => ({ does: 'take', path: '/lock' })),
  action('work for {time}', 'work 5 s', (ms) => ({ does: 'work', ms })),
  action('work {time}', 'work 5 s', (ms) => ({
    does: 'work',
    ms,
  })),
  action('read {thing}', 'read the report', (what) => ({ does: 'read', what })),
  action('write {thing}', 'write the report', (what) => ({
    does: 'write',
    what,
  })),
  action('write {thing} {count} time', 'write the report 3 times', (what, times) => ({
    does: 'write',
    what,
    times,
  })),
  action('write {thing} every {time}', 'write the prices every 2 s', (what, everyMs) => ({
    does: 'write',
    what,
    everyMs,
  })),
  action('give up after {time}', 'give up after 5 s', (ms) => ({ does: 'giveUp', ms })),
  action('stop when disconnected', 'stop when disconnected', () => ({ does: 'stopWhen', news: 'disconnected' })),
  action('stop when expired', 'stop when expired', () => ({ does: 'stopWhen', news: 'expired' })),
  action('ignore loss', 'ignore the loss', () => ({ does: 'goOn' })),
  action('repeat {count} time', 'repeat 3 times', (times) => ({ does: 'repeat', times })),
  action('stay connected', 'stay connected', () => ({ does: 'stay' })),
  action('stand for leader', 'stand for leader', () => ({ does: 'stand' })),
  action('step down after {time}', 'step down after 8 s', (ms) => ({ does: 'stepDown', ms })),
  action('register {path}', 'register /services/ana', (path) => ({
    does: 'register',
    path,
    again: false,
  })),
  action('register {path} in each session', 'register /services/ana in each session', (path) => ({
    does: 'register',
    path,
    again: true,
  })),
  action('wait for old entry', 'wait for the old entry', () => ({ does: 'waitForOld' })),
  action('call {word}', 'call payments', (target) => ({ does: 'call', target })),
  action('call {word} every {time}', 'call payments every 100 ms', (target, everyMs) => ({
    does: 'call',
    target,
    everyMs,
  })),
  action('call {word} {count} time second', 'call payments 100 times a second', callsPer(1000)),
  action('call {word} {count} time per second', 'call payments 100 times a second', callsPer(1000)),
  action('call {word} {count} time minute', 'call payments 100 times a minute', callsPer(60_000)),
  action('call {word} {count} time per minute', 'call payments 100 times a minute', callsPer(60_000)),
  action('call {word} {count} time second at random', 'call payments 2 times a second at random', callsPer(1000, true)),
  action(
    'call {word} {count} time minute at random',
    'call payments 100 times a minute at random',
    callsPer(60_000, true),
  ),
  action('call {word} every {time} at random', 'call payments every 500 ms at random', (target, ms) =>
    callsPer(ms, true)(target, 1),
  ),
  action('call {word} at once', 'call payments at once', (target) => ({ does: 'call', target, withinMs: 0 })),
  action('call {word} within {time}', 'call payments within 10 s', (target, withinMs) => ({
    does: 'call',
    target,
    withinMs,
  })),
  action('pay {word}', 'pay the bank', (target) => ({ does: 'pay', target })),
  action('try {count} time', 'try 3 times', (times) => ({
    does: 'try',
    times,
  })),
  action('wait {time} between tries', 'wait 2 s between tries', (ms) => ({
    does: 'wait',
    ms,
  })),
  action('try until answered', 'try until answered', () => ({ does: 'try', times: Infinity })),
  action('back off from {time}', 'back off from 100 ms', (ms) => ({ does: 'backOff', ms })),
  action('back off from {time} to {time}', 'back off from 1 s to 8 s', (ms, capMs) => ({ does: 'backOff', ms, capMs })),
  action('use jitter', 'use jitter', () => ({ does: 'jitter' })),
  action('use retry budget of {share}', 'use a retry budget of 10 %', (percent) => ({ does: 'budget', percent })),
  action('use retry budget of {share} in {time}', 'use a retry budget of 10 % in 60 s', (percent, windowMs) => ({
    does: 'budget',
    percent,
    windowMs,
  })),
  action('use retry-after', 'use Retry-After', () => ({ does: 'retryAfter' })),
  action('keep to {count} call at time', 'keep to 5 calls at a time', (count) => ({ does: 'cap', count })),
  action('keep to {count} call second', 'keep to 5 calls a second', rateOf('pace', 1000)),
  action('keep to {count} call minute', 'keep to 300 calls a minute', rateOf('pace', 60_000)),
  action('use key', 'use a key', () => ({ does: 'useKey' })),
  action('keep key for {time}', 'keeps keys for 60 s', (forMs) => ({ does: 'keepKeys', forMs })),
  action('have {count} permit', 'has 2 permits', (count) => ({ does: 'permit', count })),
  action('check tokens', 'checks tokens', () => ({ does: 'check' })),
  action('take {time}', 'takes 2 s', (ms) => ({ does: 'last', ms })),
  action('take {time} for {time}', 'takes 2 s for 10 s', (ms, forMs) => ({ does: 'last', ms, forMs })),
  action('serve {count} call at time', 'serves 5 calls at a time', serve),
  action('serve {count} call at once', 'serves 5 calls at a time', serve),
  action('queue {count} call', 'queues 20 calls', (length) => ({ does: 'queue', length })),
  action('queue rest', 'queues the rest', () => ({ does: 'queue', length: Infinity })),
  action('allow {count} call second', 'allows 5 calls a second', rateOf('allow', 1000)),
  action('allow {count} call per second', 'allows 5 calls a second', rateOf('allow', 1000)),
  action('allow {count} call minute', 'allows 300 calls a minute', rateOf('allow', 60_000)),
  action('allow {count} call per minute', 'allows 300 calls a minute', rateOf('allow', 60_000)),
  action('use token bucket', 'uses a token bucket', () => ({ does: 'bucket' })),
  action('fail {count} of {count} call', 'fails 1 of 1000 calls', (calls, of) => ({
    does: 'fail',
    calls,
    of,
  })),
  action('fail {share} of calls', 'fails 1 % of calls', failShare),
  action('fail {share} of calls for {time}', 'fails 50 % of calls for 10 s', failShare),
  action('fail next {count} call', 'fails the next 2 calls', failNext),
  action('fail next {count} call with {count}', 'fails the next 2 calls with 500', failNext),
  action('fail next call', 'fails the next call', () => failNext(1)),
  action('fail next call with {count}', 'fails the next call with 500', (status) => failNext(1, status)),
  action(
    'fail next {count} call with {count} and retry-after {time}',
    'fails the next 2 calls with 429 and Retry-After 2 s',
    failNext,
  ),
  action(
    'fail next call with {count} and retry-after {time}',
    'fails the next call with 429 and Retry-After 2 s',
    (status, ms) => failNext(1, status, ms),
  ),
  action(
    'open at {share} of at least {count} call in {time} for {time}',
    'opens at 50 % of at least 20 calls in 60 s for 30 s',
    (percent, least, ms, forMs) => ({ does: 'openAt', percent, least, window: { ms }, forMs }),
  ),
  action(
    'open at {share} of last {count} call for {time}',
    'opens at 50 % of the last 100 calls for 30 s',
    (percent, calls, forMs) => ({ does: 'openAt', percent, least: calls, window: { calls }, forMs }),
  ),
  action(
    'open at {share} of at least {count} of last {count} call for {time}',
    'opens at 50 % of at least 10 of the last 100 calls for 30 s',
    (percent, least, calls, forMs) => ({ does: 'openAt', percent, least, window: { calls }, forMs }),
  ),
  action('open after {count} failure for {time}', 'opens after 5 failures for 30 s', (failures, forMs) => ({
    does: 'open',
    failures,
    inARow: false,
    forMs,
  })),
  action(
    'open after {count} failure in row for {time}',
    'opens after 5 failures in a row for 30 s',
    (failures, forMs) => ({ does: 'open', failures, inARow: true, forMs }),
  ),
  action('use {count} trial call', 'uses 3 trial calls', (count) => ({ does: 'probe', count })),
  action('use slow call limit of {time}', 'uses a slow call limit of 2 s', (ms) => ({ does: 'slowCall', ms })),
];

/** @returns how an action of this kind begins: `back off from …`. */
export function phraseOf({ does }: Action): string {
  const anyValues = Array<Value>(5).fill({ kind: 'word', text: '', value: 1, names: [] });
  const { pattern, example } = actionForms.find(({ build }) => build(anyValues).does === does)!;
  return pattern.includes('{') ? `${pattern.split('{')[0]!}…` : example;
}

const actionVerbs = [...new Set(actionForms.map(firstWord))];

export const isActionVerb = (word = ''): boolean => actionVerbs.some((verb) => isVerb(word, verb));
