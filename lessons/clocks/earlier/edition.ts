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
export function earlierOf({ story: _, ...current }: Lesson): Model {
  const knobs = Object.fromEntries(Object.entries(current.knobs).filter(([id]) => id !== 'shipsAfterMs'));
  return { ...current, knobs, variants: current.variants.filter(({ id }) => released.includes(id)).map(withoutParcel) };
}

function withoutParcel(variant: Variant): Variant {
  const scenario: Variant['scenario'] = (knobs, place) => {
    const current = variant.scenario({ ...knobs, shipsAfterMs: 2000 }, place);
    const { warehouse: _, ...actors } = current.actors;
    // Bo wrote something else instead, so that the run went on.
    const later = { to: 'bo', event: { type: 'write', id: 'later' } };
    return {
      ...current,
      actors,
      script: current.script.map((cue) => (cue.to === 'warehouse' ? { ...cue, ...later } : cue)),
    };
  };
  return { ...variant, scenario };
}
