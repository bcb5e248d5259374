import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { defaultKnobs } from './knobs.ts';
import type { Model, Variant } from './model.ts';

/**
 * @returns the knobs that do nothing in a variant: its scenario is the same at both ends of their range. A knob that matters
 * only once another is turned, such as the settings of a layer that is switched off, is not idle.
 */
export function idleKnobsOf(lesson: Model, variant: Variant): string[] {
  const own = defaultKnobs(lesson, variant);
  const knobs = Object.entries(lesson.knobs);
  const turned = knobs.flatMap(([id, { min, max, choices }]) => {
    const values = choices?.map((_, at) => min + at) ?? (own[id] === min ? [Math.min(max, min + 1)] : []);
    return values.map((value) => ({ ...own, [id]: value }));
  });
  const scenario = (settings: Knobs) => variant.scenario(settings, { servers: 1 });
  const bases = [own, ...turned];
  const made: Scenario[] = [];
  const matters = (id: string, value: number) =>
    bases.some(
      (settings, at) =>
        settings[id] !== value && !isSame((made[at] ??= scenario(settings)), scenario({ ...settings, [id]: value })),
    );
  return knobs
    .filter(([id, { min, max, isIdle }]) => isIdle || !(matters(id, min) || matters(id, max)))
    .map(([id]) => id);
}

/** Machines are compared by identity, as are functions: a new one counts as a difference. */
function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (!isPlain(a) || !isPlain(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isSame(a[key], b[key]));
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return Array.isArray(value) || (value instanceof Object && value.constructor === Object);
}
