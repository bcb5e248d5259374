import type { Step } from '../../facts/steps.ts';
import type { Tone } from '../../frame/figure/figure.ts';
import { type StateMark, wordsFor } from '../../frame/reading/words.ts';
import type { Status } from '../../frame/stage/stage.ts';
import { type Track, valueAt } from '../../frame/stage/track.ts';
import { processesOf } from '../../frame/stage/processes.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { leaseMachines } from '../steps/cast.ts';
import { conditionOf } from './condition.ts';
import type { Member } from './members.ts';
import { laneOf, spansOf } from './timeline.ts';
import { derived, trackOf } from './tracks.ts';

export const toneByMark: Partial<Record<StateMark, Tone>> = {
  holds: 'holds',
  calls: 'calls',
  waits: 'waits',
  'backs-off': 'waits',
  still: 'waits',
  doubtful: 'doubtful',
};

export const longestShort = 14;

export function believing(belief: string, short = belief.slice(0, longestShort)): Omit<Status, 'tone'> {
  return { text: `believes: ${belief}`, short, belief };
}

/** @returns the state that a step leads to, in its machine's words. */
export function stateOf({ words, actors }: Run, { actor, to }: Step): Status {
  const { mark, word: own } = wordsFor(words, actor, to);
  // A holder that stops halfway is in the same state as one that has nothing to do.
  const word = mark === 'idle' && leaseMachines.includes(actors[actor]?.machine.id ?? '') ? 'has no lease' : own;
  // The object goes without saying: `waits`, `gives it back`.
  const brief = word.replace(/ (for the lock|the queue)$/, '').replace(/ the lock\b/, ' it');
  const short = mark === 'idle' && brief.length > longestShort ? 'idle' : brief;
  return { text: word, tone: toneByMark[mark] ?? 'done', ...(short !== word && { short }) };
}

export function machineStatusOf(run: Run, { steps }: Member): Track<Status> {
  return trackOf(steps, (step) => (step.from === step.to ? undefined : stateOf(run, step)));
}

/** @returns what the box's lane says, and the fallback where it says nothing. A fault is left to the box's condition. */
export function laneStatusOf(run: Run, role: BoxRole, member: Member, fallback: Track<Status>): Track<Status> {
  const spans = spansOf(run, laneOf(run, role.id), member.steps);
  const condition = conditionOf(run.trace, processesOf(role));
  return derived([spans, fallback, condition], (now): Status | undefined => {
    if (valueAt(condition, now)) return undefined;
    const span = valueAt(spans, now);
    if (!span?.says) return valueAt(fallback, now);
    const { says, label } = span;
    const isShortened = label !== undefined && label !== says && label.length <= longestShort && says.startsWith(label);
    const words = { text: says, ...(isShortened && { short: label }) };
    if (!span.wrong) return { ...words, tone: span.tone };
    return { ...words, tone: span.tone === 'harm' ? 'harm' : 'waits', isFalse: true };
  });
}
