import type { Backoff } from '../../../../core/machines/retry/backoff.ts';
import { corrected } from '../../../../core/machines/retry/policy.ts';
import { formatDuration } from '../../../../core/text/duration.ts';
import type { Guide } from './guide.ts';

const { totalCalls, tryTimeoutMs, deadlineMs } = corrected;
const { baseMs, factor, windowCapMs } = corrected.backoff as Extract<Backoff, { kind: 'exponential' }>;
const firstWaits = [0, 1].map((retry) => formatDuration(baseMs * factor ** retry)).join(', ');

export const retryGuide: Guide = {
  title: 'Retry with backoff',
  subtitle: 'The life of one call, with the options that control it.',
  states: [
    { path: 'idle', words: 'No call is in progress.', place: { row: 0, x: 140, width: 180 } },
    {
      path: 'trying',
      words: 'One attempt is in flight.',
      code: [`tryTimeoutMs = ${formatDuration(tryTimeoutMs!)}`],
      place: { row: 1, x: 12, width: 436 },
    },
    { path: 'idle:succeeded', words: 'The caller gets the result.', place: { row: 1, x: 540, width: 124 } },
    {
      path: 'weighing',
      includes: ['drawing', 'planned'],
      words: 'Should it try again?',
      code: [`totalCalls = ${totalCalls}`, `deadlineMs = ${formatDuration(deadlineMs!)}`],
      place: { row: 2, x: 252, width: 196 },
    },
    {
      path: 'waiting',
      words: `Waits a random time (jitter), so that clients don’t retry together. The longest wait doubles with each attempt: ${firstWaits}… up to ${formatDuration(windowCapMs!)}. Any Retry-After is added.`,
      code: ['backoff'],
      place: { row: 3, x: 12, width: 300 },
    },
    {
      path: 'idle:failed',
      words: 'The caller gets the last error.',
      isFailure: true,
      place: { row: 3, x: 400, width: 140 },
    },
  ],
  arrows: [
    { from: 'idle', to: 'trying', on: ['call'], heading: 'a call arrives', route: { x: 230, width: 200 } },
    { from: 'trying', to: 'idle:succeeded', on: ['settled [hasSucceeded]'], heading: 'it succeeds' },
    {
      from: 'trying',
      to: 'weighing',
      on: ['settled [hasFailed]', 'after patience'],
      heading: 'it fails, or times out',
      route: { x: 350, width: 200 },
    },
    {
      from: 'weighing',
      to: 'waiting',
      on: ['always'],
      heading: 'yes',
      words: 'a transient error, such as a timeout or a 503, with attempts and time left',
      route: { x: 282, width: 180, label: 'left' },
    },
    {
      from: 'weighing',
      to: 'idle:failed',
      on: ['always [isHopeless]', 'always [endsTooLate]'],
      heading: 'no: give up',
      words: 'no attempts or time are left, the error is permanent, or a repeat is unsafe',
      code: ['retryOn, whenUnsure'],
      route: { x: 424, width: 235 },
    },
    {
      from: 'waiting',
      to: 'trying',
      on: ['after backoff'],
      heading: 'the wait is over',
      words: 'the next attempt starts',
      route: { x: 44, width: 200, row: 1 },
    },
  ],
  omissions: [
    { words: 'cancelling', events: ['cancel'] },
    { words: 'a refusal by a retry budget', arrows: [['trying', 'idle:failed']] },
    { words: 'the return to idle after either outcome' },
  ],
};
