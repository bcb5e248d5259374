/** Whose a service's lock is, and what the service watches to tell that the holder is gone. */

import type { Step } from '../../facts/steps.ts';
import type { PanelBox, StagePart, Status } from '../../frame/stage/stage.ts';
import type { LockServiceInput } from '../../machines/lock-service/lock-service.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import type { Cast, Member } from '../cast.ts';
import { latest, openTrack, put, trackOf } from '../fold.ts';
import { tickerOf } from './clocks.ts';
import { grantorParts, holderAfter } from './stores.ts';

export function watchedBy(feed: Feed, { input }: Member): PanelBox['status'] {
  const { watches } = (input as LockServiceInput).rules;
  return openTrack<Status | null>(feed, { text: `watches a ${watches}`, short: watches, tone: 'done' });
}

export function lockServiceParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  const { watches, termMs } = (member.input as LockServiceInput).rules;
  const holder = grantorParts(feed, cast, member, 'lock');
  if (termMs === undefined) return watches === 'connection' ? [...holder, connectionPart(feed, cast, member)] : holder;
  return [...holder, termGauge(feed, member, termMs, watches === 'thread' ? 's with no renewal' : 's used up')];
}

function startsTerm({ effects }: Step): boolean {
  return effects.some(({ message }) => ['granted', 'renewed'].includes(textOf(message, 'type') ?? ''));
}

/** @returns why the holder's turn ends at this step, if it does. */
function endReason({ effects }: Step): string | undefined {
  return textOf(
    effects.find(({ type }) => type === 'ended'),
    'why',
  );
}

/** Whole seconds since the holder was last granted the lock or renewed it. After an expiry, it stays until the next grant. */
function termGauge(feed: Feed, { steps }: Member, termMs: number, label: string): StagePart {
  const limit = termMs / 1000;
  const used = openTrack(feed, 0);
  const ticker = tickerOf(feed, used, (ms) => ms / 1000, 1000, termMs);
  steps.forEach((step) => {
    const why = endReason(step);
    if (why !== undefined) ticker.stop(step);
    if (why !== undefined && why !== 'expired') put(used, step, 0);
    if (startsTerm(step)) ticker.start(step);
  });
  return { is: 'gauge', label, limit, used };
}

function connectionPart(feed: Feed, { nameOf }: Cast, { steps }: Member): StagePart {
  const holders = trackOf(feed, steps, holderAfter);
  const value = trackOf(feed, steps, (step): Status | undefined => {
    const holder = latest(holders);
    if (holder) return { text: `${nameOf(holder)}’s connection: open`, short: 'open', tone: 'holds' };
    const why = endReason(step);
    if (why === undefined) return undefined;
    return why === 'released'
      ? { text: '', tone: 'done' }
      : { text: 'connection closed', short: 'closed', tone: 'done' };
  });
  return { is: 'value', value };
}
