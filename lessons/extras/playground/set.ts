import { type Scenario, assembleScenario } from '../../../core/scenario/scenario.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import type { Knobs, Trace } from '../../../core/trace/record.ts';
import { type Knob, latencyKnob } from '../../kit/knobs.ts';
import type { Model, Variant } from '../../kit/model.ts';
import { topic } from '../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../kit/outcome/outcome.ts';
import { callOutcomes } from '../../kit/outcome/calls.ts';

/** A model without a story or claims, for free experiments. */
export interface PlaygroundSet extends Model {
  summary: string;
}

export type SetParts = Pick<
  PlaygroundSet,
  'id' | 'title' | 'question' | 'summary' | 'path' | 'knobs' | 'turns' | 'figure' | 'outcome'
> & {
  /** By id. The first is the default. */
  variants: Readonly<Record<string, SetVariant>>;
  /** The knobs and variants of a released edition. */
  earlier?: Pick<Model, 'knobs'> & Pick<SetParts, 'variants'>;
};

type SetVariant = Pick<Variant, 'title' | 'summary' | 'scenario'>;

/** The prefix of every set's id, in links, traces and worker jobs. */
const prefix = 'playground/';

export function isSet({ id }: Pick<Model, 'id'>): boolean {
  return id.startsWith(prefix);
}

export function setOf({ id, earlier, ...parts }: SetParts): PlaygroundSet {
  const set = ({ variants, ...rest }: Omit<SetParts, 'id' | 'earlier'>): PlaygroundSet => ({
    ...rest,
    id: prefix + id,
    vantage: 'omniscient',
    seed: 7,
    sources: [],
    variants: Object.entries(variants).map(([id, variant]) => ({ id, ...variant, claims: [] })),
  });
  return { ...set(parts), ...(earlier && { earlier: set({ ...parts, ...earlier }) }) };
}

/** @returns the lesson or set, and the variant, that `two-holders/corrected` or `playground/locks/lock` names. */
export function namedBy(text: string): [id: string, variant: string | undefined] {
  const [first = '', second = '', third] = text.split('/', 3);
  return isSet({ id: text }) ? [`${first}/${second}`, third] : [first, second || undefined];
}

/** The network's delay and loss rate. */
export const networkKnobs = {
  latencyMs: latencyKnob,
  loss: { label: 'Messages that are lost', unit: 'of 1000', value: 0, min: 0, max: 300 },
} as const satisfies Record<string, Knob>;

export function knobValue(knobs: Knobs, id: string): number {
  const value = knobs[id];
  if (value === undefined) throw new RangeError(`there is no knob "${id}"`);
  return value;
}

/** Assembles a set's scenario, with the network that `networkKnobs` describe. */
export function staged(knobs: Knobs, parts: Omit<Scenario, 'faults' | 'network'>): Scenario {
  return assembleScenario({
    ...parts,
    latencyMs: knobValue(knobs, 'latencyMs'),
    loss: knobValue(knobs, 'loss') / 1000,
  });
}

/** @returns `caller-1`, `caller-2`, … up to `count`. */
export function named(word: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${word}-${index + 1}`);
}

/** For sets that only count something. @param lead the heading up to the count: `The source gets`. */
export function tally(
  label: string,
  lead: string,
  things: string,
  find: (trace: Trace) => readonly unknown[],
): OutcomeReader {
  return (trace) => {
    const total = find(trace).length;
    return [
      topic('count', label)(
        'plain',
        formatCount(total),
        `${lead} ${total === 0 ? `no ${things}` : counted(total, things)}.`,
      ),
    ];
  };
}

/** For sets whose callers are `caller-1`, `caller-2`, … */
export const callerOutcomes = callOutcomes(/^caller-\d+\/calls$/, 2000);
