import { firstWord, form, type Form } from './form.ts';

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
  | { does: 'call'; target: string; everyMs?: number }
  | { does: 'pay'; target: string }
  | { does: 'try'; times: number }
  /** Between two tries. */
  | { does: 'wait'; ms: number }
  | { does: 'useKey' }
  | { does: 'permit'; count: number }
  | { does: 'check' }
  /** A service's latency or failure rate, which reverts after `forMs`. */
  | { does: 'last'; ms: number; forMs?: number }
  | { does: 'fail'; calls: number; of: number; forMs?: number }
  | { does: 'open'; failures: number; inARow: boolean; forMs: number }
  | { does: 'openAt'; percent: number; least: number; window: { calls: number } | { ms: number }; forMs: number };

const stopWhen = (news: 'disconnected' | 'expired', synonyms: string) =>
  form<Action>(`stop when ${news}`, `stop when ${news}`, synonyms, () => ({ does: 'stopWhen', news }));

/** Completions are offered in this order. */
export const actionForms: readonly Form<Action>[] = [
  form('take {path}', 'take /lock', 'acquire lock grab get hold obtain enter want need share claim use', ([path]) => ({
    does: 'take',
    path: path!.text,
  })),
  form('take {path} with ttl of {time}', 'take /lock with a TTL of 10 s', 'redis px ex expires', ([path, time]) => ({
    does: 'take',
    path: path!.text,
    leaseMs: time!.value,
  })),
  form('let go of {path}', 'let go of /lock', 'release releases unlock unlocks free leave', ([path]) => ({
    does: 'letGo',
    path: path!.text,
  })),
  form('let go of lock', 'let go of the lock', '', () => ({ does: 'letGo' })),
  form('let go', 'let go', 'release releases unlock unlocks', () => ({ does: 'letGo' })),
  form('renew it', 'renew it', 'refresh extend heartbeat watchdog renews', () => ({ does: 'renew' })),
  form('renew it every {time}', 'renew it every 3 s', '', ([every]) => ({ does: 'renew', everyMs: every!.value })),
  form('take lock', 'take the lock', '', () => ({ does: 'take', path: '/lock' })),
  form('work for {time}', 'work 5 s', '', ([time]) => ({ does: 'work', ms: time!.value })),
  form('work {time}', 'work 5 s', 'sleep process run compute do busy wait hold spend working takes', ([time]) => ({
    does: 'work',
    ms: time!.value,
  })),
  form('read {thing}', 'read the report', 'load fetch look select', ([what]) => ({ does: 'read', what: what!.text })),
  form('write {thing}', 'write the report', 'save update store overwrite append put edit change modify', ([what]) => ({
    does: 'write',
    what: what!.text,
  })),
  form('write {thing} {count} time', 'write the report 3 times', 'save update store', ([what, times]) => ({
    does: 'write',
    what: what!.text,
    times: times!.value,
  })),
  form('write {thing} every {time}', 'write the prices every 2 s', 'update publish set send', ([what, every]) => ({
    does: 'write',
    what: what!.text,
    everyMs: every!.value,
  })),
  form(
    'give up after {time}',
    'give up after 5 s',
    'timeout timeouts times out wait waits quit abort patience within',
    ([time]) => ({
      does: 'giveUp',
      ms: time!.value,
    }),
  ),
  stopWhen('disconnected', 'pause halt suspended doubt listen connection drops'),
  stopWhen('expired', 'halt lost listen session'),
  form('ignore loss', 'ignore the loss', '', () => ({ does: 'goOn' })),
  form('repeat {count} time', 'repeat 3 times', 'loop again rounds', ([times]) => ({
    does: 'repeat',
    times: times!.value,
  })),
  form('stay connected', 'stay connected', 'keep session open alive running', () => ({ does: 'stay' })),
  form(
    'stand for leader',
    'stand for leader',
    'lead run elect election candidate compete competes campaign campaigns leadership master leader',
    () => ({
      does: 'stand',
    }),
  ),
  form('step down after {time}', 'step down after 8 s', 'resign quit leave', ([time]) => ({
    does: 'stepDown',
    ms: time!.value,
  })),
  form('register {path}', 'register /services/ana', 'announce create join publish advertise', ([path]) => ({
    does: 'register',
    path: path!.text,
    again: false,
  })),
  form(
    'register {path} in each session',
    'register /services/ana in each session',
    're-register again every',
    ([path]) => ({
      does: 'register',
      path: path!.text,
      again: true,
    }),
  ),
  form('wait for old entry', 'wait for the old entry', 'previous stale node gone', () => ({ does: 'waitForOld' })),
  form('call {word}', 'call payments', 'ask request query invoke hit', ([target]) => ({
    does: 'call',
    target: target!.text,
  })),
  form('call {word} every {time}', 'call payments every 100 ms', 'ask request query hit', ([target, every]) => ({
    does: 'call',
    target: target!.text,
    everyMs: every!.value,
  })),
  form('call {word} {count} time second', 'call payments 100 times a second', 'per rps qps hit', ([target, rate]) => ({
    does: 'call',
    target: target!.text,
    everyMs: 1000 / rate!.value,
  })),
  form('call {word} {count} time per second', 'call payments 100 times a second', '', ([target, rate]) => ({
    does: 'call',
    target: target!.text,
    everyMs: 1000 / rate!.value,
  })),
  form('pay {word}', 'pay the bank', 'charge buy purchase bill payment', ([target]) => ({
    does: 'pay',
    target: target!.text,
  })),
  form('try {count} time', 'try 3 times', 'retry retries attempts attempt tries again', ([times]) => ({
    does: 'try',
    times: times!.value,
  })),
  form('wait {time} between tries', 'wait 2 s between tries', 'backoff delay attempts retries', ([time]) => ({
    does: 'wait',
    ms: time!.value,
  })),
  form('use key', 'use a key', 'idempotency idempotent send key', () => ({ does: 'useKey' })),
  form(
    'have {count} permits',
    'has 2 permits',
    'allow allows let lets seats slots holders at most semaphore',
    ([count]) => ({
      does: 'permit',
      count: count!.value,
    }),
  ),
  form('check tokens', 'checks tokens', 'fencing verify compare refuse refuses token reject rejects old fence', () => ({
    does: 'check',
  })),
  form('take {time}', 'takes 2 s', 'needs answers latency slow', ([time]) => ({ does: 'last', ms: time!.value })),
  form('take {time} for {time}', 'takes 2 s for 10 s', '', ([time, lasts]) => ({
    does: 'last',
    ms: time!.value,
    forMs: lasts!.value,
  })),
  form('fail {count} of {count} calls', 'fails 1 of 1000 calls', 'errors error rate percent', ([calls, of]) => ({
    does: 'fail',
    calls: calls!.value,
    of: of!.value,
  })),
  form('fail {share} of calls', 'fails 1 % of calls', 'errors error rate percent time', ([share]) => ({
    does: 'fail',
    calls: share!.value,
    of: 100,
  })),
  form('fail {share} of calls for {time}', 'fails 50 % of calls for 10 s', '', ([share, lasts]) => ({
    does: 'fail',
    calls: share!.value,
    of: 100,
    forMs: lasts!.value,
  })),
  form(
    'open at {share} of at least {count} calls in {time} for {time}',
    'opens at 50 % of at least 20 calls in 60 s for 30 s',
    'trips rate percent threshold window',
    ([share, least, window, time]) => ({
      does: 'openAt',
      percent: share!.value,
      least: least!.value,
      window: { ms: window!.value },
      forMs: time!.value,
    }),
  ),
  form(
    'open at {share} of last {count} calls for {time}',
    'opens at 50 % of the last 100 calls for 30 s',
    'trips rate percent threshold window',
    ([share, calls, time]) => ({
      does: 'openAt',
      percent: share!.value,
      least: calls!.value,
      window: { calls: calls!.value },
      forMs: time!.value,
    }),
  ),
  form(
    'open at {share} of at least {count} of last {count} calls for {time}',
    'opens at 50 % of at least 10 of the last 100 calls for 30 s',
    '',
    ([share, least, calls, time]) => ({
      does: 'openAt',
      percent: share!.value,
      least: least!.value,
      window: { calls: calls!.value },
      forMs: time!.value,
    }),
  ),
  form(
    'open after {count} failures for {time}',
    'opens after 5 failures for 30 s',
    'trip trips threshold',
    ([n, time]) => ({
      does: 'open',
      failures: n!.value,
      inARow: false,
      forMs: time!.value,
    }),
  ),
  form(
    'open after {count} failures in row for {time}',
    'opens after 5 failures in a row for 30 s',
    'trip trips consecutive',
    ([n, time]) => ({ does: 'open', failures: n!.value, inARow: true, forMs: time!.value }),
  ),
];

export const actionVerbs = [...new Set(actionForms.map(firstWord))];
