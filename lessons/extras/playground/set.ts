import { type Scenario, assembleScenario } from '../../../core/simulator/scenario/scenario.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { type Knob, latencyKnob } from '../../kit/knobs.ts';
import type { Model, Variant } from '../../kit/model.ts';
import { topic } from '../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../kit/outcome/outcome.ts';
import { callOutcomes } from '../../kit/outcome/calls.ts';

/** A model without a story or claims, for free experiments. */
export interface PlaygroundSet extends Model {
  summary: string;
}

export interface SetParts<K extends string> extends Pick<
  PlaygroundSet,
  'id' | 'title' | 'question' | 'summary' | 'path' | 'turns' | 'figure' | 'outcome'
> {
  knobs: Record<K, Knob>;
  /** By id. The first is the default. */
  variants: Readonly<Record<string, SetVariant<NoInfer<K>>>>;
}

interface SetVariant<K extends string> extends Pick<Variant, 'title' | 'summary'> {
  scenario: (knobs: Readonly<Record<K, number>>, place: { servers: number }) => Scenario;
}

/** The prefix of every set's id, in links, traces and worker jobs. */
const prefix = 'playground/';

export function isSet({ id }: Pick<Model, 'id'>): boolean {
  return id.startsWith(prefix);
}

export function setOf<K extends string>({ id, variants, ...parts }: SetParts<K>): PlaygroundSet {
  return {
    ...parts,
    id: prefix + id,
    vantage: 'omniscient',
    seed: 7,
    sources: [],
    variants: Object.entries(variants).map(([id, variant]): Variant => {
      return {
        id,
        ...variant,
        scenario: (knobs, place) => variant.scenario(knobs as Record<K, number>, place),
        claims: [],
      };
    }),
  };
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

/** Assembles a set's scenario, with the network that `networkKnobs` describe. */
export function staged(
  { latencyMs, loss }: Record<keyof typeof networkKnobs, number>,
  parts: Omit<Scenario, 'faults' | 'network'>,
): Scenario {
  return assembleScenario({ ...parts, latencyMs, loss: loss / 1000 });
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
    const heading = `${lead} ${total === 0 ? `no ${things}` : counted(total, things)}.`;
    return [topic('count', label)('plain', formatCount(total), heading)];
  };
}

/** For sets whose callers are `caller-1`, `caller-2`, … */
export const callerOutcomes = callOutcomes(/^caller-\d+\/calls$/, 2000);
