/** The code of programs that call a service. */

import { isSuccess } from '../../facts/calls.ts';
import { type Step, stepsOf } from '../../facts/steps.ts';
import { flawNotes } from '../../frame/stage/flaw-notes.ts';
import type { Instant } from '../../frame/stage/track.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { CallTimeoutInput } from '../../machines/calls/call-timeout.ts';
import type { Quota } from '../../machines/limit/limiter-quota.ts';
import { type Backoff, isRandom, nextWait } from '../../machines/retry/backoff.ts';
import type { KazooRetryPolicy } from '../../machines/retry/kazoo-retry.ts';
import type { RetryPolicy } from '../../machines/retry/policy.ts';
import type { ArrivalsInput } from '../../machines/workload/arrivals.ts';
import type { AskerInput } from '../../machines/workload/asker.ts';
import type { CallerInput } from '../../machines/workload/caller.ts';
import type { PollerInput } from '../../machines/workload/poller.ts';
import { formatDuration } from '../../text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import type { Typed } from '../../trace/record.ts';
import {
  addressesOf,
  addressOf,
  blameAt,
  emits,
  inputOf,
  isLimit,
  type Line,
  type Lines,
  ownSteps,
  type Program,
  seconds,
  states,
  valuesIn,
} from './listing.ts';
import { acquireText, lockOf, releaseText } from './locks.ts';

export function callerCode(program: Program): Lines {
  const { gate, retryMs, jitterCapMs, tries } = inputOf(program.own, 'caller') as CallerInput;
  const lock = lockOf(program, 'caller');
  const model = program.nounOf('model');
  const at = ['caller:waiting'];
  const permits = numberOf(inputOf(program.own, 'lock'), 'permits');
  const shared = `turn = await zk.${permits === 1 ? 'lock(path)' : `semaphore(path, ${permits})`};`;
  const wait = (unit: (ms: number) => string) => {
    if (jitterCapMs === undefined) return unit(retryMs);
    return jitterCapMs > retryMs ? `jitter(${unit(retryMs)}, ${unit(jitterCapMs)})` : `random() * ${unit(jitterCapMs)}`;
  };
  // A caller that gives up must still release its lock.
  const hasFinally = gate === 'lock' && tries !== undefined;
  const indent = hasFinally ? '  ' : '';
  const release = permits ? 'await turn.release();' : 'local.release();';
  return [
    gate === 'none' && { text: '# no limiter', js: '// no limiter' },
    gate === 'limiter' && { ...limiterLine(program), at },
    gate === 'lock' && {
      ...(localSemaphoreLine(program) ?? {
        text: acquireText(program, lock),
        js: shared,
      }),
      at,
    },
    hasFinally && { text: 'try:', js: 'try {' },
    {
      text: [`${indent}while ${model}.call() == REFUSED:`, `${indent}while call() == REFUSED:`],
      js: `${indent}while ((await ${model}.call()).refused)`,
      at: ['caller:calling'],
    },
    tries !== undefined && {
      text: `${indent}  give_up_after(tries=${tries})`,
      js: `${indent}  if (++tries === ${tries}) throw Error();`,
      at: ['caller:refused'],
    },
    {
      text: `${indent}  sleep(${wait(seconds)})`,
      js: `${indent}  ${tries ? 'else ' : ''}await sleep(${wait(String)});`,
      at: states('caller', 'drawing backingOff'),
    },
    gate === 'lock' && {
      text: `${hasFinally ? 'finally: ' : ''}${releaseText(program, lock)}`,
      js: hasFinally ? `} finally { ${release} }` : release,
      at: ['caller:leaving'],
    },
  ];
}

