/** Finds the first request after an outage, which is a circuit breaker's trial call, and says how to make it fail. */
import { isSuccess } from '../../../analysis/facts/calls.ts';
import { callOfTry, callOutcomes } from '../../../analysis/facts/overload.ts';
import { ownRequestsOf, type OwnRequest } from '../../../analysis/facts/requests.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { spellingOf, type PlayedText } from '../offer-faults.ts';
import type { TextRun } from '../run.ts';
import { latestFaultEndMs, repliesIn, serviceIn } from './search-calls.ts';

export interface TrialCall {
  caller: string;
  /** Since the caller's previous request, which failed. A breaker was open for about this long. */
  quietMs: number;
  /** Whether a call sent no request in that time, as when a breaker refuses it. */
  followsRefusal: boolean;
  /** The line that loses its reply. */
  drop: string;
  /** @returns the line that answers it with an error. */
  failWith(status: number): string;
}

/** Enough for most breakers to open. */
const outageMs = 30_000;

/** @returns sets of lines that may open a breaker. The first is empty, since the text's own faults may do that. */
export function outagesFor(calm: PlayedText): string[][] {
  const [first] = ownRequestsOf(calm.run.trace).values();
  if (!first || calm.setup.callsUntilMs === undefined) return [];
  const fromMs = Math.floor(first.sent.atMs);
  const forMs = Math.floor(Math.min(outageMs, latestFaultEndMs(calm) - fromMs));
  // A breaker may count only errors of the connection, or only those of the service. A bank that is killed forgets its keys.
  const faults = [
    ...(calm.setup.partitionable ? [`kill ${serviceIn(calm)}`] : []),
    `${serviceIn(calm)} fails 100 % of calls`,
  ];
  return [[], ...(forMs > 0 ? faults : []).map((fault) => [`${fromMs} ms: ${fault} for ${forMs} ms`])];
}

const callerOf = ({ id }: OwnRequest): string => participantOf(id);

/** @returns of the requests that succeed after one has failed, the one that comes after the longest silence. */
export function trialCallIn({ run, setup }: TextRun | PlayedText, calm: PlayedText): TrialCall | undefined {
  const { trace } = run!;
  const requests = [...ownRequestsOf(trace).values()];
  const previous = new Map<string, OwnRequest>();
  let best: { request: OwnRequest; quietMs: number } | undefined;
  for (const request of requests) {
    const before = previous.get(callerOf(request));
    previous.set(callerOf(request), request);
    if (!before || isSuccess(before.ended?.event) || !isSuccess(request.ended?.event)) continue;
    const quietMs = request.sent.atMs - before.sent.atMs;
    if (quietMs > (best?.quietMs ?? -1)) best = { request, quietMs };
  }
  if (!best) return undefined;
  const { request, quietMs } = best;
  const [caller, atMs] = [callerOf(request), Math.floor(request.sent.atMs)];
  const senders = new Set(requests.map(({ id }) => callOfTry(id)));
  const followsRefusal = callOutcomes(trace, setup!.sources!).some(
    ({ id, who, fromMs }) => who === caller && fromMs < atMs && fromMs > atMs - quietMs && !senders.has(id),
  );
  // A service that was paused first answers the requests that have piled up.
  const later = repliesIn(trace, calm).filter((reply) => reply.atMs >= atMs);
  const upToOwn = later.slice(0, later.findIndex(({ message }) => textOf(message, 'call') === request.id) + 1);
  const nth = upToOwn.filter(({ to }) => participantOf(to) === caller).length;
  const [message, calls] = [
    nth > 1 ? `message ${nth}` : 'the next message',
    upToOwn.length > 1 ? `${upToOwn.length} calls` : 'call',
  ];
  return {
    caller,
    quietMs,
    followsRefusal,
    drop: `${atMs} ms: drop ${message} from ${serviceIn(calm)} to ${spellingOf(calm, caller, 'first') ?? caller}`,
    failWith: (status) => `${atMs} ms: ${serviceIn(calm)} fails the next ${calls} with ${status}`,
  };
}

/** @returns when the caller sent its last request, and when its last call began. The calls in between reached nobody. */
export function finalSilenceOf({ run, setup }: TextRun, caller: string): { fromMs: number; toMs: number } {
  const { trace } = run!;
  const { id, fromMs: toMs } = callOutcomes(trace, setup!.sources!).findLast(({ who }) => who === caller)!;
  // A trial call that hangs may be retried long after the last call, which doesn't end the silence.
  const request = [...ownRequestsOf(trace).values()].findLast(
    (each) => callerOf(each) === caller && (each.sent.atMs <= toMs || callOfTry(each.id) === id),
  );
  return { fromMs: request?.sent.atMs ?? 0, toMs };
}
