import { requestsIn } from '../../../analysis/facts/calls.ts';
import { callOfTry, callOutcomes, throttlesOf, type CallOutcome } from '../../../analysis/facts/overload.ts';
import { joinIntervals } from '../../../analysis/facts/intervals.ts';
import { recordsOfKind, stepsOf } from '../../../analysis/facts/steps.ts';
import type { Mark, Span } from '../timeline.ts';
import type { LaneOf } from '../run-view.ts';
import { during, ground, inTurn } from '../spans.ts';
import { counted } from '../../../text/count.ts';
import { textOf } from '../../../trace/fields.ts';
import type { Trace } from '../../../trace/record.ts';
import { callRowsAre, sampledRows } from './calls.ts';

/** The least length of a bar, as a share of the time that the calls take. */
const leastShare = 1 / 70;

/**
 * A thin row for each call: its wait, a tick for each throttled try, and the work that answers it.
 *
 * @param sources the addresses of the machines that make calls.
 */
export function callRows(id: string, name: string, sources: readonly string[]): LaneOf {
  return ({ trace, endMs }) => {
    const made = callOutcomes(trace, sources).filter(({ fromMs }) => fromMs < endMs);
    const isLost = ({ result }: CallOutcome) => result === 'failed' || result === 'unanswered';
    const calls = sampledRows(made.sort((a, b) => a.fromMs - b.fromMs || +isLost(a) - +isLost(b) || a.toMs - b.toMs));
    const rows = new Map(calls.map((call, row) => [call.id, row]));
    const works = requestsIn([...stepsOf(trace, 'service'), ...stepsOf(trace, 'service/queue')], 'work', 'worked');
    const lastWork = new Map(works.map((work) => [callOfTry(String(work.request['id'])), work]));
    const marks = throttlesOf(trace).flatMap(({ atMs, call }): Mark[] =>
      rows.has(call) ? [{ row: rows.get(call)!, atMs, look: 'tick', tone: 'harm', says: 'a try is throttled' }] : [],
    );
    const firstTriesMs = new Map(
      recordsOfKind(trace, 'send')
        .filter(({ message }) => message.type === 'call')
        .map(({ message, atMs }): [string, number] => [callOfTry(textOf(message, 'call') ?? ''), atMs])
        .reverse(),
    );
    const lastMs = Math.max(1000, ...calls.map(({ fromMs, toMs }) => (toMs < Infinity ? toMs : fromMs)));
    const leastMs = leastShare * Math.min(endMs, lastMs);
    const spans = calls.flatMap((call, row): Span[] => {
      const { fromMs, toMs, result } = call;
      const waits: Span = { row, fromMs, toMs, look: 'thin', tone: 'waits', label: 'waits', says: 'waits' };
      const says = result === 'failed' ? 'fails' : 'gets no answer';
      if (isLost(call)) {
        // Until its first try, a call only waits for its turn.
        const triedMs = Math.min(toMs, firstTriesMs.get(call.id) ?? (toMs < Infinity ? toMs : fromMs));
        const lost: Span = {
          ...waits,
          fromMs: triedMs,
          toMs: Math.max(toMs, triedMs + leastMs),
          tone: 'harm',
          label: says,
          says,
        };
        return triedMs > fromMs ? [{ ...waits, toMs: triedMs }, lost] : [lost];
      }
      if (result === 'pending') return [waits];
      const servedMs = Math.min(toMs, lastWork.get(call.id)?.fromMs ?? toMs);
      return [
        { ...waits, toMs: servedMs },
        {
          row,
          fromMs: servedMs,
          toMs: Math.max(toMs, servedMs + leastMs),
          look: 'bar',
          tone: 'holds',
          says: 'is served',
        },
      ];
    });
    // A count of the ticks would be too low if rows are left out.
    const isCounted = marks.length > 0 && calls.length === made.length;
    return {
      id,
      name,
      rows: Math.max(1, calls.length),
      rowsAre: callRowsAre(calls, made),
      spans,
      marks: marks.length > 0 ? marks : failedTries(trace, rows),
      ...(isCounted && { counts: 'throttled calls' }),
    };
  };
}

/** @param rows by call. @returns a tick for each try that the service answers with an error. */
function failedTries(trace: Trace, rows: ReadonlyMap<string, number>): Mark[] {
  const sent = stepsOf(trace, 'service').flatMap(({ atMs, effects }) =>
    effects.map(({ message }) => ({ atMs, message })),
  );
  return sent.flatMap(({ atMs, message }): Mark[] => {
    const row = textOf(message, 'type') === 'refused' ? rows.get(callOfTry(textOf(message, 'call') ?? '')) : undefined;
    if (row === undefined) return [];
    return [{ row, atMs, look: 'tick', tone: 'calls', says: 'a try fails' }];
  });
}

/** Throttling or queueing that stops for less than this is drawn as continuous. */
const blinkMs = 1500;

/**
 * Whether a service keeps up, queues or throttles, and above that the calls that it has.
 *
 * @param address of its workers. The lane is left out if there are none.
 */
export function serviceLoad(address: string, capacity = Infinity): LaneOf {
  return (run) => {
    if (stepsOf(run.trace, address).length === 0) return undefined;
    const calls = { busy: 0, waiting: 0 };
    const stairs = stepsOf(run.trace, address).flatMap(({ atMs, values }) => {
      const { busy, waiting } = Object.assign(calls, values);
      return values ? [{ atMs, count: busy + waiting }] : [];
    });
    const queued = stairs.flatMap(({ atMs, count }, at) =>
      count > capacity ? [{ fromMs: atMs, toMs: stairs[at + 1]?.atMs ?? Infinity }] : [],
    );
    const throttled = throttlesOf(run.trace).map(({ atMs }) => ({ fromMs: atMs, toMs: atMs + 200 }));
    const keepsUp = inTurn([{ atMs: 0, ...ground('holds', 'within limits') }]);
    const queues = during(keepsUp, joinIntervals(queued, blinkMs), {
      ...ground('waits', 'queues'),
      remark: 'it has more calls than it can serve at once',
    });
    const spans = during(queues, joinIntervals(throttled, blinkMs), ground('harm', 'throttles'));
    const limit = { count: capacity, label: `serves ${counted(capacity, 'calls')} at a time` };
    const [most] = stairs.filter(({ atMs }) => atMs <= run.endMs).sort((a, b) => b.count - a.count);
    const peak = most && most.count > capacity && { atMs: most.atMs, label: `peak: ${counted(most.count, 'calls')}` };
    const scale = capacity < Infinity && {
      stairs,
      stairsAre: 'calls in progress or queued',
      limit,
      ...(peak && { peak }),
    };
    return { id: address, name: 'Its load', spans, ...scale };
  };
}
