/** Comparing this many keys is faster than writing one as JSON, since equal keys mostly share their parts. */
const maxCompared = 8;

/** A map whose keys are plain data, compared by content. A key's `nowMs` doesn't count. */
export class EventMap<Value> {
  #first: { key: object; value: Value }[] = [];
  #others: Map<string, Value> | undefined;

  /** @param key is kept, and must not change. */
  getOrCreate(key: object, create: () => Value): Value {
    for (const entry of this.#first) if (hasSameFields(entry.key, key, 'nowMs')) return entry.value;
    if (this.#first.length < maxCompared) {
      const value = create();
      // Most maps only ever have one entry, and a push would allocate room for seventeen.
      this.#first = [...this.#first, { key, value }];
      return value;
    }
    const json = JSON.stringify({ ...key, nowMs: 0 });
    const others = (this.#others ??= new Map<string, Value>());
    let value = others.get(json);
    if (value === undefined) others.set(json, (value = create()));
    return value;
  }
}

function isSame(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (!Array.isArray(a)) return !Array.isArray(b) && hasSameFields(a, b);
  if (!Array.isArray(b) || a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at] && !isSame(a[at], b[at])) return false;
  return true;
}

/** The order of the fields counts, as it does in JSON. */
function hasSameFields(a: object, b: object, ignored?: string): boolean {
  const names = Object.keys(b);
  let at = 0;
  for (const name in a) {
    if (name !== names[at++]) return false;
    const ours = (a as Record<string, unknown>)[name];
    const theirs = (b as Record<string, unknown>)[name];
    if (ours !== theirs && name !== ignored && !isSame(ours, theirs)) return false;
  }
  return at === names.length;
}
