/** How long callers with a rate keep calling: until all that the text names has had time to happen, as far as the limits allow. */
import { aftermathMs, limits } from '../parse/limits.ts';
import type { FaultSentence } from '../parse/faults.ts';
import { overloadDefaults } from './overload-defaults.ts';
import {
  allActions,
  callChain,
  callGapMs,
  isOverload,
  findAction,
  findInAny,
  isCallChain,
  retriesOf,
  type Participant,
  type Participants,
} from './participants.ts';

/** When something begins, and for how long. Without `forMs` it lasts. */
interface Change extends Pick<FaultSentence, 'forMs'> {
  fromMs: number;
}

export interface CallPlan {
  /** Between two calls of the slowest caller, and between two calls of anybody. */
  gapMs: number;
  jointGapMs: number;
  /** When the last start, or the last change that has a time, is over. */
  lastMs: number;
  /** Calls must go on for this long, or the run is cut short. */
  neededMs: number;
  /** They go on for this long if they may: at least a minute, and until a breaker has been open twice. */
  wantedMs: number;
  /** They may go on for this long. */
  longestMs: number;
  /** How long they do go on. */
  forMs: number;
}

/** A rare failure comes within this many times its mean distance in 95 of 100 runs. */
const meanDistances = 3;

/** @param faults by default those of the text, each at the earliest time that it can have. @returns undefined if no caller has a rate. */
export function callPlanOf(participants: Participants, faults = writtenFaults(participants)): CallPlan | undefined {
  const { clients, resources } = participants;
  const breaker = findInAny(resources, 'open') ?? findInAny(resources, 'openAt');
  const periodic = clients.filter((client) => callGapMs(client, resources));
  if (periodic.length === 0) return undefined;
  const gapsMs = periodic.map((client) => callGapMs(client, resources)!);
  const gapMs = Math.max(...gapsMs);
  const jointGapMs = gapMs / gapsMs.reduce((calls, ownMs) => calls + gapMs / ownMs, 0);
  const changes = [
    ...faults.map(({ fault: { forMs }, fromMs }) => ({ fromMs, forMs })),
    ...resources.flatMap((resource) => changesOf(resource, jointGapMs)),
  ];
  const startMs = Math.max(
    ...clients.map(({ atMs = 0, actions }) => atMs + (findAction(actions, 'call')?.withinMs ?? 0)),
  );
  const lastMs = Math.max(startMs, ...changes.map(({ fromMs, forMs = 0 }) => fromMs + forMs));
  const openMs = changes.length > 0 ? (breaker?.forMs ?? 0) : 0;
  // By default, a breaker closes after up to ten trial calls.
  const trials = breaker ? Math.max(10, findInAny(resources, 'probe')?.count ?? 0) : 0;
  const recoveredMs = lastMs + openMs + Math.max(aftermathMs, (trials + 1) * gapMs + 1000);
  const lastingMs = changes.filter(({ forMs }) => forMs === undefined).map(({ fromMs }) => Math.max(startMs, fromMs));
  const noticedMs = Math.max(-Infinity, ...lastingMs) + noticingMs(participants, jointGapMs);
  const neededMs = Math.max(recoveredMs, noticedMs + aftermathMs);
  const watchedMs = isOverload(participants) ? lastMs + openMs + overloadDefaults.watchMs : 0;
  const wantedMs = Math.max(startMs + 60_000, watchedMs, neededMs, recoveredMs + openMs);
  const longestMs = Math.min(limits.runMs - aftermathMs, affordableMs(participants, jointGapMs));
  return { gapMs, jointGapMs, lastMs, neededMs, wantedMs, longestMs, forMs: Math.min(wantedMs, longestMs) };
}

function writtenFaults({ faults }: Participants): readonly { fault: FaultSentence; fromMs: number }[] {
  return faults.map(({ when, fault }) => ({ fault, fromMs: 'atMs' in when ? when.atMs : when.byMs }));
}

function changesOf({ atMs = 0, actions }: Participant, gapMs: number): Change[] {
  return actions.flatMap((action) => {
    if (action.does === 'failNext') return [{ fromMs: atMs, forMs: action.count * gapMs }];
    return action.does === 'last' || action.does === 'fail' ? [{ fromMs: atMs, forMs: action.forMs }] : [];
  });
}

/** How long it takes until a change that lasts has made a call fail, and a breaker has seen enough calls to open. */
function noticingMs({ clients, resources }: Participants, gapMs: number): number {
  const shares = allActions(resources).flatMap((action) =>
    action.does === 'fail' && action.calls > 0 && action.forMs === undefined ? [action.calls / action.of] : [],
  );
  const distance = 1 / Math.min(1, ...shares);
  const [count, rate] = [findInAny(resources, 'open'), findInAny(resources, 'openAt')];
  const { window = { calls: 0 }, least = 0 } = rate ?? {};
  const failures = count?.failures ?? 0;
  const calls = Math.max(meanDistances * distance, count?.inARow ? failures : failures * distance, least);
  const windowMs = 'calls' in window ? window.calls * gapMs : window.ms;
  return Math.max(calls * gapMs, windowMs) + (findInAny(clients, 'giveUp')?.ms ?? 0);
}

/** For one call of a first caller: the calls that it makes in all layers, and the most that reach the service with retries. */
export function costOfCall(participants: Participants): { calls: number; tries: number } {
  const { clients } = participants;
  if (isOverload(participants)) return costUnderOverload(callChain(clients));
  const tries = clients.map(({ actions }) => retriesOf(actions).totalCalls);
  if (!isCallChain(clients)) return { calls: 1, tries: Math.max(...tries) };
  return { calls: clients.length, tries: tries.reduce((a, b) => a * b, 1) };
}

/** Only tries that can be under way at the same time count, since each needs actors. The limit on records bounds the others. */
function costUnderOverload(chain: readonly Participant[]): { calls: number; tries: number } {
  const lastTimeout = chain.slice(0, -1).findLastIndex(({ actions }) => findAction(actions, 'giveUp'));
  const tries = chain
    .slice(0, lastTimeout + 1)
    .reduce((product, { actions }) => product * retriesOf(actions).totalCalls, 1);
  return { calls: chain.length, tries };
}

function affordableMs(participants: Participants, gapMs: number): number {
  const { calls, tries } = costOfCall(participants);
  return gapMs * Math.min(limits.calls / calls, limits.tries / tries);
}
