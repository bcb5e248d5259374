import { expect, test } from 'vitest';
import { fateCell, nextCell, toldCell, withHow } from './cells.ts';
import type { Times } from './trials.ts';

const times = (nextMs: Times['nextMs'], toldMs: Times['toldMs'] = []): Times => ({ nextMs, toldMs });

test.each([
  ['killed', [7900, 8100], '8 s'],
  ['killed', [8100, 9900], '8–10 s'],
  ['killed', [10, 60], 'at once'],
  ['killed', [null, null], 'never'],
  ['killed', [8000, null], '8 s, or never'],
  ['killed', [31_000], '31 s'],
  ['frozen', [30_070, 32_400], 'when she’s back'],
] as const)('Ana is %s, and Bo has the lock after %j ms: %s', (trialId, nextMs, says) => {
  expect(nextCell(times(nextMs), trialId).says).toBe(says);
});

test('what a frozen holder learns is counted from when she wakes up', () => {
  expect(toldCell(times([18_000], [40_020]), 'frozen').says).toBe('10 s');
  expect(toldCell(times([18_000], [11_960]), 'cut-off', 1).says).toBe('12.0 s');
  expect(toldCell(times([30_070], [null]), 'frozen').says).toBe('still hers');
  expect(toldCell(times([8000], [null]), 'frozen').says).toBe('never');
});

test('news at release is not passed off as prompt, and only a warning that comes in time is named', () => {
  const told = { says: 'at once' };
  expect(withHow(told, [{ how: 'release', warnedMs: null }]).says).toBe('only at release');
  expect(withHow(told, [{ how: 'refusal', warnedMs: 4400 }]).more).toBe('warned after 4 s');
  expect(withHow(told, [{ how: 'refusal', warnedMs: 30_010 }])).toEqual(told);
});

test('a lock that runs out when it would have anyway has survived the fault', () => {
  expect(fateCell(times([7950]), times([7900])).says).toBe('kept');
  expect(fateCell(times([2100]), times([7900])).says).toBe('lost');
  expect(fateCell(times([2100, null]), times([null])).says).toBe('may be lost');
});
