/** What a card's client library does by itself, in the runs where that matters. */

import { hangOf, sessionRecordsOf, sessionsOf } from '../../facts/sessions.ts';
import { isInState, type Step } from '../../facts/steps.ts';
import type { StagePart, Status } from '../../frame/stage/stage.ts';
import { instantOf, setValue, valueAt } from '../../frame/stage/track.ts';
import type { LockClientInput } from '../../machines/lock-service/lock-client.ts';
import { readTimeoutMs } from '../../machines/session/behaviour.ts';
import { formatDuration } from '../../text/duration.ts';
import { numberOf } from '../../trace/fields.ts';
import type { Run } from '../run.ts';
import { conditionOf, deathsOf } from './condition.ts';
import { toneOfKind } from './harmed.ts';
import type { Member } from './members.ts';
import { derived, setValueBetween, startingWith, totalOf, trackOf } from './tracks.ts';

export function libraryParts(run: Run, who: string, members: readonly Member[]): StagePart[] {
  const session = members.find(({ machine }) => machine === 'session');
  if (!session) return renewals(run, who, members);
  if (hangOf(run.trace, who)) return heartbeats(run, who, session.steps);
  const retry = members.find(({ machine }) => machine === 'kazooRetry');
  if (retry) return deadline(run, retry);
  return members.some(({ machine }) => machine === 'registrar') ? silences(run, who, session.steps) : [];
}

const tickMs = 500;

/** How far a retry's call is from its deadline, or past it. */
function deadline(run: Run, { input, steps }: Member): StagePart[] {
  const deadlineMs = numberOf(input, 'deadlineMs') ?? Infinity;
  if (deadlineMs === Infinity) return [];
  const statusAfter = (ms: number): Status => {
    const gap = formatDuration(Math.abs(ms - deadlineMs));
    if (Math.round(ms) === deadlineMs) return { text: 'right at the deadline', tone: 'done' };
    return ms > deadlineMs
      ? { text: `${gap} past the deadline`, tone: toneOfKind(run, 'too-late') }
      : { text: `${gap} before the deadline`, tone: 'done' };
  };
  const value = startingWith<Status>({ text: '', tone: 'done' });
  for (const start of steps.filter(({ from, to }) => from === 'idle' && to !== 'idle')) {
    const end = steps.find(({ seq, to }) => seq > start.seq && to === 'idle');
    const tookMs = (end?.atMs ?? run.endMs) - start.atMs;
    setValue(value, start, statusAfter(0));
    // Timers count whole microseconds.
    for (let ms = tickMs; ms < tookMs; ms += tickMs)
      setValueBetween(value, start, start.atMs + ms - 0.001, statusAfter(ms));
    if (end) setValue(value, end, statusAfter(tookMs));
  }
  return [{ is: 'value', value }];
}

/** A recording doesn't see heartbeats arrive. */
function heartbeats({ trace }: Run, who: string, steps: readonly Step[]): StagePart[] {
  const hang = hangOf(trace, who)!;
  const heard = sessionRecordsOf(trace, who).filter(({ change, seq }) => change === 'touched' && seq > hang.seq);
  if (heard.length === 0) return [];
  const [total, isDead] = [totalOf(heard, () => 1), deathsOf(trace, steps, who)];
  const isClosed = trackOf(steps, ({ to }) => to === 'closing' || to === 'closed');
  const count = derived([total, isDead, isClosed], (now) =>
    valueAt(isDead, now) || valueAt(isClosed, now) ? null : valueAt(total, now),
  );
  return [{ is: 'heartbeats', code: 'send_heartbeats()', count }];
}

/** The thread that renews a service's lock, if a freeze stops it. */
function renewals({ trace }: Run, who: string, members: readonly Member[]): StagePart[] {
  const [client, another] = members.filter(({ machine }) => machine === 'lockClient');
  if (!client || another || (client.input as LockClientInput).rules.watches !== 'thread') return [];
  const condition = conditionOf(trace, [who]);
  if (!condition.some(([, , value]) => value === 'frozen')) return [];
  const holds = trackOf(client.steps, ({ to }) => isInState(to, 'held'));
  const count = derived([holds, condition], (now) => (valueAt(holds, now) && !valueAt(condition, now) ? 0 : null));
  return [{ is: 'heartbeats', code: 'keep_renewing(lock)', count }];
}

/** The silences that are long enough for the library to hang up: from the last answer to the next. */
function silences({ trace }: Run, who: string, steps: readonly Step[]): StagePart[] {
  const timeoutMs = sessionsOf(trace).leaseMs.get(who);
  const isAnswer = ({ event }: Step) => event.type === 'received';
  const hangUps = steps.filter(({ event, from, to }) => from !== to && event.type.includes('.readTimeout.'));
  const spans = hangUps.flatMap(({ seq }) => {
    const last = steps.findLast((step) => step.seq < seq && isAnswer(step));
    const next = steps.find((step) => step.seq > seq && (isAnswer(step) || step.from === null));
    return last ? [{ from: instantOf(last), ...(next && { to: instantOf(next) }) }] : [];
  });
  if (timeoutMs === undefined || spans.length === 0) return [];
  return [{ is: 'silence', timeoutMs, limitMs: readTimeoutMs(timeoutMs), spans }];
}
