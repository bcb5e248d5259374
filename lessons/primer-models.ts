/** The primers as Explore and the command line run them. Their own pages don't load this. */
import type { LaneOf } from '../core/frame/figure/run.ts';
import { service } from '../core/lanes/calls.ts';
import { lock } from '../core/lanes/lock.ts';
import { callRows } from '../core/lanes/overload.ts';
import { connection, session } from '../core/lanes/session.ts';
import { activityLane } from '../core/lanes/states.ts';
import type { Model } from './kit/model.ts';
import { callOutcomes } from './kit/outcome/calls.ts';
import type { OutcomeReader } from './kit/outcome/outcome.ts';
import { expiredSessions, lostConnections } from './kit/outcome/sessions.ts';
import { modelOf } from './kit/primer/model.ts';
import { primers } from './primers.ts';

const calls = callRows('calls', 'Calls', ['users']);
const answers = callOutcomes(/^users$/, 10_000);

const views: Record<string, [lanes: LaneOf[], outcome: OutcomeReader[]]> = {
  'how-retries-work': [[service('The service'), activityLane('ana/retry'), calls], [answers]],
  'how-breakers-work': [[service('The service'), activityLane('app/breaker', 'breaker'), calls], [answers]],
  'how-sessions-work': [
    [session('ana', 'Ana’s session'), connection('ana')],
    [expiredSessions, lostConnections],
  ],
  'how-locks-work': [[lock('The lock'), ...['ana', 'bo', 'cleo'].map((name) => activityLane(`${name}/appender`))], []],
};

export const primerModels: readonly Model[] = primers.map((primer) => modelOf(primer, ...views[primer.id]!));
