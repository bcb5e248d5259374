/** Tells the faults of a run in terms of the reader's own lines. */

import { actsOf, placeAt, type ProgramAct } from '../../../core/analysis/facts/programs.ts';
import type { Decision } from '../../../core/simulator/scenario/decision.ts';
import { partiesOf, simulatedFaults, type Fault, type MessageFault } from '../../../core/simulator/scenario/faults.ts';
import { durationOf, namedMessages } from '../../../core/analysis/search/strikes.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration, formatLongDuration } from '../../../core/text/duration.ts';
import { nameOf, whoIs } from '../../../core/text/names.ts';
import { capitalize, formatList } from '../../../core/text/sentence.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { ProgramSource, SendRecord, Trace, TraceRecord } from '../../../core/trace/record.ts';
import type { Exercise, SceneRun } from './exercise.ts';

/** A remark on a line of the reader's code. */
export interface LineMark {
  part: keyof ProgramSource;
  line: number;
  kind: 'check' | 'fault' | 'harm' | 'error';
  /** It belongs in the gap above the line, and not beside it. */
  isAbove?: boolean;
  text: string;
}

/** `subject` and `predicate` make a sentence without its full stop. */
interface Account {
  subject: string;
  predicate: string;
  mark?: Omit<LineMark, 'part' | 'kind'> | undefined;
}

export function describeFaults(exercise: Exercise, run: SceneRun): { sentences: string[]; marks: LineMark[] } {
  const told = merged(run.plan.decisions.map((decision) => accountOf(exercise, run, decision)));
  return {
    sentences: told.map(({ subject, predicate }) => capitalize(`${subject} ${predicate}.`)),
    marks: told.flatMap(({ mark }) =>
      mark ? [{ part: 'code', kind: 'fault', ...mark, text: capitalize(mark.text) }] : [],
    ),
  };
}

/** Tells the same thing once, if it happens again and again, or to many. */
function merged(accounts: Account[]): Account[] {
  const [first] = accounts;
  if (!first || accounts.length < 2 || accounts.some(({ predicate }) => predicate !== first.predicate)) return accounts;
  const subjects = [...new Set(accounts.map(({ subject }) => subject))];
  if (subjects.length === 1)
    return [
      { ...first, predicate: `${first.predicate} ${accounts.length === 2 ? 'twice' : `${accounts.length} times`}` },
    ];
  return subjects.length === accounts.length && accounts.length > 2
    ? [{ ...first, subject: `each of ${formatList(subjects)}` }]
    : accounts;
}

function accountOf({ cues }: Exercise, run: SceneRun, decision: Decision): Account {
  if (decision.type === 'fault')
    return faultAccount(run.trace, decision.fault, formatLongDuration(durationOf(decision)));
  if ('message' in decision) return messageAccount(run, decision);
  if (decision.type !== 'turn')
    return {
      subject: decision.type === 'end' ? 'the run' : 'a fault',
      predicate: `ends at ${formatDuration(decision.atMs)}`,
    };
  const { knob, value, atMs } = decision;
  return { subject: cues?.[knob]?.describe(value, run.people) ?? knob, predicate: `at ${formatDuration(atMs)}` };
}

function faultAccount(trace: Trace, fault: Fault, duration: string): Account {
  const [who, other = ''] = partiesOf(fault);
  const subject = whoIs(who);
  const when = `at ${formatDuration(fault.fromMs)}`;
  if (fault.type === 'partition') return { subject, predicate: `is cut off ${when}, for ${duration}` };
  if (fault.type !== 'pause' && fault.type !== 'kill')
    return { subject: simulatedFaults.get(fault.type)!.caption(subject, whoIs(other))[0], predicate: when };
  const verb = fault.type === 'pause' ? `freezes for ${duration}` : fault.toMs === undefined ? 'dies' : 'crashes';
  const restart = verb === 'crashes' ? `, and restarts ${duration} later` : '';
  const text = `${subject} ${verb} here`;
  const inTurn = actsOf(trace, 'interrupted', who).find(({ atMs }) => Math.abs(fault.fromMs - atMs) < 0.002);
  if (inTurn)
    return {
      subject,
      predicate: `${verb} ${placeInTurn(inTurn)}${restart}`,
      mark: { line: inTurn.line, isAbove: 'afterLine' in inTurn, text },
    };
  const place = placeAt(trace, who, fault.fromMs);
  const hasEnded = actsOf(trace, 'returned', who).some(({ atMs }) => atMs <= fault.fromMs);
  if (!place || hasEnded) return { subject, predicate: `${verb} ${when}${restart}` };
  return { subject, predicate: `${verb} during line ${place.line}${restart}`, mark: { line: place.line, text } };
}

