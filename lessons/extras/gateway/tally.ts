import type { Feed } from '../../../core/trace/feed.ts';
import type { StepRecord } from '../../../core/trace/record.ts';
import { loadOf, type ShopLoad } from './load.ts';
import { type GameIncident, incidents, roundEndMs } from './rules.ts';

/** The addresses of the customers and the model. */
export const people = 'people';
export const model = 'shop/model';

/** A day's totals, as they are drawn and scored. */
export interface Tally {
  /** In order of arrival. */
  orders: readonly Order[];
  chargedAgainMs: readonly number[];
  load: ShopLoad;
}

export interface Order {
  cameMs: number;
  endedMs: number;
  /** `turned away`: the line was full, and they were told at once. `lost`: they waited and got nothing. */
  fate: 'served' | 'turned away' | 'lost';
}

/** What an order that is charged twice costs, in orders. */
export const chargedAgainCosts = 5;

/** @returns the orders served in time, less five for each double charge. */
export function scoreOf({ orders, chargedAgainMs }: Tally): number {
  return orders.filter(({ fate }) => fate === 'served').length - chargedAgainCosts * chargedAgainMs.length;
}

/** Counts during the run, so that its tens of thousands of records don't have to be kept. */
export function tallyOf(feed: Feed): Tally {
  const orders: Order[] = [];
  const byCall = new Map<string, Order>();
  const [charged, keyed] = [new Set<string>(), new Set<string>()];
  const chargedAgainMs: number[] = [];

  function atPeople({ atMs, event, effects }: StepRecord): void {
    for (const { type, call } of effects) {
      if (type !== 'call') continue;
      orders.push({ cameMs: atMs, endedMs: Infinity, fate: 'lost' });
      byCall.set(call as string, orders.at(-1)!);
    }
    if (event.type !== 'settled') return;
    const { type, error } = event['outcome'] as { type: string; error?: string };
    const fate = type === 'succeeded' ? 'served' : error === 'full' ? 'turned away' : 'lost';
    Object.assign(byCall.get(event['call'] as string)!, { endedMs: atMs, fate });
  }

  /** The model charges for every call that it works on, unless it has seen the call's key. */
  function atModel({ atMs, event }: StepRecord): void {
    if (event.type === 'call' && event['key'] !== undefined) keyed.add(event['call'] as string);
    if (event.type !== 'worked') return;
    const call = event['id'] as string;
    // `people#3.2` is the second try for `people#3`.
    const order = call.split('.')[0]!;
    if (charged.has(order) && !keyed.has(call)) chargedAgainMs.push(atMs);
    charged.add(order);
  }

  feed.steps(people).forEach(atPeople);
  feed.steps(model).forEach(atModel);
  return { orders, chargedAgainMs, load: loadOf(feed.steps('shop/bulkhead'), feed.steps(model)) };
}

/** What happened from the start of one incident to the next. */
export interface RoundTally {
  score: number;
  served: number;
  lost: number;
  turnedAway: number;
  chargedAgain: number;
  /** Calls that the model finished when nobody was waiting for them. */
  wasted: number;
}

/** Counts the orders that ended in the round, so that no later move changes its result. */
export function roundOf(day: Tally, incident: GameIncident): RoundTally {
  const [fromMs, toMs] = [1000 * incident.from, roundEndMs(incident)];
  const isInRound = (atMs: number) => atMs >= fromMs && atMs < toMs;
  const ended = day.orders.filter(({ endedMs }) => isInRound(endedMs));
  const count = (fate: Order['fate']) => ended.filter((order) => order.fate === fate).length;
  const [served, chargedAgain] = [count('served'), day.chargedAgainMs.filter(isInRound).length];
  return {
    score: served - chargedAgainCosts * chargedAgain,
    served,
    lost: count('lost'),
    turnedAway: count('turned away'),
    chargedAgain,
    wasted: day.load.jobs.filter(({ abandoned, to }) => abandoned && to && isInRound(to.atMs)).length,
  };
}

/** A round counts as won from this share of our score. */
const closeEnough = 0.97;

export function winsRound(round: RoundTally, ours: RoundTally): boolean {
  return round.score >= closeEnough * ours.score;
}

/**
 * @returns the incident in which a day fell furthest behind a better one, and by how many orders; undefined if none.
 */
export function worstOf(day: Tally, better: Tally): { incident: GameIncident; missed: number } | undefined {
  const parts = incidents.map((incident) => ({
    incident,
    missed: roundOf(better, incident).score - roundOf(day, incident).score,
  }));
  const worst = parts.reduce((a, b) => (b.missed > a.missed ? b : a));
  return worst.missed > 0 ? worst : undefined;
}
