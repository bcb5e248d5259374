import { expect, test } from 'vitest';
import { breaksIn, fieldsOf } from './compare.ts';

test.each([
  ['a new field', { a: 1 }, { a: 1, b: 2 }],
  ['a longer list', { a: [1] }, { a: [1, 2] }],
  ['a retold story', { beats: 9 }, { beats: 7 }],
  ['other words', { said: 'no' }, { said: 'never' }],
  ['a wider range', { min: { atMost: 2 }, max: { atLeast: 5 } }, { min: { atMost: 1 }, max: { atLeast: 6 } }],
])('%s is no break', (_what, then, now) => {
  expect(breaksIn(then, now)).toEqual([]);
});

test.each([
  [{ a: 1 }, undefined, 'it is gone'],
  [{ beats: 9 }, {}, 'beats is gone'],
  [{ a: { b: false } }, { a: {} }, 'a b is gone'],
  [{ a: [true] }, { a: [false] }, 'a 0 was true, is false'],
  [{ a: { b: 1 } }, { a: null }, 'a was {"b":1}, is null'],
  [{ min: { atMost: 2 } }, { min: { atMost: 3 } }, 'min was {"atMost":2}, is {"atMost":3}'],
  [{ max: { atLeast: 5 } }, { max: { atLeast: 4 } }, 'max was {"atLeast":5}, is {"atLeast":4}'],
])('%j against %j: %s', (then, now, line) => {
  expect(breaksIn(then, now)).toEqual([line]);
});

test('the elements of a list share their fields, and null has none', () => {
  expect(fieldsOf({ a: [{ b: 1 }, { c: 'x' }], d: null })).toEqual({ '.a[].b': 'number', '.a[].c': 'string' });
});
