/** Three customers in turn load a page of eight prices from Redis. The level is the round trip, in milliseconds. */

import { range } from '../../../core/collections/range.ts';
import { emits, noChange, post, type Worked } from '../../../core/machines/plan.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import {
  type FallacyRun,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  steadyNetwork,
  timer,
} from './run.ts';

export const visitors = ['Ana', 'Bo', 'Cleo'];
export const pricesPerPage = 8;
export const limitMs = 200;
const redisTimeoutMs = 50;
const databaseMs = 25;
const betweenVisitsMs = 150;

interface Shop {
  fix: string | undefined;
  page: number;
  /** The prices that the page still needs. */
  missing: readonly number[];
  local: readonly number[];
  /** The id of what it waits for. Any other reply or timer is ignored. */
  awaited: string;
}

interface Lookup {
  type: string;
  id: string;
  prices: readonly number[];
}

function lookUp({ fix, page, local }: Shop, needed: readonly number[]): ReactorPlan<Shop> {
  const missing = needed.filter((price) => !local.includes(price));
  const progress = note('has', page, pricesPerPage - missing.length);
  if (missing.length === 0)
    return {
      change: { page, awaited: 'visit' },
      effects: [progress, note('loaded', page), timer('visit', betweenVisitsMs)],
    };
  const id = `${page}.${missing[0]}`;
  const request = post('redis', { type: 'get', id, prices: fix === 'batch' ? missing : missing.slice(0, 1) });
  return {
    change: { page, missing, awaited: id },
    effects: [progress, note('asks', page, 'redis'), request, ...(fix === 'cache' ? [timer(id, redisTimeoutMs)] : [])],
  };
}

function visit(state: Shop, page: number): ReactorPlan<Shop> {
  return page < visitors.length ? lookUp({ ...state, page }, range(pricesPerPage)) : noChange;
}

const shop = reactor<Shop>('shop', {
  open: (state) => visit(state, 0),
  found: (state, { id, prices }: Lookup) => {
    if (id !== state.awaited) return noChange;
    const { change, effects } = lookUp(state, state.missing.slice(prices.length));
    if (state.fix !== 'cache') return { change, effects };
    return { change: { ...change, local: [...state.local, ...prices] }, effects: [note('stored'), ...effects] };
  },
  worked: (state, { id }: Worked) => {
    if (id !== state.awaited) return noChange;
    if (id === 'visit') return visit(state, state.page + 1);
    // As in the article's cache, the database's answer isn't stored.
    if (id === 'query') return lookUp(state, state.missing.slice(1));
    return {
      change: { awaited: 'query' },
      effects: [note('asks', state.page, 'database'), timer('query', databaseMs)],
    };
  },
});

const redis = reactor('redis', {
  get: (_, { id, prices }: Lookup) => emits(post('shop', { type: 'found', id, prices })),
});

export interface PageLoad {
  tookMs: number;
  /** Times count from the visit. */
  waits: { on: string; prices: number; fromMs: number; toMs: number }[];
}

/** @returns undefined before the visit. */
export function pageLoad(run: FallacyRun, page: number): PageLoad | undefined {
  const asks = notesOf(run, 'asks', page);
  const [loaded] = notesOf(run, 'loaded', page);
  const visitMs = (asks[0] ?? loaded)?.atMs;
  if (visitMs === undefined) return undefined;
  const endMs = loaded?.atMs ?? run.nowMs;
  const pricesAt = (atMs: number): number =>
    (run.messages.find(({ from, sentMs }) => from === 'shop' && sentMs === atMs)?.body as Lookup | undefined)?.prices
      .length ?? 1;
  const waits = asks.map(({ value, atMs }, at) => ({
    on: value,
    prices: pricesAt(atMs),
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
  if (waits.some(({ on }) => on === 'database'))
    return 'Every lookup times out, and the database’s answers aren’t stored. So the local cache never fills.';
  if (notesOf(run, 'stored').length > 0)
    return `The first page makes ${waits.length} trips, and fills the local cache. The others make none.`;
  if (waits.length === 1) return `One trip of ${trip} brings all ${pricesPerPage} prices.`;
  return `Each lookup waits for the one before: ${waits.length} trips of ${trip}.`;
}

export const latency: FallacySystem = {
  startMs: 0,
  speed: 0.35,
  scenario: ({ level, fix }) => ({
    actors: {
      shop: participant(shop, { fix, page: 0, missing: [], local: [], awaited: '' }),
      redis: participant(redis),
    },
    script: [{ atMs: 1, to: 'shop', event: { type: 'open' } }],
    faults: [],
    network: steadyNetwork(level / 2),
    endMs: 3000,
  }),
  endOf: ({ notes }) => notes.at(-1)!.atMs + betweenVisitsMs,
  judge,
};
