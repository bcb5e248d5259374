/** What a card's client library does by itself, in the runs where that matters. */

import { isInState, type Step } from '../../facts/steps.ts';
import type { StagePart, Status } from '../../frame/stage/stage.ts';
import type { LockClientInput } from '../../machines/lock-service/lock-client.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Feed, Stream } from '../../trace/feed.ts';
import { numberOf } from '../../trace/fields.ts';
import type { Cast, Member } from '../cast.ts';
import { derived, keptIf, latest, openTrack, put, totalOf, trackOf } from '../fold.ts';
import { tickerOf } from './clocks.ts';
import { conditionOf, deathsOf } from './condition.ts';
import { harmsOf, toneOfKind } from './harmed.ts';
import { patienceParts } from './patience.ts';
import { sessionOwnersOf } from './sessions.ts';

export function libraryParts(feed: Feed, cast: Cast, who: string, members: readonly Member[]): StagePart[] {
  const session = members.find(({ machine }) => machine === 'session');
  if (!session) return renewals(feed, who, members);
  if (cast.hanging?.includes(who)) return heartbeats(feed, who, members, session.steps);
  const retry = members.find(({ machine }) => machine === 'kazooRetry');
  if (retry) return deadline(feed, cast, retry);
  return members.length === 1 || members.some(({ machine }) => machine === 'registrar')
    ? patienceParts(feed, cast, session)
    : [];
}

const tickMs = 500;

/** How far a retry's call is from its deadline, or past it. */
function deadline(feed: Feed, cast: Cast, { input, steps }: Member): StagePart[] {
  const deadlineMs = numberOf(input, 'deadlineMs') ?? Infinity;
  if (deadlineMs === Infinity) return [];
  const statusAfter = (ms: number): Status => {
    const gap = formatDuration(Math.abs(ms - deadlineMs));
    if (Math.round(ms) === deadlineMs) return { text: 'right at the deadline', tone: 'done' };
    return ms > deadlineMs
      ? { text: `${gap} past the deadline`, tone: toneOfKind(cast, 'too-late') }
      : { text: `${gap} before the deadline`, tone: 'done' };
  };
  const value = openTrack<Status>(feed, { text: '', tone: 'done' });
  const ticker = tickerOf(feed, value, statusAfter, tickMs);
  steps.forEach((step) => {
    if (step.from === 'idle' && step.to !== 'idle') ticker.start(step);
    const tookMs = step.to === 'idle' ? ticker.stop(step) : undefined;
    if (tookMs !== undefined) put(value, step, statusAfter(tookMs));
  });
  // The ticks were forecast before an open run's judge could find this.
  harmsOf(feed, cast).forEach(({ kind }) => {
    if (kind === 'too-late') for (const [, , status] of value) if (status.tone === 'waits') status.tone = 'harm';
  });
  return [{ is: 'value', value }];
}

/** A recording doesn't see heartbeats arrive. */
function heartbeats(feed: Feed, who: string, members: readonly Member[], steps: Stream<Step>): StagePart[] {
  const owners = sessionOwnersOf(feed);
  let hasHung = false;
  for (const member of members)
    member.steps.forEach(({ event, from, to }) => (hasHung ||= event.type === 'hang' && from !== to));
  const total = totalOf(feed, feed.records('session'), ({ change, session }) =>
    Number(hasHung && change === 'touched' && owners.get(session) === who),
  );
  const isDead = deathsOf(feed, steps, who);
  const isClosed = trackOf(feed, steps, ({ to }) => to === 'closing' || to === 'closed');
  const count = derived(feed, [total, isDead, isClosed], () =>
    latest(isDead) || latest(isClosed) ? null : latest(total),
  );
  return [keptIf({ is: 'heartbeats', code: 'send_heartbeats()', count }, () => total.length > 1)];
}

/** The thread that renews a service's lock, if a freeze stops it. */
function renewals(feed: Feed, who: string, members: readonly Member[]): StagePart[] {
  const [client, another] = members.filter(({ machine }) => machine === 'lockClient');
  if (!client || another || (client.input as LockClientInput).rules.watches !== 'thread') return [];
  const condition = conditionOf(feed, [who]);
  const freezes = () => condition.some(([, , value]) => value === 'frozen');
  const holds = trackOf(feed, client.steps, ({ to }) => isInState(to, 'held'));
  const count = derived(feed, [holds, condition], () => (latest(holds) && !latest(condition) ? 0 : null));
  return [keptIf({ is: 'heartbeats', code: 'keep_renewing(lock)', count }, freezes)];
}
