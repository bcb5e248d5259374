/** The code of programs that call a service. */

import { isSuccess } from '../../../../analysis/facts/calls.ts';
import { type Step, stepsOf } from '../../../../analysis/facts/steps.ts';
import { flawNotes } from '../../flaw-notes.ts';
import type { Instant } from '../../track.ts';
import type { Actor } from '../../../../kernel/actor.ts';
import type { Quota } from '../../../../machines/limit/limiter-quota.ts';
import { wholePower } from '../../../../machines/reproducible-math.ts';
import { type Backoff, isRandom } from '../../../../machines/retry/backoff.ts';
import type { RetryBudgetInput } from '../../../../machines/retry/budget-layer.ts';
import type { RetryPolicy } from '../../../../machines/retry/policy.ts';
import type { CallerInput } from '../../../../machines/workload/caller.ts';
import type { ByMachine, MachineId } from '../../../../machines/catalogue.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import type { Typed } from '../../../../trace/record.ts';
import { addressesOf, addressOf, emits, inputOf } from '../actors.ts';
import {
  blameAt,
  indented,
  isLimit,
  type Lines,
  type ListingLine,
  ownSteps,
  type Program,
  seconds,
  states,
  valuesIn,
} from './listing.ts';
import { acquireText, lockOf, releaseText } from './locks.ts';

export function callerCode(program: Program): Lines {
  const input = inputOf(program.own, 'caller')!;
  const loop = program.language === 'javascript' ? javascriptCallerLoop(input) : callerLoop(program, input);
  const at = states('caller', 'waiting');
  const timer = input.repeats === true && { text: '# runs on a timer', js: '// runs on a timer' };
  if (input.gate === 'none') return [timer, { text: '# no limiter', js: '// no limiter' }, ...loop];
  if (input.gate === 'limiter') return [timer, { ...limiterLine(program), at }, ...loop];
  const lock = lockOf(program, 'caller');
  const permits = inputOf(program.own, 'lock')?.permits;
  const shared = `  await zk.${permits === 1 ? "lock('/model')" : `semaphore('/model', ${permits})`};`;
  return [
    program.language === 'javascript' && { text: 'const permit =' },
    { ...(localSemaphoreLine(program) ?? { text: acquireText(program, lock), js: shared }), at },
    { text: 'try:', js: 'try {' },
    ...indented(loop),
    {
      text: `finally: ${releaseText(program, lock)}`,
      js: '} finally { await permit.release(); }',
      at: states('caller', 'leaving'),
    },
  ];
}

const backingOff = states('caller', 'drawing', 'backingOff');

function callerLoop(program: Program, { retryMs, jitterCapMs, tries }: CallerInput): Lines {
  const wait = jitterCapMs === undefined ? seconds(retryMs) : `jitter(${seconds(retryMs)}, ${seconds(jitterCapMs)})`;
  return [
    {
      text: [`while ${program.nounOf('model')}.call() == REFUSED:`, 'while call() == REFUSED:'],
      at: states('caller', 'calling'),
    },
    tries !== undefined && { text: `  give_up_after(tries=${tries})`, at: states('caller', 'refused') },
    { text: `  sleep(${wait})`, at: backingOff },
  ];
}

function javascriptCallerLoop({ retryMs, jitterCapMs, tries }: CallerInput): Lines {
  const grows = jitterCapMs !== undefined && jitterCapMs > retryMs;
  const wait = jitterCapMs === undefined ? retryMs : `Math.random() * ${grows ? 'ms' : jitterCapMs}`;
  const topic = 'retries';
  return [
    grows && { text: `let ms = ${retryMs};` },
    { text: tries === undefined ? 'while (true)' : 'for (let n = 1; ; n++)' },
    { text: '  try { return await model.call(); }', at: states('caller', 'calling') },
    { text: '  catch (refusal) {', topic },
    tries !== undefined && { text: `    if (n === ${tries}) throw refusal;`, at: states('caller', 'refused'), topic },
    { text: `    await sleep(${wait});`, at: backingOff, topic },
    grows && { text: `    ms = Math.min(2 * ms, ${jitterCapMs});`, topic },
    { text: '  }', topic },
  ];
}

