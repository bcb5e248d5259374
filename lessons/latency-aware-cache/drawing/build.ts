import { isAnswered, type RequestInterval, requestsIn } from '../../../core/analysis/facts/calls.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { range } from '../../../core/collections/range.ts';
import type { CacheInput } from '../../../core/machines/cache/cache.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { addressOf } from '../../../core/pictures/stage/read/actors.ts';
import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import type { StageTiers, TierCall } from './data.ts';

const builder: DrawingBuilder<StageTiers> = {
  isForSomeRuns: true,
  needsOnlyPlayedPart: true,
  stream(stage, run, _options, speed) {
    const data = tiersOf(run);
    // It draws its own calls.
    return data && { stage: { ...stage, flights: [], clock: { speed, stretches: [] } }, data };
  },
};
export default builder;

const ascending = (times: number[]): number[] => times.sort((a, b) => a - b);
const starts = (calls: RequestInterval[]): number[] => calls.map(({ fromMs }) => fromMs);
const ends = (calls: RequestInterval[]): number[] => ascending(calls.map(({ toMs }) => toMs));
const isRefused = (call: RequestInterval): boolean => call.answer !== undefined && !isAnswered(call);

/** @returns undefined, unless the run has a cache that starts warm. */
function tiersOf({ actors, trace }: Run): StageTiers | undefined {
  const [crowd, cache, store, source] = (['arrivals', 'cache', 'flakyService', 'workerQueue'] as const).map((machine) =>
    addressOf(actors, machine),
  );
  if (!crowd || !cache || !store || !source) return undefined;
  const input = actors[cache]!.input as CacheInput;
  const { rules, warm } = input;
  if (!warm) return undefined;
  const customers = requestsIn(stepsOf(trace, crowd));
  const asked = requestsIn(stepsOf(trace, cache));
  const queries = asked.filter(({ request }) => request['to'] === input.source);
  const lookups = asked.filter(({ request }) => request['to'] === input.store);
  // A store that has hung still answers the lookups that the cache gave up on.
  const refills = lookups.filter((call) => isAnswered(call) && call.toMs - call.fromMs < rules.storeTimeoutMs);
  const jobs = queries.filter((query) => !isRefused(query));
  const stored = rules.keeps.fallback ? [...refills, ...jobs.filter(isAnswered)] : refills;
  const keys = range(numberOf(actors[crowd]!.input, 'keys') ?? 0).map((index) => `key-${index + 1}`);
  return {
    boxes: { customers: participantOf(crowd), cache, store, source },
    customers: customers.map((call) => ({ fromMs: call.fromMs, toMs: call.toMs, isRefused: isRefused(call) })),
    cachedMs: cachedTimes(keys, input, stored),
    ttlMs: rules.ttlMs,
    arrivalsMs: starts(customers),
    load: 1000 / numberOf(actors[crowd]!.input, 'gapMs')!,
    lookupsMs: starts(lookups),
    refillsMs: ends(refills),
    queriesMs: starts(queries),
    refusalsMs: starts(queries.filter(isRefused)),
    jobs: jobs.map(({ fromMs, toMs }) => ({ fromMs, toMs })),
    answersMs: ends(jobs),
    capacity: 1000 / numberOf(actors[source]!.input, 'serviceMs')!,
    limit: numberOf(actors[input.source]?.input, 'maxConcurrent'),
    storesAnswers: rules.keeps.fallback,
    hang: hangOf(trace, store),
  };
}

function cachedTimes(keys: readonly string[], { warm }: CacheInput, stored: readonly RequestInterval[]): number[][] {
  const timesOf = new Map<unknown, number[]>(keys.map((key) => [key, []]));
  for (const { key, ageMs } of warm?.entries ?? []) timesOf.get(key)?.push(-ageMs);
  for (const { request, toMs } of stored) timesOf.get(request['key'])?.push(toMs);
  return [...timesOf.values()].map(ascending);
}

function hangOf(trace: Trace, store: string): TierCall | undefined {
  const timeOf = (type: string): number =>
    stepsOf(trace, store).find(({ event }) => event.type === type)?.atMs ?? Infinity;
  const hang = { fromMs: timeOf('hung'), toMs: timeOf('recovered') };
  return hang.toMs > hang.fromMs ? hang : undefined;
}
