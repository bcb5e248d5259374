import { type Flight, type Flights, flightsBetween } from '../../../core/frame/stage/messages.ts';
import type { MessageFault, FaultDecision } from '../../../core/scenario/decision.ts';
import { wordsOfMessage } from '../../branches/decisions.ts';
import { byName, whoIs } from '../../../core/text/names.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { Due } from '../../../core/frame/views/statechart-life.ts';
import type { TraceIndex } from '../../../core/frame/trace-index.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { LessonData } from '../../../lessons/kit/lesson-data.ts';

/** What a reader may decide about a message or a node, or why not. */
export interface Option<T> {
  id: string;
  text: string;
  decision: T | null;
  /** Why it cannot be, as a sentence. */
  why: string;
}

/**
 * What may become of a message.
 *
 * @param byMs for how long it would be delayed.
 */
export function messageOptions(flights: Flights, flight: Flight, byMs: number): Option<MessageFault>[] {
  const message = flight.name ?? flight.seq;
  if (flight.lost || flight.endMs === null) {
    const why = flight.lost ? 'It is lost already.' : 'Nobody saw it arrive.';
    return Object.entries(texts).map(([id, text]) => ({ id, text, decision: null, why }));
  }
  const able = (id: keyof typeof texts, decision: MessageFault, text: string = texts[id]) => ({
    id,
    text,
    decision,
    why: '',
  });
  const unable = (id: keyof typeof texts, why: string) => ({ id, text: texts[id], decision: null, why });
  const stream = isOverTcp(flight);
  const next = overtakerOf(flights, flight);
  return [
    able('drop', { type: 'drop', message }),
    able('delay', { type: 'delay', message, byMs }),
    stream
      ? unable('overtake', 'ZooKeeper speaks TCP: what was sent first arrives first.')
      : next === undefined
        ? unable('overtake', 'Nothing else is on its way there.')
        : able(
            'overtake',
            { type: 'delay', message, byMs: behind(flight, next) },
            `Let the ${wordsOfMessage(next)} overtake it`,
          ),
    stream
      ? unable('twice', 'ZooKeeper speaks TCP: nothing arrives twice.')
      : able('twice', { type: 'twice', message }),
  ];
}

const texts = {
  drop: 'Drop it',
  delay: 'Delay it by',
  overtake: 'Let the next one overtake it',
  twice: 'Duplicate it',
};

/** @returns whether a message travels in order or not at all: between a client and a server of ZooKeeper, or two servers. */
function isOverTcp({ from, to }: Pick<Flight, 'from' | 'to'>): boolean {
  return [from, to].some((each) => /^server-\d+$/.test(each));
}

/** The next to arrive where this one goes, of those that are on their way before this one arrives. */
function overtakerOf(flights: Flights, { seq, to, endMs }: Flight): Flight | undefined {
  const until = endMs ?? 0;
  return flightsBetween(flights, until, until)
    .filter((other) => other.to === to && !other.lost && (other.endMs ?? 0) >= until)
    .filter((other) => other.seq !== seq && (other.endMs !== until || other.seq > seq))
    .sort((a, b) => (a.endMs ?? 0) - (b.endMs ?? 0) || a.seq - b.seq)[0];
}

/** By how much a message must be delayed to arrive after another: a microsecond later. */
function behind(flight: Flight, next: Flight): number {
  return Math.round(1000 * ((next.endMs ?? 0) - (flight.endMs ?? 0)) + 1) / 1000;
}

/** What the reader has chosen of a strike before making it. */
export interface FaultSettings {
  fromMs: number;
  lengthMs: number;
  /** From whom a node is cut off. */
  others: readonly string[];
  /** A clock's milliseconds in one. */
  rate: number;
  fsyncMs: number;
}

type Fault = FaultDecision['fault'];

/** What may befall a node from an instant on. */
export function nodeOptions(
  process: string,
  { fromMs, lengthMs, others, rate, fsyncMs }: FaultSettings,
): Option<FaultDecision[]>[] {
  const isServer = /^server-\d+$/.test(process);
  const toMs = Math.round(1000 * (fromMs + lengthMs)) / 1000;
  const able = (text: string, ...faults: Fault[]): Option<FaultDecision[]> => {
    return { id: faults[0]!.type, text, decision: faults.map((fault) => ({ type: 'strike', fault })), why: '' };
  };
  const cutFrom = (other: string): Fault => ({ type: 'partition', between: [process, other], fromMs, toMs });
  const unable = (id: Fault['type'], text: string, why: string) => ({ id, text, decision: null, why });
  return [
    able('Freeze it', { type: 'pause', process, fromMs, toMs }),
    isServer
      ? able('Kill it, and start it again after that', { type: 'kill', process, fromMs, toMs })
      : able('Kill it for good', { type: 'kill', process, fromMs }),
    others.length === 0
      ? unable('partition', 'Cut it off', 'It speaks to nobody.')
      : able('Cut it off from', ...others.map(cutFrom)),
    isServer
      ? able('Let its clock run at', { type: 'skew', process, rate, fromMs, toMs })
      : unable('skew', 'Let its clock run wrong', 'Only a server’s clock can be wrong here.'),
    ...(isServer ? [able('Let its disk take', { type: 'slowDisk', process, fsyncMs, fromMs, toMs })] : []),
  ];
}

