import { deathOf } from '../../core/analysis/facts/faults.ts';
import { actsOf } from '../../core/analysis/facts/programs.ts';
import { inRows } from '../../core/analysis/facts/rows.ts';
import { endMsOf, stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { crossAt } from '../../core/pictures/timeline/lanes/states.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import { refusalShare } from './lanes.ts';
import { servedCalls } from './readings.ts';

/** A row for each caller, in the order in which they are served. A wait that never ends is harm. */
const callers: LaneOf = ({ trace, endMs }) => {
  const served = servedCalls(trace).map((call) => ({
    ...call,
    who: participantOf(String(call.request['id']).replace(/#.*$/, '')),
  }));
  const people = [...new Set([...served, ...actsOf(trace, 'ran')].map(({ who }) => who))];
  const deaths = people.map((who) => deathOf(trace, who));
  const refusals = people.map((who) =>
    stepsOf(trace, `${who}/caller`).filter(({ event }) => event.type === 'throttled'),
  );
  const spans = people.flatMap((who, row): Span[] => {
    const calls = served.filter((call) => call.who === who);
    const ends = [
      calls[0]?.fromMs,
      deaths[row]?.atMs,
      actsOf(trace, 'threw', who)[0]?.atMs,
      actsOf(trace, 'returned', who)[0]?.atMs,
    ];
    const wait = {
      fromMs: actsOf(trace, 'ran', who)[0]!.atMs,
      toMs: Math.min(...ends.map((atMs) => atMs ?? Infinity)),
    };
    const harm = (fromMs: number, says: string): Span => ({
      row,
      fromMs,
      toMs: fromMs + endMs * refusalShare,
      look: 'bar',
      tone: 'harm',
      says,
    });
    return [
      { row, ...wait, look: 'thin', tone: 'waits', label: 'waits', says: 'waits' },
      ...calls.map(({ fromMs, toMs }): Span => ({ row, fromMs, toMs, look: 'bar', tone: 'holds', says: 'is served' })),
      ...refusals[row]!.map(({ atMs }) => ({ ...harm(atMs, 'is refused'), label: 'refused' })),
      ...(wait.toMs === Infinity ? [harm(endMsOf(trace) * (1 - refusalShare), 'has no answer')] : []),
    ];
  });
  const marks = deaths.flatMap((death, row) => (death ? [{ ...crossAt(death), row }] : []));
  return { id: 'callers', name: 'The callers', rows: Math.max(1, people.length), spans, marks };
};

/** A row for each slot. A call takes the first that is free. */
export function slotsInUse(slots: number): LaneOf {
  return ({ trace }) => {
    const spans = inRows(servedCalls(trace), slots).flatMap((calls, row) =>
      calls.map(({ fromMs, toMs }): Span => ({ row, fromMs, toMs, look: 'bar', tone: 'holds', says: 'is busy' })),
    );
    return { id: 'model', name: 'The model', rows: slots, spans };
  };
}

export const modelLanes = (slots: number): LaneOf[] => [callers, slotsInUse(slots)];
