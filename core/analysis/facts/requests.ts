/** The HTTP requests of somebody's own code. */
import { numberOf, textOf } from '../../trace/fields.ts';
import { callOfTry } from './overload.ts';
import { oncePerTrace, stepsOf, type Step } from './steps.ts';

/** @param outcome of a request, as in `settled`. In format 1.3, an error has no status of its own. */
export function httpStatusOf(outcome: unknown): number {
  if (textOf(outcome, 'type') === 'succeeded') return 200;
  return textOf(outcome, 'error') === 'throttled' ? 429 : (numberOf(outcome, 'status') ?? 503);
}

export type ConnectionError = 'refused' | 'reset';

/** @param event the one that ends a request. */
export function connectionErrorOf(event: Step['event']): ConnectionError | undefined {
  if (event['isReset']) return 'reset';
  return event['isRefused'] || textOf(event['outcome'], 'error') === 'refused' ? 'refused' : undefined;
}

/** Whether a request was aborted or reset after the headers of its reply had arrived. */
export function endsMidReply(event: Step['event']): boolean {
  return event.type === 'aborted' && ('chunks' in event || 'isPartial' in event);
}

const reasons: Readonly<Record<number, string>> = { 200: 'OK', 429: 'Too Many Requests', 503: 'Service Unavailable' };

/** @param ended the step that ends a request. @returns `200 OK`, `aborted`. */
export function endingOf({ event }: Step): string {
  const status = httpStatusOf(event['outcome']);
  return connectionErrorOf(event) ?? (event.type === 'settled' ? `${status} ${reasons[status] ?? 'Error'}` : 'aborted');
}

export interface OwnRequest {
  id: string;
  sent: Step;
  /** `POST /v1/charges` */
  target: string;
  key: string | undefined;
  /** It retries a call with a key that the call hasn't used. A service can't tell that of a request over HTTP. */
  isNewKey: boolean;
  /** The step with its answer, or the one at which the code aborted it. */
  ended?: Step;
}

/** By id, in order. */
export const ownRequestsOf = oncePerTrace((trace): ReadonlyMap<string, OwnRequest> => {
  const requests = new Map<string, OwnRequest>();
  const keysByCall = new Map<string, Set<string | undefined>>();
  for (const step of stepsOf(trace, 'code')) {
    const id = textOf(step.event, 'call') ?? '';
    const known = requests.get(id);
    if (known) known.ended = step;
    if (step.event.type !== 'requested') continue;
    const key = textOf(step.event, 'key');
    const used = keysByCall.get(callOfTry(id)) ?? new Set();
    const isNewKey = !trace.header.ownCode?.onDemand && key !== undefined && used.size > 0 && !used.has(key);
    const request = { id, sent: step, target: textOf(step.event, 'payload') ?? '', key, isNewKey };
    requests.set(id, request);
    keysByCall.set(callOfTry(id), used.add(key));
  }
  return requests;
});

export function keyLabel({ key = '', isNewKey }: OwnRequest, length?: number): string {
  return `${isNewKey ? 'new ' : ''}key ${shortKey(key, length)}`;
}

/** Keys often share a long prefix, so the end is kept. */
export function shortKey(key: string, length = 14): string {
  return key.length > length ? `…${key.slice(-8)}` : key;
}
