/** Whose a service's lock is, and what the service watches to tell that the holder is gone. */

import type { Step } from '../../facts/steps.ts';
import type { PanelBox, StagePart, Status } from '../../frame/stage/stage.ts';
import { setValue, valueAt } from '../../frame/stage/track.ts';
import type { LockServiceInput } from '../../machines/lock-service/lock-service.ts';
import { textOf } from '../../trace/fields.ts';
import type { Run } from '../run.ts';
import type { Member } from './members.ts';
import { grantHoldersOf, grantorParts } from './stores.ts';
import { setValueBetween, startingWith, trackOf } from './tracks.ts';

export function watchedBy({ input }: Member): PanelBox['status'] {
  const { watches } = (input as LockServiceInput).rules;
  return startingWith({ text: `watches a ${watches}`, short: watches, tone: 'done' });
}

export function lockServiceParts(run: Run, member: Member): StagePart[] {
  const { watches, termMs } = (member.input as LockServiceInput).rules;
  const holder = grantorParts(run, member, 'lock');
  if (termMs === undefined) return watches === 'connection' ? [...holder, connectionPart(run, member)] : holder;
  return [...holder, termGauge(run, member, termMs, watches === 'thread' ? 's with no renewal' : 's used up')];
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
function termGauge({ endMs }: Run, { steps }: Member, termMs: number, label: string): StagePart {
  const limit = termMs / 1000;
  const used = startingWith(0);
  const edges = steps.filter((step) => startsTerm(step) || endReason(step) !== undefined);
  for (const [index, step] of edges.entries()) {
    if (startsTerm(step) || endReason(step) !== 'expired') setValue(used, step, 0);
    if (!startsTerm(step)) continue;
    const untilMs = edges[index + 1]?.atMs ?? endMs;
    for (let second = 1; second <= Math.ceil(limit); second++) {
      // Timers count whole microseconds.
      const atMs = step.atMs + Math.min(second * 1000, termMs) - 0.001;
      if (atMs >= untilMs) break;
      setValueBetween(used, step, atMs, Math.min(second, limit));
    }
  }
  return { is: 'gauge', label, limit, used };
}

function connectionPart({ nameOf }: Run, { steps }: Member): StagePart {
  const holders = grantHoldersOf(steps);
  const value = trackOf(steps, (step): Status | undefined => {
    const holder = valueAt(holders, step);
    if (holder) return { text: `${nameOf(holder)}’s connection: open`, short: 'open', tone: 'holds' };
    const why = endReason(step);
    if (why === undefined) return undefined;
    return why === 'released'
      ? { text: '', tone: 'done' }
      : { text: 'connection closed', short: 'closed', tone: 'done' };
  });
  return { is: 'value', value };
}
