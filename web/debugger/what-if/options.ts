import { type Flight, type Flights, flightsBetween } from '../../../core/pictures/debugger/messages.ts';
import type { Decision, FaultDecision } from '../../../core/simulator/scenario/decision.ts';
import {
  canInject,
  faultKinds,
  isServer,
  messageFaultKinds,
  roundToMicros,
  type Fault,
  type MessageFault,
} from '../../../core/simulator/scenario/faults.ts';
import { describeMessage } from '../../branches/decisions.ts';
import { byName } from '../../../core/text/names.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { Due } from '../../../core/pictures/debugger/timers.ts';
import type { TraceIndex } from '../../../core/pictures/debugger/trace-index.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { LessonData } from '../../../lessons/kit/lesson-data.ts';

/** What a page tells the debugger about faults: which fit its run, and how to apply one. */
export interface PageFaults {
  /** The processes that can have one. */
  targets: readonly string[];
  /**
   * For a page that can't apply every fault: the ids of the options that it can, for messages and for each target.
   * A partition then has no choice of peer.
   */
  only?: { message: readonly string[]; process: Record<string, readonly string[]> };
  /** The lesson's knobs and their values. Some can be turned during the run. */
  settings?: { lesson: LessonData; knobs: Knobs };
  /** The duration and the delay that the menus suggest. */
  lengthMs: number;
  delayMs: number;
  /** @param decisions one, or a partition from each peer. */
  apply: (decisions: Decision[]) => void;
}

/** What every menu gets. */
export interface MenuProps {
  index: TraceIndex;
  faults: PageFaults;
  nowMs: number;
  nameOf: (process: string) => string;
  ondecide: (decisions: Decision[]) => void;
}

/** @param ids all fit by default. */
export function fitting<T>(options: Option<T>[], ids: readonly string[] | undefined): Option<T>[] {
  return options.filter(({ id }) => ids?.includes(id) ?? true);
}

/** A menu entry for a message or a node. */
export interface Option<T> {
  id: string;
  text: string;
  decision: T | null;
  /** Why it is disabled, as a sentence. */
  why: string;
}

/**
 * The faults that can be injected into a message.
 *
 * @param byMs the delay to offer.
 */
export function messageOptions(flights: Flights, flight: Flight, byMs: number): Option<MessageFault>[] {
  const message = flight.name ?? flight.seq;
  if (flight.lost || flight.endMs === null) {
    const why = flight.lost ? 'It is lost already.' : 'Nobody saw it arrive.';
    return Object.entries(texts).map(([id, text]) => ({ id, text, decision: null, why }));
  }
  const always = [option('drop', { type: 'drop', message }), option('delay', { type: 'delay', message, byMs })];
  if (isOverTcp(flight))
    return [
      ...always,
      option('overtake', null, 'ZooKeeper speaks TCP: what was sent first arrives first.'),
      option('twice', null, 'ZooKeeper speaks TCP: nothing arrives twice.'),
    ];
  const twice = option('twice', { type: 'twice', message });
  const next = overtakerOf(flights, flight);
  if (!next) return [...always, option('overtake', null, 'Nothing else is on its way there.'), twice];
  const overtake = option('overtake', { type: 'delay', message, byMs: delayToFollow(flight, next) });
  return [...always, { ...overtake, text: `Let the ${describeMessage(next)} overtake it` }, twice];
}

function option(id: keyof typeof texts, decision: MessageFault | null, why = ''): Option<MessageFault> {
  return { id, text: texts[id], decision, why };
}

const texts = {
  drop: messageFaultKinds.drop.menu,
  delay: messageFaultKinds.delay.menu,
  overtake: 'Let the next one overtake it',
  twice: messageFaultKinds.twice.menu,
};

/** @returns whether a message travels in order or not at all: between a client and a server of ZooKeeper, or two servers. */
function isOverTcp({ from, to }: Pick<Flight, 'from' | 'to'>): boolean {
  return [from, to].some(isServer);
}

/** The next message to reach the same receiver, among those already in flight when this one arrives. */
function overtakerOf(flights: Flights, { seq, to, endMs }: Flight): Flight | undefined {
  const until = endMs ?? 0;
  return flightsBetween(flights, until, until)
    .filter((other) => other.to === to && !other.lost && (other.endMs ?? 0) >= until)
    .filter((other) => other.seq !== seq && (other.endMs !== until || other.seq > seq))
    .sort((a, b) => (a.endMs ?? 0) - (b.endMs ?? 0) || a.seq - b.seq)[0];
}

/** By how much a message must be delayed to arrive after another: a microsecond later. */
function delayToFollow(flight: Flight, next: Flight): number {
  return Math.round(1000 * ((next.endMs ?? 0) - (flight.endMs ?? 0)) + 1) / 1000;
}

/** The values in the menu's fields. */
export interface FaultSettings {
  fromMs: number;
  lengthMs: number;
  /** The peers that a partition separates the node from. */
  others: readonly string[];
  /** How fast a skewed clock runs; 1 is normal. */
  rate: number;
  fsyncMs: number;
}

