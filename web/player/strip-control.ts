/** The handle on a beat's timeline, and the results on its rail. */
import { draggedValue, timingOf } from '../../lessons/kit/source/finished/pick.ts';
import { amountOf } from '../../lessons/kit/story/amount-of.ts';
import { gradeMarks } from '../../lessons/kit/story/grade-marks.ts';
import type { BeatScript, ScriptDrag } from '../../lessons/kit/story/story.ts';
import { type ExperimentState, isFaultActive } from './experiment-state.ts';
import type { RailMark, StripControl } from './strip-frame.ts';
import { triesFor } from './tries.ts';

export function stripControl(script: BeatScript, state: ExperimentState, isSolved: boolean): StripControl | undefined {
  const control = handleOf(script, state, isSolved);
  return (
    control && {
      ...control,
      box: script.drag?.box,
      isDraggable: script.drag !== undefined,
      tries: railMarks(script, state),
    }
  );
}

function handleOf(script: BeatScript, state: ExperimentState, isSolved: boolean): StripControl | undefined {
  const { fault, drag } = script;
  const { pick, reason, tries, shown } = state;
  const value = draggedValue(script, pick) ?? shown?.take.value;
  const invites = !isSolved && shown?.isJudged === true && new Set(tries.map((each) => each.value)).size < 2;
  const handle =
    drag && value !== undefined ? { value, min: drag.min, max: drag.max, step: drag.step, invites } : undefined;
  if (drag?.target === 'knob') {
    const originMs = drag.isMoment ? 0 : undefined;
    const ends = [drag.min, drag.max].map((end) => (drag.unit === 'ms' ? amountText(end, drag) : String(end)));
    return (
      handle && {
        label: drag.label,
        text: amountText(handle.value, drag),
        handle: { ...handle, originMs, ends, widest: amountText(drag.max, drag) },
      }
    );
  }
  if (!fault) return undefined;
  const { label } = fault;
  const timing = timingOf(script, pick);
  if (!timing) return { label, text: 'not yet' };
  const { fromMs } = timing;
  const isGrowing = reason === 'hold' && isFaultActive(script, state);
  const heldMs = shown?.pick === pick ? Math.floor((shown.run.atMs - fromMs) / 100) * 100 : 0;
  const forMs = isGrowing ? heldMs : timing.forMs;
  const bar = { fromMs, toMs: fromMs + forMs };
  if (drag?.target === 'start')
    return { label, text: `at ${seconds(fromMs)}`, bar, handle: { ...handle!, originMs: 0 } };
  return { label, text: seconds(forMs), bar, handle: handle && { ...handle, value: forMs, originMs: fromMs } };
}

const seconds = (ms: number): string => `${Math.round(ms / 100) / 10}\u00a0s`;

/** A handle that moves by less than a tenth of a second needs milliseconds. */
export function amountText(amount: number, { unit, step }: ScriptDrag): string {
  return unit === 'ms' && step >= 100 ? seconds(amount) : amountOf(amount, unit);
}

function railMarks(script: BeatScript, { pick, tries }: ExperimentState): RailMark[] {
  const { drag, variant, goals } = script;
  if (!drag) return [];
  // What has met a goal in passing gets a full mark, so that the reader can go back to it.
  const proofs = goals
    .map((_, goal) => triesFor(script, tries, goal))
    .flatMap((counted) => (counted.every(({ isTrail }) => isTrail) ? counted.slice(0, 1) : []));
  const marks = tries
    .filter((each) => (each.pick.option ?? variant) === (pick.option ?? variant))
    .map((each) => {
      const { value = 0, verdict } = each;
      const isTrail = each.isTrail && !proofs.includes(each);
      return { value, text: amountText(value, drag), result: verdict.result, mark: gradeMarks[verdict.grade], isTrail };
    });
  return [...new Map(marks.map((mark) => [mark.value, mark])).values()];
}
