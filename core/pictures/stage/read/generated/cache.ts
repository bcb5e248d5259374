/** The code of a cache that falls back from a store to a source. */

import { type Step, stepsOf } from '../../../../analysis/facts/steps.ts';
import type { CacheInput } from '../../../../machines/cache/cache.ts';
import type { CacheRules } from '../../../../machines/cache/rules.ts';
import { numberOf } from '../../../../trace/fields.ts';
import type { Instant } from '../../track.ts';
import { pathFrom } from './calls.ts';
import { emits, inputOf } from '../actors.ts';
import { type Blame, blameAt, type Lines, ownSteps, type Program, seconds, states } from './listing.ts';

/** What both listings are made of. */
interface CacheParts {
  input: CacheInput;
  /** The calls to the store and to the source, as code. */
  lookup: string;
  query: string;
  /** How many queries the source may have at once. */
  limit: number | undefined;
  /** Blames a line once the source has a long queue. */
  overload: (note: string) => () => Blame | undefined;
  /** Blames a line once a store that has recovered is skipped. */
  latch: () => Blame | undefined;
}

const isCall = ({ event }: Step): boolean => event.type === 'call';
const asks = (address: string) => (step: Step) =>
  step.effects.some(({ type, to }) => type === 'call' && to === address);
const goesStraightTo = (address: string) => (step: Step) => isCall(step) && asks(address)(step);

export function cacheCode(program: Program): Lines {
  const input = inputOf(program.own, 'cache')!;
  const store = pathFrom(program, input.store);
  const source = pathFrom(program, input.source);
  const parts: CacheParts = {
    input,
    lookup: `${program.nounOf(store.callee)}.get(key, timeout=${seconds(input.rules.storeTimeoutMs)})`,
    query: `${program.nounOf(source.callee)}.get(key)`,
    limit: source.layers.map((layer) => numberOf(layer.input, 'maxConcurrent')).find((most) => most !== undefined),
    overload: (note) => () => blameAt(longQueue(program, source.callee), note),
    latch: () => blameAt(skipAfterRecovery(program, store.callee, input.source), 'never measured again'),
  };
  return input.warm ? localCacheCode(parts) : fallbackCode(parts);
}

function fallbackCode({ input: { rules, store, source }, lookup, query, limit, overload, latch }: CacheParts): Lines {
  const at = states('cache', 'quiet', 'timing');
  const bypass = rules.bypass?.consulted === true && rules.bypass;
  return [
    ...decoratorsOf(rules).map((text) => ({ text, at, when: (step: Step) => isCall(step) && !emits(step, 'call') })),
    bypass && { text: `ms = deque(maxlen=${bypass.window})  # latencies` },
    { text: 'def get(key):' },
    bypass && { text: `  if len(ms) >= ${bypass.minimum} and mean(ms) > ${bypass.aboveMs}:`, flaw: latch },
    bypass && { text: `    return ${query}`, at, when: goesStraightTo(source) },
    { text: '  try:' },
    bypass && { text: '    with timed(ms):' },
    { text: `${bypass ? '  ' : ''}    return ${lookup}`, at, when: asks(store) },
    { text: `  except ${rules.fallsBack === 'onTimeout' ? 'Timeout' : 'Error'}:` },
    limit !== undefined && { text: `    if in_flight >= ${limit}: raise Busy` },
    {
      text: `    return ${query}`,
      at,
      when: asks(source),
      ...(!bypass && limit === undefined && { flaw: overload('no limit') }),
    },
  ];
}

/** A cache that starts with entries of its own. Its calls overlap too much for a current line to be read. */
function localCacheCode({ input: { rules }, lookup, query, limit, overload, latch }: CacheParts): Lines {
  const bypass = rules.bypass?.consulted === true && rules.bypass;
  const put = { text: `    local.put(key, price, ttl=${seconds(rules.ttlMs)})` };
  const flaw = overload(rules.keeps.fallback ? 'no limit' : 'never stored');
  return [
    ...decoratorsOf(rules).map((text) => ({ text })),
    bypass && { text: `# ms: Redis's last ${bypass.window} latencies` },
    { text: 'def get(key):' },
    { text: '  if key in local: return local[key]' },
    { text: '  try:' },
    bypass && { text: `    if mean(ms) > ${bypass.aboveMs}: raise Timeout`, flaw: latch },
    bypass && { text: '    with timed(ms):' },
    { text: `${bypass ? '  ' : ''}    price = ${lookup}` },
    put,
    { text: '  except Timeout:' },
    limit !== undefined && { text: `    if in_flight >= ${limit}: raise Busy` },
    { text: `    price = ${query}`, ...(!bypass && limit === undefined && { flaw }) },
    rules.keeps.fallback && put,
    { text: '  return price' },
  ];
}

function decoratorsOf({ staleMs, absentTtlMs, singleFlight }: CacheRules): string[] {
  const memory = `@last_known(refresh=${seconds(absentTtlMs)}, max_age=${seconds(absentTtlMs + staleMs)})`;
  return [...(staleMs > 0 ? [memory] : []), ...(singleFlight ? ['@single_flight  # one call per key'] : [])];
}

/** More calls than this in a queue are not a chance cluster. */
const longestBlip = 10;

function longQueue({ trace }: Program, server: string): Instant | undefined {
  return stepsOf(trace, server).find(({ values }) => (numberOf(values, 'waiting') ?? 0) > longestBlip);
}

function skipAfterRecovery(program: Program, store: string, source: string): Instant | undefined {
  const recovery = stepsOf(program.trace, store).find(({ event }) => event.type === 'recovered');
  return recovery && ownSteps(program, 'cache').find((step) => step.seq > recovery.seq && goesStraightTo(source)(step));
}
