/**
 * Everything that a recording may contain of a machine's settings, events and effects. Each field is listed in its place, with
 * the values that it may have, so a field that a user or a later version adds stays out.
 */

import { unlisted } from '../../trace/recording/line.ts';
import type { Json, Typed } from '../../trace/record.ts';
import { errors } from '../../zk/errors.ts';

/** The values that are listed only for some machines. */
export interface Vocabulary {
  isListedPath(path: string): boolean;
  /** Each of these returns our own name for something that the user may have named. */
  call(name: string): string;
  address(name: string): string;
  request(id: string): string;
}

type Rule = (value: unknown, vocabulary: Vocabulary) => Json | undefined;

const longestList = 200;

const number: Rule = (value) => (typeof value === 'number' ? Math.min(value, Number.MAX_VALUE) : undefined);
const flag: Rule = (value) => (typeof value === 'boolean' ? value : undefined);

function text(read: (value: string, vocabulary: Vocabulary) => string | undefined): Rule {
  return (value, vocabulary) => (typeof value === 'string' ? read(value, vocabulary) : undefined);
}

function oneOf(words: string, otherwise?: string): Rule {
  const known = new Set(words.split(/\s+/));
  return text((value) => (known.has(value) ? value : otherwise));
}

function either(first: Rule, second: Rule): Rule {
  return (value, vocabulary) => first(value, vocabulary) ?? second(value, vocabulary);
}

/** A list that is too long is left out, because a part would pass for the whole. A `NameList` is iterable, but no array. */
function listOf(rule: Rule): Rule {
  return (value, vocabulary) => {
    if (typeof value !== 'object' || value === null || !(Symbol.iterator in value)) return undefined;
    const items: Json[] = [];
    for (const item of value as Iterable<unknown>)
      if (items.push(rule(item, vocabulary) ?? null) > longestList) return undefined;
    return items;
  };
}

function fields(rules: Record<string, Rule>): Rule {
  const byName = new Map(Object.entries(rules));
  return (value, vocabulary) => {
    if (typeof value !== 'object' || value === null) return undefined;
    const copy: Record<string, Json> = {};
    for (const name in value) {
      const rule = byName.get(name);
      if (!rule) continue;
      const given = (value as Record<string, unknown>)[name];
      const listed = given === null ? null : rule(given, vocabulary);
      if (listed !== undefined) copy[name] = listed;
    }
    return copy;
  };
}

function all(rule: Rule, names: string): Record<string, Rule> {
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, rule]));
}

/** @param shapes the fields of events and effects, by their types. A timer's event is named after its delay and its state. */
function byType(shapes: Record<string, Record<string, Rule>>): Rule {
  const type = text((value) => value);
  const rules = new Map(
    Object.entries({ ...shapes, 'start-of-run join-of-run': {} }).flatMap(([types, shape]) =>
      types.split(/\s+/).map((each) => [each, fields({ type, ...shape })] as const),
    ),
  );
  return (value, vocabulary) => {
    const given = String((value as Partial<Typed> | undefined)?.type);
    return rules.get(given)?.(value, vocabulary) ?? { type: given.startsWith('xstate.after.') ? given : 'unlisted' };
  };
}

// Sessions, locks, elections and registrations.

const zooKeeperErrors = Object.keys(errors).join(' ');
const zooKeeperError = oneOf(zooKeeperErrors, 'SystemError');
const sessionId = text((id) => (/^0x[\da-f]{1,16}$/.test(id) ? id : undefined));
const path = text((value, vocabulary) => (vocabulary.isListedPath(value) ? value : `/${unlisted}`));
const child = text((name) => (/(lock__|-lock-)\d{10}$/.test(name) ? name : unlisted));
const watchEvent = oneOf('NodeCreated NodeDeleted NodeDataChanged NodeChildrenChanged');
const op = oneOf(
  `create create2 createTTL delete check setData getData getChildren getChildren2 exists getACL setACL sync getAllChildrenNumber
  getEphemerals multi multiRead auth setWatches setWatches2 addWatch checkWatches removeWatches reconfig sasl whoAmI ping
  closeSession error`,
  'unreadable',
);
const operation = {
  op,
  path,
  watch: flag,
  mode: oneOf(
    `persistent persistentSequential ephemeral ephemeralSequential container persistentWithTtl persistentSequentialWithTtl
    persistentRecursive`,
  ),
  // Any version but "whichever" is an argument of the user's.
  version: (version: unknown) => (version === -1 ? version : undefined),
};
const request = fields({ ...operation, ops: listOf(fields(operation)) });
const stat = fields({ ...all(number, 'czxid mzxid pzxid version cversion numChildren'), ephemeralOwner: sessionId });
const result = { op, path, stat, children: listOf(child), error: zooKeeperError };
const body = fields({ ...result, results: listOf(fields(result)) });
const requestId = text((id, vocabulary) => vocabulary.request(id));

const wireMessage = byType({
  'connect connected': { sessionId, timeoutMs: number, lastZxidSeen: number },
  request: { xid: number, request },
  reply: { xid: number, zxid: number, error: zooKeeperError, body },
  notification: { event: watchEvent, path },
});

