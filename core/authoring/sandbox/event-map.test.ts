import { expect, test } from 'vitest';
import { EventMap } from './event-map.ts';

const keys = [
  {},
  { a: 1 },
  { a: '1' },
  { a: [] },
  { a: {} },
  { a: null },
  { a: [1] },
  { a: { 0: 1 } },
  { a: 1, b: 2 },
  { b: 2, a: 1 },
  { a: { nowMs: 1 } },
  { a: { nowMs: 2 } },
];

test.each([0, 5, 10])('keys are told apart by their content, but not by their time (from key %i)', (first) => {
  const map = new EventMap<number>();
  const order = [...keys.slice(first), ...keys.slice(0, first)];
  for (const nowMs of [1, 2]) {
    const found = order.map((key, index) => map.getOrCreate({ ...structuredClone(key), nowMs }, () => index * nowMs));
    expect(found).toEqual([...order.keys()]);
  }
});
