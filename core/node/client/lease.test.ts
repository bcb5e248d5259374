import { expect, test } from 'vitest';
import { sessionLease } from './lease.ts';

const timeoutMs = 100;

/** Sends and hears at given times. @returns until when the session is sure to exist. */
function heldUntilMs(steps: readonly ['reconnecting' | 'sent' | 'answered', number][]): number {
  let nowMs = 0;
  const one = sessionLease(
    () => nowMs,
    () => nowMs,
  );
  for (const [step, atMs] of steps) {
    nowMs = atMs;
    one[step]();
  }
  for (nowMs = 0; one.holdsFor(timeoutMs);) nowMs++;
  return nowMs;
}

test.each([
  ['nothing was answered', [['sent', 10]], 0],
  [
    'an answer counts from when its question was sent',
    [
      ['sent', 10],
      ['answered', 90],
    ],
    110,
  ],
  // The pong to the first of two pings does not prove that the server has heard the second.
  [
    'an answer counts for the oldest question',
    [
      ['sent', 10],
      ['sent', 50],
      ['answered', 60],
    ],
    110,
  ],
  [
    'the next question prolongs it',
    [
      ['sent', 10],
      ['answered', 20],
      ['sent', 50],
      ['answered', 60],
    ],
    150,
  ],
  [
    'nothing answers what an old connection took along',
    [
      ['sent', 10],
      ['reconnecting', 20],
      ['sent', 30],
      ['answered', 40],
    ],
    130,
  ],
] as const)('%s', (_title, steps, expectedMs) => {
  expect(heldUntilMs(steps.map(([step, atMs]) => [step, atMs]))).toBe(expectedMs);
});

test('is over after a sleep, in which only the time of day went on', () => {
  const clocks = { steadyMs: 0, dayMs: 5000 };
  const one = sessionLease(
    () => clocks.steadyMs,
    () => clocks.dayMs,
  );
  const prove = () => {
    one.sent();
    one.answered();
  };
  prove();
  expect(one.holdsFor(timeoutMs)).toBe(true);
  clocks.dayMs += timeoutMs;
  expect(one.holdsFor(timeoutMs)).toBe(false);
  // If it was only set ahead, the next answer tells.
  prove();
  expect(one.holdsFor(timeoutMs)).toBe(true);
  clocks.dayMs -= 4000;
  expect(one.holdsFor(timeoutMs)).toBe(true);
  clocks.steadyMs += timeoutMs;
  expect(one.holdsFor(timeoutMs)).toBe(false);
});