/** A limiter lets a caller pass, and the service has no room for it. */
function limiterLine(program: Program): Line {
  const quota = fieldOf(program.actors['limiter']?.input, 'quota') as Quota | undefined;
  const rate = quota && rateOf(quota);
  return {
    text: rate ? [`limiter.acquire()  # ${rate}`, `limit()  # ${rate}`] : 'limiter.acquire()',
    js: 'await limiter.acquire();',
    flaw: () => blameAt(firstRefusal(program), flawNotes.unboundedCalls),
  };
}

function localSemaphoreLine(program: Program): Line | undefined {
  const permits = numberOf(inputOf(program.own, 'localSemaphore'), 'permits');
  if (permits === undefined) return undefined;
  return {
    text: [`semaphore.acquire()  # ${permits} per process`, 'semaphore.acquire()'],
    js: `await local.acquire(); // ${permits} per process`,
    flaw: () => blameAt(firstRefusal(program), 'counts one process'),
  };
}

function firstRefusal(program: Program): Instant | undefined {
  return ownSteps(program, 'caller').find(({ from, event }) => from === 'calling' && event.type === 'throttled');
}

function rateOf(quota: Quota): string {
  if (quota.kind !== 'fixedWindow') return `1 every ${formatDuration(quota.intervalMs)}`;
  const window = { 1000: 'a second', 60_000: 'a minute' }[quota.windowMs];
  return `${quota.quota} ${window ?? `in ${formatDuration(quota.windowMs)}`}`;
}

/** @returns the program's layers that a call passes from this address on, and the address at which it leaves them. */
export function pathFrom({ own, actors }: Program, start: string): { layers: Actor[]; callee: string } {
  const layers: Actor[] = [];
  // Several programs may share a budget or a bulkhead.
  const layerAt = (at: string) => (/^(retryBudget|bulkhead)$/.test(actors[at]?.machine.id ?? '') ? actors : own)[at];
  let address = start;
  for (let actor = layerAt(address); actor && !layers.includes(actor); actor = layerAt(address)) {
    layers.push(actor);
    address = textOf(actor.input, 'endpoint') ?? actor.wires?.['call']?.[0] ?? '';
  }
  return { layers, callee: address };
}

/** What a reader should know of between a line and the service that it calls. */
const namedLayers: Readonly<Record<string, string>> = {
  breaker: 'breaker',
  bulkhead: 'bulkhead',
  hedge: 'hedge',
  limiterPolicy: 'limiter',
  adaptiveLimit: 'limiter',
  retry: 'retry',
  retryBudget: 'budget',
};

/** @returns the timeout among these layers, and what they ask of ZooKeeper, as kazoo spells it. */
function requestOf(layers: readonly Actor[]): { op?: string; path?: string; timeoutMs?: number } {
  const inputBelow = (id: string) => layers.find((layer) => layer.machine.id === id)?.input;
  const request = fieldOf(inputBelow('zookeeper-call'), 'request');
  const op = textOf(request, 'op')?.replace('getData', 'get').replace('getChildren', 'get_children');
  return { op, path: textOf(request, 'path'), timeoutMs: numberOf(inputBelow('callTimeout'), 'totalMs') };
}

/** @returns the wordings of the call that a machine makes, with the timeout of a layer below it. */
export function callText(program: Program, machine: string, extra: readonly string[] = []): string[] {
  const { layers, callee } = pathFrom(program, addressOf(program.own, machine)!);
  const { op, timeoutMs } = requestOf(layers);
  const args = [...extra, ...(isLimit(timeoutMs) ? [`timeout=${seconds(timeoutMs)}`] : [])];
  const call = (name: string, ...first: string[]) => `${name}(${[...first, ...args].join(', ')})`;
  const via = layers
    .slice(1)
    .flatMap((layer) => namedLayers[layer.machine.id] ?? [])
    .slice(hasBudget(program, machine) ? 1 : 0);
  if (via.length > 0) return [call(`with_${via.join('_')}`, 'call'), call(`${via[0]}.call`), `${via[0]}.call(…)`];
  if (op !== undefined) return [call(op), call('zk.call'), 'zk.call(…)'];
  if (pays(program)) return [call('charge', 'order'), call('charge'), 'charge(…)'];
  return [...(callee === '' ? [] : [call(`${program.nounOf(callee)}.call`)]), call('call'), 'call(…)'];
}

