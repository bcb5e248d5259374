import { isComplete, stepsOf } from '../../../core/check/steps.ts';
import type { Finding } from '../../../core/check/verdict.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { ordersIn } from '../../idempotency/lesson.ts';
import type { Lesson, StoryLesson } from '../lesson.ts';
import { asTold, charges, heldParcel, lastBook, lastWrite, parcel, toldOfPayment } from './agreement.ts';
import { breaker } from './breakers.ts';
import { billedTwice, leftOut } from './jobs.ts';
import {
  gaveUp,
  handover,
  leaders,
  lostAlive,
  lostUpdate,
  orders,
  requests,
  stuck,
  twoHolders,
  writes,
} from './locks.ts';
import { log } from './log.ts';
import { stepsWith, topic, type OutcomeNote, type OutcomeReader } from './note.ts';
import type { RunOutcome } from './outcome.ts';
import { calls, claims, neighbours, storm, throttled } from './overload.ts';
import { eachLock } from './services.ts';
import { connections, found, sessions } from './sessions.ts';
import { customerLeaves, turnSpoiled } from './waiting.ts';
import { latestPrice } from './watches.ts';

const callers = calls(/^caller-\d+\/calls$/, 2000);

/** The same facts, as background: they never make the heading. */
function aside(read: OutcomeReader): OutcomeReader {
  return (trace, judged) => read(trace, judged).map(({ heading: _, ...fact }) => fact);
}

/** For sets that only count something. @param lead the heading up to the count: `The source gets`. */
function tally(label: string, lead: string, things: string, count: (trace: Trace) => number): OutcomeReader {
  return (trace) => {
    const total = count(trace);
    return [
      topic('count', label)(
        'plain',
        formatCount(total),
        `${lead} ${total === 0 ? `no ${things}` : counted(total, things)}.`,
      ),
    ];
  };
}

const heard = (address: string, type: string) => (trace: Trace) =>
  stepsOf(trace, address).filter(({ event }) => event.type === type).length;

const said = (effect: string) => (trace: Trace) => stepsWith(trace, effect).length;

/** By the id of a lesson or set, which its earlier edition shares. Among equals, the first fact makes the heading. */
const readers: Readonly<Record<string, readonly OutcomeReader[]>> = {
  session: [found, aside(sessions), connections],
  registration: [found, aside(sessions)],
  'lost-watch': [latestPrice, aside(sessions)],
  'dead-holder': [lostAlive, stuck, turnSpoiled, handover],
  'two-holders': [twoHolders, writes],
  'which-lock': [eachLock],
  'runs-twice': [billedTwice, leftOut],
  'orphan-lock': [stuck, handover],
  'lock-recipe': [lostUpdate, twoHolders, requests, handover],
  'thundering-herd': [neighbours, claims],
  'leader-election': [orders, leaders],
  'stale-read': [parcel],
  'timing-not-load': [throttled],
  'retry-storm': [storm],
  'kazoo-retry': [calls(/^ana\/(fallback|poller)$/, 'deadlineMs'), customerLeaves],
  'circuit-breaker': [breaker],
  'latency-aware-cache': [calls(/^customers\/calls$/, 1000)],
  'did-it-happen': [charges(() => 1), toldOfPayment('ana/asker', 'bank/charges')],
  idempotency: [charges(ordersIn)],
  lease: [twoHolders, writes],
  'partial-failure': [(trace, judged) => ('lost' in trace.header.knobs ? lastBook : asTold)(trace, judged)],
  clocks: [lastWrite, heldParcel],
  'playground/sessions': [sessions, connections],
  'playground/locks': [twoHolders, writes, stuck, gaveUp],
  'playground/elections': [leaders],
  'playground/gates': [throttled],
  'playground/queues': [callers],
  'playground/retries': [callers],
  'playground/breakers': [breaker],
  'playground/stacks': [callers],
  'playground/logs': [log],
  'playground/leases': [twoHolders, writes],
  'playground/tasks': [claims],
  'playground/limits': [callers],
  'playground/caches': [tally('Calls to the source', 'The source gets', 'calls', heard('source', 'call'))],
  'playground/payments': [charges(({ header }) => header.knobs['purchases'] ?? 1)],
  'playground/quorums': [tally('Operations ended', 'The clients finish', 'operations', said('settled'))],
  'playground/clocks': [tally('Events stamped', 'The clocks stamp', 'events', said('stamped'))],
};

/** A lesson without readers of its own, such as a new one, is described by its goal. */
const byGoal =
  (statement: string): OutcomeReader =>
  (_trace, { goal: { verdict, why = 'the run goes wrong' } }) => {
    const note = topic('goal', statement.replace(/\.$/, ''));
    if (verdict === 'broken') return [note('harm', 'no', `${why}.`)];
    return [verdict === 'holds' ? note('well', 'yes') : note('open', 'the run can’t tell')];
  };

const unknown: Finding = { verdict: 'unknown' };

/** @param trace simulated or recorded; it may have only the records that `isEvidence` keeps. */
export function whatHappened(lesson: Lesson, trace: Trace): RunOutcome {
  const { story } = lesson as Partial<StoryLesson>;
  const judged = { goal: story?.goal(trace) ?? unknown, inTime: story?.inTime?.(trace) ?? unknown };
  const own = readers[lesson.id] ?? (story ? [byGoal(story.goalClaim.statement)] : []);
  const notes = own.flatMap((read) => read(trace, judged));
  return {
    says: headingOf(notes, isComplete(trace)),
    isHarmed: notes.some(({ is }) => is === 'harm'),
    facts: notes.map(({ heading: _, ...fact }) => fact),
  };
}

function headingOf(notes: readonly OutcomeNote[], isWhole: boolean): string {
  const headed = notes.filter(({ heading }) => heading !== undefined);
  const harm = headed.find(({ is }) => is === 'harm');
  if (harm) return harm.heading!;
  if (!isWhole) return 'No harm so far. The run was stopped early.';
  const open = headed.find(({ is }) => is === 'open');
  // “No harm done” would be too much to say of a run in which something is still amiss.
  if (open) return open.heading!;
  const isJudged = notes.some(({ is }) => is === 'well');
  return [isJudged && 'No harm done.', headed[0]?.heading].filter(Boolean).join(' ') || 'The run is over.';
}
