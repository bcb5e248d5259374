import { expect, test } from 'vitest';
import { ineffectiveFaults, run } from './index.ts';

test('a fault is ineffective if the run is the same without it', () => {
  const text = 'ana takes /lock, works 5 s\n2 s: pause ana for 6 s\n100 s: kill ana';
  expect(ineffectiveFaults(text, run(text, { draws: false }))).toEqual([3]);
});
