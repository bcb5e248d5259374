import type { Knobs } from '../../core/trace/record.ts';

export interface Knob {
  label: string;
  /** The label without what 0 means, for a control that can't reach 0. */
  plainLabel?: string;
  /** `ms`, `calls`, `permits`, `1/min`, … shown beside the value. */
  unit: string;
  value: number;
  min: number;
  max: number;
  /** Smallest change; 1 by default. */
  step?: number;
  /** The names of its values, from `min` up. Absent for a numeric knob. */
  choices?: readonly string[];
  /** Has no effect here: links may name it, but readers are not offered it. */
  isIdle?: boolean;
  /** Has no effect while the knob with this id is 0. A trace then leaves it out, so adding it changes no released run. */
  needs?: string;
}

/** Every model has this knob. */
export const latencyKnob: Knob = { label: 'Network delay, one way', unit: 'ms', value: 10, min: 0, max: 500 };

/** @returns the default value of each knob, in the model's order. A variant's own defaults take precedence. */
export function defaultKnobs(model: { knobs: Record<string, Knob> }, variant?: { knobs?: Knobs | undefined }): Knobs {
  const values = Object.fromEntries(Object.entries(model.knobs).map(([id, knob]) => [id, knob.value]));
  return { ...values, ...variant?.knobs };
}

type Limits = Pick<Knob, 'min' | 'max' | 'step'>;

/** @param zeroMeans `never`, `none`. */
export function ms(label: string, value: number, limits: Limits, zeroMeans?: string): Knob {
  const labels = zeroMeans ? { label: `${label} (0: ${zeroMeans})`, plainLabel: label } : { label };
  return { ...labels, unit: 'ms', value, ...limits };
}

/** By default, ZooKeeper grants from 2 to 20 ticks of 2 s. */
export const sessionTimeoutKnob = ms('Session timeout', 10_000, { min: 4000, max: 40_000, step: 1000 });

export function count(label: string, value: number, limits: Limits, unit = ''): Knob {
  return { label, unit, value, ...limits };
}

/** A knob with named choices. Its value is the choice's index; the command line and links accept the name as well. */
export function choice(label: string, choices: readonly [string, string, ...string[]]): Knob {
  return { label, unit: '', value: 0, min: 0, max: choices.length - 1, choices };
}

/**
 * The range from which each knob is drawn for the fifty runs of a remedy: uniformly, or `mostly` near the minimum, with
 * half of the values in the lowest eighth.
 */
export type Danger<K extends string> = Partial<Record<K, readonly [least: number, most: number, mostly?: 'low']>>;

/** A duration for a lesson's text, without rounding: `4.25 s`. */
export function seconds(ms: number): string {
  return `${ms / 1000} s`;
}
