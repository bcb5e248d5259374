import { memoizeByKey } from '../../../../collections/memoize-by-key.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import type { Tone } from '../../../timeline/timeline.ts';
import { type StateMark, wordsFor } from '../../../words/state-words.ts';
import { processesOf } from '../../processes.ts';
import type { Status } from '../../stage.ts';
import type { Track } from '../../track.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { type Cast, type Member, spansOf } from '../cast.ts';
import { derived, latest, trackOf } from '../open-tracks.ts';
import type { BoxRole } from '../roles.ts';
import { conditionOf } from './condition.ts';

export const toneByMark: Partial<Record<StateMark, Tone>> = {
  holds: 'holds',
  calls: 'calls',
  waits: 'waits',
  'backs-off': 'waits',
  still: 'waits',
  doubtful: 'doubtful',
};

export const leaseMachines: readonly MachineId[] = ['lease', 'leaseAsWritten', 'leaseZnode', 'naiveConsensus'];

export const longestShort = 14;

export function believing(belief: string, short = belief): Omit<Status, 'tone'> {
  return { text: `believes: ${belief}`, short, belief };
}

/** Shortens a state's words by leaving out their object, as in `waits` and `gives it back`. */
const briefOf = memoizeByKey((word: string) =>
  word
    .replace(
      / (for the (lock|lease)|for an answer|and tries again|the queue|to be elected|for the old znode to go)$/,
      '',
    )
    .replace(/ the (lock|lease)\b/, ' it')
    .replace('no longer', 'not'),
);

/** @returns the state that a step leads to, in its machine's words. */
export function stateOf({ words, actors }: Cast, { actor, to }: Step): Status {
  const { mark, word: own } = wordsFor(words, actor, to);
  // A holder that stops halfway is in the same state as one that has nothing to do.
  const word = mark === 'idle' && leaseMachines.some((id) => id === actors[actor]?.machine.id) ? 'has no lease' : own;
  const brief = briefOf(word);
  const short = mark === 'idle' && brief.length > longestShort ? 'idle' : brief;
  return { text: word, tone: toneByMark[mark] ?? 'done', ...(short !== word && { short }) };
}

export function machineStatusOf(feed: Feed, cast: Cast, { steps }: Member): Track<Status> {
  return trackOf(feed, steps, (step) => (step.from === step.to ? undefined : stateOf(cast, step)));
}

/** @returns what the box's lane says, and the fallback where it says nothing. A fault is left to the box's condition. */
export function laneStatusOf(
  feed: Feed,
  cast: Cast,
  role: BoxRole,
  member: Member,
  fallback: Track<Status>,
): Track<Status> {
  const spans = spansOf(cast, role.id, member);
  const condition = conditionOf(feed, processesOf(role));
  return derived(feed, [spans, fallback, condition], (): Status | undefined => {
    if (latest(condition)) return undefined;
    const span = latest(spans);
    if (!span?.says) return latest(fallback);
    const { says } = span;
    const label = span.label === says ? span.short : span.label;
    const isShortened = label !== undefined && label !== says && label.length <= longestShort && says.startsWith(label);
    const words = { text: says, ...(isShortened && { short: label }) };
    if (!span.wrong) return { ...words, tone: span.tone };
    return { ...words, tone: span.tone === 'harm' ? 'harm' : 'waits', isFalse: true };
  });
}
