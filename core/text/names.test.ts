import { expect, test } from 'vitest';
import { byName, nameOf } from './names.ts';

test('a participant is called as a reader would', () => {
  expect(['caller-3', 'ana', 'model'].map(nameOf)).toEqual(['caller 3', 'Ana', 'model']);
});

test('names are ordered as a reader counts', () => {
  expect(['caller-10', 'bo', 'caller-2', 'ana'].sort(byName)).toEqual(['ana', 'bo', 'caller-2', 'caller-10']);
});
