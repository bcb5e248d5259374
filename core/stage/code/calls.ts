/** The code of programs that call a service. */

import type { InputFrom } from 'xstate';
import { isSuccess } from '../../facts/calls.ts';
import { type Step, stepsOf } from '../../facts/steps.ts';
import type { Instant } from '../../frame/stage/track.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Quota } from '../../machines/limit/limiter-quota.ts';
import { type Backoff, isRandom, nextWait } from '../../machines/retry/backoff.ts';
import type { KazooRetryPolicy } from '../../machines/retry/kazoo-retry.ts';
import type { RetryPolicy } from '../../machines/retry/policy.ts';
import type { CallerInput } from '../../machines/workload/caller.ts';
import type { pollerMachine } from '../../machines/workload/poller.ts';
import { formatDuration } from '../../text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { addressOf, blameAt, emits, inputOf, isLimit, type Line, type Lines, ownSteps } from './listing.ts';
import { type Program, seconds, states, valuesIn } from './listing.ts';
import { acquireText, lockOf, releaseText } from './locks.ts';

export function callerCode(program: Program): Lines {
  const { gate, retryMs, jitterCapMs } = inputOf<CallerInput>(program.own, 'caller')!;
  const lock = lockOf(program, 'caller');
  const model = program.nounOf('model');
  const wait =
    jitterCapMs === undefined ? seconds(retryMs) : `jitter(${seconds(retryMs)}, cap=${seconds(jitterCapMs)})`;
  const at = ['caller:waiting'];
  return [
    gate === 'none' && { text: '# no limiter' },
    gate === 'limiter' && { ...limiterLine(program), at },
    gate === 'lock' && { text: acquireText(program, lock), at },
    { text: [`while ${model}.call() == REFUSED:`, 'while call() == REFUSED:'], at: ['caller:calling'] },
    { text: `  sleep(${wait})`, at: states('caller', 'drawing backingOff') },
    gate === 'lock' && { text: releaseText(program, lock), at: ['caller:leaving'] },
  ];
}

/** A limiter lets a caller pass, and the service has no room for it. */
function limiterLine(program: Program): Line {
  const quota = fieldOf(program.actors['limiter']?.input, 'quota') as Quota | undefined;
  const rate = quota && rateOf(quota);
  const note = rate?.endsWith('a minute') ? 'counts calls a minute' : 'limits only the rate';
  const isRefusal = ({ from, event }: Step) => from === 'calling' && event.type === 'throttled';
  return {
    text: rate ? [`limiter.acquire()  # ${rate}`, `limit()  # ${rate}`] : 'limiter.acquire()',
    flaw: () => blameAt(ownSteps(program, 'caller').find(isRefusal), note),
  };
}

function rateOf(quota: Quota): string {
  if (quota.kind !== 'fixedWindow') return `1 every ${formatDuration(quota.intervalMs)}`;
  const window = { 1000: 'a second', 60_000: 'a minute' }[quota.windowMs];
  return `${quota.quota} ${window ?? `in ${formatDuration(quota.windowMs)}`}`;
}

/** @returns the program's layers that a call passes after this machine, and the address at which it leaves them. */
function below({ own }: Program, machine: string): { layers: Actor[]; callee: string } {
  const layers: Actor[] = [];
  let address = addressOf(own, machine)!;
  for (let actor = own[address]; actor; actor = own[address]) {
    layers.push(actor);
    address = textOf(actor.input, 'endpoint') ?? actor.wires?.['call']?.[0] ?? '';
  }
  return { layers: layers.slice(1), callee: address };
}

/** @returns the wordings of the call that a machine makes, with the timeout of a layer below it. */
export function callText(program: Program, machine: string, extra: readonly string[] = []): string[] {
  const { layers, callee } = below(program, machine);
  const inputBelow = (id: string) => layers.find((layer) => layer.machine.id === id)?.input;
  const timeoutMs = numberOf(inputBelow('callTimeout'), 'totalMs');
  const timeout = isLimit(timeoutMs) ? [`timeout=${seconds(timeoutMs)}`] : [];
  const op = textOf(fieldOf(inputBelow('zookeeper-call'), 'request'), 'op');
  const calls = (name: string, ...args: string[]) => [
    `${name}(${[...args, ...extra, ...timeout].join(', ')})`,
    `${name.slice(name.indexOf('.') + 1)}(${[...extra, ...timeout].join(', ')})`,
  ];
  if (op !== undefined) return [...calls(`zk.${op.replace(/[A-Z]/g, '_$&').toLowerCase()}`), ...calls('zk.call')];
  if (addressOf(program.actors, 'charge') !== undefined) return [...calls('charge', 'card'), 'charge(card, …)'];
  return [...calls(callee === '' ? 'call' : `${program.nounOf(callee)}.call`), 'call(…)'];
}