const zooKeeperMessage = byType({
  'close opened disconnect suspended closed': {},
  'acquire release cancel revoke attend released intruded puzzled start resign withdraw': {},
  'send received': { message: wireMessage },
  submit: { id: requestId, request },
  replied: { id: requestId, error: zooKeeperError, body },
  notified: { event: watchEvent, path },
  connect: { server: number },
  connected: { sessionId, timeoutMs: number },
  disconnected: { silentMs: number },
  expired: { by: oneOf('ensemble clock') },
  authFailed: { error: zooKeeperError },
  queued: { ahead: number },
  'held doubted lost unwelcome': { token: number, path },
  failed: { why: oneOf(`expired deadline cancelled alreadyHeld intruded exhausted ${zooKeeperErrors}`) },
  'lead stepDown': { epoch: number },
});

// Policies.

/** A class that the user has named, with `meaningOf` or in an error's own `error`, is recorded as `error`. */
const errorClass = oneOf(
  `timeout throttled refused reset full shed unavailable rejected overBudget cancelled lost invalid unclassified retryError
  ${zooKeeperErrors}`,
  'error',
);
const address = text((name, vocabulary) => vocabulary.address(name));
const call = text((name, vocabulary) => vocabulary.call(name));

const policyMessage = byType({
  'draw drawn reconfigured clockStepped isolate disable observe trip reset': {},
  'connected progressed': { call },
  call: { call, from: address, leftMs: number, attempt: number, idempotent: flag },
  cancel: { call, timedOut: flag },
  settled: {
    call,
    to: address,
    outcome: fields({ type: oneOf('succeeded failed'), error: errorClass, definite: flag, retryAfterMs: number }),
  },
});

// Settings.

const errorClasses = listOf(errorClass);
const thresholds = listOf(
  fields({
    of: oneOf('failures slow'),
    ...all(number, 'calls share per minimumVolume'),
    outOf: either(oneOf('completed fires'), number),
    exceeded: oneOf('at above'),
    dividesFirst: flag,
  }),
);

const breakerRules = fields({
  window: fields({
    kind: oneOf('cumulative consecutive count time buckets rotating'),
    ...all(number, 'size windowMs grainMs buckets bucketMs'),
  }),
  trips: thresholds,
  evaluated: oneOf('always onFailure'),
  slowMs: number,
  hangingIsSlow: flag,
  open: fields({
    ...all(number, 'firstMs factor maxMs jitter'),
    since: oneOf('opening lastFailure'),
    ends: oneOf('onTimer onCall'),
    boundary: oneOf('at after'),
  }),
  halfOpen: fields({
    ...all(number, 'permits deadlineMs'),
    permitsFor: oneOf('admissions inFlight'),
    extras: oneOf('reject queue'),
    reopens: thresholds,
    closes: fields({ ...all(number, 'successes completed'), ...all(flag, 'inARow noneInFlight') }),
  }),
  stale: oneOf('dropped counted asAdmitted'),
  trialsCounted: oneOf('all deciding'),
  windowOnClose: oneOf('cleared kept'),
  errors: fields({
    ...all(errorClasses, 'ignored successes'),
    ...all(oneOf('returnsPermit succeeds keepsPermit'), 'ignoredTrial cancelledTrial'),
  }),
  clock: oneOf('monotonic wall'),
});

const retrySettings = fields({
  ...all(number, 'totalCalls tryTimeoutMs deadlineMs'),
  backoff: fields({
    kind: oneOf('none listed fixed linear exponential decorrelated smooth compounding'),
    ...all(number, 'baseMs incrementMs factor capMs medianMs spread floorMs windowCapMs'),
    delaysMs: listOf(number),
    round: oneOf('down nearest'),
    jitter: either(oneOf('none full equal'), fields({ plusMs: number, stepMs: number, times: listOf(number) })),
  }),
  callersDeadline: oneOf('kept ignored'),
  retryOn: either(oneOf('anything'), errorClasses),
  whenUnsure: oneOf('always ifIdempotent'),
  retryAfter: oneOf('ignored instead added'),
});

const ownPath = text((value) => value);

const zooKeeperSettings: Record<string, Rule> = {
  session: fields({ timeoutMs: number, servers: number, chroot: ownPath }),
  lock: fields({
    path: ownPath,
    permits: number,
    acquireWithinMs: number,
    waitsFor: listOf(oneOf('__lock__ __rlock__', unlisted)),
    kind: text((kind) => /^(__r?lock__|(-lease-of-\d+)?-lock-)$/.exec(kind)?.[0]),
  }),
  election: fields({ whenInDoubt: oneOf('pauses resigns goesOn') }),
  registrar: fields({ path: ownPath }),
};

const policySettings: Record<string, Rule> = { retry: retrySettings, breaker: fields({ rules: breakerRules }) };
const otherSettings = fields(
  all(number, 'totalMs connectTimeoutMs readTimeoutMs totalCalls hedgingDelayMs maxConcurrent queueLength maxWaitMs'),
);

export function isPolicy(machine: string): boolean {
  return !(machine in zooKeeperSettings);
}

export function listedSettings(machine: string, input: unknown, vocabulary: Vocabulary): Record<string, Json> {
  const rule = zooKeeperSettings[machine] ?? policySettings[machine] ?? otherSettings;
  return (rule(input, vocabulary) ?? {}) as Record<string, Json>;
}

/** @param message an event or an effect of that machine. */
export function listedMessage(machine: string, message: Typed, vocabulary: Vocabulary): Typed {
  try {
    return (isPolicy(machine) ? policyMessage : zooKeeperMessage)(message, vocabulary) as Typed;
  } catch {
    // An object of the user's may have a getter that throws.
    return { type: 'unlisted' };
  }
}
