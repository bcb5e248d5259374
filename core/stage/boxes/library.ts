/** What a card's client library does by itself, in the runs where that matters. */

import type { PartOf, StagePart, Status } from '../../frame/stage/stage.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Feed } from '../../trace/feed.ts';
import { numberOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { pingXid } from '../../zk/messages.ts';
import type { Cast, Member } from '../cast.ts';
import { latest, openTrack, put, totalOf } from '../fold.ts';
import { tickerOf } from './clocks.ts';
import { killsOf } from './condition.ts';
import { harmsOf, toneOfKind } from './harmed.ts';
import { patienceParts } from './patience.ts';

export function libraryParts(feed: Feed, cast: Cast, who: string, members: readonly Member[]): StagePart[] {
  const session = members.find(({ machine }) => machine === 'session');
  if (cast.hanging?.includes(who)) return [pulse(feed, who, members)];
  if (!session) return [];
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

function pulse(feed: Feed, owner: string, members: readonly Member[]): StagePart {
  const beats = totalOf(feed, feed.records('send'), ({ actor, message }) =>
    Number(participantOf(actor) === owner && (message.type === 'renew' || message['xid'] === pingXid)),
  );
  const work: PartOf<'heartbeats'>['work'] = openTrack(feed, null);
  const worker = members.findLast(({ machine }) => machine === 'lockHolder' || machine === 'errand');
  worker?.steps.forEach((step) => {
    const [, toMs] = Object.entries(step.set ?? {}).find(([timer]) => timer.endsWith('working')) ?? [];
    const job = latest(work);
    if (toMs !== undefined) put(work, step, { fromMs: step.atMs, toMs });
    else if (step.to.endsWith('hanging')) put(work, step, job ? { hungMs: step.atMs, ...job } : null);
    else if (!/(working|writing)$/.test(step.to)) put(work, step, null);
  });
  killsOf(feed, [owner]).forEach((kill) => put(work, kill, null));
  return { is: 'heartbeats', owner, beats, work };
}
