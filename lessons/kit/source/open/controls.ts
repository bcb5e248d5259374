import type { Tone } from '../../../../core/pictures/timeline/timeline.ts';
import {
  isSameFault,
  matchHeals,
  timeOf,
  type Decision,
  type TimedDecision,
} from '../../../../core/simulator/scenario/decision.ts';
import type { Fault, UntimedFault } from '../../../../core/simulator/scenario/faults.ts';
import type { Knobs } from '../../../../core/trace/record.ts';

/** Something that the reader can press. It is plain data, so a page can show it before the simulator has loaded. */
export type BeatControl = {
  label: string;
  /** Its label where room is short. */
  short?: string;
  /** The participant whose box it stands under, or the two ends of a wire. Pressing that in the picture presses its control. */
  at: string | readonly [string, string];
  /** The name of a condition. */
  disabledWhen?: string;
} & (
  | { is: 'button'; knob: string; value: number }
  /** Choices with the same knob form one switch. */
  | { is: 'choice'; knob: string; value: number; tone: Tone }
  | { is: 'slider'; knob: string; min: number; max: number; unit: string }
  /** One press begins the fault. If it has `undo`, that is its label meanwhile, and another press ends it. */
  | { is: 'fault'; fault: UntimedFault; undo?: string; shortUndo?: string }
);

/** `value` is a slider's position, or 1 to begin a fault and 0 to end it. Without it, a fault is toggled. */
export interface Press {
  control: string;
  value?: number | undefined;
}

/** Whether pressing the control can make this decision. */
export function canMake(control: BeatControl, decision: Decision): boolean {
  if (control.is === 'fault')
    return 'fault' in decision && isSameFault({ fromMs: 0, ...decision.fault }, control.fault);
  if (decision.type !== 'turn' || decision.knob !== control.knob) return false;
  const { value } = decision;
  if (control.is !== 'slider') return value === control.value;
  return Number.isInteger(value) && value >= control.min && value <= control.max;
}

interface ControlledRun {
  knobs: Knobs;
  scenario: { faults: readonly Fault[] };
  decisions: readonly TimedDecision[];
}

/** @returns a slider's position, or 1 for a choice that is selected or a fault that is active; otherwise 0. */
export function valueOf(control: BeatControl, { knobs, scenario, decisions }: ControlledRun, atMs: number): number {
  if (control.is === 'button') return 0;
  const made = decisions.filter((decision) => timeOf(decision) <= atMs);
  if (control.is === 'fault') {
    const { open } = matchHeals(scenario.faults, made);
    return Number(open.some((fault) => fault.fromMs <= atMs && isSameFault(fault, control.fault)));
  }
  const turns = made.filter((decision) => decision.type === 'turn');
  const value = turns.findLast(({ knob }) => knob === control.knob)?.value ?? knobs[control.knob]!;
  return control.is === 'slider' ? value : Number(value === control.value);
}
