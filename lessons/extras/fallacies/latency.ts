/** Three customers in turn load a page of eight prices from Redis. The level is the round trip, in milliseconds. */

import { range } from '../../../core/collections/range.ts';
import { emits, noChange, post } from '../../../core/machines/plan.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import {
  type FallacyRun,
  type FallacyStep,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  steadyNetwork,
  stepsAt,
  timer,
} from './run.ts';

export const visitors = ['Ana', 'Bo', 'Cleo'];
export const pricesPerPage = 8;
export const limitMs = 200;
const betweenVisitsMs = 150;

interface Shop {
  fix: string | undefined;
  page: number;
  /** The prices that the page still needs. */
  missing: readonly number[];
  local: readonly number[];
}

interface Lookup {
  type: string;
  prices: readonly number[];
}

function lookUp({ fix, page, local }: Shop, needed: readonly number[]): ReactorPlan<Shop> {
  const missing = needed.filter((price) => !local.includes(price));
  const progress = note('has', page, pricesPerPage - missing.length);
  if (missing.length === 0)
    return { change: { page }, effects: [progress, note('loaded', page), timer('visit', betweenVisitsMs)] };
  const prices = fix === 'batch' ? missing : missing.slice(0, 1);
  return {
    change: { page, missing },
    effects: [progress, note('asks', page, prices.length), post('redis', { type: 'get', prices })],
  };
}

function visit(state: Shop, page: number): ReactorPlan<Shop> {
  return page < visitors.length ? lookUp({ ...state, page }, range(pricesPerPage)) : noChange;
}

const shop = reactor<Shop>('shop', {
  open: (state) => visit(state, 0),
  found: (state, { prices }: Lookup) => {
    const { change, effects } = lookUp(state, state.missing.slice(prices.length));
    if (state.fix !== 'cache') return { change, effects };
    return { change: { ...change, local: [...state.local, ...prices] }, effects: [note('stored'), ...effects] };
  },
  worked: (state) => visit(state, state.page + 1),
});

const redis = reactor('redis', {
  get: (_, { prices }: Lookup) => emits(post('shop', { type: 'found', prices })),
});

export interface PageLoad {
  tookMs: number;
  /** Times count from the visit. */
  waits: { prices: number; fromMs: number; toMs: number }[];
}

/** @returns undefined before the visit. */
export function pageLoad(run: FallacyRun, page: number): PageLoad | undefined {
  const asks = notesOf(run, 'asks', page);
  const [loaded] = notesOf(run, 'loaded', page);
  const visitMs = (asks[0] ?? loaded)?.atMs;
  if (visitMs === undefined) return undefined;
  const endMs = loaded?.atMs ?? run.nowMs;
  const waits = asks.map(({ value, atMs }, at) => ({
    prices: Number(value),
    fromMs: atMs - visitMs,
    toMs: (asks[at + 1]?.atMs ?? endMs) - visitMs,
  }));
  return { tookMs: endMs - visitMs, waits };
}

function judge(run: FallacyRun): FallacyVerdict {
  const loads = visitors.map((_, page) => pageLoad(run, page)!);
  const slow = loads.filter(({ tookMs }) => tookMs > limitMs);
  const longest = formatDuration(Math.max(...loads.map(({ tookMs }) => tookMs)));
  const isGood = slow.length === 0 && notesOf(run, 'loaded').length === visitors.length;
  const heading = isGood
    ? `Every page loads within ${longest}.`
    : `${counted(slow.length, 'customers')} waited ${longest}.`;
  return { isGood, heading, why: explain(run, loads[0]!) };
}

function explain(run: FallacyRun, { waits }: PageLoad): string {
  const trip = formatDuration(run.level);
  if (notesOf(run, 'stored').length > 0)
    return `The cache spares the later customers. But it’s empty after each deploy, so Ana makes all ${waits.length} trips.`;
  if (waits.length === 1) return `One trip of ${trip} brings all ${pricesPerPage} prices.`;
  return `Each lookup waits for the one before: ${waits.length} trips of ${trip}.`;
}

function narrate(run: FallacyRun): FallacyStep[] {
  const asks = notesOf(run, 'asks', 0);
  return [
    ...stepsAt(
      asks.slice(0, 1),
      ({ value }) => `Ana opens the page. The shop asks Redis for ${counted(Number(value), 'prices')}.`,
    ),
    ...stepsAt(asks.slice(1, 2), () => 'The first price arrives. Only now does the shop ask for the second.'),
    ...stepsAt(notesOf(run, 'loaded'), ({ item }) => {
      const { waits, tookMs } = pageLoad(run, item)!;
      return waits.length === 0
        ? `${visitors[item]}’s prices are all in the local cache, so the page loads at once.`
        : `${visitors[item]}’s page loads after ${counted(waits.length, 'round trips')}, in ${formatDuration(tookMs)}.`;
    }),
  ];
}

export const latency: FallacySystem = {
  startMs: 0,
  speed: 0.35,
  scenario: ({ level, fix }) => ({
    actors: {
      shop: participant(shop, { fix, page: 0, missing: [], local: [] }),
      redis: participant(redis),
    },
    script: [{ atMs: 1, to: 'shop', event: { type: 'open' } }],
    faults: [],
    network: steadyNetwork(level / 2),
    endMs: 3000,
  }),
  endOf: ({ notes }) => notes.at(-1)!.atMs + betweenVisitsMs,
  judge,
  narrate,
};
