import type { Knobs, Trace } from '../../../core/trace/record.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import { choose } from '../choose.ts';
import type { Lesson } from '../lesson.ts';
import { recordOf } from './events.ts';
import { claimOf, fillIn } from './numbers.ts';
import type { TurnReply } from './story.ts';

const isWanted = ({ when }: TurnReply): boolean => when.startsWith('just ');

/**
 * @param text `silenceMs 5 s`, `workers 20`, or the name of a choice: `outage goes down`.
 * @returns that knob with its value. @throws {RangeError} when the lesson has no such knob, or the value is out of
 * range.
 */
export function valueIn(text: string, lesson: Lesson): Knobs {
  const [, id = text, value = ''] = /^(\w+) (.+)$/.exec(text) ?? [];
  const { knobs } = choose(lesson, { knobs: [[id, String(timeIn(value) ?? value)]] });
  return { [id]: knobs[id]! };
}

/**
 * The reply to a reader's try: the first answer that fits its run, as HTML.
 *
 * @param oneLess simulates the run with the dragged knob one step lower, which "just" compares with.
 */
export function replyToTry(lesson: Lesson, answers: readonly TurnReply[], trace: Trace, oneLess: () => Trace): string {
  const answer = answers.find((answer) => {
    if (!isCalledFor(answer, lesson, trace)) return false;
    return !isWanted(answer) || !isCalledFor(answer, lesson, oneLess());
  });
  return answer ? fillIn(answer.html, lesson, trace, () => trace) : '';
}

/** Whether the event happens or the claim holds. @throws {RangeError} when it is neither. */
export function isCalledFor({ when }: Pick<TurnReply, 'when'>, lesson: Lesson, trace: Trace): boolean {
  const what = when.replace(/^just /, '');
  if (what === 'else') return true;
  const claim = claimOf(what, lesson);
  if (claim) return claim.check(trace.header.knobs)(trace).verdict === 'holds';
  return recordOf(what, lesson.story.events, trace) !== undefined;
}
