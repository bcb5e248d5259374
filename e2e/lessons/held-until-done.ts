import { afterAll, beforeAll } from 'vitest';

/** Holds a value only while the tests of the current `describe` run. The runs of all lessons together would fill the heap. */
export function heldUntilDone<Value>(make: () => Value): () => Value {
  let value: Value | undefined;
  beforeAll(() => void (value = make()));
  afterAll(() => void (value = undefined));
  return () => value!;
}
