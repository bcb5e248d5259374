import { expect, test } from 'vitest';
import { reuseUnchanged } from './reuse-unchanged.ts';

test('equal parts keep their identity', () => {
  const reuse = reuseUnchanged<{ goals: object[]; value: number }>();
  const first = reuse({ goals: [{ isMet: false }], value: 1 });
  expect(reuse(structuredClone(first))).toBe(first);
  expect(reuse({ goals: [{ isMet: false }], value: 2 }).goals).toBe(first.goals);
  expect(first.value).toBe(1);
});

test('every version comes back with its own content', () => {
  const versions = [[1, 2], [1], [], {}, { a: 1 }, { b: undefined }, { b: [{ c: 1 }] }, { b: [{ c: 2 }] }, null, {}];
  expect(structuredClone(versions).map(reuseUnchanged())).toStrictEqual(versions);
});
