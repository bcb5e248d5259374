/** Remembers the last `count` results of a pure function whose argument is plain data. */
export function memoizeRecent<Input, Result>(count: number, compute: (input: Input) => Result): typeof compute {
  const results = new Map<string, Result>();
  return (input) => {
    const key = JSON.stringify(input);
    if (!results.has(key)) results.set(key, compute(input));
    if (results.size > count) results.delete(results.keys().next().value!);
    return results.get(key)!;
  };
}
