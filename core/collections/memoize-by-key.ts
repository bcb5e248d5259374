interface Results<Key, Result> {
  get(key: Key): Result | undefined;
  has(key: Key): boolean;
  set(key: Key, result: Result): unknown;
}

/**
 * Calls `compute` once for each key, compared by identity. Callers share the result and must not modify it.
 *
 * @param results a WeakMap, if the function outlives its keys.
 */
export function memoizeByKey<Key, Result>(
  compute: (key: Key) => Result,
  results: NoInfer<Results<Key, Result>> = new Map(),
): (key: Key) => Result {
  return (key) => {
    const known = results.get(key);
    if (known !== undefined || results.has(key)) return known as Result;
    const result = compute(key);
    results.set(key, result);
    return result;
  };
}
