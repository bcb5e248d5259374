import type { Trace } from '../../trace/record.ts';
import {
  endOf,
  hadTheLock,
  type QueueEntry,
  placesOf,
  handoversOf,
  openPlaces,
  type Handover,
} from '../facts/lock-queue.ts';
import { isComplete, stepsOf, endMsOf, effectsIn, stepsInto } from '../facts/steps.ts';
import { type Check, didNotHappen, type Finding, holdsSoFar } from './verdict.ts';

const tickMs = 2000;

/**
 * No waiter waits longer than `limitMs` while the lock is unused because it was released or lost, or its holder was
 * killed. Measures the longest such wait.
 *
 * @param limitMs unlimited by default: the lock only has to be handed on.
 */
export function handedOn(limitMs = Infinity): Check {
  return (trace) => stalled(trace) ?? inTime(trace, handoversOf(trace), limitMs);
}

/**
 * The lock is handed on at least once, and each time within `limitMs`.
 *
 * @param how counts only the handovers where the holder closed its session; all by default.
 */
export function passedOn(limitMs = Infinity, how?: 'closed'): Check {
  return (trace) => {
    const handovers = handoversOf(trace).filter(({ from }) => how === undefined || hasClosed(from));
    if (handovers.length === 0) return didNotHappen(trace, 'the lock was not handed on');
    return stalled(trace) ?? inTime(trace, handovers, limitMs);
  };
}

/** The lock is handed on, however late, and no client is left waiting at the end. */
export const handedOnToAll: Check = (trace) => {
  const found = passedOn()(trace);
  const waiting = openPlaces(trace).find(({ acquired }) => !acquired);
  if (found.verdict !== 'holds' || !waiting) return found;
  const isBlocked = heldWhileHung(trace).verdict === 'holds';
  return { verdict: isBlocked ? 'broken' : 'unknown', why: `${waiting.who} still waits for the lock in the end` };
};

function inTime(trace: Trace, handovers: readonly Handover[], limitMs: number): Finding {
  const longest = handovers.reduce<Handover | undefined>((a, b) => (a && a.freeMs >= b.freeMs ? a : b), undefined);
  const found = { measured: Math.round(longest?.freeMs ?? 0), unit: 'ms' };
  if (!longest || longest.freeMs <= limitMs) return holdsSoFar(trace, found);
  const why = `the next holder had to wait ${found.measured} ms for a free lock`;
  return { verdict: 'broken', why, records: [longest.to.acquired!.seq], ...found };
}

/** At the end of the run the lock is unused, yet a client is waiting. */
function stalled(trace: Trace): Finding | undefined {
  const places = placesOf(trace);
  const open = openPlaces(trace);
  const [next] = open;
  if (!next || open.some(({ acquired }) => acquired) || !isComplete(trace)) return undefined;
  const ends = places.flatMap((place) => (hadTheLock(place, places) ? [endOf(place)?.atMs ?? 0] : []));
  const freeMs = endMsOf(trace) - Math.max((next.asked ?? next.created)!.atMs, ...ends);
  // Until then, whatever blocks the lock may still expire with its session.
  if (freeMs <= longestSessionMs(trace))
    return { verdict: 'unknown', why: `the run is over before ${next.who} can have the lock` };
  return { verdict: 'broken', why: `nobody holds the lock, and ${next.who} never gets it` };
}

/** @returns how long ZooKeeper may keep a silent session, or 0 if there are no sessions. It checks once per tick. */
function longestSessionMs(trace: Trace): number {
  const granted = effectsIn(stepsOf(trace), 'connected').map(({ effect }) => Number(effect['timeoutMs']) + tickMs);
  return granted.reduce((a, b) => Math.max(a, b), 0);
}

function hasClosed({ left }: QueueEntry): boolean {
  return left?.kind === 'step' && left.event.type === 'close';
}

/**
 * At the end a holder's work hangs, its session keeps the lock alive, and another client still waits. Measures how long
 * that client has waited.
 */
export const heldWhileHung: Check = (trace) => {
  const open = openPlaces(trace);
  const hung = open.find(
    ({ who, acquired }) => acquired && stepsOf(trace, `${who}/caller`).at(-1)?.to.endsWith('.hanging'),
  );
  const waiting = open.find(({ acquired }) => !acquired);
  const since = waiting?.asked ?? waiting?.created;
  if (!hung || !since || !isComplete(trace)) return didNotHappen(trace, 'nobody waits for a hung holder in the end');
  return { verdict: 'holds', measured: Math.round(endMsOf(trace) - since.atMs), unit: 'ms' };
};

/** A client that asks for the lock gets it. Measures how long that took, or how long it waited without success. */
export function getsTheLock(who: string): Check {
  return (trace) => {
    const asked = stepsOf(trace, `${who}/lock`).find(({ event }) => event.type === 'acquire');
    const [got] = stepsInto(trace, `${who}/lock`, 'held');
    const end = got ?? trace.records.at(-1);
    if (!asked || !end) return { verdict: 'unknown', why: `${who} never asks for the lock` };
    const found = { measured: Math.round(end.atMs - asked.atMs), unit: 'ms' };
    if (got) return { verdict: 'holds', ...found };
    return { verdict: isComplete(trace) ? 'broken' : 'unknown', why: `${who} never gets the lock`, ...found };
  };
}
