/** A run of somebody's own code, short enough for a test's failure message. */
import { chargesOf } from '../../facts/charges.ts';
import { callOfTry, callOutcomes, type CallOutcome } from '../../facts/overload.ts';
import { httpStatusOf, keyLabel, ownRequestsOf } from '../../facts/requests.ts';
import { stepsOf, type Step } from '../../facts/steps.ts';
import type { RunView } from '../../frame/figure/run.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord } from '../../trace/record.ts';
import type { TextRun } from '../run.ts';

interface Line {
  atMs: number;
  seq: number;
  says: string;
}

const [firstLines, lastLines] = [14, 6];

/** Of several calls, it gives the totals and follows one. */
export function storyOf(played: TextRun): string {
  const { run, setup, injected } = played as Required<TextRun>;
  const calls = callOutcomes(run.trace, setup.sources!);
  const call = tellingCall(calls, played);
  const faults = injected.map(({ scheduled, fromMs }) => ({
    atMs: fromMs,
    seq: -1,
    says: `Fault: ${scheduled.text.trim()}`,
  }));
  const lines = [...faults, ...(call ? linesOf(call, run) : [])]
    .sort((a, b) => a.atMs - b.atMs || a.seq - b.seq)
    .map(({ atMs, says }) => `${(atMs / 1000).toFixed(2).padStart(7)} s  ${run.capitalize(says)}`);
  const hidden = lines.length - firstLines - lastLines;
  if (hidden > 1) lines.splice(firstLines, hidden, `           … ${counted(hidden, 'more lines')}`);
  return [totals(calls, run) + (calls.length > 1 ? ' One of the calls:' : ''), ...lines].join('\n');
}

/** One that is charged twice, or fails where the verdict points, or else the slowest. */
function tellingCall(calls: readonly CallOutcome[], { run, judged = [] }: TextRun): CallOutcome | undefined {
  const repeat = chargesOf(run!.trace).find(({ isRepeat }) => isRepeat);
  const sinceMs = judged.find(({ holds }) => !holds)?.atMs ?? 0;
  return (
    calls.find(({ id }) => id === repeat?.order) ??
    calls.find(({ result, toMs }) => result !== 'answered' && toMs >= sinceMs) ??
    calls.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))[0]
  );
}

function totals(calls: readonly CallOutcome[], { trace }: RunView): string {
  const words = { answered: 'succeeded', failed: 'failed', pending: 'unfinished' };
  const results = Object.entries(words).flatMap(([result, word]) => {
    const { length } = calls.filter((call) => call.result === result);
    return length > 0 ? `${length} ${word}` : [];
  });
  const made = `${counted(calls.length, 'calls')} made ${counted(ownRequestsOf(trace).size, 'requests')}`;
  return calls.length > 1 ? `${made}: ${results.join(', ')}.` : `${made}.`;
}

const numberIn = (request: string): string => request.slice(request.lastIndexOf('.') + 1);

function linesOf({ id, who }: CallOutcome, run: RunView): Line[] {
  const { trace, whoIs } = run;
  const isOwn = (message: unknown) => callOfTry(textOf(message, 'call') ?? '') === id;
  const steps = stepsOf(trace, 'code').filter(({ event }) => isOwn(event) && event.type !== 'call');
  const charges = chargesOf(trace).filter(({ order }) => order === id);
  const losses = trace.records.flatMap((record) => {
    const message = record.kind === 'lost' && (trace.records[record.cause!] as SendRecord).message;
    if (!message || !isOwn(message)) return [];
    const what = message.type === 'call' ? 'request' : 'the reply to request';
    return { ...record, says: `${what} ${numberIn(textOf(message, 'call')!)} is lost` };
  });
  return [
    ...steps.map((step) => ({ ...step, says: whoIs(who) + describeStep(step, run) })),
    ...charges.map(({ step, isRepeat, request }) => {
      const { key } = ownRequestsOf(trace).get(request)!;
      const why =
        key !== undefined && key === ownRequestsOf(trace).get(charges[0]!.request)!.key
          ? ', having forgotten the key'
          : '';
      const bank = whoIs(participantOf(step.actor));
      return { ...step, says: isRepeat ? `Harm: ${bank} charges again${why}` : `${bank} charges` };
    }),
    ...losses,
  ];
}

/** @returns what follows the caller's name. */
function describeStep({ event }: Step, { trace }: RunView): string {
  const [id, error] = [textOf(event, 'call')!, textOf(event, 'error')];
  if (event.type === 'finished') return error === undefined ? '’s call succeeds' : `’s call fails: ${error}`;
  const request = `request ${numberIn(id)}`;
  if (event.type === 'aborted') return ` stops waiting for ${request}`;
  if (event.type === 'settled') {
    const waitMs = numberOf(event['outcome'], 'retryAfterMs');
    const wait = waitMs ? `, with Retry-After ${formatDuration(1000 * Math.ceil(waitMs / 1000))}` : '';
    return ` gets ${httpStatusOf(event['outcome'])} for ${request}${wait}`;
  }
  const own = ownRequestsOf(trace).get(id)!;
  const keyless = chargesOf(trace).length > 0 ? ', no Idempotency-Key' : '';
  return ` sends ${request}: ${own.target}${own.key === undefined ? keyless : `, ${keyLabel(own, 30)}`}`;
}
