/** When a circuit breaker opened, and whether it had a reason to. */

import { harmAt, missedDeadline } from '../../core/analysis/check/harm.ts';
import { breakerSteps, openingsOf, mostProbes } from '../../core/analysis/facts/breaker.ts';
import { endMsOf } from '../../core/analysis/facts/steps.ts';
import type { BreakerRules } from '../../core/machines/breaker/rules.ts';
import { isIn } from '../../core/pictures/timeline/spans.ts';
import { counted, formatCount } from '../../core/text/count.ts';
import { formatDuration } from '../../core/text/duration.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, share, times, topic, recordOf } from '../kit/outcome/note.ts';
import type { LessonFindings, OutcomeNote, OutcomeReader } from '../kit/outcome/outcome.ts';
import { luck } from '../kit/outcome/work.ts';
import {
  answersWhileHealthy,
  needlessRefusals,
  closedWhileHung,
  lostIn,
  opensOnlyWhenSick,
  stuckHalfOpen,
} from './checks.ts';
import { serviceOutages } from './two-servers.ts';

/** How long a breaker may take to notice an outage, or the end of one. */
export const noticesMs = 10_000;

export const breakerOutcome: OutcomeReader = (trace, judged) => {
  const openings = openingsOf(trace);
  const [first] = openings;
  const opened = topic('opened', 'The breaker opens');
  const when = first && `${times(openings.length)}, ${openings.length > 1 ? 'first ' : ''}${at(first.atMs)}`;
  return [
    ...stuck(trace),
    ...missedOutage(trace, judged),
    refusals(trace, judged),
    ...probeBurst(trace),
    first
      ? opened('plain', when!, `The breaker opens ${openings.length > 1 ? when : at(first.atMs)}.`, first.atMs)
      : opened('plain', 'never', 'The breaker stays closed.'),
  ];
};

function stuck(trace: Trace): OutcomeNote[] {
  const { verdict, measured = 0 } = stuckHalfOpen(noticesMs)(trace);
  const answer = `yes, ${formatDuration(measured)} after the service is back`;
  const heading = ['The service is back', 'but the breaker stays half-open for good.'];
  if (verdict !== 'holds') return [];
  const harm = missedDeadline(
    trace,
    endMsOf(trace) - measured + noticesMs,
    'breaker',
    'the service is back, but the breaker is still half-open.',
  );
  return [topic('stuck', 'Still half-open').harm([harm], answer, heading)];
}

/** More test calls than this at a time are a load of their own. */
const probeLimit = 20;

function probeBurst(trace: Trace): OutcomeNote[] {
  const most = mostProbes(trace).count;
  const heading = `While half-open, the breaker lets ${counted(most, 'calls')} through.`;
  return most > probeLimit ? [topic('probes', 'Test calls while half-open')('open', formatCount(most), heading)] : [];
}

/** The breaker lets callers wait for a service that is down. */
function missedOutage(trace: Trace, { goal }: LessonFindings): OutcomeNote[] {
  const note = topic('deaf', 'Outage noticed');
  const hung = closedWhileHung(noticesMs)(trace);
  const sinceMs =
    recordOf(trace, hung)?.atMs ??
    serviceOutages(trace).find(({ fromMs, toMs }) => toMs - fromMs > noticesMs)?.fromMs ??
    0;
  const text = `the breaker is still closed, ${formatDuration(noticesMs)} into the outage.`;
  const missed = () => [{ ...missedDeadline(trace, sinceMs + noticesMs, 'breaker', text), sinceMs }];
  const closed = `The service hangs for ${formatDuration(hung.measured ?? 0)} without the breaker opening.`;
  if (hung.verdict === 'holds') return [note.harm(missed(), 'no', closed)];
  const after = goal.measured === undefined ? undefined : formatDuration(goal.measured);
  if (goal.verdict !== 'broken') return after && goal.measured! > 0 ? [note('well', `after ${after}`)] : [];
  if (after) return [note.harm(missed(), `only after ${after}`, `The breaker takes ${after} to notice the outage.`)];
  const isOutage = !breakerSteps(trace).some(({ seq, to }) => seq === goal.records?.[0] && to === 'open');
  return isOutage ? [note.harm(missed(), 'no', ['The service is down', 'and the breaker never opens.'])] : [];
}

/** A breaker that opened for a reason refuses calls for a while after the outage, too. That is its price, and no harm. */
function refusals(trace: Trace, { goal }: LessonFindings): OutcomeNote {
  const note = topic('refused', 'Refused while the service is healthy');
  const { refusals: refusing, refused: count, calls: total } = needlessRefusals(trace);
  const answer = count === 0 ? 'none' : `${formatCount(count)} of ${counted(total, 'calls')}`;
  const found = goal.verdict === 'unknown' ? opensOnlyWhenSick(0.5)(trace) : goal;
  const early = breakerSteps(trace).find(({ seq, to }) => seq === found.records?.[0] && to === 'open');
  const price = `The breaker opens, and still refuses ${counted(count, 'calls')} after the service is back.`;
  if (!early || goal.measured !== undefined || isIn(serviceOutages(trace), early.atMs))
    return count === 0 ? note('well', answer) : note('open', answer, price, refusing[0]!.atMs);
  const opening = harmAt(recordOf(trace, found)!, 'broken-rule', 'it shuts out a healthy service.');
  const refused = refusing
    .filter(({ seq }) => seq > early.seq)
    .map((step) => harmAt({ ...step, actor: 'breaker' }, 'failed-call', 'a call to a healthy service is refused.'));
  return note.harm([opening, ...refused], answer, [
    'The breaker opens in front of a healthy service',
    `${at(early.atMs)}.`,
  ]);
}

/** A breaker that does its job still leaves callers without an answer while the service is down. */
export const lostInOutage: OutcomeReader = (trace, { goal }) => {
  if (goal.verdict !== 'holds') return [];
  const outages = serviceOutages(trace);
  const lost = lostIn(breakerSteps(trace).filter(({ atMs }) => isIn(outages, atMs)));
  if (lost === 0) return [];
  const openings = openingsOf(trace).length;
  const breaker = openings > 0 ? `The breaker opens ${times(openings)}` : 'The breaker stays closed';
  const heading = [breaker, `and the outage costs ${counted(lost, 'calls')}.`];
  return [topic('lost', 'Failed or refused during the outage')('open', counted(lost, 'calls'), heading)];
};

/** A breaker that totals stray failures is still closed only because the run ends before they reach its limit. */
export function stillCounting(rulesIn: (trace: Trace) => BreakerRules): OutcomeReader {
  return luck((trace) => {
    const failures = lostIn(breakerSteps(trace));
    const isCounting = failures > 0 && openingsOf(trace).length === 0 && rulesIn(trace).window.kind === 'cumulative';
    return isCounting ? `the run ends with the count at ${formatCount(failures)}, and it only goes up` : undefined;
  });
}

/** A breaker that rightly stays closed still passes the service's failures on to the callers. */
export const strayFailures: OutcomeReader = (trace) => {
  const steps = breakerSteps(trace);
  const failed = lostIn(steps);
  if (failed === 0 || openingsOf(trace).length > 0 || answersWhileHealthy(trace).verdict !== 'holds') return [];
  const calls = steps.filter(({ ended }) => ended).length;
  const heading = ['The breaker stays closed', `and ${share(failed, calls, 'calls', ['fails', 'fail'])}.`];
  return [topic('failed', 'Failed while the breaker is closed')('open', counted(failed, 'calls'), heading)];
};
