import { outagesOf } from '../../core/facts/faults.ts';
import { deathOf, isComplete, stepsInto, stepsOf } from '../../core/facts/steps.ts';
import type { Check } from '../../core/check/verdict.ts';
import { counted, formatCount } from '../../core/text/count.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { timeOf, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

/** Callers expect an answer in this time. */
const inTimeMs = 5000;

/**
 * After a stumble of the model, those who ask get their answers again: half of them at least, from `withinMs` after it is well.
 * Measures what share does.
 *
 * @param asker who asks, and hears `settled`.
 */
export function answersAgain(asker: string, model: string, withinMs: number): Check {
  return (trace) => {
    const well = wellAgain(trace, model);
    const endMs = trace.records.at(-1)?.atMs ?? 0;
    if (!well || !isComplete(trace)) return { verdict: 'unknown', why: 'the model never gets well' };
    const askedMs = new Map<string, number>();
    let answered = 0;
    for (const { atMs, event, effects } of stepsOf(trace, asker)) {
      for (const { type, call } of effects)
        if (type === 'call' && atMs >= well.atMs + withinMs && atMs < endMs - inTimeMs) askedMs.set(String(call), atMs);
      const isAnswer = event.type === 'settled' && (event['outcome'] as { type: string }).type === 'succeeded';
      if (isAnswer && atMs - (askedMs.get(String(event['call'])) ?? -Infinity) <= inTimeMs) answered++;
    }
    if (askedMs.size === 0) return { verdict: 'unknown', why: 'nobody asks so late' };
    const found = { measured: Math.round((100 * answered) / askedMs.size), expected: 100, unit: '%' };
    if (2 * answered >= askedMs.size) return { verdict: 'holds', ...found };
    const why = `${answered} of the last ${askedMs.size} questions are answered`;
    return { verdict: 'broken', why, records: [well.seq], ...found };
  };
}

/**
 * @returns when the model got well: it was told to be quick again, or what stopped its process has ended, whichever came last; undefined
 * if it is stopped to the end.
 */
function wellAgain(trace: Trace, model: string): TraceRecord | undefined {
  const [, quick] = stepsOf(trace, model).filter(({ event }) => event.type === 'slow');
  const stops = outagesOf(trace, model).filter(({ how }) => how !== 'cut');
  if (!quick || stops.some(({ over }) => !over)) return undefined;
  return stops.reduce<TraceRecord>((last, { over }) => (over!.seq > last.seq ? over! : last), quick);
}

/** The server gets this many calls for one question: no question makes more, and one makes as many. Measures the most that one makes. */
export function callsForOne(server: string, expected: number): Check {
  return (trace) => {
    const calls = new Map<string, number>();
    for (const { event } of stepsOf(trace, server)) {
      if (event.type !== 'call') continue;
      // `ana/asker#1.3.2` is the second try of the third try at the question `ana/asker#1`.
      const question = String(event['call']).split('.', 1)[0]!;
      calls.set(question, (calls.get(question) ?? 0) + 1);
    }
    const measured = Math.max(0, ...calls.values());
    const found = { measured, expected, unit: 'calls' };
    if (!isComplete(trace)) return { verdict: 'unknown', ...found };
    if (measured === expected) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: `the server gets ${measured} of ${expected} calls for one question`, ...found };
  };
}

/** Of the calls that the server gets, at most this share are another try of the layer above it. Measures that share. */
export function repeatsAtMost(server: string, share: number): Check {
  return (trace) => {
    const calls = stepsOf(trace, server).filter(({ event }) => event.type === 'call');
    // The last number of a call's name counts the tries.
    const again = calls.filter(({ event }) => !String(event['call']).endsWith('.1'));
    const found = { measured: Math.round((100 * again.length) / Math.max(1, calls.length)), expected: 100 * share };
    if (again.length > share * calls.length) {
      const why = `${again.length} of ${calls.length} calls repeat another`;
      return { verdict: 'broken', why, records: again.map(({ seq }) => seq).slice(0, 10), ...found, unit: '%' };
    }
    return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found, unit: '%' };
  };
}

/** Once somebody who asked has left, or is dead, the server gets no call for them. @param asker their address, with which names of calls begin. */
export function noneForNobody(server: string, asker: string): Check {
  return (trace) => {
    const left = stepsOf(trace, asker).find(({ to }) => to === 'gone') ?? deathOf(trace, participantOf(asker));
    const isTheirs = (call: unknown) => typeof call !== 'string' || call.startsWith(`${asker}#`);
    const calls = stepsOf(trace, server).filter(
      ({ event, seq }) => event.type === 'call' && isTheirs(event['call']) && left && seq > left.seq,
    );
    const found = { measured: calls.length, expected: 0, unit: 'calls' };
    if (calls.length === 0) return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
    const records = calls.slice(0, 10).map(({ seq }) => seq);
    return {
      verdict: 'broken',
      why: `the server gets ${counted(calls.length, 'calls')} for somebody who has left`,
      records,
      ...found,
    };
  };
}

export const storm: OutcomeReader = (trace, { goal }) => {
  const { measured: most = 0 } = callsForOne('the-model', 0)(trace);
  const heading = most === 0 ? 'No call reaches the model.' : `One question makes ${counted(most, 'calls')}.`;
  const hasLeft = stepsInto(trace, 'ana/asker', 'gone').length > 0;
  const isAll = !hasLeft && goal.measured === undefined && most !== 1;
  const each = topic('calls', 'Most calls for one question')(isAll ? 'open' : 'plain', formatCount(most), heading);
  const found = noneForNobody('the-model', 'ana/asker')(trace);
  const { measured: wasted = 0 } = found;
  const late = topic('for-nobody', 'Calls after Ana has left');
  const forNobody = `The model gets ${counted(wasted, 'calls')} for Ana after she has left.`;
  const left = wasted > 0 ? [late('harm', formatCount(wasted), forNobody, timeOf(trace, found))] : [];
  const notes = [...(hasLeft && wasted === 0 ? [late('well', 'none')] : left), each];
  if (goal.measured === undefined) return notes;
  const again = topic('recovers', 'Answered once the model has been well for 30 s');
  const answer = `${goal.measured}% of questions`;
  if (goal.verdict === 'holds') return [again('well', answer, 'The model recovers.'), ...notes];
  return [again('harm', answer, 'The model is well again, but most questions still get no answer.'), ...notes];
};
