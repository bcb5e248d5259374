/** The faults that can fall in a reader's code, read from a run without them. Each is a decision from the catalogue of faults. */

import { actsOf } from '../facts/programs.ts';
import { formatDecision, parseDecision, type Decision } from '../../simulator/scenario/decision.ts';
import { roundToMicros, type Fault } from '../../simulator/scenario/faults.ts';
import { operationOf } from '../../trace/fields.ts';
import { messageNames } from '../../trace/message-names.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord, Trace } from '../../trace/record.ts';

/** A decision, and when it takes effect. */
export interface Strike {
  decision: Decision;
  atMs: number;
  /** It falls between two things that the code does in one turn, and not while the code waits. */
  isInTurn?: boolean;
}

/** Before a point of a turn or, without `point`, in the wait from that turn until the next. */
interface FaultSite {
  line: number;
  atMs: number;
  point?: number;
  untilMs: number;
}

/** @returns the latest first. Of a line that runs often, only its first two times and its last two. */
function faultSitesOf(trace: Trace, who: string): FaultSite[] {
  const turns = actsOf(trace, 'ran', who);
  const all = turns.flatMap(({ points, line, atMs }, index): FaultSite[] => [
    ...points.map((point) => ({ ...point, atMs, untilMs: atMs })),
    { line, atMs, untilMs: turns[index + 1]?.atMs ?? Infinity },
  ]);
  const alike = new Map<string, FaultSite[]>();
  for (const site of all) {
    const key = `${site.line} ${site.point === undefined}`;
    const earlier = alike.get(key) ?? [];
    alike.set(key, [...earlier.slice(0, 2), ...earlier.slice(2).slice(-1), site]);
  }
  const kept = new Set([...alike.values()].flat());
  return all.filter((site) => kept.has(site)).reverse();
}

/** The fault goes through its link form, which orders its keys: a trace has the same bytes when it is run again from its header. */
export function strikeWith(fault: Fault): Strike {
  return {
    decision: parseDecision(formatDecision({ type: 'fault', fault })),
    atMs: fault.fromMs,
    isInTurn: 'point' in fault,
  };
}

/** An event that the exercise defines, such as a change of price. */
export function cueStrike(knob: string, value: number, atMs: number): Strike {
  return { decision: { type: 'turn', knob, value, atMs: roundToMicros(atMs) }, atMs };
}

function spanAt({ atMs, point }: Pick<FaultSite, 'atMs' | 'point'>, forMs: number) {
  const fromMs = roundToMicros(atMs + 0.001);
  return { fromMs, toMs: roundToMicros(fromMs + forMs), ...(point !== undefined && { point }) };
}

/** @param first what the process handles first when it wakes up. */
function freezeAt(process: string, site: FaultSite, forMs: number, first: 'news' | 'timers' = 'news'): Strike {
  return strikeWith({ type: 'pause', process, first, ...spanAt(site, forMs) });
}

/** @returns a kill, and a restart if `downMs` is given. In a wait, it falls halfway through. */
function killAt(process: string, site: FaultSite, downMs?: number): Strike {
  const { toMs, ...start } = spanAt({ ...site, atMs: middleOf(site) }, downMs ?? 0);
  return strikeWith({ type: 'kill', process, ...start, ...(downMs !== undefined && { toMs }) });
}

function middleOf({ atMs, untilMs }: FaultSite): number {
  return untilMs === Infinity ? atMs : (atMs + untilMs) / 2;
}

/** After a shorter freeze, none of the session's timers is overdue enough for the order to matter. */
const wakeOrderMattersMs = 3300;

/** Freezes between two lines come first, because they show the most. */
export function freezesOf(trace: Trace, who: string, lengthsMs: readonly number[]): Strike[] {
  const sites = faultSitesOf(trace, who).sort((a, b) => Number('point' in b) - Number('point' in a));
  return lengthsMs.flatMap((forMs) =>
    sites.flatMap((site) => [
      freezeAt(who, site, forMs),
      ...(forMs < wakeOrderMattersMs ? [] : [freezeAt(who, site, forMs, 'timers')]),
    ]),
  );
}

export function killsOf(trace: Trace, who: string, downMs?: number): Strike[] {
  return faultSitesOf(trace, who)
    .filter(({ untilMs }) => untilMs !== Infinity)
    .map((site) => killAt(who, site, downMs));
}

/** @returns the middle of each wait in somebody's code. */
export function waitsOf(trace: Trace, who: string): number[] {
  return faultSitesOf(trace, who)
    .filter(({ point, untilMs }) => point === undefined && untilMs !== Infinity)
    .map(middleOf);
}

/** @returns every message of a run, by the name that a decision uses. */
export function namedMessages({ records }: Trace): Map<string, SendRecord> {
  const nameOf = messageNames();
  return new Map(records.filter((record) => record.kind === 'send').map((sent) => [nameOf(sent), sent]));
}

/** Drops each of somebody's first `count` requests, answers and notifications, and delays it by each of the times. */
export function messageStrikesOf(trace: Trace, who: string, count: number, delaysMs: readonly number[] = []): Strike[] {
  const isOwn = ({ actor, to, message }: SendRecord) =>
    [actor, to].map(participantOf).includes(who) && !/ping|connect|close|setWatches/i.test(operationOf(message));
  return [...namedMessages(trace)]
    .filter(([, sent]) => isOwn(sent))
    .slice(0, count)
    .flatMap(([message, { atMs }]): Strike[] => [
      { decision: { type: 'drop', message }, atMs },
      ...delaysMs.map((byMs): Strike => ({ decision: { type: 'delay', message, byMs }, atMs })),
    ]);
}

/** @returns how long a fault lasts or a message is delayed; 0 for what has no end. */
export function durationOf(decision: Decision): number {
  if (decision.type === 'delay') return decision.byMs;
  if (decision.type !== 'fault') return 0;
  const { fromMs, toMs = fromMs } = decision.fault;
  return Math.round(toMs - fromMs);
}

export function withDuration(decision: Decision, forMs: number): Decision {
  if (decision.type === 'delay') return { ...decision, byMs: forMs };
  if (decision.type !== 'fault') return decision;
  return { ...decision, fault: { ...decision.fault, toMs: roundToMicros(decision.fault.fromMs + forMs) } };
}