/** The faults that can be injected into a node from an instant on. */
export function nodeOptions(
  process: string,
  { fromMs, lengthMs, others, rate, fsyncMs }: FaultSettings,
): Option<FaultDecision[]>[] {
  const target = isServer(process) ? 'server' : 'client';
  const span = { fromMs, toMs: roundToMicros(fromMs + lengthMs) };
  const enabled = (...faults: Fault[]): Option<FaultDecision[]> => {
    const id = faults[0]!.type;
    const { label, serverLabel = label } = faultKinds[id].menu!;
    const decision = faults.map((fault): FaultDecision => ({ type: 'fault', fault }));
    return { id, text: target === 'server' ? serverLabel : label, decision, why: '' };
  };
  const disabled = (id: Fault['type'], text: string, why: string) => ({ id, text, decision: null, why });
  return [
    enabled({ type: 'pause', process, ...span }),
    enabled({ type: 'kill', process, ...(target === 'server' ? span : { fromMs }) }),
    others.length === 0
      ? disabled('partition', 'Cut it off', 'It speaks to nobody.')
      : enabled(...others.map((other): Fault => ({ type: 'partition', between: [process, other], ...span }))),
    canInject('simulator', 'skew', target)
      ? enabled({ type: 'skew', process, rate, ...span })
      : disabled('skew', faultKinds.skew.menu!.label, 'Only a server’s clock can be wrong here.'),
    ...(canInject('simulator', 'slowDisk', target) ? [enabled({ type: 'slowDisk', process, fsyncMs, ...span })] : []),
  ];
}

/** @returns the participants that this one exchanges messages with in this run. */
export function peersOf({ all }: Flights, process: string): string[] {
  const peers = all.flatMap(({ from, to }) => (from === process ? [to] : to === process ? [from] : []));
  return [...new Set(peers)].filter((peer) => peer !== process).sort(byName);
}

/** @returns its peers, plus the other servers or nodes that it could fail over to. */
export function everyoneFor({ flights, cast }: Pick<TraceIndex, 'flights' | 'cast'>, process: string): string[] {
  const peers = peersOf(flights, process);
  const kindOf = (name: string) => /^(server|node)-/.exec(name)?.[1];
  const kinds = new Set(peers.map(kindOf).filter(Boolean));
  const alike = [...cast.callers, ...cast.others].filter((name) => name !== process && kinds.has(kindOf(name)));
  return [...new Set([...peers, ...alike])].sort(byName);
}

/** @returns the step for dragging a fault's duration: half a second, or less in a short run. */
export function stepOf(endMs: number): number {
  return endMs >= 10_000 ? 500 : endMs >= 2000 ? 100 : 10;
}

/** @returns a fault's default duration: long enough for a session or a lease to run out, or a third of the run. */
export function usualLengthMs(knobs: Knobs, endMs: number): number {
  const timeoutMs = knobs['sessionTimeoutMs'] ?? knobs['leaseMs'];
  if (timeoutMs !== undefined) return Math.max(20_000, 2 * timeoutMs);
  return Math.ceil(endMs / 3 / stepOf(endMs)) * stepOf(endMs);
}

/** @returns the knobs that can be turned while a run goes on, and that affect this participant. */
export function turnsOf({ turns }: LessonData, process: string): string[] {
  return Object.keys(turns).filter((id) => turns[id]!.some((address) => participantOf(address) === process));
}

/** A row for a pending timer or message. */
export interface NextRow {
  key: string;
  what: string;
  whose: string;
  when: string;
  disabled?: boolean;
  onpress: () => void;
}

/** @returns a row for each running timer, which seeks to when it is due. */
export function timerRows(
  timers: readonly Due[],
  { nowMs, nameOf }: MenuProps,
  onseek: (atMs: number) => void,
): NextRow[] {
  return timers.map(({ actor, what, who, machine, dueMs }, i) => ({
    key: `${actor} ${what} ${i}`,
    what,
    // A participant with a single machine doesn't need its name.
    whose: machine === who ? `of ${nameOf(who)}` : `${nameOf(who)}’s ${machine}`,
    when: dueMs > nowMs ? `in ${formatDuration(dueMs - nowMs)}` : 'overdue',
    disabled: dueMs <= nowMs,
    onpress: () => onseek(dueMs),
  }));
}

/** @returns messages that are on their way, soonest first. */
export function flightRows(
  flights: readonly Flight[],
  { nowMs, nameOf }: MenuProps,
  onmessage: (flight: Flight) => void,
): NextRow[] {
  const soonest = [...flights].sort((a, b) => (a.endMs ?? Infinity) - (b.endMs ?? Infinity));
  return soonest.map(({ seq, label, from, to, endMs }, i) => ({
    key: String(seq),
    what: label,
    whose: `${nameOf(from)} → ${nameOf(to)}`,
    when: endMs === null ? '' : `in ${formatDuration(Math.max(0, endMs - nowMs))}`,
    onpress: () => onmessage(soonest[i]!),
  }));
}
