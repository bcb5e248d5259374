/**
 * The list of a beat that plays finished runs. A condition is an event, a claim, one of the lesson's `conditions`, a
 * variant, a press, or `harm`; `not` and `and` combine them.
 *
 *     - at MOMENT [BOXES]: SENTENCE          appears at the moment, where the clock rests while it is read
 *     - until MOMENT [BOXES]: SENTENCE       appears earlier, and describes the run up to the moment
 *     - caption BOX at MOMENT [MARK]: WORDS  a few words under a box; the latest stays. MARK is holds, waits, harm or calls
 *     - at MOMENT if CONDITION [BOXES]: …    limits any of those three to some runs
 *     - if CONDITION [RESULT]: REPLY         the first reply that fits is shown, and RESULT stays beside the try
 *     - else ✗ [RESULT]: REPLY               ✗ marks a failure that isn't harm
 *     - goal CONDITION [MOVE]: TASK          met by a try of the reader's. MOVE is what “Show me” does: `corrected, 40 s`
 *     - goal CONDITION [MOVE; MOVE]: TASK    needs as many different tries as it has moves
 *     - rule: SENTENCE                       appears once the goals are met
 *     - VARIANT [LABEL] ✓: WHAT IT DOES      a remedy. If one has ✓, each also gets its count over fifty runs, and its cost
 *     - VARIANT/note: SENTENCE               follows that count
 *     - VARIANT/at …                         for one remedy or press only
 *
 * The setting `reuse: #5` adds the captions and replies of that earlier beat, after this beat's own.
 */
import { timeIn } from '../../../core/trace/time-in.ts';
import { withDragged } from '../source/finished/pick.ts';
import type { BeatScript, ReaderPick, ScriptCaption, ScriptGoal, ScriptStop, TurnReply } from './story.ts';

export type ScriptItem =
  | { is: 'stop'; stop: ScriptStop }
  | { is: 'caption'; caption: ScriptCaption }
  | { is: 'reply'; reply: TurnReply }
  | { is: 'goal'; when: string; moves: string };

/** @returns undefined for an item of another kind, such as a choice. */
export function scriptItemIn(key: string, html: string): ScriptItem | undefined {
  const [, option, rest = key] = /^([^[]+?)\/((?:at |until |caption |if |else).*)$/.exec(key) ?? [];
  const [, head = rest, bracketed] = /^(.+?) \[(.+)\]$/.exec(rest) ?? [];
  const [, box, lead, at, when] = /^(?:caption (\S+) )?(at|until) (.+?)(?: if (.+))?$/.exec(head) ?? [];
  if (at !== undefined) {
    const timed = { at, when, option, html };
    if (box) return { is: 'caption', caption: { ...timed, box, mark: bracketed ?? 'calls' } };
    return { is: 'stop', stop: { ...timed, look: bracketed?.split(' ') ?? [], isAhead: lead === 'until' } };
  }
  if (head.startsWith('goal ')) return { is: 'goal', when: head.slice('goal '.length), moves: bracketed ?? '' };
  const [found, condition = 'else', cross] = /^(?:if (.+?)|else)( ✗)?$/.exec(head) ?? [];
  if (found === undefined) return undefined;
  return { is: 'reply', reply: { when: condition, option, isAmiss: cross !== undefined, result: bracketed, html } };
}

/** @param move a remedy or a press, the handle's value, or both: `corrected, 40 s`. */
export function moveIn(move: string, script: BeatScript): ReaderPick {
  let pick: ReaderPick = {};
  for (const part of move.split(', ').filter(Boolean)) {
    const value = timeIn(part) ?? Number(part);
    if (script.options.some(({ id }) => id === part)) pick.option = part;
    else if ((script.drag ?? script.values) && !Number.isNaN(value)) pick = withDragged(script, pick, value);
    else throw new RangeError(`"${part}" is neither a remedy or press of this beat, nor a value to drag to`);
  }
  return pick;
}

/** The goal of a beat that has controls, but states no goal of its own. */
export function defaultGoal({ options, values, shown, switch: faultSwitch }: BeatScript): ScriptGoal | undefined {
  const [first, second] = options;
  if (first && first.box === undefined)
    return { when: shown.option ?? 'else', html: 'Find the fix that works.', moves: [shown] };
  if (second) {
    const others = options.filter(({ id }) => id !== shown.option).map(({ id }) => ({ option: id }));
    return { when: 'else', html: 'Try each, and compare.', moves: [...others, shown] };
  }
  if (values) return { when: 'else', html: 'Try two, and compare.', moves: [{ value: values.steps[0]!.value }, shown] };
  const control = first ?? faultSwitch;
  return control && { when: 'else', html: `Press “${control.label}”.`, moves: [shown] };
}
