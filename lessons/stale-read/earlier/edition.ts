import type { Cue } from '../../../core/simulator/scenario/scenario.ts';
import type { Lesson } from '../../kit/lesson.ts';
import type { Model, Variant } from '../../kit/model.ts';
import { streets } from '../checks.ts';

const addresses = ['old address', 'new address', 'newest address'];

/** The lesson as it was released: the addresses have no names, and Bo's sleep always lasts a second. */
export function earlierOf({ story: _, ...current }: Lesson): Model {
  const { sleepMs: _sleep, ...knobs } = current.knobs;
  return { ...current, knobs, variants: current.variants.map(withoutStreets) };
}

function withoutStreets(variant: Variant): Variant {
  const scenario: Variant['scenario'] = (knobs, place) => {
    const current = variant.scenario({ ...knobs, sleepMs: 1000 }, place);
    const writer = current.actors['ana/writer']!;
    const input = { ...writer.input, value: addresses[0] };
    return {
      ...current,
      actors: { ...current.actors, 'ana/writer': { ...writer, input } },
      script: current.script.map(renamed),
    };
  };
  return { ...variant, scenario };
}

function renamed(cue: Cue): Cue {
  const value = addresses[streets.findIndex((street) => street === cue.event['value'])];
  return value === undefined ? cue : { ...cue, event: { ...cue.event, value } };
}
