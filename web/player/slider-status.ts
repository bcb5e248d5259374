/** A figure's slider, and the results along it. */
import { draggedValue, isTouched, timingOf } from '../../lessons/kit/source/finished/pick.ts';
import { amountOf } from '../../lessons/kit/story/amount-of.ts';
import type { BeatScript, ScriptDrag } from '../../lessons/kit/story/story.ts';
import { boxOrWire, type SliderStatus } from './beat-source.ts';
import { alongHandle } from './comparisons.ts';
import type { FigureState } from './figure-state.ts';
import type { Rail, RailTry } from './strip-frame.ts';
import { optionOf } from './tries.ts';

export function sliderOf(script: BeatScript, state: FigureState): SliderStatus | undefined {
  const { drag, fault, plot, knobs } = script;
  if (!drag) return undefined;
  const { pick, shown } = state;
  const { target, label, min, max, step } = drag;
  const timing = timingOf(script, pick) ?? fault?.timing;
  const chosen = draggedValue(script, { ...pick, timing }) ?? shown?.take.value ?? knobs[drag.knob!] ?? min;
  // While the reader holds a fault, its length counts up with the clock.
  const isHeld = target === 'length' && shown?.pick === pick && shown.reason === 'hold' && !shown.isJudged;
  const value = isHeld ? Math.max(min, Math.min(chosen, Math.round(shown.run.atMs - timing!.fromMs))) : chosen;
  const lengthLabel = / (is|are) /.test(label) ? `${label} for` : label;
  const isUnitInLabel = drag.unit !== '' && label.toLowerCase().split(' ').includes(drag.unit);
  const momentOriginMs = target === 'start' || drag.isMoment ? 0 : undefined;
  return {
    label: { start: `${label} at`, length: lengthLabel, knob: label }[target],
    text: isUnitInLabel ? String(value) : amountText(value, drag),
    value,
    min,
    max,
    step,
    at: drag.box === undefined ? undefined : boxOrWire(drag.box),
    originMs: target === 'length' ? timing!.fromMs : momentOriginMs,
    rails: railsOf(script, drag, state),
    plot: plot && { label: plot.label, current: shown?.isJudged ? shown.take.verdict!.plotted : undefined },
  };
}

const seconds = (ms: number): string => `${Math.round(ms / 100) / 10}\u00a0s`;

/** A handle that moves by less than a tenth of a second needs milliseconds. */
export function amountText(amount: number, { unit, step }: ScriptDrag): string {
  return unit === 'ms' && step >= 100 ? seconds(amount) : amountOf(amount, unit);
}

function railsOf(script: BeatScript, drag: ScriptDrag, { pick, tries }: FigureState): Rail[] {
  const chosen = optionOf(script, pick);
  // A beat opens without a verdict.
  const shown = tries.some((each) => isTouched(each.pick)) ? tries : [];
  const triesOf = (option: string): RailTry[] =>
    alongHandle(script, shown, { ...pick, option }).map(({ value = 0, verdict: { grade, result, plotted } }) => ({
      value,
      text: amountText(value, drag),
      grade,
      result,
      ...(plotted && { plotted }),
    }));
  const options = script.options.length > 1 ? script.options : [{ id: chosen, label: 'Result' }];
  return options.map(({ id, label }) => ({ name: label, isChosen: id === chosen, tries: triesOf(id) }));
}