function placeInTurn({ line, afterLine, call }: ProgramAct<'interrupted'>): string {
  if (afterLine === line - 1) return `between lines ${afterLine} and ${line}`;
  if (afterLine !== undefined) return `just before line ${line}`;
  if (call === 'return') return `after line ${line}`;
  return call === '' ? `in line ${line}` : `in line ${line}, just before ${call}()`;
}

function messageAccount({ trace, people }: SceneRun, fault: MessageFault): Account {
  const predicate =
    fault.type === 'drop'
      ? 'is lost'
      : fault.type === 'twice'
        ? 'arrives twice'
        : `arrives ${formatLongDuration(fault.byMs)} late`;
  const sent =
    typeof fault.message === 'number' ? trace.records[fault.message] : namedMessages(trace).get(fault.message);
  if (sent?.kind !== 'send') return { subject: 'a message', predicate };
  const [from, to] = [participantOf(sent.actor), participantOf(sent.to)];
  if (sent.message.type === 'notification') return { subject: `a watch event for ${whoIs(to)}`, predicate };
  const isRequest = people.includes(from);
  const who = isRequest ? from : to;
  const line = callingLine(trace, sent, who);
  if (line === undefined) return { subject: `a message from ${whoIs(from)} to ${whoIs(to)}`, predicate };
  const subject = `the ${isRequest ? 'request from' : 'answer to'} ${nameOf(who)}’s line ${line}`;
  return { subject, predicate, mark: { line, text: `${isRequest ? 'request' : 'answer'} ${predicate}` } };
}

/** Follows an answer's causes back to its request, and finds the call that made that. Heartbeats and locks have none. */
function callingLine(trace: Trace, sent: SendRecord, who: string): number | undefined {
  let request: TraceRecord | undefined = sent;
  while (request && (request.kind !== 'send' || participantOf(request.actor) !== who))
    request = trace.records[request.cause ?? -1];
  if (!request) return undefined;
  const { seq, message } = request;
  const content = JSON.stringify(message['request'] ?? message);
  const calls = [...actsOf(trace, 'submit', who), ...actsOf(trace, 'post', who)];
  return calls.findLast(
    (call) => call.seq < seq && JSON.stringify(call.type === 'post' ? call.message : call.request) === content,
  )?.line;
}

/** @returns `130 freezes and 4 deaths`. */
export function countFaults(exercise: Exercise, runs: readonly (readonly Decision[])[]): string {
  const counts = new Map<string, number>();
  for (const decisions of runs) {
    if (hasSeveralFaults(decisions)) continue;
    const noun = pluralOf(exercise, decisions);
    counts.set(noun, (counts.get(noun) ?? 0) + 1);
  }
  const singles = [...counts].sort((a, b) => b[1] - a[1]).map(([noun, count]) => counted(count, noun));
  const combined = runs.filter(hasSeveralFaults).length;
  return formatList(combined > 0 ? [...singles, `${counted(combined, 'runs')} with several faults`] : singles);
}

function hasSeveralFaults(decisions: readonly Decision[]): boolean {
  return decisions.filter(({ type }) => type !== 'turn').length > 1;
}

function pluralOf({ cues }: Exercise, decisions: readonly Decision[]): string {
  const decision = decisions.find(({ type }) => type !== 'turn') ?? decisions[0]!;
  if (decision.type === 'turn') return cues![decision.knob]!.counts;
  if (decision.type !== 'fault')
    return { drop: 'lost messages', delay: 'late messages', twice: 'duplicates' }[(decision as MessageFault).type];
  const { type, toMs } = decision.fault;
  if (type === 'kill') return toMs === undefined ? 'deaths' : 'restarts';
  return type === 'pause' ? 'freezes' : type === 'expire' ? 'expired sessions' : 'outages';
}
