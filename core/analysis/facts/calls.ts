/** Requests, and the answers that they got. */

import { faultRecordsOf, killed } from './faults.ts';
import { type Interval, type Step, stepsOf } from './steps.ts';
import { textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Typed, TraceRecord, Trace } from '../../trace/record.ts';

/** Lasts until the answer arrives. */
export interface RequestInterval extends Interval {
  request: Typed;
  /** The step that made the request. */
  sent: Step;
  answer?: Step;
}

/**
 * @param request the type of the effects that make a request: `call`.
 * @param answer the type of the events that answer them: `settled`. The two share an id.
 */
export function requestsIn(steps: readonly Step[], request = 'call', answer = 'settled'): RequestInterval[] {
  const requests: RequestInterval[] = [];
  const byId = new Map<string | undefined, RequestInterval>();
  for (const step of steps) {
    const pending = step.event.type === answer && byId.get(idOf(step.event));
    if (pending && !pending.answer) Object.assign(pending, { toMs: step.atMs, answer: step });
    for (const effect of step.effects) {
      if (effect.type !== request) continue;
      requests.push({ fromMs: step.atMs, toMs: Infinity, request: effect, sent: step });
      byId.set(idOf(effect), requests.at(-1)!);
    }
  }
  return requests;
}

function idOf(message: Typed): string | undefined {
  return textOf(message, 'id') ?? textOf(message, 'call');
}

/** @param settled an event or effect that carries the outcome of a call. */
export function isSuccess(settled: Typed | undefined): boolean {
  return textOf(settled?.['outcome'], 'type') === 'succeeded';
}

/** @returns whether a call got an answer that isn't an error. */
export function isAnswered({ answer }: Pick<RequestInterval, 'answer'>): boolean {
  return isSuccess(answer?.event);
}

export interface CallMade extends Pick<RequestInterval, 'sent' | 'answer'> {
  /** The record at which the caller stopped waiting: the call settled, its process was killed, or the run ended. */
  end: TraceRecord;
  tookMs: number;
}

/** @returns the calls of the machine at this address, in order. A killed caller stops waiting and gets no answer. */
export function callsOf(trace: Trace, caller: string): CallMade[] {
  const deaths = faultRecordsOf(trace).filter((record) => killed(record) === participantOf(caller));
  return requestsIn(stepsOf(trace, caller)).map(({ sent, answer }) => {
    const death = deaths.find(({ seq }) => seq > sent.seq && seq < (answer?.seq ?? Infinity));
    const end = death ?? answer ?? trace.records.at(-1)!;
    return { sent, ...(answer && !death && { answer }), end, tookMs: end.atMs - sent.atMs };
  });
}

/** @returns the steps at which the machine at this address, or any machine, received a call. */
export function callsTo(trace: Trace, address?: string): Step[] {
  return stepsOf(trace, address).filter(({ event }) => event.type === 'call');
}

/** The calls to a service, and the requests of somebody's own code that its closed port refused. */
export function attemptsAt(trace: Trace, address?: string): Step[] {
  const refused = trace.header.ownCode
    ? stepsOf(trace, 'code').filter(({ event }) => event.type === 'aborted' && event['isRefused'])
    : [];
  return [...callsTo(trace, address), ...refused].sort((a, b) => a.seq - b.seq);
}

/** @returns why a call failed, from its answer on the network or from its outcome. */
export function errorIn(body: Typed): string | undefined {
  if (body.type === 'settled') return textOf(body['outcome'], 'error');
  return body.type === 'throttled' || body.type === 'refused' ? (textOf(body, 'error') ?? body.type) : undefined;
}

const refusals = new Set(['throttled', 'refused', 'rejected', 'full', 'shed', 'overBudget']);

/** Whether a call was turned away, as opposed to tried without success. */
export function isRefusal(error: string): boolean {
  return refusals.has(error);
}

/** Whether a layer ends a call in the step in which it gets it. */
export function turnsAway({ event, effects }: Step): boolean {
  return event.type === 'call' && effects.some(({ type }) => type === 'settled');
}

/** A client that is still busy with one request skips its next, which is never sent. */
export const isSkip = (step: Step): boolean => step.actor.endsWith('/retry') && step.from !== 'idle' && turnsAway(step);
