import { decode } from 'fast-png';
import { expect, test } from 'vitest';
import { indexedPng } from './indexed-png.ts';

test('common colours stay exact, and a rare one takes the nearest of them', () => {
  const common = Array.from({ length: 256 }, (_, level) => [level, 255 - level, 40]);
  const rare = [101, 155, 43];
  const pixels = Uint8Array.from([rare, ...common, ...common].flatMap((colour) => [...colour, 255]));
  const { data, palette = [] } = decode(indexedPng({ width: 513, height: 1, pixels }));
  const [first, ...others] = Array.from(data, (index) => palette[index]);
  expect(others).toEqual([...common, ...common]);
  expect(first).toEqual([100, 155, 40]);
});
