import { messageNames } from '../../trace/message-names.ts';
import type { Trace, TraceRecord, Typed } from '../../trace/record.ts';
import type { Cast } from './cast.ts';
import { isHandshake, numberOf, operationOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { countUntil } from '../reading/timeline.ts';

/** One message, with its sender and its receiver. */
export interface Flight {
  /** The `seq` of the send, or of the arrival if the send wasn't recorded. */
  seq: number;
  /** Its name in decisions; absent if the send wasn't recorded. */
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

export function flightsOf({ records }: Trace, { others }: Cast): Flights {
  const bySend = new Map<number, Flight>();
  const pending = new Map<string, string>();
  const nameOf = messageNames();
  const all: Flight[] = [];
  const add = (record: TraceRecord, from: string, to: string, message: Typed): Flight => {
    const isQuestion = message.type === 'call' || message.type === 'request';
    const asks = isQuestion || (!others.includes(participantOf(from)) && !isAnswer(record, to, records));
    const flight = flightOf(record, from, to, message, asks);
    nameReply(flight, message, pending);
    bySend.set(record.seq, flight);
    all.push(flight);
    return flight;
  };
  for (const record of records) {
    if (record.kind === 'send') add(record, record.actor, record.to, record.message).name = nameOf(record);
    if (record.kind !== 'arrive' && record.kind !== 'lost') continue;
    const sent = bySend.get(record.cause ?? -1);
    if (sent && record.kind === 'lost') sent.lost = true;
    if (sent) sent.endMs = record.atMs;
    else if (record.kind === 'arrive' && record.message)
      add(record, record.from, record.actor, record.message).endMs = record.atMs;
  }
  const longestMs = all.reduce((longest, { sentMs, endMs }) => Math.max(longest, (endMs ?? sentMs) - sentMs), 0);
  return { all, sentMs: all.map(({ sentMs }) => sentMs), longestMs };
}

/** Between peers, a message counts as an answer if a message from its recipient caused it. */
function isAnswer({ cause }: TraceRecord, to: string, records: readonly TraceRecord[]): boolean {
  const step = records[cause ?? -1];
  const heard = records[step?.cause ?? -1];
  return heard?.kind === 'arrive' && participantOf(heard.from) === participantOf(to);
}

function flightOf(record: TraceRecord, from: string, to: string, message: Typed, asks: boolean): Flight {
  const label = operationOf(message);
  const kind = message.type === 'notification' ? 'notification' : asks ? 'request' : 'reply';
  return {
    seq: record.seq,
    from: participantOf(from),
    to: participantOf(to),
    sentMs: record.atMs,
    endMs: null,
    lost: false,
    kind,
    label,
    background: backgroundOperations.has(label) && !isHandshake(message),
  };
}

/** A reply that carries an error has no body, and so no operation of its own: the request with its xid names it. */
function nameReply(flight: Flight, message: Typed, pending: Map<string, string>): void {
  const xid = numberOf(message, 'xid');
  if (xid === undefined) return;
  if (message.type === 'request') {
    pending.set(`${flight.from} ${xid}`, flight.label);
  } else if (flight.label === 'reply') {
    flight.label = pending.get(`${flight.to} ${xid}`) ?? flight.label;
    flight.background = backgroundOperations.has(flight.label);
  }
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
