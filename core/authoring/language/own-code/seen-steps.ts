/**
 * What a service saw of the programs that called it over HTTP. Its run groups their requests into calls and tries, but
 * that grouping is a guess, so these steps have only the requests, their replies and the charges.
 */
import { isSuccess } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import {
  connectionErrorOf,
  endingOf,
  httpStatusOf,
  ownRequestsOf,
  shortKey,
  type OwnRequest,
} from '../../../analysis/facts/requests.ts';
import { recordsOfKind, stepsOn, type Step } from '../../../analysis/facts/steps.ts';
import type { MessageRow, NoteRow, SequenceRow } from '../../../pictures/sequence/sequence.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { capitalize } from '../../../text/sentence.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, TraceRecord } from '../../../trace/record.ts';
import { participantsOf } from '../build/participants.ts';
import { objectOf } from '../parse/actions.ts';
import type { TextRun } from '../run.ts';
import { countsCharges, verdictOfCalls } from './calls-verdict.ts';

/** What is known of a request from outside the service's run. */
export interface RequestFacts {
  /** The name of its sender, which is shown as it is written. */
  sender?: string | undefined;
  /** What to call an unknown sender, if the text's caller may be the wrong one. */
  caller?: string | undefined;
  /** The locks that its sender held when it arrived. Absent if that isn't known. */
  locks?: readonly string[] | undefined;
  /** Which try of its sender's retry it belongs to, from 1. */
  attempt?: number | undefined;
  /** Follows the sentence that its sender hangs up: `because it has lost the lock`. */
  reason?: string | undefined;
}

export interface SeenRun extends TextRun {
  /** When the service closed, if requests were still open. */
  cutOffMs?: number | undefined;
  /** By the request's id. */
  facts?: ReadonlyMap<string, RequestFacts> | undefined;
}

/** A sentence without its full stop, and its row in a diagram. In a test's fixture, the row is on the test's clock. */
export interface SeenStep {
  text: string;
  row: SequenceRow;
  /** The id of the request that it belongs to. */
  request?: string | undefined;
}

/** The id of the service's column. Every other column's id is its name. */
export const serviceColumn = '\0service';

/** @returns the name that the text gives it, within a sentence (`the bank`) and above its column (`Bank`). */
export function serviceNamesOf({ script, run }: TextRun): { inSentence: string; alone: string } {
  const { actions } = participantsOf(script).clients[0]!;
  const service = objectOf(actions.find(({ does }) => does === 'call' || does === 'pay'))!;
  return { inSentence: run!.whoIs(service), alone: run!.capitalize(run!.nameOf(service)) };
}

/** @returns them in order. The one that breaks an expectation is decisive. */
export function seenSteps(played: SeenRun): SeenStep[] {
  const { run, setup, injected } = played as Required<TextRun>;
  const { trace } = run;
  const losses = new Map(
    recordsOfKind(trace, 'lost').map((record) => {
      const { message } = trace.records[record.cause!] as SendRecord;
      return [textOf(message, 'call'), { record, isReply: message.type !== 'call' }];
    }),
  );
  const faults = injected.map(({ scheduled, fromMs }): SeenStep => {
    const written = scheduled.text.trim();
    // The time that the line begins with is on the text's clock.
    const text = `Fault: ${setup.offsetMs === undefined ? written : written.replace(/^\d[\d.:]* ?[a-z]*: /, '')}`;
    return { text, row: { is: 'note', atMs: fromMs, seqs: [-1, -1], column: serviceColumn, look: 'fault', text } };
  });
  const requests = [...ownRequestsOf(trace).values()];
  const numbers = new Map(requests.map(({ id }, at) => [id, at + 1]));
  const steps = [
    ...faults,
    ...slowdownSteps(played),
    ...requests.flatMap((request) => requestSteps(request, numbers.get(request.id)!, losses.get(request.id), played)),
    ...chargeSteps(played, numbers),
  ].sort((a, b) => a.row.atMs - b.row.atMs || a.row.seqs[0] - b.row.seqs[0]);
  return withBreak(steps, played).map((step) => ({
    ...step,
    row: { ...step.row, atMs: Math.max(0, step.row.atMs + (setup.offsetMs ?? 0)) },
  }));
}