/** The line that asks a rate limiter. It is blamed if the limiter lets a caller pass and the service then refuses the call. */
function limiterLine(program: Program): ListingLine {
  const quota = fieldOf(program.actors['limiter']?.input, 'quota') as Quota | undefined;
  const rate = quota && rateOf(quota);
  return {
    text: rate ? [`limiter.acquire()  # ${rate}`, `limit()  # ${rate}`] : 'limiter.acquire()',
    js: `await rateLimit('${rate}');`,
    flaw: () => blameAt(firstRefusal(program), flawNotes.unboundedCalls),
  };
}

function localSemaphoreLine(program: Program): ListingLine | undefined {
  const permits = inputOf(program.own, 'localSemaphore')?.permits;
  if (permits === undefined) return undefined;
  return {
    text: [`semaphore.acquire()  # ${permits} per process`, 'semaphore.acquire()'],
    js: `  await semaphoreOfThisProcess(${permits});`,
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
  const layerAt = (at: string) =>
    (['retryBudget', 'bulkhead'].includes(actors[at]?.machine.id ?? '') ? actors : own)[at];
  let address = start;
  for (let actor = layerAt(address); actor && !layers.includes(actor); actor = layerAt(address)) {
    layers.push(actor);
    address = textOf(actor.input, 'endpoint') ?? actor.wires?.['call']?.[0] ?? '';
  }
  return { layers, callee: address };
}

/** The layers that a listing names when a call passes through them on its way to a service. */
const namedLayers: Readonly<Record<string, string>> = {
  breaker: 'breaker',
  bulkhead: 'bulkhead',
  hedge: 'hedge',
  limiterPolicy: 'limiter',
  adaptiveLimit: 'limiter',
  retry: 'retry',
  retryBudget: 'budget',
} satisfies ByMachine<string>;

/** @returns the timeout among these layers, and what they ask of ZooKeeper, as kazoo spells it. */
function requestOf(layers: readonly Actor[]): { op?: string; path?: string; timeoutMs?: number } {
  const inputBelow = (id: MachineId) => layers.find((layer) => layer.machine.id === id)?.input;
  const request = fieldOf(inputBelow('zookeeper-call'), 'request');
  const op = textOf(request, 'op')?.replace('getData', 'get').replace('getChildren', 'get_children');
  return { op, path: textOf(request, 'path'), timeoutMs: numberOf(inputBelow('callTimeout'), 'totalMs') };
}

/** @returns the wordings of the call that a machine makes, with the timeout of a layer below it. */
export function callText(program: Program, machine: MachineId, extra: readonly string[] = []): string[] {
  const { layers, callee } = pathFrom(program, addressOf(program.own, machine)!);
  const { op, timeoutMs } = requestOf(layers);
  const args = [...extra, ...(isLimit(timeoutMs) ? [`timeout=${seconds(timeoutMs)}`] : [])];
  const call = (name: string, ...first: string[]) => `${name}(${[...first, ...args].join(', ')})`;
  const via = layers
    .slice(1)
    .flatMap((layer) => namedLayers[layer.machine.id] ?? [])
    .slice(hasBudget(program, machine) ? 1 : 0);
  if (via.length > 0) return [call(`with_${via.join('_')}`, 'call'), call(`${via[0]}.call`)];
  if (op !== undefined) return [call(op), call('zk.call')];
  if (pays(program)) return [call('charge', 'order'), call('charge')];
  return [...(callee === '' ? [] : [call(`${program.nounOf(callee)}.call`)]), call('call')];
}

/** Whether a retry asks a budget, which then has a line of its own. */
function hasBudget(program: Program, machine: MachineId): boolean {
  const { layers } = pathFrom(program, addressOf(program.own, machine)!);
  return machine === 'retry' && layers[1]?.machine.id === 'retryBudget';
}

function pays({ actors }: Program): boolean {
  return addressOf(actors, 'charge') !== undefined;
}

/** @returns the limit of a timeout that wraps this machine. */
function outerTimeoutMs(program: Program, machine: MachineId): number {
  const timeout = addressOf(program.own, 'callTimeout');
  const { layers } = pathFrom(program, timeout ?? '');
  const wraps = layers.some((layer) => layer.machine.id === machine);
  return (wraps ? numberOf(layers[0]!.input, 'totalMs') : undefined) ?? Infinity;
}

function loopLine(program: Program, machine: MachineId, totalCalls: number): ListingLine {
  const attemptIn = ({ effects }: Step) =>
    numberOf(
      effects.find(({ type }) => type === 'call'),
      'attempt',
    );
  const isShared = addressOf(program.own, 'lanes') !== undefined || addressesOf(program.own, machine).length > 1;
  return {
    text: `for n in ${isLimit(totalCalls) ? `range(${totalCalls})` : 'count()'}:`,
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

/**
 * @param unit writes a duration.
 * @returns the wait after attempt `n`, which counts from 0. A formula that needs more than a line is only named.
 */
function waitText(backoff: Backoff, totalCalls: number, unit: (ms: number) => string): string {
  const named = `${isRandom(backoff) ? 'jittered_' : ''}backoff(n)`;
  if (backoff.kind !== 'fixed' && backoff.kind !== 'exponential') return named;
  const { baseMs, floorMs = 0, windowCapMs = Infinity, capMs, jitter = 'none' } = backoff;
  const factor = backoff.kind === 'fixed' ? 1 : backoff.factor;
  const isCapped = capMs !== undefined || baseMs * wholePower(factor, Math.min(totalCalls - 2, 64)) > windowCapMs;
  if (isCapped || floorMs > baseMs) return named;
  const wait = factor === 1 ? unit(baseMs) : `${unit(baseMs)} * ${factor}**n`.replace(/^1 \* /, '');
  if (jitter === 'none') return wait;
  if (jitter === 'full') return `uniform(${unit(floorMs)}, ${wait})`;
  return typeof jitter === 'object' && 'times' in jitter ? `${wait} * uniform(${jitter.times.join(', ')})` : named;
}

function givesUp({ from, effects }: Step): boolean {
  return from !== 'idle' && effects.some((effect) => effect.type === 'settled' && !isSuccess(effect));
}

const retryWaiting = states('retry', 'drawing', 'waiting');
const onGivingUp = { at: states('retry', 'idle'), when: givesUp };

/** The loop of the exercise on payments. */
function javascriptPaymentCode(program: Program): Lines {
  const { totalCalls, tryTimeoutMs, backoff } = inputOf(program.own, 'retry')!;
  const hasKey = sendsKeys(program);
  const key = hasKey && { text: 'const key = order.id;' };
  const asks = totalCalls > 1 && addressOf(program.own, 'askFirst') !== undefined;
  const attempt: Lines = [
    { text: `try { // times out after ${formatDuration(tryTimeoutMs ?? Infinity)}` },
    asks && { text: '  if (n && await bank.wasCharged(order))', at: states('askFirst', 'asking') },
    asks && { text: "    return 'paid';" },
    {
      text: `  await bank.charge(order${hasKey ? ', { key }' : ''});`,
      at: states('retry', 'trying'),
      ...(!hasKey && { flaw: () => blameAt(repeatedCharge(program), flawNotes.unsafeRetry) }),
    },
    { text: "  return 'paid';" },
  ];
  if (totalCalls === 1) return [key, ...attempt, { text: "} catch { return 'failed'; }", ...onGivingUp }];
  return [
    key,
    { ...loopLine(program, 'retry', totalCalls), text: `for (let n = 0; n < ${totalCalls}; n++)` },
    ...indented(attempt),
    { text: '  } catch {' },
    { text: `    if (n < ${totalCalls - 1}) await sleep(${waitText(backoff, totalCalls, String)});`, at: retryWaiting },
    { text: '  }' },
    { text: `return '${inputOf(program.own, 'fallback')?.value ?? 'failed'}';`, ...onGivingUp },
  ];
}

export function retryCode(program: Program): Lines {
  if (program.language === 'javascript' && pays(program)) return javascriptPaymentCode(program);
  const { totalCalls, backoff, tryTimeoutMs, deadlineMs, retryOn } = inputOf(program.own, 'retry')!;
  const hasKey = pays(program) && sendsKeys(program);
  const totalMs = Math.min(deadlineMs ?? Infinity, outerTimeoutMs(program, 'retry'));
  const limits = [
    isLimit(tryTimeoutMs) && `TIMEOUT = ${seconds(tryTimeoutMs)}`,
    isLimit(totalMs) && `DEADLINE = ${seconds(totalMs)}`,
  ].filter((limit) => limit !== false);
  const settings = limits.length > 0 && { text: `${limits.join('; ')}  # seconds` };
  const error = retryOn !== 'anything' && retryOn.includes('timeout') && isLimit(tryTimeoutMs) ? 'Timeout' : 'Error';
  const below = retryAmong(program, program.own[addressOf(program.own, 'retry')!]!.wires?.['call']);
  // A layer of the stack is a function, and only a service has `call`.
  const calls = callText(program, 'retry', hasKey ? ['key=order.id'] : []).map((call) =>
    below ? call.replace('.call(', '(') : call,
  );
  const at = states('retry', 'trying');
  if (totalCalls === 1) return [settings, { text: calls.map((call) => `return ${call}  # no retry`), at }];
  const isOverBudget = ({ event }: Step) => textOf(event['outcome'], 'error') === 'overBudget';
  return [
    settings,
    earningLine(program),
    {
      ...loopLine(program, 'retry', totalCalls),
      ...((below?.totalCalls ?? 1) > 1 && {
        flaw: () => blameAt(lastAttempt(program, totalCalls), 'retries the retries'),
      }),
    },
    hasBudget(program, 'retry') && { text: '  if n > 0: budget.spend_or_raise(1)', ...onGivingUp, when: isOverBudget },
    addressOf(program.own, 'askFirst') !== undefined && {
      text: '  if n > 0 and is_paid(order): return',
      at: states('askFirst', 'asking'),
    },
    {
      text: calls.map((call) => `  try: return ${call}`),
      at,
      ...(pays(program) && !hasKey && { flaw: () => blameAt(repeatedCharge(program), flawNotes.unsafeRetry) }),
    },
    { text: `  except ${error}:` },
    isLimit(totalCalls) && { text: `    if n == ${totalCalls - 1}: raise`, ...onGivingUp },
    { text: `    sleep(${backoff.kind === 'none' ? 0 : waitText(backoff, totalCalls, seconds)})`, at: retryWaiting },
  ];
}

/** What a request adds to a retry's budget, if the budget counts requests. */
function earningLine(program: Program): ListingLine | false {
  if (!hasBudget(program, 'retry')) return false;
  const { layers } = pathFrom(program, addressOf(program.own, 'retry')!);
  const { perRequest, perRetry } = (layers[1]!.input as RetryBudgetInput).budget;
  return perRequest > 0 && { text: `budget.earn(${Number((perRequest / perRetry).toFixed(3))})  # tokens` };
}

/** A call under a lock, with all of its tries. */
export function gateCode(program: Program): Lines {
  const lock = lockOf(program, 'gate');
  const { totalCalls = 1 } = inputOf(program.own, 'retry') ?? {};
  const tries = totalCalls > 1 ? [`tries=${isLimit(totalCalls) ? totalCalls : 'inf'}`] : [];
  const { stopsOn } = inputOf(program.own, 'gate')!;
  return [
    stopsOn !== 'nothing' && { text: `stop_when(${stopsOn === 'doubt' ? 'IN_DOUBT' : 'LOST'})` },
    { text: acquireText(program, lock), at: states('gate', 'waiting', 'rejoining') },
    { text: callText(program, 'retry', tries).map((call) => `try: ${call}`), at: states('gate', 'calling') },
    { text: `finally: ${releaseText(program, lock)}`, at: states('gate', 'leaving') },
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

/** The loop inside `KazooRetry`, which shows where it checks its deadline. */
export function kazooRetryCode(program: Program): Lines {
  const { totalCalls, deadlineMs, retryOn } = inputOf(program.own, 'kazooRetry')!;
  const { start, wait } = kazooCall(program, 'kazooRetry');
  const retriesTimeouts = retryOn.includes('timeout');
  const lost = retryOn.includes('SessionExpired') ? '(ConnectionLoss, SessionExpired)' : 'ConnectionLoss';
  const onError = addressOf(program.own, 'fallback') === undefined ? 'fail()' : 'show(old_list)';
  return [
    { text: 'for n in count(1):  # inside KazooRetry' },
    start,
    {
      text: wait.map((call) => `  try: return ${call}`),
      at: states('kazooRetry', 'trying'),
      flaw: missingTimeout(program, start),
    },
    // kazoo's own retry lets a timeout through to its caller.
    start && !retriesTimeouts && { text: '  except KazooTimeoutError: break' },
    { text: `  except ${retriesTimeouts ? 'Exception' : lost}:` },
    isLimit(totalCalls) && { text: `    if n == ${totalCalls}: break`, topic: 'backoff' },
    { text: '    wait = backoff(n)', at: states('kazooRetry', 'drawing'), topic: 'backoff' },
    isLimit(deadlineMs) && { text: `    if past_deadline(${seconds(deadlineMs)}): break` },
    { text: '    sleep(wait)', at: states('kazooRetry', 'sleeping'), topic: 'backoff' },
    { text: onError, at: states('kazooRetry', 'idle'), when: givesUp },
  ];
}

/** kazoo's blocking calls take no timeout, so a call that has one is started on a line of its own. */
function kazooCall(program: Program, machine: MachineId): { start: ListingLine | false; wait: string[] } {
  const { op, path, timeoutMs } = requestOf(pathFrom(program, addressOf(program.own, machine)!).layers);
  if (op === undefined) return { start: false, wait: callText(program, machine) };
  const wordings = (name: string) => [`zk.${name}("${path}")`, `zk.${name}(path)`];
  if (!isLimit(timeoutMs)) return { start: false, wait: wordings(op) };
  const start = { text: wordings(`${op}_async`).map((call) => `  call = ${call}`) };
  return { start, wait: [`call.get(timeout=${seconds(timeoutMs)})`] };
}

/** Blames a blocking call that outlasts its retry's deadline. @param start the line that starts a call with a timeout. */
function missingTimeout(program: Program, start: ListingLine | false): NonNullable<ListingLine['flaw']> {
  const { deadlineMs } = inputOf(program.own, 'kazooRetry')!;
  return () => (start ? undefined : blameAt(missedDeadline(program, deadlineMs), 'no timeout'));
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
  const { calls, workMs } = inputOf(program.own, 'poller')!;
  if (!isLimit(calls) && addressOf(program.own, 'kazooRetry')) return poolWorkerCode(program);
  const { start, wait } = addressOf(program.own, 'kazooRetry')
    ? { start: false as const, wait: ['retry(read)'] }
    : kazooCall(program, 'poller');
  return [
    { text: isLimit(calls) ? `for _ in range(${calls}):` : 'while True:' },
    start,
    { text: wait.map((call) => `  try: ${call}`), at: states('poller', 'asking') },
    backOffLine(program),
    { text: `  else: work(${seconds(workMs)})`, at: states('poller', 'working') },
  ];
}

/** The loop inside `KazooRetry`, and under it the loop of a worker that calls it. */
function poolWorkerCode(program: Program): Lines {
  const { totalCalls, deadlineMs } = inputOf(program.own, 'kazooRetry')!;
  const { start, wait } = kazooCall(program, 'kazooRetry');
  const flaw = missingTimeout(program, start);
  const givesUp = totalCalls === 1 ? 'raise  # no retries' : `if past_deadline(${seconds(deadlineMs)}): raise`;
  return [
    { text: 'def get_tasks():  # KazooRetry, sketched' },
    { text: '  while True:' },
    ...indented([start, { text: wait.map((call) => `  try: return ${call}`), at: states('poller', 'asking'), flaw }]),
    { text: '    except ConnectionLoss:' },
    { text: `      ${givesUp}` },
    { text: 'while True:  # each worker' },
    { text: '  try: work(get_tasks())', at: states('poller', 'working') },
    backOffLine(program),
  ];
}

function backOffLine({ own }: Program): ListingLine {
  const { backOffMs, jitters } = inputOf(own, 'poller')!;
  const time = jitters ? `uniform(${seconds(0.5 * backOffMs)}, ${seconds(1.5 * backOffMs)})` : seconds(backOffMs);
  return { text: `  except Exception: sleep(${time})`, at: states('poller', 'drawing', 'backingOff') };
}

export function timeoutCode(program: Program): Lines {
  const { connectTimeoutMs, readTimeoutMs } = inputOf(program.own, 'callTimeout')!;
  const keys = ownSteps(program, 'callTimeout').some(({ event }) => event['key'] !== undefined) ? ['key'] : [];
  const fallsBack = addressOf(program.own, 'fallback') !== undefined;
  if (program.language === 'javascript' && pays(program))
    return [
      { text: 'const key = order.id;' },
      { text: 'await bank.charge(order, { key });', at: states('callTimeout', 'connecting', 'reading') },
      { text: 'ship(order);' },
    ];
  return [
    isLimit(readTimeoutMs) && { text: `READ_TIMEOUT = ${seconds(readTimeoutMs)}` },
    { text: 'try:' },
    isLimit(connectTimeoutMs) && {
      text: `  connect(timeout=${seconds(connectTimeoutMs)})`,
      at: states('callTimeout', 'connecting'),
    },
    {
      text: callText(program, 'callTimeout', keys).map((call) => `  ${call}`),
      at: states('callTimeout', 'connecting', 'reading'),
    },
    {
      text: `except Error: ${fallsBack ? 'use_default()' : 'fail()'}`,
      at: states('callTimeout', 'idle'),
      when: givesUp,
    },
    pays(program) && keys.length > 0 && { text: 'else: ship()' },
  ];
}

export function askerCode(program: Program): Lines {
  const { patienceMs, cancels, calls = 1 } = inputOf(program.own, 'asker')!;
  const timeout = isLimit(patienceMs) ? [`wait=${seconds(patienceMs)}`] : [];
  const indent = calls > 1 ? '  ' : '';
  return [
    calls > 1 && { text: `for _ in range(${calls}):` },
    {
      text: callText(program, 'asker', timeout).map((call) => `${indent}try: ${call}`),
      at: states('asker', 'waiting'),
    },
    { text: `${indent}except Timeout: ${cancels ? 'cancel()' : 'leave()'}`, at: states('asker', 'gone') },
    { text: `${indent}except Error: fail()`, at: states('asker', 'failed') },
  ];
}

export function arrivalsCode(program: Program): Lines {
  const { calls, gapMs, spread } = inputOf(program.own, 'arrivals')!;
  return [
    { text: isLimit(calls) ? `for _ in range(${calls}):` : 'while True:' },
    {
      text: `  sleep(${seconds(gapMs)})${spread ? '  # on average' : ''}`,
      at: states('arrivals', 'asking', 'waiting'),
    },
    {
      text: callText(program, 'arrivals').map((call) => `  spawn(lambda: ${call})`.replace(/lambda: (\S+)\(\)/, '$1')),
    },
  ];
}
