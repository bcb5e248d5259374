/** A call through kazoo's retry, and the timers that may end it. */

import { errorIn, isSuccess } from '../../../../../analysis/facts/calls.ts';
import { isInState, type Step } from '../../../../../analysis/facts/steps.ts';
import type { PartOf, StagePart, TimedCall } from '../../../stage.ts';
import { type Track, valueAt } from '../../../track.ts';
import type { MachineId } from '../../../../../machines/catalogue.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { changesOf, latest, openTrack, put, trackOf } from '../../open-tracks.ts';
import { harmsOf } from '../harmed.ts';
import { pingDeadlines } from './patience.ts';

export function stopwatchParts(feed: Feed, cast: Cast, retry: Member, members: readonly Member[]): StagePart[] {
  const deadlineMs = numberOf(retry.input, 'deadlineMs') ?? Infinity;
  if (deadlineMs === Infinity) return [];
  const running = (id: MachineId) => members.find(({ machine }) => machine === id);
  const timeoutMs = numberOf(running('callTimeout')?.input, 'totalMs');
  const calls = openTrack<TimedCall>(feed);
  const part: PartOf<'stopwatch'> = { is: 'stopwatch', deadlineMs, timeoutMs, tone: 'waits', call: calls };
  const hangUps = hangUpsOf(feed, running('session')!);
  retry.steps.forEach((step) => {
    const call = latest(calls);
    if (step.from === 'idle' && step.to !== 'idle') put(calls, step, { fromMs: step.atMs, hangUpMs: latest(hangUps) });
    else if (call && call.toMs === undefined) {
      const next = { ...progressIn(step), ...call };
      // The answer itself restarts kazoo's timer, which no longer concerns this call.
      if (next.end === 'answered') next.hangUpMs = valueAt(calls, { atMs: step.atMs, seq: -1 })?.hangUpMs;
      put(calls, step, next);
    }
  });
  changesOf(hangUps).forEach((now) => {
    const call = latest(calls);
    const isRunning = call && call.toMs === undefined && (call.hangUpMs ?? Infinity) > now.atMs;
    if (isRunning) put(calls, now, { ...call, hangUpMs: latest(hangUps) });
  });
  harmsOf(feed, cast).forEach(({ kind }) => {
    if (kind === 'too-late') part.tone = 'harm';
  });
  return [part];
}

function progressIn({ atMs, event, to }: Step): Partial<TimedCall> {
  const isFailure = event.type === 'settled' && !isSuccess(event);
  const isTimeout = isFailure && errorIn(event) === 'timeout';
  const checked = isFailure && !isTimeout ? { checkedMs: atMs } : {};
  if (to !== 'idle') return checked;
  if (isTimeout) return { toMs: atMs, end: 'timed out' };
  return { ...checked, toMs: atMs, end: event.type === 'settled' && !isFailure ? 'answered' : 'failed' };
}

/** When kazoo will hang up, or has. Empty for any other client. */
function hangUpsOf(feed: Feed, { input, steps }: Member): Track<number> {
  if (textOf(fieldOf(input, 'behaviour'), 'hangsUp') !== 'onUnansweredPing') return [];
  const deadlineAfter = pingDeadlines();
  return trackOf(feed, steps, (step) => {
    if (isInState(step.to, 'connected')) return deadlineAfter(step);
    return step.from !== null && isInState(step.from, 'connected') ? step.atMs : undefined;
  });
}
