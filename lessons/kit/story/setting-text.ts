import type { Model } from '../model.ts';
import { amountOf } from './amount-of.ts';

/** @returns a knob with its value: `Session timeout: 40 s`. */
export function settingText({ knobs }: Model, id: string, amount: number): string {
  const { label, unit, min, choices } = knobs[id]!;
  return `${label}: ${choices?.[amount - min] ?? amountOf(amount, unit)}`;
}
