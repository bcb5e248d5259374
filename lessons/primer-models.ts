/** The primers as Explore and the command line run them. Their own pages don't load this. */
import { isSkip, isSuccess } from '../core/analysis/facts/calls.ts';
import { savedBy } from '../core/analysis/facts/report.ts';
import { stepsOf } from '../core/analysis/facts/steps.ts';
import type { LaneOf } from '../core/pictures/timeline/run-view.ts';
import { service } from '../core/pictures/timeline/lanes/calls.ts';
import { lock } from '../core/pictures/timeline/lanes/lock.ts';
import { connection, session } from '../core/pictures/timeline/lanes/session.ts';
import { activityLane } from '../core/pictures/timeline/lanes/states.ts';
import type { Trace } from '../core/trace/record.ts';
import type { Model } from './kit/model.ts';
import { share, topic } from './kit/outcome/note.ts';
import type { OutcomeReader } from './kit/outcome/outcome.ts';
import { expiredSessions, lostConnections } from './kit/outcome/sessions.ts';
import { modelOf } from './kit/source/open/model.ts';
import { primers } from './primers.ts';

/** The users don't listen for results, so these are read from the outermost layer of each caller. */
const requestSteps = (trace: Trace) =>
  stepsOf(trace).filter((step) => /\/(retry|threads)$/.test(step.actor) && !isSkip(step));

function resultsIn(trace: Trace): { atMs: number; isAnswered: boolean }[] {
  return requestSteps(trace).flatMap(({ atMs, effects }) =>
    effects.filter(({ type }) => type === 'settled').map((effect) => ({ atMs, isAnswered: isSuccess(effect) })),
  );
}

const calls = [true, false].map((isAnswered): LaneOf => ({ trace }) => ({
  id: isAnswered ? 'answered' : 'failed',
  name: isAnswered ? 'Answered' : 'Failed',
  marks: resultsIn(trace)
    .filter((result) => result.isAnswered === isAnswered)
    .map(({ atMs }) => ({
      atMs,
      look: 'tick',
      tone: isAnswered ? 'holds' : 'waits',
      says: isAnswered ? 'an answered call' : 'a failed call',
    })),
}));

const saves: LaneOf = ({ trace }) => ({
  id: 'report',
  name: 'The report',
  marks: stepsOf(trace, 'report')
    .filter(savedBy)
    .map((step) => {
      const erases = savedBy(step)!.dropped.length > 0;
      return {
        atMs: step.atMs,
        look: 'dot',
        tone: erases ? 'harm' : 'holds',
        says: erases ? 'a save that erases a line' : 'a save',
      };
    }),
});

const answers: OutcomeReader = (trace) => {
  const results = resultsIn(trace);
  const answered = results.filter(({ isAnswered }) => isAnswered).length;
  const open = requestSteps(trace).filter(({ event }) => event.type === 'call').length - results.length;
  const finished = share(answered, results.length, 'finished calls', ['is answered', 'are answered']);
  const rest = open > 0 ? `, and ${open} ${open === 1 ? 'is' : 'are'} unfinished` : '';
  // A backlog comes first: in a storm no call fails, because hardly any ends.
  const backlog = `${open} ${open === 1 ? 'call is' : 'calls are'} still waiting at the end, and only ${answered} ${answered === 1 ? 'is' : 'are'} answered.`;
  const heading = open > answered / 2 && answered === results.length ? backlog : `${finished}${rest}.`;
  return [
    topic('answered', 'Answered')(
      'plain',
      `${answered} of ${results.length}`,
      results.length > 0 ? heading : 'No call has finished.',
    ),
  ];
};

const views: Record<string, [lanes: LaneOf[], outcome: OutcomeReader[]]> = {
  'how-retries-work': [[service('The service'), activityLane('ana/retry'), ...calls], [answers]],
  'how-breakers-work': [[service('The service'), activityLane('app/breaker', 'breaker'), ...calls], [answers]],
  'how-sessions-work': [
    [session('ana', 'Ana’s session'), connection('ana')],
    [expiredSessions, lostConnections],
  ],
  'how-locks-work': [
    [lock('The lock'), ...['ana', 'bo', 'cleo'].map((name) => activityLane(`${name}/appender`)), saves],
    [],
  ],
};

export const primerModels: readonly Model[] = primers.map((primer) => modelOf(primer, ...views[primer.id]!));
