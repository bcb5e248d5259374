import type { Tone } from '../../../core/frame/figure/figure.ts';
import type { Decision } from '../../../core/scenario/decision.ts';
import { partiesOf, type Fault } from '../../../core/scenario/faults.ts';
import type { Knobs } from '../../../core/trace/record.ts';

type Untimed<F> = F extends unknown ? Omit<F, 'fromMs' | 'toMs'> : never;

/** Something that the reader can press. It is plain data, so a page can show it before the simulator has loaded. */
export type Control = {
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
  | { is: 'fault'; fault: Untimed<Fault>; undo?: string; shortUndo?: string }
);

/** `value` is a slider's position, or 1 to begin a fault and 0 to end it. Without it, a fault is toggled. */
export interface Press {
  control: string;
  value?: number | undefined;
}

/** Whether pressing the control can make this decision. */
export function canMake(control: Control, decision: Decision): boolean {
  if (control.is === 'fault')
    return (
      decision.type === 'fault' &&
      decision.fault.type === control.fault.type &&
      String(partiesOf(decision.fault)) === String(partiesOf(control.fault as Fault))
    );
  if (decision.type !== 'turn' || decision.knob !== control.knob) return false;
  const { value } = decision;
  if (control.is !== 'slider') return value === control.value;
  return Number.isInteger(value) && value >= control.min && value <= control.max;
}

/** @returns a slider's position, or 1 for a choice that is selected or a fault that is active; otherwise 0. */
export function valueOf(control: Control, knobs: Knobs, decisions: readonly Decision[], atMs: number): number {
  if (control.is === 'button') return 0;
  if (control.is === 'fault') {
    const covers = ({ fromMs, toMs = Infinity }: Fault) => fromMs <= atMs && atMs < toMs;
    return Number(decisions.some((made) => made.type === 'fault' && covers(made.fault) && canMake(control, made)));
  }
  const turns = decisions.filter((made) => made.type === 'turn');
  const value = turns.findLast((turn) => turn.knob === control.knob && turn.atMs <= atMs)?.value ?? knobs[control.knob];
  return control.is === 'slider' ? (value ?? control.min) : Number(value === control.value);
}

/** @returns when a decision was made and, for a fault, when it was ended. */
export function timesOf(decision: Decision): number[] {
  if (decision.type === 'turn') return [decision.atMs];
  return decision.type === 'fault' ? [decision.fault.fromMs, decision.fault.toMs ?? Infinity] : [];
}