/** Whether a retry asks a budget, which then has a line of its own. */
function hasBudget(program: Program, machine: string): boolean {
  const { layers } = pathFrom(program, addressOf(program.own, machine)!);
  return machine === 'retry' && layers[1]?.machine.id === 'retryBudget';
}

function pays({ actors }: Program): boolean {
  return addressOf(actors, 'charge') !== undefined;
}

/** @returns the limit of a timeout that wraps this machine. */
function outerTimeoutMs(program: Program, machine: string): number {
  const timeout = addressOf(program.own, 'callTimeout');
  const { layers } = pathFrom(program, timeout ?? '');
  const wraps = layers.some((layer) => layer.machine.id === machine);
  return (wraps ? numberOf(layers[0]!.input, 'totalMs') : undefined) ?? Infinity;
}

function loopLine(program: Program, machine: string, totalCalls: number): Line {
  const attemptIn = ({ effects }: Step) =>
    numberOf(
      effects.find(({ type }) => type === 'call'),
      'attempt',
    );
  const isShared = addressOf(program.own, 'lanes') !== undefined || addressesOf(program.own, machine).length > 1;
  return {
    text: isLimit(totalCalls)
      ? [`for attempt in range(${totalCalls}):`, `for _ in range(${totalCalls}):`]
      : 'for attempt in count():',
    ...(!isShared && {
      values: valuesIn(program, machine, (step) => attemptIn(step)?.toString().replace(/^/, 'try ')),
    }),
  };
}

/** @returns the policy of the retry at one of these addresses. */
function retryAmong({ actors }: Program, addresses: readonly string[] = []): RetryPolicy | undefined {
  return actors[addresses.find((address) => actors[address]?.machine.id === 'retry') ?? '']?.input as
    | RetryPolicy
    | undefined;
}

/** @returns where a retry first makes its last attempt. */
function lastAttempt(program: Program, totalCalls: number): Instant | undefined {
  const copies = new Set(addressesOf(program.own, 'retry'));
  const isLast = ({ type, attempt }: Typed) => type === 'call' && attempt === totalCalls;
  return stepsOf(program.trace).find(({ actor, effects }) => copies.has(actor) && effects.some(isLast));
}

/** @returns a comment with the wait after each attempt. There is none after the last. */
function waitsComment(backoff: Backoff, totalCalls: number): string {
  if (totalCalls < 2) return '';
  const first = nextWait(backoff, undefined, 0);
  const waits = totalCalls > 2 ? [first, nextWait(backoff, first, 0)] : [first];
  return `  # ${waits.map(({ delayMs }) => formatDuration(delayMs)).join(', ')}${totalCalls > 3 ? '…' : ''}`;
}

function givesUp({ from, effects }: Step): boolean {
  return from !== 'idle' && effects.some((effect) => effect.type === 'settled' && !isSuccess(effect));
}

/** The loop of the exercise on payments. */
function javascriptPaymentCode(program: Program): Lines {
  const { totalCalls, tryTimeoutMs } = inputOf(program.own, 'retry') as RetryPolicy;
  const hasKey = sendsKeys(program);
  return [
    { ...loopLine(program, 'retry', totalCalls), text: `for (let i = 0; i < ${totalCalls}; i++)` },
    addressOf(program.own, 'askFirst') === undefined
      ? { text: `  try { // times out after ${formatDuration(tryTimeoutMs ?? Infinity)}` }
      : { text: '  try { if (!i || !(await wasCharged()))', at: ['askFirst:asking'] },
    {
      text: `    await bank.charge(order${hasKey ? ', { key }' : ''});`,
      at: ['retry:trying'],
      ...(!hasKey && { flaw: () => blameAt(repeatedCharge(program), flawNotes.unsafeRetry) }),
    },
    { text: "    return 'paid';" },
    { text: '  } catch { await backOff(); }', at: states('retry', 'drawing waiting') },
    { text: `return 'failed';${hasKey ? " // better: 'pending'" : ''}`, at: ['retry:idle'], when: givesUp },
  ];
}