function loopLine(program: Program, machine: string, totalCalls: number): Line {
  const attemptIn = ({ effects }: Step) =>
    numberOf(
      effects.find(({ type }) => type === 'call'),
      'attempt',
    );
  const isShared = addressOf(program.own, 'lanes') !== undefined;
  return {
    text: isLimit(totalCalls)
      ? [`for attempt in range(${totalCalls}):`, `for _ in range(${totalCalls}):`]
      : 'for attempt in count():',
    ...(!isShared && {
      values: () => valuesIn(ownSteps(program, machine), (step) => attemptIn(step)?.toString().replace(/^/, 'try ')),
    }),
  };
}

/** @returns a comment with the waits between the attempts. */
function waitsComment(backoff: Backoff, totalCalls: number): string {
  if (totalCalls < 2) return '';
  if (isRandom(backoff)) return '  # random';
  const first = nextWait(backoff, undefined, 0);
  const waits = totalCalls > 2 ? [first, nextWait(backoff, first, 0)] : [first];
  return `  # ${waits.map(({ delayMs }) => formatDuration(delayMs)).join(', ')}${totalCalls > 3 ? '…' : ''}`;
}

function givesUp({ from, effects }: Step): boolean {
  return from !== 'idle' && effects.some((effect) => effect.type === 'settled' && !isSuccess(effect));
}

export function retryCode(program: Program): Lines {
  const { totalCalls, backoff, tryTimeoutMs, deadlineMs, retryOn } = inputOf<RetryPolicy>(program.own, 'retry')!;
  const pays = addressOf(program.actors, 'charge') !== undefined;
  const hasKey = pays && sendsKeys(program);
  const limits = [
    isLimit(tryTimeoutMs) && `TIMEOUT = ${seconds(tryTimeoutMs)}`,
    isLimit(deadlineMs) && `DEADLINE = ${seconds(deadlineMs)}`,
  ].filter((limit) => limit !== false);
  const error = retryOn !== 'anything' && retryOn.includes('timeout') && isLimit(tryTimeoutMs) ? 'Timeout' : 'Error';
  return [
    limits.length > 0 && { text: `${limits.join('; ')}  # seconds` },
    loopLine(program, 'retry', totalCalls),
    addressOf(program.own, 'askFirst') !== undefined && {
      text: ['  if attempt and is_paid(order): return', '  if attempt and paid(): return'],
      at: ['askFirst:asking'],
    },
    {
      text: callText(program, 'retry', hasKey ? ['key=order.id'] : []).map((call) => `  try: return ${call}`),
      at: ['retry:trying'],
      ...(pays && !hasKey && { flaw: () => blameAt(repeatedCharge(program), 'no key') }),
    },
    {
      text: `  except ${error}: back_off()${waitsComment(backoff, totalCalls)}`,
      at: states('retry', 'drawing waiting'),
    },
    { text: `raise ${pays ? 'PaymentFailed' : 'CallFailed'}`, at: ['retry:idle'], when: givesUp },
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

export function kazooRetryCode(program: Program): Lines {
  const { totalCalls, deadlineMs } = inputOf<KazooRetryPolicy>(program.own, 'kazooRetry')!;
  const fallsBack = addressOf(program.own, 'fallback') !== undefined;
  return [
    loopLine(program, 'kazooRetry', totalCalls),
    { text: callText(program, 'kazooRetry').map((call) => `  try: return ${call}`), at: ['kazooRetry:trying'] },
    { text: '  except ConnectionLoss: pass' },
    isLimit(deadlineMs) && {
      text: [`  if elapsed + wait >= ${seconds(deadlineMs)}: break`, '  if past_deadline(): break'],
    },
    { text: '  sleep(wait)', at: states('kazooRetry', 'drawing sleeping') },
    { text: fallsBack ? 'return last_known' : 'raise RetryFailedError', at: ['kazooRetry:idle'], when: givesUp },
  ];
}

export function pollerCode(program: Program): Lines {
  const { calls, workMs, backOffMs } = inputOf<InputFrom<typeof pollerMachine>>(program.own, 'poller')!;
  return [
    { text: isLimit(calls) ? `for _ in range(${calls}):` : 'while True:' },
    { text: callText(program, 'poller').map((call) => `  try: ${call}`), at: ['poller:asking'] },
    { text: `  except Error: sleep(${seconds(backOffMs)})`, at: ['poller:backingOff'] },
    { text: `  else: work(${seconds(workMs)})`, at: ['poller:working'] },
  ];
}
