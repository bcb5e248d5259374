/**
 * A bulkhead: so many calls at once and no more, whatever else the ship is doing.
 *
 * Statechart:
 *   * in any state  ──call, settled, cancel, reconfigured──▶ .deciding
 *   ● open
 *     deciding      ──always [someoneMayGiveUp]────────────▶ full.besieged
 *                   ──always [isFull]──────────────────────▶ full
 *                   ──always [else]────────────────────────▶ open
 *     full
 *     ● quiet
 *       besieged    ──after patience───────────────────────▶ deciding
 *
 * The next ones wait outside, first come first in, for so long; there is room for so many of them. A call that finds none, or
 * has waited too long, is answered `full`. A call that is taken back gives its place to the next one. It bounds what a
 * slow dependency can tie up; what it cannot do is make it faster: with places for k, no more than k/S calls an instant.
 *
 * Source: Nygard, Release It! (2007); resilience4j `Bulkhead` and `ThreadPoolBulkhead`, Polly's concurrency limiter,
 * cockatiel `bulkhead`. Needs the time.
 */

import { setup } from 'xstate';
import { forwardedCall, turnedAway } from '../calls/layer.ts';
import type { Call, Cancel, Outcome, Reconfigured, Settled, Addressed } from '../calls/layer.ts';
import { doing, knows, types, type Clocked, type Plan } from '../plan.ts';
import { adjusted, drawn, probeNeedsDraw, permitsOf, startingLimit } from './adaptive-limit-rules.ts';
import type { Limit, LimitRule } from './adaptive-limit-rules.ts';
import { averageServiceMs, cannotMeet } from './shedding.ts';

export interface PlacesInput extends Addressed {
  /** How many calls may wait for a place; 0, none. */
  queueLength: number;
  /** How long each may wait. If absent, only its own deadline limits it. */
  maxWaitMs?: number;
  /** Whether a call is refused at once when it could not be answered within its deadline. */
  sheds?: boolean;
}

export interface Places extends PlacesInput {
  rule: LimitRule;
  limit: Limit;
  inside: readonly Inside[];
  waiting: readonly Waiting[];
  /** How long a call takes, on average over the last few; undefined while nobody knows. */
  serviceMs?: number;
  nowMs: number;
}

interface Inside {
  call: string;
  from: string;
  sinceMs: number;
  /** How many were inside when it came in, itself included. */
  inFlight: number;
}

interface Waiting {
  asked: Call;
  sinceMs: number;
  /** When it stops waiting; never if absent. */
  untilMs?: number;
}

type Drawn = { type: 'drawn'; draw: number };
type Resized = Reconfigured<{ maxConcurrent: number; queueLength: number }>;
type PlacesEffect = Call | Cancel | Settled | { type: 'draw' };
type Step = Plan<Places, PlacesEffect>;

export interface BulkheadInput extends PlacesInput {
  maxConcurrent: number;
}

type PlacesEvent = Clocked<Call | Cancel | Settled | Drawn | Resized>;

const act = doing<Places, PlacesEvent, PlacesEffect>;

export const placesParts = <Input extends PlacesInput>() =>
  setup({
    types: types<Input, Places, PlacesEvent, PlacesEffect>(),
    delays: { patience: ({ context }) => patienceLeftMs(context) ?? 0 },
    guards: {
      isFull: ({ context }) => context.inside.length >= permitsOf(context.limit),
      someoneMayGiveUp: ({ context }) => patienceLeftMs(context) !== undefined,
    },
    actions: {
      come: act(come),
      leave: act(leave),
      takeBack: act(takeBack),
      giveUpWaiting: act(giveUpWaiting),
      jitter: act(jitter),
      resize: act(resize),
    },
  });

/** @param deciding that state, by the machine's id. */
export const placesStates = <const Deciding extends string>(deciding: Deciding) =>
  ({
    open: { tags: 'idle', description: 'has room' },
    deciding: {
      always: [
        { guard: 'someoneMayGiveUp', target: 'full.besieged' },
        { guard: 'isFull', target: 'full' },
        { target: 'open' },
      ],
    },
    full: {
      tags: 'waits',
      description: 'is full',
      initial: 'quiet',
      states: { quiet: {}, besieged: { after: { patience: { target: deciding, actions: 'giveUpWaiting' } } } },
    },
  }) as const;

export const bulkheadMachine = placesParts<BulkheadInput>().createMachine({
  id: 'bulkhead',
  context: ({ input }) => emptyPlaces({ kind: 'fixed', limit: input.maxConcurrent }, input),
  initial: 'open',
  on: {
    call: { target: '.deciding', actions: 'come' },
    settled: { target: '.deciding', actions: 'leave' },
    cancel: { target: '.deciding', actions: 'takeBack' },
    reconfigured: { target: '.deciding', actions: 'resize' },
  },
  states: placesStates('#bulkhead.deciding'),
});

/** Failures from below that are a sign of too much, rather than of anything else. */
const signsOfOverload: readonly string[] = ['timeout', 'throttled', 'full', 'shed', 'unavailable'];

/** Less than the clock can tell apart. */
const nothingMs = 0.0005;

export function emptyPlaces(rule: LimitRule, input: PlacesInput): Places {
  return { ...input, rule, limit: startingLimit(rule), inside: [], waiting: [], nowMs: 0 };
}

