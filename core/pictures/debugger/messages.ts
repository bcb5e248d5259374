import { type Transfer, transfersOf } from '../../analysis/facts/messages.ts';
import type { Trace } from '../../trace/record.ts';
import type { ViewCast } from './participants.ts';
import { isHandshake, operationOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { countUntil } from './count-until.ts';

/** What a page needs of a `Transfer`: it has no body and no records, so a worker can post it cheaply. */
export interface Flight {
  /** The `seq` of the send, or of the arrival if the send wasn't recorded. */
  seq: number;
  /** Its name in decisions; absent in a recording. */
  name?: string;
  from: string;
  to: string;
  sentMs: number;
  /** When it arrives or is recorded as lost; null if the trace has neither. */
  endMs: number | null;
  lost: boolean;
  kind: 'request' | 'reply' | 'notification';
  label: string;
  /** Keeps a session alive or opens it: not offered in menus. */
  background: boolean;
}

/** Every message of a run, in the order of sending. */
export interface Flights {
  all: readonly Flight[];
  sentMs: readonly number[];
  /** The longest that any of them takes: how far back one must look for those still on the way. */
  longestMs: number;
}

const backgroundOperations = new Set(['ping', 'connect', 'connected', 'closeSession']);

export function flightsOf(trace: Trace, cast: ViewCast): Flights {
  const all = transfersOf(trace).transfers.map((transfer) => flightOf(transfer, cast));
  const longestMs = all.reduce((longest, { sentMs, endMs }) => Math.max(longest, (endMs ?? sentMs) - sentMs), 0);
  return { all, sentMs: all.map(({ sentMs }) => sentMs), longestMs };
}

function flightOf({ from, to, body, sent, ended, name, request }: Transfer, { others }: ViewCast): Flight {
  // A reply that carries an error has no operation of its own.
  const label = operationOf(body.type === 'reply' && !body['body'] && request ? request.body : body);
  const asks = body.type === 'call' || body.type === 'request' || !(request || others.includes(participantOf(from)));
  return {
    seq: sent.seq,
    name,
    from: participantOf(from),
    to: participantOf(to),
    sentMs: sent.atMs,
    endMs: ended?.atMs ?? null,
    lost: ended?.kind === 'lost',
    kind: body.type === 'notification' ? 'notification' : asks ? 'request' : 'reply',
    label,
    background: backgroundOperations.has(label) && !isHandshake(body),
  };
}

/** @param message its `seq`, or its name in decisions. */
export function flightNamed({ all }: Flights, message: string | number): Flight | undefined {
  return all.find(({ seq, name }) => seq === message || name === message);
}

/** @returns the messages that are on their way at some instant between the two, in the order of sending. */
export function flightsBetween({ all, sentMs, longestMs }: Flights, fromMs: number, toMs: number): Flight[] {
  const first = countUntil(sentMs, fromMs - longestMs - 1);
  const last = countUntil(sentMs, toMs);
  return all.slice(first, last).filter(({ sentMs, endMs }) => (endMs ?? sentMs) >= fromMs);
}
