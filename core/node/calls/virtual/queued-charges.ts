/**
 * If code queues its calls, nothing says which call a request is for, and a second charge could stand in for a missing one.
 * The charges then count as separate orders only if the requests themselves show that.
 */
import { isDeepStrictEqual } from 'node:util';
import { isSuccess } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { callOutcomes } from '../../../analysis/facts/overload.ts';
import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { hasSilentCall, permitsRepeat } from '../../../authoring/language/own-code/calls-verdict.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import type { Gap } from '../../../text/verdict.ts';
import type { ServiceRequest } from '../request-log.ts';

export interface SentRequests {
  /** Whether any request was credited to another call than the one that it descends from. */
  hasGuessedCall: boolean;
  requestOf: (id: string) => ServiceRequest | undefined;
}

/** @returns a gap if one order may have been charged twice, and another never. */
export function queuedChargesGap({ script, run, setup }: TextRun, sent: SentRequests): Gap | undefined {
  const { trace } = run!;
  const charges = chargesOf(trace);
  if (charges.length < 2) return undefined;
  const calls = callOutcomes(trace, setup!.sources!);
  if (!(sent.hasGuessedCall || hasSilentCall(trace, calls)) || permitsRepeat(script, calls.length)) return undefined;
  const requests = ownRequestsOf(trace);
  const confirmed = [...requests.values()].filter(({ ended }) => isSuccess(ended?.event));
  const confirmations = new Set(confirmed.map(({ id, key }) => key ?? id));
  const unconfirmed = charges.filter(({ request }) => !confirmations.has(requests.get(request)!.key ?? request));
  if (unconfirmed.length > calls.filter(({ result }) => result === 'failed').length)
    return gapBecause('the reply to a charge was lost, and no call failed for it');
  const orders = charges.flatMap(({ request }) => sent.requestOf(request) ?? []).filter(namesOrder);
  const hasTwin = orders.some((order, at) => orders.findIndex((other) => isDeepStrictEqual(order, other)) < at);
  return hasTwin ? gapBecause('the very same request was charged twice') : undefined;
}

/** A request that carries nothing pays for one order as well as for another. */
function namesOrder({ url, headers, body }: ServiceRequest): boolean {
  return url !== '/' || body !== '' || Object.keys(headers).length > 0;
}

function gapBecause(reason: string): Gap {
  return {
    code: 'possible-second-charge',
    says: `Your code queues its calls, and ${reason}, so one order may have been charged twice and another never.`,
    advice: 'Give each order its own Idempotency-Key, and keep it for every retry.',
  };
}
