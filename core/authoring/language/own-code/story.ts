/** A run of somebody's own code under `tryCalls`, short enough for a test's failure message. */
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { callOfTry, callOutcomes, type CallOutcome } from '../../../analysis/facts/overload.ts';
import { connectionErrorOf, httpStatusOf, keyLabel, ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { stepsOf, type Step } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord } from '../../../trace/record.ts';
import { eventsIn } from '../parse/script.ts';
import type { TextRun } from '../run.ts';

interface Line {
  atMs: number;
  seq: number;
  says: string;
}

const [firstLines, lastLines] = [14, 6];

/** Of several calls, it gives the totals and follows those that explain the verdict. */
export function storyOf(played: TextRun): string {
  const { run, setup, injected } = played as Required<TextRun>;
  const calls = callOutcomes(run.trace, setup.sources!);
  const shown = tellingCalls(calls, played);
  const label = (at: number) => (shown.length > 1 ? `Call ${at + 1}: ` : '');
  const told = shown.flatMap((call, at) =>
    linesOf(call, run).map((line) => ({ ...line, says: label(at) + line.says })),
  );
  const faults = injected.map(({ scheduled, fromMs }) => ({
    atMs: fromMs,
    seq: -1,
    says: `Fault: ${scheduled.text.trim()}`,
  }));
  const lines = [...faults, ...told]
    .sort((a, b) => a.atMs - b.atMs || a.seq - b.seq)
    .map(({ atMs, says }) => storyLine(atMs, run.capitalize(says)));
  const hidden = lines.length - firstLines - lastLines;
  if (hidden > 1) lines.splice(firstLines, hidden, `           … ${counted(hidden, 'more lines')}`);
  return [totals(calls, run) + (calls.length > shown.length ? ' One of the calls:' : ''), ...lines].join('\n');
}

export function storyLine(atMs: number, text: string): string {
  return `${(atMs / 1000).toFixed(2).padStart(7)} s  ${text}`;
}

/** One that loses its body or is charged twice, or else all payments. Of other calls, the one that broke the expectation, or else the slowest. */
function tellingCalls(all: readonly CallOutcome[], { script, run, judged = [] }: TextRun): readonly CallOutcome[] {
  const emptied = [...ownRequestsOf(run!.trace).values()].find(({ sent }) => sent.event['hasLostBody']);
  if (emptied) return all.filter(({ id }) => id === callOfTry(emptied.id));
  const wrong = judged.findIndex(({ holds }) => !holds);
  const [event] = wrong === -1 ? [] : eventsIn(script.expects[wrong]!);
  const named = all.filter(({ who }) => who === event?.who);
  const charges = chargesOf(run!.trace);
  const repeat = charges.find(({ isRepeat }) => isRepeat);
  if (charges.length > 0 && named.length === 0) return all.filter(({ id }) => !repeat || id === repeat.order);
  const calls = named.length > 0 ? named : all;
  const sinceMs = judged[wrong]?.atMs ?? 0;
  const failed = event?.does !== 'wait' && calls.find(({ result, toMs }) => result !== 'answered' && toMs >= sinceMs);
  return failed ? [failed] : calls.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs)).slice(0, 1);
}

function totals(calls: readonly CallOutcome[], { trace }: RunView): string {
  const words = { answered: 'succeeded', failed: 'failed', unanswered: 'hung', pending: 'unfinished' };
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
    const own = ownRequestsOf(trace).get(textOf(message, 'call')!);
    if (!own || own.ended?.event['isRefused']) return [];
    const request = `request ${numberIn(own.id)}`;
    if (message.type === 'call') return { ...record, says: `${request} is lost` };
    const fate = own.sent.event['splitsReply'] ? 'stops partway through its body' : 'is lost';
    return { ...record, says: `the reply to ${request} ${fate}` };
  });
  return [
    ...steps.map((step) => ({ ...step, says: whoIs(who) + describeStep(step, run) })),
    ...charges.map(({ step, isRepeat, request }) => {
      const { key } = ownRequestsOf(trace).get(request)!;
      const isKnown = key !== undefined && key === ownRequestsOf(trace).get(charges[0]!.request)!.key;
      const why = isKnown ? ', having forgotten the key' : '';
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
  const own = ownRequestsOf(trace).get(id)!;
  const received = numberOf(event, 'chunks');
  const progress =
    received === undefined ? '' : `, after ${received} of ${counted(numberOf(own.sent.event, 'chunks')!, 'chunks')}`;
  if (event.type !== 'requested' && connectionErrorOf(event) === 'refused')
    return `’s ${request} is refused: the service is down`;
  if (event['isReset']) return ` gets a connection reset for ${request}${progress}`;
  if (event['isFetchTimeout']) return `’s ${request} reaches the built-in timeout of Node’s fetch${progress}`;
  if (event.type === 'aborted') return ` stops waiting for ${request}${progress}`;
  if (event.type === 'settled') {
    const waitMs = numberOf(event['outcome'], 'retryAfterMs');
    const wait = waitMs ? `, with Retry-After ${formatDuration(1000 * Math.ceil(waitMs / 1000))}` : '';
    return ` gets ${httpStatusOf(event['outcome'])} for ${request}${wait}`;
  }
  const keyless = chargesOf(trace).length > 0 ? ', no Idempotency-Key' : '';
  const body = event['hasLostBody'] ? ', with an empty body' : '';
  return ` sends ${request}: ${own.target}${body}${own.key === undefined ? keyless : `, ${keyLabel(own, 30)}`}`;
}
