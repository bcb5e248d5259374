/** What every ledger is made of. */
import type { Transfer } from '../../../analysis/facts/messages.ts';
import type { Tone } from '../../timeline/timeline.ts';
import { hasHappened, type Instant, instantOf, type Track } from '../../stage/track.ts';
import type { Run } from '../../stage/read/run.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { LedgerMessage, SlipContent } from './data.ts';

/** A value from an instant on. One whose instant never comes is left out. */
export type Change<T> = [from: Instant | undefined, value: T];

export function trackFrom<T>(changes: readonly Change<T>[]): Track<T> {
  return changes
    .flatMap(([from, value]): Track<T> => (from ? [[from.atMs, from.seq, value]] : []))
    .sort((a, b) => a[0] - b[0] || a[1] - b[1]);
}

/** @param noun what it is called if it is lost. */
export function messageOf({ sent, ended }: Transfer, labels: string[], noun: string): LedgerMessage {
  const message = { labels, from: instantOf(sent), to: ended && instantOf(ended) };
  return ended?.kind === 'lost' ? { ...message, fate: 'lost', fateLabels: [`${noun} lost`, 'lost'] } : message;
}

/** @param afterMs since its request was sent. */
export function lateReply(reply: LedgerMessage, afterMs: number): LedgerMessage {
  return { ...reply, fate: 'late', fateLabels: [`reply too late: ${formatDuration(afterMs)}`, 'too late', 'late'] };
}

export function timedOut(afterMs: number): SlipContent {
  return { text: 'timeout', notes: [`after ${formatDuration(afterMs)}`], tone: 'doubtful', icon: 'question' };
}

/** A call that doesn't cross the network, and so arrives as it is made. */
export function localMessage(step: Instant): LedgerMessage {
  return { labels: [], from: instantOf(step), to: instantOf(step) };
}

/** @returns the tone of something that is amiss: amber until the judge has found harm. */
export function amissAt({ harms }: Run, now: Instant): Tone {
  return hasHappened(harms[0], { ...now, seq: Infinity }) ? 'harm' : 'waits';
}
