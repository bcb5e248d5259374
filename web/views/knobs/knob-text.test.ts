import { expect, test } from 'vitest';
import { choice, ms } from '../../../lessons/kit/knobs.ts';
import { valueText, valueTyped } from './knob-text.ts';

const freeze = ms('Frozen for', 20_000, { min: 0, max: 90_000, step: 500 });

test('long times are shown in seconds, short ones in milliseconds, and a choice by its word', () => {
  expect(valueText(freeze, 4500)).toBe('4.5\u00a0s');
  expect(valueText(ms('Delay', 10, { min: 1, max: 500 }), 25)).toBe('25\u00a0ms');
  expect(valueText(choice('Checks', ['no', 'yes']), 1)).toBe('yes');
});

test('a typed number snaps to the nearest step, and an invalid one is rejected', () => {
  expect([14.4, 0, 90, 91, -1, NaN].map((typed) => valueTyped(freeze, typed))).toEqual([
    14_500,
    0,
    90_000,
    undefined,
    undefined,
    undefined,
  ]);
});
