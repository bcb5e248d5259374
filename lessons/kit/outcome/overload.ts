/** What became of calls: answered, late, refused or made for nothing. */

import { callsOf, type CallMade } from '../../../core/check/calls-of.ts';
import { stepsInto, stepsOf } from '../../../core/check/steps.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { callsForOne, noneForNobody } from '../../retry-storm/checks.ts';
import { neverThrottled } from '../../timing-not-load/checks.ts';
import { at, share, stepsWith, timeOf, times, topic, type OutcomeNote, type OutcomeReader } from './note.ts';

const tookMs = ({ asked, over }: CallMade) => over.atMs - asked.atMs;
const isAnswered = ({ settled }: CallMade) =>
  (settled?.event['outcome'] as { type?: string } | undefined)?.type === 'succeeded';

/**
 * @param callers matches their addresses.
 * @param patience how long a call may take, in milliseconds, or the knob that has its deadline. Taking longer is harm.
 */
export function calls(callers: RegExp, patience: number | string): OutcomeReader {
  return (trace) => {
    const addresses = new Set(trace.records.map(({ actor }) => actor).filter((actor) => callers.test(actor)));
    const made = [...addresses].flatMap((address) => callsOf(trace, address));
    if (made.length === 0) return [topic('answered', 'Calls')('plain', 'none', 'Nobody makes a call.')];
    const answered = made.filter(isAnswered).length;
    const heading = `${share(answered, made.length, 'calls', ['is answered', 'are answered'])}.`;
    const failed = made.filter((call) => call.settled && !isAnswered(call)).length;
    const fail = `${share(failed, made.length, 'calls', ['fails or is turned away', 'fail or are turned away'])}.`;
    // Against a deadline, an error in time is what the caller asked for.
    const failures = topic('failed', 'Failed or turned away')(
      'open',
      counted(failed, 'calls'),
      typeof patience === 'number' ? fail : undefined,
    );
    return [
      ...(typeof patience === 'number' ? waits(made, patience) : overdue(made, trace.header.knobs[patience]!)),
      topic('answered', 'Answered')('plain', `${formatCount(answered)} of ${counted(made.length, 'calls')}`, heading),
      ...(failed > 0 ? [failures] : []),
    ];
  };
}

const longestOf = (made: readonly CallMade[]) => made.reduce((a, b) => (tookMs(b) > tookMs(a) ? b : a));

function waits(made: readonly CallMade[], patienceMs: number): OutcomeNote[] {
  const limit = `longer than ${formatDuration(patienceMs)}`;
  const note = topic('late', `Waited ${limit}`);
  const late = made.filter((call) => tookMs(call) > patienceMs);
  const slowest = longestOf(made);
  const length = `${formatDuration(tookMs(slowest))}${slowest.settled ? '' : ', and no answer'}`;
  const longest = topic('longest', 'Longest wait')('plain', length);
  if (late.length === 0) return [note('well', 'nobody'), longest];
  const firstMs = late.reduce((first, { asked }) => Math.min(first, asked.atMs), Infinity) + patienceMs;
  const heading = `${share(late.length, made.length, 'calls', ['waits', 'wait'])} ${limit}.`;
  return [note('harm', counted(late.length, 'calls'), heading, firstMs), longest];
}

/** A call that ends this soon after its deadline is on time. */
const graceMs = 100;

function overdue(made: readonly CallMade[], deadlineMs: number): OutcomeNote[] {
  const note = topic('late', 'Deadline missed');
  const late = made.filter((call) => tookMs(call) > deadlineMs + graceMs);
  const slowest = longestOf(made);
  const length = formatDuration(tookMs(slowest));
  const longest = topic('longest', 'Longest call')('plain', length);
  if (late.length === 0) return [note('well', 'no', 'Every call returns by its deadline.'), longest];
  const what = slowest.settled ? `takes ${length}` : `hasn’t returned after ${length}`;
  const heading = `A call with a deadline of ${formatDuration(deadlineMs)} ${what}.`;
  return [note('harm', times(late.length), heading, late[0]!.asked.atMs + deadlineMs), longest];
}

export const throttled: OutcomeReader = (trace) => {
  const note = topic('refused', 'Calls refused');
  const found = neverThrottled(trace);
  const { measured: refused = 0 } = found;
  const callers = new Set(trace.records.map(({ actor }) => actor).filter((actor) => actor.endsWith('/caller'))).size;
  const done = stepsInto(trace, 'caller', 'done');
  const lastMs = stepsOf(trace, 'model').findLast(({ event }) => event.type === 'worked')?.atMs;
  const served = topic('served', 'Callers served');
  const some = `${formatCount(done.length)} of ${formatCount(callers)}`;
  return [
    refused > 0
      ? note('harm', formatCount(refused), `The model refuses ${counted(refused, 'calls')}.`, timeOf(trace, found))
      : note('well', 'none', 'The model refuses no calls.'),
    done.length < callers || lastMs === undefined
      ? served('open', some, `${share(callers - done.length, callers, 'callers', ['gets', 'get'])} no answer.`)
      : served('plain', `${some}, the last ${at(lastMs)}`, undefined, lastMs),
  ];
};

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

export const claims: OutcomeReader = (trace) => {
  const [claimed, missed] = [stepsWith(trace, 'claimed').length, stepsWith(trace, 'missed').length];
  const note = topic('failed-claims', 'Failed claims');
  const tasks = topic('claimed', 'Tasks claimed');
  if (claimed === 0) return [tasks('open', 'none', 'Nobody claims a task.')];
  const heading = `${counted(missed, 'claims')} ${missed === 1 ? 'fails' : 'fail'} for ${counted(claimed, 'tasks')}.`;
  return [
    missed === 0 ? note('well', 'none', 'No claim fails.') : note('plain', formatCount(missed), heading),
    tasks('plain', formatCount(claimed)),
  ];
};

/** A shop that shares its ZooKeeper with a pool of workers, and the task that comes while they are idle. */
export const neighbours: OutcomeReader = (trace, { goal, inTime }) => {
  if (goal.measured === undefined) return [];
  const pages = topic('pages', 'Pages that time out');
  const heading = `The shop times out on ${counted(goal.measured, 'pages')}.`;
  const served =
    goal.measured > 0
      ? pages('harm', formatCount(goal.measured), heading, timeOf(trace, goal))
      : pages('well', 'none', 'The shop serves every page.');
  if (inTime.measured === undefined) return [served];
  const task = topic('new-task', 'The new task waits');
  const length = formatDuration(inTime.measured);
  if (inTime.verdict === 'holds') return [served, task('plain', length)];
  return [served, task('open', `at least ${length}`, `The new task waits for at least ${length}.`)];
};