export function retryCode(program: Program): Lines {
  if (program.language === 'javascript' && pays(program)) return javascriptPaymentCode(program);
  const { totalCalls, backoff, tryTimeoutMs, deadlineMs, retryOn } = inputOf(program.own, 'retry') as RetryPolicy;
  const hasKey = pays(program) && sendsKeys(program);
  const totalMs = Math.min(deadlineMs ?? Infinity, outerTimeoutMs(program, 'retry'));
  const limits = [
    isLimit(tryTimeoutMs) && `TIMEOUT = ${seconds(tryTimeoutMs)}`,
    isLimit(totalMs) && `DEADLINE = ${seconds(totalMs)}`,
  ].filter((limit) => limit !== false);
  const error = retryOn !== 'anything' && retryOn.includes('timeout') && isLimit(tryTimeoutMs) ? 'Timeout' : 'Error';
  const { wires } = program.own[addressOf(program.own, 'retry')!]!;
  const [above, below] = [retryAmong(program, wires?.['settled']), retryAmong(program, wires?.['call'])];
  const multiplies = totalCalls > 1 && (below?.totalCalls ?? 1) > 1;
  // In a stack of retries, the number of attempts matters and their waits don't.
  const waits = (above ?? below) ? '' : waitsComment(backoff, totalCalls);
  const pause =
    totalCalls > 1 && isRandom(backoff)
      ? [`  except ${error}: jittered_backoff()`, `  except ${error}: jitter()`]
      : `  except ${error}: pause()${waits}`;
  // A layer of the stack is a function, and only a service has `call`.
  const calls = callText(program, 'retry', hasKey ? ['key=order.id'] : []).map((call) =>
    below ? call.replace('.call(', '(') : call,
  );
  return [
    limits.length > 0 && { text: `${limits.join('; ')}  # seconds` },
    {
      ...loopLine(program, 'retry', totalCalls),
      ...(multiplies && { flaw: () => blameAt(lastAttempt(program, totalCalls), 'retries the retries') }),
    },
    hasBudget(program, 'retry') && { text: '  if attempt: take_token()' },
    addressOf(program.own, 'askFirst') !== undefined && {
      text: ['  if attempt and is_paid(order): return', '  if attempt and paid(): return'],
      at: ['askFirst:asking'],
    },
    {
      text: calls.map((call) => `  try: return ${call}`),
      at: ['retry:trying'],
      ...(pays(program) && !hasKey && { flaw: () => blameAt(repeatedCharge(program), flawNotes.unsafeRetry) }),
    },
    { text: pause, at: states('retry', 'drawing waiting') },
    { text: `raise ${pays(program) ? 'OutOfTries' : 'CallFailed'}`, at: ['retry:idle'], when: givesUp },
  ];
}

/** A call under a lock, with all of its tries. */
export function gateCode(program: Program): Lines {
  const lock = lockOf(program, 'gate');
  const { totalCalls = 1 } = (inputOf(program.own, 'retry') ?? {}) as Partial<RetryPolicy>;
  const tries = totalCalls > 1 ? [`tries=${isLimit(totalCalls) ? totalCalls : 'inf'}`] : [];
  return [
    { text: acquireText(program, lock), at: ['gate:waiting'] },
    { text: callText(program, 'retry', tries).map((call) => `try: ${call}`), at: ['gate:calling'] },
    { text: `finally: ${releaseText(program, lock)}`, at: ['gate:leaving'] },
  ];
}