/** A call goes in, waits, or is turned away. */
function come(places: Places, { nowMs, ...asked }: Clocked<Call>): Step {
  const permits = permitsOf(places.limit);
  const full = places.inside.length >= permits;
  const backlog = { ahead: places.waiting.length, permits, full, serviceMs: places.serviceMs };
  if (places.sheds && cannotMeet(asked.leftMs, backlog))
    return { change: { nowMs }, effects: [turnedAway(asked, 'shed')] };
  if (!full) {
    const next = admitted({ ...places, nowMs, waiting: [...places.waiting, { asked, sinceMs: nowMs }] });
    return { change: next.change, effects: [...next.effects, ...draws(places)] };
  }
  if (places.waiting.length >= places.queueLength) return { change: { nowMs }, effects: [turnedAway(asked, 'full')] };
  const patienceMs = Math.min(places.maxWaitMs ?? Infinity, asked.leftMs ?? Infinity);
  const one = { asked, sinceMs: nowMs, ...(patienceMs < Infinity && { untilMs: nowMs + patienceMs }) };
  return knows({ nowMs, waiting: [...places.waiting, one] });
}

/** A call returns: its outcome goes up, and its place goes to the next waiter. */
function leave(places: Places, { call: id, outcome, nowMs }: Clocked<Settled>): Step {
  const ours = places.inside.find(({ call }) => call === id);
  if (!ours) return knows({ nowMs });
  const known = learned(places, ours, outcome, nowMs);
  const next = admitted({ ...places, ...known, nowMs, inside: places.inside.filter((call) => call !== ours) });
  const answer: Settled = { type: 'settled', call: id, to: ours.from, outcome };
  return {
    change: { ...known, ...next.change },
    effects: [answer, ...next.effects, ...draws({ ...places, ...known })],
  };
}

function jitter({ limit }: Places, { draw, nowMs }: Clocked<Drawn>): Step {
  return knows({ limit: drawn(limit, draw), nowMs });
}

function draws({ rule, limit }: Places): PlacesEffect[] {
  return probeNeedsDraw(rule, limit) ? [{ type: 'draw' }] : [];
}

/**
 * A call is cancelled: its place, inside or in the queue, goes to the next. A cancelled call says nothing about call
 * durations.
 */
function takeBack(places: Places, { call: id, nowMs }: Clocked<Cancel>): Step {
  const wasInside = places.inside.some(({ call }) => call === id);
  const next = admitted({
    ...places,
    nowMs,
    inside: places.inside.filter(({ call }) => call !== id),
    waiting: places.waiting.filter(({ asked }) => asked.call !== id),
  });
  return {
    change: next.change,
    effects: [...(wasInside ? [{ type: 'cancel', call: id } as const] : []), ...next.effects],
  };
}

/** Changes the number of places. Waiters that no longer fit in the queue are rejected. */
function resize(places: Places, { nowMs, ...event }: Clocked<Resized>): Step {
  const { maxConcurrent, queueLength = places.queueLength } = event;
  const limit = maxConcurrent === undefined ? places.limit : startingLimit({ kind: 'fixed', limit: maxConcurrent });
  const next = admitted({ ...places, limit, nowMs });
  const { waiting = [] } = next.change;
  return {
    change: { ...next.change, limit, queueLength, waiting: waiting.slice(0, queueLength) },
    effects: [...next.effects, ...waiting.slice(queueLength).map(({ asked }) => turnedAway(asked, 'full'))],
  };
}

function giveUpWaiting(places: Places, { nowMs }: Clocked<object>): Step {
  const isOver = ({ untilMs = Infinity }: Waiting) => untilMs <= nowMs + nothingMs;
  const over = places.waiting.filter(isOver);
  return {
    change: { nowMs, waiting: places.waiting.filter((waiting) => !isOver(waiting)) },
    effects: over.map(({ asked }) => turnedAway(asked, 'full')),
  };
}

/** @returns how long until the first of those who wait gives up; undefined when none ever does. */
function patienceLeftMs({ waiting, nowMs }: Places): number | undefined {
  const firstMs = Math.min(...waiting.map(({ untilMs = Infinity }) => untilMs));
  return firstMs === Infinity ? undefined : Math.max(0, firstMs - nowMs);
}

/** Admits waiters in order of arrival while there are free places. */
function admitted({ name, limit, inside, waiting, nowMs }: Places): Step {
  const places = Math.max(0, permitsOf(limit) - inside.length);
  const next = waiting.slice(0, places);
  const entering = next.map(({ asked: { call, from } }, index): Inside => ({
    call,
    from,
    sinceMs: nowMs,
    inFlight: inside.length + index + 1,
  }));
  return {
    change: { nowMs, inside: [...inside, ...entering], waiting: waiting.slice(next.length) },
    effects: next.map(({ asked, sinceMs }) => forwardedCall(asked, name, nowMs - sinceMs)),
  };
}

/** What a call tells that has come back: failures that are no sign of load tell nothing. */
function learned(places: Places, { sinceMs, inFlight }: Inside, outcome: Outcome, nowMs: number): Partial<Places> {
  const dropped = outcome.type === 'failed' && signsOfOverload.includes(outcome.error);
  if (outcome.type === 'failed' && !dropped) return {};
  const rttMs = Math.max(0.001, nowMs - sinceMs);
  const limit = adjusted(places.rule, places.limit, { rttMs, inFlight, dropped });
  return dropped ? { limit } : { limit, serviceMs: averageServiceMs(places.serviceMs, rttMs) };
}