/** A text's own setting takes effect at time 0, and is no event. */
function slowdownSteps(played: TextRun): SeenStep[] {
  const changes = stepsOn(played.run!.trace, 'slow').filter(({ atMs }) => atMs > 0);
  // Each layer of the service is told.
  return [...new Map(changes.map((step) => [step.atMs, step])).values()].flatMap(({ atMs, event }): SeenStep[] => {
    const serviceMs = numberOf(event, 'serviceMs');
    if (serviceMs === undefined) return [];
    const text = `A call to ${serviceNamesOf(played).inSentence} now takes ${formatDuration(serviceMs)}`;
    return [{ text, row: { is: 'note', atMs, seqs: [-1, -1], column: serviceColumn, look: 'fault', text } }];
  });
}

function placeOf({ atMs, seq }: TraceRecord): Pick<SequenceRow, 'atMs' | 'seqs'> {
  return { atMs, seqs: [seq, seq] };
}

function requestSteps(
  request: OwnRequest,
  number: number,
  loss: { record: TraceRecord; isReply: boolean } | undefined,
  played: SeenRun,
): SeenStep[] {
  const { id, sent, ended } = request;
  const { run, facts, cutOffMs = Infinity } = played;
  const { sender, caller, reason } = facts?.get(id) ?? {};
  const who = sender ?? caller ?? run!.capitalize(run!.whoIs(participantOf(sent.actor)));
  const column = sender ?? caller ?? run!.capitalize(run!.nameOf(participantOf(sent.actor)));
  const name = `request ${number}`;
  const note = (at: TraceRecord, look: NoteRow['look'], text: string, label: string): SeenStep => ({
    text,
    row: { is: 'note', ...placeOf(at), column, look, text: label },
  });
  const reply = (at: TraceRecord, text: string, more: Pick<MessageRow, 'look' | 'text' | 'course'>): SeenStep => ({
    text,
    row: { is: 'message', ...placeOf(at), from: serviceColumn, to: column, isReply: true, ...more },
  });
  const isRefused = ended !== undefined && connectionErrorOf(ended.event) === 'refused';
  const isLost = loss !== undefined && !loss.isReply && !isRefused;
  const { text, label } = describeRequest(request, played);
  const arrow = { from: column, to: serviceColumn, isReply: false, look: 'request', text: label } as const;
  const steps: SeenStep[] = [
    {
      text: `${who} sends ${name}${text}${isLost ? ', which is lost' : ''}`,
      row: { is: 'message', ...placeOf(sent), ...arrow, ...(isLost && { course: 'lost' }) },
    },
  ];
  if (loss?.isReply && !isRefused) {
    const fate = sent.event['splitsReply'] ? 'stops partway through its body' : 'is lost';
    steps.push(reply(loss.record, `The reply to ${name} ${fate}`, { look: 'neutral', text: 'reply', course: 'lost' }));
  }

  function endStep(end: Step): SeenStep {
    const { event, atMs } = end;
    const received = numberOf(event, 'chunks');
    const progress =
      received === undefined ? '' : `, after ${received} of ${counted(numberOf(sent.event, 'chunks')!, 'chunks')}`;
    if (isRefused) return note(end, 'bad', `${capitalize(name)} is refused: the service is down`, 'Is refused');
    if (connectionErrorOf(event) === 'reset')
      return note(end, 'bad', `${who} gets a connection reset for ${name}${progress}`, 'Gets a connection reset');
    if (event.type === 'settled') {
      const waitMs = numberOf(event['outcome'], 'retryAfterMs');
      const wait = waitMs ? `, with Retry-After ${formatDuration(1000 * Math.ceil(waitMs / 1000))}` : '';
      const look = isSuccess(event) ? 'success' : 'error';
      const says = `${who} gets ${httpStatusOf(event['outcome'])} for ${name}${wait}`;
      return reply(end, says, { look, text: endingOf(end) + wait });
    }
    if (atMs >= cutOffMs) {
      const when = 'when the test ends';
      return note(end, 'plain', `${who} is still waiting for ${name} ${when}`, `Is still waiting ${when}`);
    }
    const after = `${progress || ` after ${formatDuration(atMs - sent.atMs)}`}${reason ? `, ${reason}` : ''}`;
    return note(end, 'risk', `${who} hangs up on ${name}${after}`, `Hangs up${after}`);
  }

  return [...steps, ...(ended ? [endStep(ended)] : [])].map((step) => ({ ...step, request: id }));
}

