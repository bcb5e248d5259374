/** The states of a recorded process's machines. */
import type { Step } from '../steps.ts';
import { endPeriod, periodBetween, type RecordedPeriod, type RecordPlace } from './periods.ts';

/** The time that a machine spends in one top-level state. */
export interface StatePeriod extends RecordedPeriod {
  state: string;
  /** The step that enters the state. It is absent if the machine was found in that state, as after a gap. */
  entry: Step | undefined;
  /** The steps that the machine takes in that state. */
  steps: Step[];
}

export interface RecordedMachine {
  address: string;
  /** The id of its statechart, such as `lock`. */
  machine: string;
  input: object;
  periods: StatePeriod[];
}

const topLevelOf = (state: string): string => /^\w*/.exec(state)![0];

/** @param breaks in order, the places at which the process ends or starts to lose records. No state is known to outlast one. */
export function statePeriodsOf(
  steps: readonly Step[],
  breaks: readonly RecordPlace[],
  end: RecordPlace,
): StatePeriod[] {
  const periods: StatePeriod[] = [];
  let open: StatePeriod | undefined;
  let next = 0;
  const breakBefore = (seq: number): void => {
    for (; next < breaks.length && breaks[next]!.seq < seq; next++) {
      if (open) endPeriod(Object.assign(open, { isTornTo: true }), breaks[next]!);
      open = undefined;
    }
  };
  for (const step of steps) {
    breakBefore(step.seq);
    const state = topLevelOf(step.to);
    if (open?.state !== state || step.from === null) {
      if (open) endPeriod(open, step);
      const isEntered = step.from !== null && topLevelOf(step.from) !== state;
      open = { ...periodBetween(step, end), state, entry: isEntered ? step : undefined, steps: [] };
      periods.push(open);
    }
    open.steps.push(step);
  }
  breakBefore(Infinity);
  return periods;
}
