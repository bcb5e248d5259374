import type { Lesson } from '../../kit/lesson.ts';
import type { Model, Variant } from '../../kit/model.ts';

const released = [
  'as-written',
  'accurate',
  'counter',
  'hybrid',
  'vector',
  'hybrid-strict',
  'counter-phone',
  'vector-phone',
];

/** The lesson as it was released: the same writes, but no parcel. */
export function earlierOf({ story: _, ...today }: Lesson): Model {
  const knobs = Object.fromEntries(Object.entries(today.knobs).filter(([id]) => id !== 'shipsAfterMs'));
  return { ...today, knobs, variants: today.variants.filter(({ id }) => released.includes(id)).map(withoutParcel) };
}

function withoutParcel(variant: Variant): Variant {
  const scenario: Variant['scenario'] = (knobs, place) => {
    const today = variant.scenario({ ...knobs, shipsAfterMs: 2000 }, place);
    const { warehouse: _, ...actors } = today.actors;
    // Bo wrote something else instead, so that the run went on.
    const later = { to: 'bo', event: { type: 'write', id: 'later' } };
    return {
      ...today,
      actors,
      script: today.script.map((cue) => (cue.to === 'warehouse' ? { ...cue, ...later } : cue)),
    };
  };
  return { ...variant, scenario };
}