/** A key is in the input of whoever makes the calls. Without such an actor, they come from the scenario's script. */
function sendsKeys(program: Program): boolean {
  const makers = Object.values(program.actors).filter(
    ({ machine }) => machine.id === 'asker' || machine.id === 'arrivals',
  );
  if (makers.length === 0) return ownSteps(program, 'retry').some(({ event }) => event['key'] !== undefined);
  return makers.some(({ input }) => fieldOf(input, 'key') !== undefined || fieldOf(input, 'keyed') === true);
}

/** @returns the first charge for an order that another of this program's attempts has already paid. */
function repeatedCharge(program: Program): Instant | undefined {
  const attempts = ownSteps(program, 'retry').flatMap(({ effects }) => effects.filter(({ type }) => type === 'call'));
  const orders = new Map(attempts.map(({ call }) => [call, String(call).replace(/\.\d+$/, '')]));
  const orderByWork = new Map<unknown, string | undefined>();
  const paid = new Set<string>();
  for (const step of stepsOf(program.trace, addressOf(program.actors, 'charge'))) {
    const work = step.effects.find(({ type }) => type === 'work');
    if (work) orderByWork.set(work['id'], orders.get(step.event['call']));
    const order = emits(step, 'charged') ? orderByWork.get(step.event['id']) : undefined;
    if (order === undefined) continue;
    if (paid.has(order)) return step;
    paid.add(order);
  }
  return undefined;
}

/** The loop inside `KazooRetry`, simplified to show where it checks its deadline. */
export function kazooRetryCode(program: Program): Lines {
  const { totalCalls, deadlineMs, retryOn } = inputOf(program.own, 'kazooRetry') as KazooRetryPolicy;
  const { op, timeoutMs } = requestOf(pathFrom(program, addressOf(program.own, 'kazooRetry')!).layers);
  const hasTimeout = op !== undefined && isLimit(timeoutMs);
  // kazoo's own way to limit a call takes two lines, so this is worded unlike any of its functions.
  const tries = hasTimeout
    ? [op, 'call'].map((call) => `within(${seconds(timeoutMs)}, ${call})`)
    : kazooCall(program, 'kazooRetry').wait;
  const retriesTimeouts = retryOn.includes('timeout');
  const loop = isLimit(totalCalls) ? `for _ in range(${totalCalls}):` : 'while True:';
  const onError = addressOf(program.own, 'fallback') === undefined ? 'fail()' : 'show(old_list)';
  return [
    { text: `${loop}  # pseudocode` },
    { text: tries.map((call) => `  try: return ${call}`), at: ['kazooRetry:trying'] },
    // kazoo's own retry lets a timeout through to its caller.
    hasTimeout && !retriesTimeouts && { text: '  except KazooTimeoutError: break' },
    {
      text: `  except ${retriesTimeouts ? 'Exception' : 'ConnectionLoss'}: back_off()`,
      at: states('kazooRetry', 'drawing sleeping'),
    },
    isLimit(deadlineMs) && {
      text: `  if elapsed() >= ${seconds(deadlineMs)}: break`,
      flaw: () => blameAt(missedDeadline(program, deadlineMs), 'only between tries'),
    },
    { text: onError, at: ['kazooRetry:idle'], when: givesUp },
  ];
}

/** kazoo's blocking calls take no timeout, so a call that has one is started on a line of its own. */
function kazooCall(program: Program, machine: string): { start: Line | false; wait: string[] } {
  const { op, path, timeoutMs } = requestOf(pathFrom(program, addressOf(program.own, machine)!).layers);
  if (op === undefined) return { start: false, wait: callText(program, machine) };
  const wordings = (name: string) => [`zk.${name}("${path}")`, `zk.${name}(path)`, `${name}()`];
  if (!isLimit(timeoutMs)) return { start: false, wait: wordings(op) };
  const start = { text: wordings(`${op}_async`).map((call) => `  call = ${call}`) };
  return { start, wait: [`call.get(timeout=${seconds(timeoutMs)})`] };
}

