import { idOf } from './pack.ts';

export function membersOf(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null || idOf(value)) return [];
  if (value instanceof Map) return [...value.keys(), ...value.values()];
  return value instanceof Set ? [...value] : Object.values(value);
}

/** A getter may make a new object every time. */
const maxValues = 10_000;

/** @returns these values, and all that they hold at any depth. */
export function valuesIn(roots: Iterable<unknown>): Set<unknown> {
  const values = new Set(roots);
  for (const value of values) if (values.size < maxValues) for (const member of membersOf(value)) values.add(member);
  return values;
}
