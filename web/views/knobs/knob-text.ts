import { withUnit } from '../../../core/text/count.ts';
import type { Knob } from '../../../lessons/kit/knobs.ts';

/** @returns a knob's display unit, and its size in the knob's own unit. Long times are shown in seconds. */
export function scaleOf({ unit, step = 1, value }: Knob): { unit: string; per: number } {
  return unit === 'ms' && (step >= 100 || value >= 1000) ? { unit: 's', per: 1000 } : { unit, per: 1 };
}

/** @returns `4.5 s`, `3 permits`, or the name of a choice. */
export function valueText(knob: Knob, value: number): string {
  const { unit, per } = scaleOf(knob);
  return knob.choices?.[value - knob.min] ?? withUnit(String(value / per), unit).trim();
}

/** @param typed in the display unit. @returns the knob's nearest step; undefined if it is out of range or NaN. */
export function valueTyped(knob: Knob, typed: number): number | undefined {
  const { min, max, step = 1 } = knob;
  const value = Number((typed * scaleOf(knob).per).toFixed(6));
  if (!(value >= min && value <= max)) return undefined;
  return Math.min(max, Number((min + Math.round((value - min) / step) * step).toFixed(6)));
}

/** A label with one of these endings starts a sentence, and takes no colon. Limitation: other endings get one. */
const leadsOn = / (is|are|at|for|every|after|before|by|to|over|within|lasts|takes|waits|sent)$/;

/** @returns `Session timeout: 10 s`, but `Ana is frozen for 10 s`. */
export function settingText(label: string, value: string): string {
  return `${label}${leadsOn.test(label) ? '' : ':'} ${value}`;
}
