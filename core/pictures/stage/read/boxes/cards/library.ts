/** What a card's client library does by itself, in the runs where that matters. */

import type { Step } from '../../../../../analysis/facts/steps.ts';
import type { PartOf, StagePart, Status } from '../../../stage.ts';
import type { Track } from '../../../track.ts';
import { formatDuration } from '../../../../../text/duration.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import { pingXid } from '../../../../../zk/messages.ts';
import type { Cast, Member } from '../../cast.ts';
import { derived, latest, openTrack, put, totalOf, trackOf } from '../../open-tracks.ts';
import { killsOf } from '../condition.ts';
import { patienceParts } from './patience.ts';
import { stopwatchParts } from './stopwatch.ts';

export function libraryParts(feed: Feed, cast: Cast, who: string, members: readonly Member[]): StagePart[] {
  const session = members.find(({ machine }) => machine === 'session');
  if (cast.hanging?.includes(who)) return [pulse(feed, cast, who, members)];
  if (!session) return [];
  const retry = members.find(({ machine }) => machine === 'kazooRetry');
  if (retry) return stopwatchParts(feed, cast, retry, members);
  return members.length === 1 ||
    cast.scene?.client === 'heart' ||
    members.some(({ machine }) => machine === 'registrar')
    ? patienceParts(feed, cast, session)
    : [];
}

const isTimeout = ({ event }: Step): boolean => event.type.includes('.holdDeadline.');

/** @returns a lock holder's status, which says so if it is done only because its work or its wait timed out. */
export function withTimeouts(feed: Feed, { steps }: Member, status: Track<Status>): Track<Status> {
  let startMs = 0;
  const ending = trackOf(feed, steps, (step): Status | null | undefined => {
    if (step.event.type === 'held') startMs = step.atMs;
    if (step.to === 'waiting') return null;
    if (step.to === 'refused') return { text: 'gave up waiting', short: 'gave up', tone: 'done' };
    if (!isTimeout(step)) return undefined;
    const limit = formatDuration(step.atMs - startMs);
    return { text: `work timed out at ${limit}`, short: `${limit} timeout`, tone: 'waits' };
  });
  return derived(feed, [status, ending], () => (latest(status)?.tone === 'done' && latest(ending)) || latest(status));
}

function pulse(feed: Feed, { scene }: Cast, owner: string, members: readonly Member[]): StagePart {
  const beats = totalOf(feed, feed.records('send'), ({ actor, message }) =>
    Number(participantOf(actor) === owner && (message.type === 'renew' || message['xid'] === pingXid)),
  );
  const work: PartOf<'heartbeats'>['work'] = openTrack(feed, null);
  const worker = members.findLast(({ machine }) => machine === 'lockHolder' || machine === 'errand');
  let isTimedOut = false;
  worker?.steps.forEach((step) => {
    const dueMs = (name: string) => Object.entries(step.set ?? {}).find(([timer]) => timer.includes(name))?.[1];
    const toMs = dueMs('working');
    const job = latest(work);
    if (toMs !== undefined) {
      isTimedOut = false;
      put(work, step, { fromMs: step.atMs, toMs, deadlineMs: dueMs('holdDeadline') ?? job?.deadlineMs });
    } else if (step.to.endsWith('hanging')) put(work, step, job ? { hungMs: step.atMs, ...job } : null);
    else if (isTimeout(step)) isTimedOut = true;
    else if (!isTimedOut && !/(working|writing)$/.test(step.to)) put(work, step, null);
  });
  const program = members.find(({ machine }) => machine === 'program');
  program?.steps.forEach((step) => {
    const began = step.effects.findIndex(({ type }) => type === 'beganWork');
    const timer = began < 0 ? undefined : step.effects.slice(began).find(({ type }) => type === 'work');
    const forMs = numberOf(timer, 'forMs');
    if (forMs !== undefined) put(work, step, { fromMs: step.atMs, toMs: step.atMs + forMs });
    else if (!/(working|calling)$/.test(step.to)) put(work, step, null);
  });
  killsOf(feed, [owner]).forEach((kill) => put(work, kill, null));
  return { is: 'heartbeats', owner, label: scene?.job ?? 'work', beats, work };
}
