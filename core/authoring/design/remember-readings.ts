/** A claim's reading depends only on the fields and perhaps the clock, not on the readings before it. */

import type {
  FieldUpdate,
  JudgeRequest,
  ParticipantEffect,
  RunDesignTurn,
} from '../../machines/program/design-protocol.ts';
import type { ProcessHistory, ProgramEvent } from '../../machines/program/protocol.ts';
import { EventMap } from '../sandbox/event-map.ts';

/** The fields of all participants. The order of updates matters only within one participant. */
interface FieldState {
  /** By participant, a number for its series of updates. */
  series: Record<string, number>;
  next: EventMap<FieldState>;
  /** By claim, and for one that has read the clock, by claim and time. */
  readings: Map<number | string, ParticipantEffect[]>;
}

const requestOf = ({ event }: ProcessHistory): JudgeRequest => event as ProgramEvent & JudgeRequest;

/**
 * Like `rememberTurns`, for the histories of `judge` events in one case.
 *
 * @param onGrowth is told of every update that is remembered, in characters of JSON.
 */
export function rememberReadings(
  runTurn: RunDesignTurn,
  readsClock: (effects: readonly ParticipantEffect[]) => boolean,
  onGrowth: (characters: number) => void,
): RunDesignTurn {
  const stateAfter = fieldStates(onGrowth);
  const judge = catchingUp(runTurn);
  return (setup, history) => {
    const { readings } = stateAfter(history);
    const { claim, sinceMs } = requestOf(history);
    const untimed = sinceMs === undefined ? readings.get(claim) : undefined;
    if (untimed) return untimed;
    const timedKey = `${claim} ${sinceMs} ${history.event.nowMs}`;
    let effects = readings.get(timedKey);
    if (!effects) {
      effects = judge(setup, history);
      readings.set(sinceMs !== undefined || readsClock(effects) ? timedKey : claim, effects);
    }
    return effects;
  };
}

function fieldStates(onGrowth: (characters: number) => void): (history: ProcessHistory) => FieldState {
  const seriesNumbers = new Map<string, number>();
  const states = new Map<string, FieldState>();
  const first: FieldState = { series: {}, next: new EventMap(), readings: new Map() };
  let latestHistory: ProcessHistory | null = null;
  let latestState = first;

  function updated(state: FieldState, update: FieldUpdate): FieldState {
    const seriesKey = JSON.stringify([state.series[update.who], update]);
    if (!seriesNumbers.has(seriesKey)) seriesNumbers.set(seriesKey, seriesNumbers.size);
    const series = { ...state.series, [update.who]: seriesNumbers.get(seriesKey)! };
    const key = Object.values(series)
      .sort((a, b) => a - b)
      .join();
    if (!states.has(key)) states.set(key, { series, next: new EventMap(), readings: new Map() });
    onGrowth(seriesKey.length + key.length);
    return states.get(key)!;
  }

  return (history) => {
    const { updates, isContinued } = updatesSince(latestHistory, history);
    if (!isContinued) latestState = first;
    for (const update of updates)
      latestState = latestState.next.getOrCreate(update, () => updated(latestState, update));
    latestHistory = history;
    return latestState;
  };
}

/** Gives the judging process all the updates that it has missed at once, instead of repeating the readings between them. */
function catchingUp(runTurn: RunDesignTurn): RunDesignTurn {
  let asked: ProcessHistory | null = null;
  let sent: ProcessHistory | null = null;
  return (setup, history) => {
    const { updates, isContinued } = updatesSince(asked, history);
    asked = history;
    sent = { event: { ...history.event, updates }, earlier: isContinued ? sent : null };
    return runTurn(setup, sent);
  };
}

/** @returns the updates after `known`; all of them if the history doesn't continue that one. */
function updatesSince(
  known: ProcessHistory | null,
  history: ProcessHistory,
): { updates: readonly FieldUpdate[]; isContinued: boolean } {
  if (!history.earlier || history.earlier === known)
    return { updates: requestOf(history).updates, isContinued: history.earlier !== null };
  const missed: (readonly FieldUpdate[])[] = [];
  let past: ProcessHistory | null = history;
  for (; past && past !== known; past = past.earlier) missed.push(requestOf(past).updates);
  return { updates: missed.reverse().flat(), isContinued: past !== null };
}
