/** The values that a machine records with its steps. It declares them with `recording` from machines/plan.ts. */

import type { AnyStateMachine } from 'xstate';
import type { StepRecord } from '../trace/record.ts';

export type Scalar = null | boolean | number | string;

export interface RecordedValue {
  name: string;
  read: (context: never) => Scalar;
}

const none: readonly RecordedValue[] = [];

export function recordedValues({ root }: AnyStateMachine): readonly RecordedValue[] {
  return (root.meta as { recorded?: readonly RecordedValue[] } | undefined)?.recorded ?? none;
}

/**
 * @param last the values as they were last recorded, in the order of `recorded`. Updated in place.
 * @returns those that differ now, if any.
 */
export function changedValues(
  recorded: readonly RecordedValue[],
  last: (Scalar | undefined)[],
  context: object,
): StepRecord['values'] {
  let changed: StepRecord['values'];
  for (let at = 0; at < recorded.length; at++) {
    const { name, read } = recorded[at]!;
    const value = read(context as never);
    if (value === last[at]) continue;
    last[at] = value;
    // JSON has no Infinity.
    (changed ??= {})[name] = value === Infinity ? null : value;
  }
  return changed;
}
