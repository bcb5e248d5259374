type Fields = Record<string, unknown>;

/**
 * Svelte compares by identity, so it updates everything that reads a recomputed value, even if little of it has changed.
 *
 * @returns a function for successive versions of some plain data. It gives each back with the previous version's objects wherever they are equal.
 */
export function reuseUnchanged<Data>(): (next: Data) => Data {
  let previous: unknown;
  return (next) => (previous = merged(previous, next)) as Data;
}

function merged(previous: unknown, next: unknown): unknown {
  if (previous === next || !isObject(previous) || !isObject(next)) return next;
  const keys = Object.keys(next);
  const copy = (Array.isArray(next) ? [] : {}) as Fields;
  let isEqual = Array.isArray(previous) === Array.isArray(next) && keys.length === Object.keys(previous).length;
  for (const key of keys) {
    copy[key] = merged(previous[key], next[key]);
    isEqual &&= key in previous && copy[key] === previous[key];
  }
  return isEqual ? previous : copy;
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}
