/** The code of layers that handle many calls at once. Their states don't tell a call's progress, so their effects do. */

import { isSuccess } from '../../facts/calls.ts';
import type { Step } from '../../facts/steps.ts';
import type { Instant } from '../../frame/stage/track.ts';
import type { BreakerRules } from '../../machines/breaker/rules.ts';
import type { Threshold, WindowKind } from '../../machines/breaker/window.ts';
import type { CacheRules } from '../../machines/cache/rules.ts';
import type { ChargeInput } from '../../machines/idempotency/charge.ts';
import { formatDuration } from '../../text/duration.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { callText, pathFrom } from './calls.ts';
import { addressOf, blameAt, emits, inputOf, type Lines, ownSteps, type Program } from './listing.ts';
import { seconds, states, valuesIn } from './listing.ts';

const isFailure = ({ event }: Step) => event.type === 'settled' && !isSuccess(event);

export function breakerCode(program: Program): Lines {
  const { window, trips, open } = (inputOf(program.own, 'breaker') as { rules: BreakerRules }).rules;
  const passing = states('breaker', 'closed halfOpen disabled observing');
  const call = callText(program, 'breaker').map((text) => `try: ${text}`);
  const counts = () => valuesIn(ownSteps(program, 'breaker'), ({ values }) => numberOf(values, 'failures')?.toString());
  const conditions = trips.map(conditionOf);
  return [
    { text: 'if is_open(): refuse()', at: states('breaker', 'open isolated'), when: ({ from, to }) => from === to },
    { text: call, at: passing, when: (step) => emits(step, 'call') || (step.from !== step.to && !isFailure(step)) },
    {
      text: `except Error: failures += 1${windowComment(window)}`,
      at: passing,
      when: isFailure,
      ...(window.kind === 'cumulative' && { flaw: () => blameAt(needlessOpening(program), 'never goes down') }),
    },
    window.kind === 'consecutive' && { text: 'else: failures = 0' },
    {
      text: [`if ${conditions.join(' or ')}:`, 'if too_many(failures):'],
      ...(trips.every((trip) => 'calls' in trip) && { values: counts }),
    },
    { text: `  open_for(${seconds(open.firstMs)})`, at: states('breaker', 'open isolated') },
  ];
}

function conditionOf(trip: Threshold): string {
  if ('calls' in trip) return `${trip.of} >= ${trip.calls}`;
  const share = Number(((100 * trip.share) / trip.per).toFixed(1));
  return `${trip.of} ${trip.exceeded === 'at' ? '>=' : '>'} ${share}%`;
}

function windowComment(window: WindowKind): string {
  if ('size' in window) return `  # last ${window.size}`;
  if ('windowMs' in window) return `  # last ${formatDuration(window.windowMs)}`;
  return 'buckets' in window ? `  # last ${formatDuration(window.buckets * window.bucketMs)}` : '';
}

/** A service that answers this share of its calls is healthy. */
const healthyShare = 0.95;

/** @returns where the breaker first opens, if the service has been healthy, and has just answered a call. */
function needlessOpening(program: Program): Instant | undefined {
  let [answers, successes, wasSuccess] = [0, 0, false];
  for (const step of ownSteps(program, 'breaker')) {
    if (step.to.startsWith('open')) return wasSuccess && successes >= healthyShare * answers ? step : undefined;
    if (step.event.type !== 'settled') continue;
    wasSuccess = isSuccess(step.event);
    answers++;
    if (wasSuccess) successes++;
  }
  return undefined;
}

export function cacheCode(program: Program): Lines {
  const { rules, store, source } = inputOf(program.own, 'cache') as {
    rules: CacheRules;
    store: string;
    source: string;
  };
  const [fast, slow] = [pathFrom(program, store), pathFrom(program, source)];
  const [storeName, sourceName] = [program.nounOf(fast.callee), program.nounOf(slow.callee)];
  const limit = slow.layers.map(({ input }) => numberOf(input, 'maxConcurrent')).find((most) => most !== undefined);
  const timeout = `timeout=${seconds(rules.storeTimeoutMs)}`;
  const at = states('cache', 'quiet timing');
  const asks = (address: string) => (step: Step) =>
    step.effects.some(({ type, to }) => type === 'call' && to === address);
  const isCall = ({ event }: Step) => event.type === 'call';
  return [
    {
      text: 'if key in memory: return memory[key]',
      at,
      when: (step) => isCall(step) && emits(step, 'settled') && !emits(step, 'call'),
    },
    rules.singleFlight && {
      text: 'if key in pending: return join(key)',
      at,
      when: (step) => isCall(step) && step.effects.length === 0,
    },
    rules.bypass?.consulted === true && { text: `if is_slow(${storeName}): skip_it()` },
    { text: [`try: v = ${storeName}.get(key, ${timeout})`, `try: v = get(key, ${timeout})`], at, when: asks(store) },
    { text: `except ${rules.fallsBack === 'onTimeout' ? 'Timeout' : 'Error'}:` },
    {
      text: `  v = ${sourceName}.get(key)${limit === undefined ? '' : `  # ${limit} at once`}`,
      at,
      when: asks(source),
    },
    { text: `${rules.keeps.fallback ? '' : 'else: '}memory[key] = v` },
  ];
}

export function idempotencyCode(program: Program): Lines {
  const claims = addressOf(program.own, 'idempotency') !== undefined;
  const machine = claims ? 'idempotency' : 'idempotencyAsWritten';
  const at = states(machine, claims ? 'recorded unrecorded' : 'open');
  const consults =
    (...ops: string[]) =>
    ({ effects }: Step) =>
      effects.some(({ request }) => ops.includes(textOf(request, 'op') ?? ''));
  const hasLock = addressOf(program.own, 'keyLock') !== undefined;
  const bank = inputOf(program.actors, 'charge') as ChargeInput | undefined;
  const calls = bank ? [`charge(card${claims && bank.knowsKeys ? ', key' : ''})`] : callText(program, machine);
  return [
    hasLock && { text: 'lock(key)', at: states('keyLock', 'asking waiting') },
    { text: claims ? 'if store.claim(key):' : 'if not store.get(key):', at, when: consults('get', 'claim') },
    { text: calls.map((call) => `  result = ${call}`), at, when: (step) => emits(step, 'call') },
    { text: '  store.set(key, result)', at, when: consults('set', 'finish', 'release') },
    hasLock && { text: 'unlock(key)', at: ['keyLock:releasing'] },
    { text: 'reply()', at, when: (step) => emits(step, 'settled') },
  ];
}