/** A timer on a real machine fires a little late. */
const graceMs = 100;

/** @returns the first record after a deadline that passes while a try is still waiting. */
function missedDeadline(program: Program, deadlineMs: number): Instant | undefined {
  const moves = ownSteps(program, 'kazooRetry').filter(({ from, to }) => from !== to);
  let dueMs = Infinity;
  for (const [at, { from, to, atMs }] of moves.entries()) {
    if (from === 'idle') dueMs = atMs + deadlineMs + graceMs;
    if (to === 'trying' && (moves[at + 1]?.atMs ?? Infinity) > dueMs)
      return program.trace.records.find((record) => record.atMs > dueMs);
  }
  return undefined;
}

export function pollerCode(program: Program): Lines {
  const { calls, workMs, backOffMs } = inputOf(program.own, 'poller') as PollerInput;
  const { start, wait } = addressOf(program.own, 'kazooRetry')
    ? { start: false as const, wait: ['retry(read)'] }
    : kazooCall(program, 'poller');
  return [
    { text: isLimit(calls) ? `for _ in range(${calls}):` : 'while True:' },
    start,
    { text: wait.map((call) => `  try: ${call}`), at: ['poller:asking'] },
    { text: `  except Exception: sleep(${seconds(backOffMs)})`, at: ['poller:backingOff'] },
    { text: `  else: work(${seconds(workMs)})`, at: ['poller:working'] },
  ];
}

export function timeoutCode(program: Program): Lines {
  const { connectTimeoutMs, readTimeoutMs } = inputOf(program.own, 'callTimeout') as CallTimeoutInput;
  const keys = ownSteps(program, 'callTimeout').some(({ event }) => event['key'] !== undefined) ? ['key'] : [];
  const fallsBack = addressOf(program.own, 'fallback') !== undefined;
  if (program.language === 'javascript' && pays(program))
    return [
      { text: 'await charge(order, key);', at: states('callTimeout', 'connecting reading') },
      { text: 'ship(order);' },
    ];
  return [
    isLimit(readTimeoutMs) && { text: `READ_TIMEOUT = ${seconds(readTimeoutMs)}` },
    { text: 'try:' },
    isLimit(connectTimeoutMs) && {
      text: `  connect(timeout=${seconds(connectTimeoutMs)})`,
      at: ['callTimeout:connecting'],
    },
    {
      text: callText(program, 'callTimeout', keys).map((call) => `  ${call}`),
      at: states('callTimeout', 'connecting reading'),
    },
    { text: `except Error: ${fallsBack ? 'use_default()' : 'fail()'}`, at: ['callTimeout:idle'], when: givesUp },
    pays(program) && keys.length > 0 && { text: 'else: ship()' },
  ];
}

export function askerCode(program: Program): Lines {
  const { patienceMs, cancels } = inputOf(program.own, 'asker') as AskerInput;
  const timeout = isLimit(patienceMs) ? [`wait=${seconds(patienceMs)}`] : [];
  return [
    { text: callText(program, 'asker', timeout).map((call) => `try: ${call}`), at: ['asker:waiting'] },
    { text: `except Timeout: ${cancels ? 'cancel()' : 'leave()'}`, at: ['asker:gone'] },
    { text: 'except Error: fail()', at: ['asker:failed'] },
  ];
}

export function arrivalsCode(program: Program): Lines {
  const { calls, gapMs, spread } = inputOf(program.own, 'arrivals') as ArrivalsInput;
  return [
    { text: isLimit(calls) ? `for _ in range(${calls}):` : 'while True:' },
    { text: `  sleep(${seconds(gapMs)})${spread ? '  # on average' : ''}`, at: states('arrivals', 'asking waiting') },
    { text: callText(program, 'arrivals').map((call) => `  spawn(${call})`) },
  ];
}