/** @returns what follows “sends request 1”, and the label of its arrow. */
function describeRequest(
  { id, sent, target, key }: OwnRequest,
  { run, facts }: SeenRun,
): { text: string; label: string } {
  const { locks, attempt = 1 } = facts?.get(id) ?? {};
  const more = locks && locks.length > 1 ? ` and ${locks.length - 1} more` : '';
  const holding = locks && `holding ${locks[0] ?? 'no lock'}${more}`;
  const keyless = chargesOf(run!.trace).length > 0 ? ', no Idempotency-Key' : '';
  const body = sent.event['hasLostBody'] ? ', with an empty body' : '';
  const details = `${target}${body}${key === undefined ? keyless : `, key ${shortKey(key, 30)}`}`;
  const label = `${target}${key === undefined ? '' : `, key ${shortKey(key)}`}${holding ? `, ${holding}` : ''}`;
  return {
    text: `${attempt > 1 ? ` in its try ${attempt}` : ''}${holding ? ` while ${holding}` : ''}: ${details}`,
    label: attempt > 1 ? `try ${attempt}: ${label}` : label,
  };
}

function chargeSteps(played: SeenRun, numbers: ReadonlyMap<string, number>): SeenStep[] {
  const { trace, capitalize: capitalizeName } = played.run!;
  const bank = capitalizeName(serviceNamesOf(played).inSentence);
  const extra = extraChargeIn(played);
  const keys = new Set<string | undefined>();
  return chargesOf(trace).map(({ step, request }) => {
    const { key } = ownRequestsOf(trace).get(request)!;
    const why = key !== undefined && keys.has(key) ? ', having forgotten the key' : '';
    const isHarm = step === extra;
    const again = isHarm && keys.size > 0 ? ' again' : '';
    keys.add(key);
    const sender = played.facts?.get(request)?.sender;
    const text = `charges${again} for request ${numbers.get(request)}${why}`;
    const label = `Charges the card${again}${sender === undefined ? '' : ` for ${sender}`}${why}`;
    return {
      text: isHarm ? `Harm: ${serviceNamesOf(played).inSentence} ${text}` : `${bank} ${text}`,
      row: { is: 'note', ...placeOf(step), column: serviceColumn, look: isHarm ? 'harm' : 'plain', text: label },
      request,
    };
  });
}

/** @returns the index of the first expectation that is false, or -1. */
function brokenIn(played: TextRun): number {
  if (verdictOfCalls(played).status !== 'broken') return -1;
  return played.judged!.findIndex(({ holds, isVacuous }) => !holds && !isVacuous);
}

/** @returns the charge that the verdict blames. Only the verdict can say that two requests were for one order. */
function extraChargeIn(played: TextRun): Step | undefined {
  const { script, judged, run } = played as Required<TextRun>;
  if (verdictOfCalls(played).status !== 'broken') return undefined;
  const charges = chargesOf(run.trace);
  const repeat = charges.find(({ isRepeat }) => isRepeat)?.step;
  const index = brokenIn(played);
  const expectation = script.expects[index];
  if (!expectation) return repeat;
  const { claim } = expectation;
  if (!countsCharges(expectation) || charges.length <= ('most' in claim ? claim.most : 0)) return undefined;
  const { atMs, failsAtMs = atMs } = judged[index]!;
  // The charge that exceeds the count may be an innocent order's.
  return repeat ?? charges.find(({ step }) => Math.abs(step.atMs - (failsAtMs ?? Infinity)) <= 0.5)?.step;
}

/** Marks the step that made the first false expectation so, if one did. */
function withBreak(steps: SeenStep[], played: TextRun): SeenStep[] {
  const index = brokenIn(played);
  const expectation = played.script.expects[index];
  if (!expectation) return steps;
  const { atMs, failsAtMs = atMs ?? Infinity } = played.judged![index]!;
  const at = steps.findIndex(({ row }) =>
    countsCharges(expectation) ? row.look === 'harm' : row.look !== 'fault' && Math.abs(row.atMs - failsAtMs) <= 0.5,
  );
  const step = steps[at];
  if (!step) return steps;
  return steps.with(at, { ...step, row: { ...step.row, decisive: `This breaks “${expectation.text.trim()}”` } });
}
