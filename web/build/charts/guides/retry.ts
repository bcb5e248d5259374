import type { Backoff } from '../../../../core/machines/retry/backoff.ts';
import { corrected } from '../../../../core/machines/retry/policy.ts';
import { formatDuration } from '../../../../core/text/duration.ts';
import type { Guide } from './guide.ts';

const { totalCalls, tryTimeoutMs, deadlineMs } = corrected;
const { baseMs, factor, windowCapMs } = corrected.backoff as Extract<Backoff, { kind: 'exponential' }>;
const firstWaits = [0, 1, 2].map((retry) => formatDuration(baseMs * factor ** retry)).join(', ');

export const retryGuide: Guide = {
  title: 'Retry with backoff',
  subtitle: `By default, a call gets ${totalCalls} tries, ${formatDuration(tryTimeoutMs!)} for each, and ${formatDuration(deadlineMs!)} in all.`,
  states: [
    { path: 'idle', words: 'No call is in progress.', place: { row: 0, x: 150, width: 180 } },
    {
      path: 'trying',
      words: 'Sends try n, and waits for the answer.',
      place: { row: 1, x: 12, width: 400 },
    },
    { path: 'idle:succeeded', words: 'Returns the result.', place: { row: 1, x: 504, width: 160 } },
    {
      path: 'weighing',
      includes: ['drawing', 'planned'],
      words: 'Is another try worth it?',
      place: { row: 2, x: 240, width: 220 },
    },
    {
      path: 'waiting',
      words: [
        'Backs off for a random time (jitter).',
        `Its limit doubles: ${firstWaits}… up to ${formatDuration(windowCapMs!)}.`,
      ],
      place: { row: 3, x: 12, width: 300 },
    },
    {
      path: 'idle:failed',
      words: 'Returns the last error.',
      isFailure: true,
      place: { row: 3, x: 388, width: 180 },
    },
  ],
  arrows: [
    {
      from: 'idle',
      to: 'trying',
      on: ['call'],
      heading: 'a call arrives',
      words: 'n = 1',
      route: { x: 240, width: 200 },
    },
    { from: 'trying', to: 'idle:succeeded', on: ['settled [hasSucceeded]'], heading: 'success' },
    {
      from: 'trying',
      to: 'weighing',
      on: ['settled [hasFailed]', 'after patience'],
      heading: 'error or timeout',
      route: { x: 350, width: 200 },
    },
    {
      from: 'weighing',
      to: 'waiting',
      on: ['always'],
      heading: 'yes',
      words: 'a transient error (such as 503), while tries and time are left',
      route: { x: 276, width: 200, label: 'left' },
    },
    {
      from: 'weighing',
      to: 'idle:failed',
      on: ['always [isHopeless]', 'always [endsTooLate]'],
      heading: 'no: give up',
      words: ['a permanent error (such as 400)', 'no tries or time left', 'a call that isn’t safe to repeat'],
      route: { x: 424, width: 235 },
    },
    {
      from: 'waiting',
      to: 'trying',
      on: ['after backoff'],
      heading: 'the wait is over',
      words: 'n = n + 1',
      route: { x: 44, width: 200, row: 1 },
    },
  ],
  omissions: [
    { words: 'cancelling', events: ['cancel'] },
    { words: 'retry budgets', arrows: [['trying', 'idle:failed']] },
    { words: 'Retry-After' },
    { words: 'the return to idle' },
  ],
};
