import type { ShareThreshold, WindowKind } from '../../../../core/machines/breaker/window.ts';
import { breakerCorrected } from '../../../../core/node/machines/presets.ts';
import { formatDuration } from '../../../../core/text/duration.ts';
import type { Guide } from './guide.ts';

const { window, trips, open, halfOpen } = breakerCorrected();
const { windowMs } = window as Extract<WindowKind, { kind: 'time' }>;
const [failures, slow] = trips as [ShareThreshold, ShareThreshold];
const shortestWait = formatDuration(open.firstMs * (1 - open.jitter));

export const breakerGuide: Guide = {
  title: 'Circuit breaker',
  subtitle: 'Stops calling a failing service. Each option is shown where it acts, with its default.',
  states: [
    {
      path: 'closed',
      words: 'Calls go through. Failed ones are counted in a sliding window, and slow ones if you set slowMs.',
      code: [`windowMs = ${formatDuration(windowMs)}`],
      place: { row: 0, x: 12, width: 200 },
    },
    {
      path: 'open',
      words:
        'Calls are rejected at once. The longer the wait, the more rest the service gets, but the later its recovery is noticed.',
      code: [`openForMs = ${formatDuration(open.firstMs)}`, `jitter = ${open.jitter}`],
      place: { row: 0, x: 430, width: 234 },
    },
    {
      path: 'halfOpen',
      words: 'A few trial calls go through to test the service. All others are rejected.',
      code: [`permits = ${halfOpen.permits}`],
      place: { row: 1, x: 340, width: 260 },
    },
  ],
  arrows: [
    {
      from: 'closed',
      to: 'open',
      on: ['settled [trips]'],
      heading: 'too many fail, or are slow',
      words: 'once the window has enough calls to judge by',
      code: [
        `failureShare = ${failures.share}%`,
        `slowShare = ${slow.share}%`,
        `minimumCalls = ${failures.minimumVolume}`,
      ],
    },
    {
      from: 'open',
      to: 'halfOpen',
      on: ['call [isRested]'],
      heading: 'the wait is over',
      words: `(${shortestWait} to ${formatDuration(open.firstMs)} at first), and the next call arrives`,
      route: { x: 452, width: 150, label: 'left' },
    },
    {
      from: 'halfOpen',
      to: 'open',
      on: ['settled [reopens]', 'after deadline'],
      heading: 'too many trials fail',
      words: `or are slow, or outlast your deadlineMs. The wait doubles, up to ${formatDuration(open.maxMs)}`,
      route: { x: 492, width: 172 },
    },
    {
      from: 'halfOpen',
      to: 'closed',
      on: ['settled [recloses]'],
      heading: 'the trials pass',
      words: 'the counts and the wait are reset',
      route: { x: 112, width: 210, label: 'above' },
    },
  ],
  omissions: [
    {
      words: 'the manual controls trip(), reset(), isolate(), disable() and observe()',
      events: ['trip', 'reset'],
      states: ['isolated', 'disabled', 'observing'],
    },
  ],
};