/** @returns those with whom a participant exchanges messages in this run. */
export function peersOf({ all }: Flights, process: string): string[] {
  const peers = all.flatMap(({ from, to }) => (from === process ? [to] : to === process ? [from] : []));
  return [...new Set(peers)].filter((peer) => peer !== process).sort(byName);
}

/** @returns its peers, and those that it might turn to once they are gone: other servers, or its equals. */
export function everyoneFor({ flights, cast }: Pick<TraceIndex, 'flights' | 'cast'>, process: string): string[] {
  const peers = peersOf(flights, process);
  const kindOf = (name: string) => /^(server|node)-/.exec(name)?.[1];
  const kinds = new Set(peers.map(kindOf).filter(Boolean));
  const alike = [...cast.callers, ...cast.others].filter((name) => name !== process && kinds.has(kindOf(name)));
  return [...new Set([...peers, ...alike])].sort(byName);
}

/** @returns by how much the length of a fault is dragged: half a second, or less in a short run. */
export function stepOf(endMs: number): number {
  return endMs >= 10_000 ? 500 : endMs >= 2000 ? 100 : 10;
}

/** @returns how long a fault lasts at first: long enough for a session or a lease to run out, or a third of the run. */
export function usualLengthMs(knobs: Knobs, endMs: number): number {
  const timeoutMs = knobs['sessionTimeoutMs'] ?? knobs['leaseMs'];
  if (timeoutMs !== undefined) return Math.max(20_000, 2 * timeoutMs);
  return Math.ceil(endMs / 3 / stepOf(endMs)) * stepOf(endMs);
}

/** @returns the knobs that can be turned while a run goes on, and are this participant's to hear. */
export function turnsOf({ turns }: LessonData, process: string): string[] {
  return Object.keys(turns).filter((id) => turns[id]!.some((address) => participantOf(address) === process));
}

/** What the reader asks “what if” about: a message by its `seq`, a participant by name (briefly, for its bar), or all that may happen next. */
export type WhatIfSubject =
  { kind: 'next' } | { kind: 'message'; seq: number } | { kind: 'node' | 'bar'; name: string };

export interface MenuPosition {
  x: number;
  y: number;
}

/** What a click among messages is about: elements carry `data-message` or `data-node`. */
export function subjectAt(target: EventTarget | null): WhatIfSubject | null {
  if (!(target instanceof Element)) return null;
  const message = target.closest<SVGElement>('[data-message]');
  if (message) return { kind: 'message', seq: Number(message.dataset['message']) };
  const node = target.closest<HTMLElement>('[data-node]');
  return node && { kind: 'node', name: node.dataset['node'] ?? '' };
}

/** Something that may come next, and can be pressed. */
export interface NextRow {
  key: string;
  what: string;
  whose: string;
  when: string;
  disabled?: boolean;
  onpress: () => void;
}

/** @returns timers that run, each leading to the instant at which it is due. */
export function timerRows(timers: readonly Due[], nowMs: number, onseek: (atMs: number) => void): NextRow[] {
  return timers.map(({ actor, what, who, machine, dueMs }, i) => ({
    key: `${actor} ${what} ${i}`,
    what,
    // What has one machine needs no name for it.
    whose: machine === who ? `of ${whoIs(who)}` : `${whoIs(who)}’s ${machine}`,
    when: dueMs > nowMs ? `in ${formatDuration(dueMs - nowMs)}` : 'overdue',
    disabled: dueMs <= nowMs,
    onpress: () => onseek(dueMs),
  }));
}

/** @returns messages that are on their way, soonest first. */
export function flightRows(flights: readonly Flight[], nowMs: number, onmessage: (seq: number) => void): NextRow[] {
  const soonest = [...flights].sort((a, b) => (a.endMs ?? Infinity) - (b.endMs ?? Infinity));
  return soonest.map(({ seq, label, from, to, endMs }) => ({
    key: String(seq),
    what: label,
    whose: `${whoIs(from)} → ${whoIs(to)}`,
    when: endMs === null ? '' : `in ${formatDuration(Math.max(0, endMs - nowMs))}`,
    onpress: () => onmessage(seq),
  }));
}
