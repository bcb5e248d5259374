/** A later release may say more, and in other words. Only what is missing or different is a break. */

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** @returns a line for everything in `then` that is missing from `now` or different there. */
export function breaksIn(then: unknown, now: unknown, path: readonly string[] = []): string[] {
  if (then === now) return [];
  const name = path.join(' ') || 'it';
  if (now === undefined) return [`${name} is gone`];
  const changed = [`${name} was ${JSON.stringify(then)}, is ${JSON.stringify(now)}`];
  // The number of a story's beats isn't promised. stories.ts checks where each of its old numbers leads.
  if (name === 'beats') return [];
  if (!isObject(then) || !isObject(now)) return changed;
  // The range of a knob may grow.
  if ('atMost' in then) return Number(now['atMost']) <= Number(then['atMost']) ? [] : changed;
  if ('atLeast' in then) return Number(now['atLeast']) >= Number(then['atLeast']) ? [] : changed;
  return Object.entries(then).flatMap(([key, value]) =>
    key === 'said' ? [] : breaksIn(value, now[key], [...path, key]),
  );
}

/** @returns the type at every path of a JSON value: what a script may read. The elements of a list share their paths. */
export function fieldsOf(value: unknown, path = ''): Record<string, string> {
  if (value === null || value === undefined) return {};
  if (!isObject(value)) return { [path]: typeof value };
  const fields = Object.entries(value).map(([key, inner]) =>
    fieldsOf(inner, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
  );
  return Object.fromEntries(fields.flatMap((found) => Object.entries(found)));
}

/** @returns names as keys, so that their order doesn't matter and more may be added. */
export function setOf(names: readonly string[]): Record<string, true> {
  return Object.fromEntries(names.map((name) => [name, true]));
}
