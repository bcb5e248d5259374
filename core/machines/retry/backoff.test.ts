import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { kazoo211, kazoo28, kazooRetry } from './kazoo-presets.ts';
import { cockatiel } from '../fixtures/cockatiel-backoff.ts';
import { isRandom, nextWait, type Backoff, type BackoffWait } from './backoff.ts';
import { always, refused, retry } from '../fixtures/retry-layers.ts';
import { trial } from '../fixtures/retry-trial.ts';
import { asWritten, type RetryPolicy } from './policy.ts';

/** The first waits, each with the same draw. */
function series(backoff: Backoff, draw: number, length: number): number[] {
  const waits: BackoffWait[] = [];
  for (let retry = 0; retry < length; retry++) waits.push(nextWait(backoff, waits.at(-1), draw));
  return waits.map(({ delayMs }) => delayMs);
}

describe('the waits of each kind', () => {
  const window = { kind: 'exponential', baseMs: 100, factor: 2, windowCapMs: 500 } as const;
  test.each<[string, Backoff, number, number[]]>([
    ['none', { kind: 'none' }, 0.5, [0, 0, 0, 0]],
    ['listed', { kind: 'listed', delaysMs: [5, 10] }, 0.5, [5, 10, 10, 10]],
    ['an empty list', { kind: 'listed', delaysMs: [] }, 0.5, [0, 0, 0, 0]],
    ['fixed', { kind: 'fixed', baseMs: 100 }, 0.5, [100, 100, 100, 100]],
    ['linear', { kind: 'linear', baseMs: 100, incrementMs: 50, windowCapMs: 220 }, 0.5, [100, 150, 200, 220]],
    ['exponential', window, 0.5, [100, 200, 400, 500]],
    ['full jitter', { ...window, jitter: 'full' }, 0.25, [25, 50, 100, 125]],
    ['full jitter from a floor', { ...window, floorMs: 80, jitter: 'full' }, 0.25, [85, 110, 160, 185]],
    ['equal jitter', { ...window, jitter: 'equal' }, 0.5, [75, 150, 300, 375]],
    ['additive jitter', { ...window, jitter: { plusMs: 40 } }, 0.5, [120, 220, 420, 520]],
    ['additive jitter under a cap', { ...window, jitter: { plusMs: 40 }, capMs: 510 }, 0.5, [120, 220, 420, 510]],
    ['whole steps', { ...window, jitter: { stepMs: 50 } }, 0.9, [50, 150, 350, 450]],
    ['multiplied', { ...window, jitter: { times: [1, 2] } }, 0.25, [125, 250, 500, 625]],
    ['decorrelated', { kind: 'decorrelated', baseMs: 100, factor: 3, capMs: 500 }, 0.5, [200, 350, 500, 500]],
    [
      'compounding',
      { kind: 'compounding', baseMs: 100, factor: 2, spread: 0.5, capMs: 400 },
      0.75,
      [125, 312.5, 500, 500],
    ],
  ])('%s', (_, backoff, draw, waits) => {
    expect(series(backoff, draw, 4)).toEqual(waits);
    expect(isRandom(backoff)).toBe(series(backoff, 0, 4).join() !== series(backoff, 0.9, 4).join());
  });
});

const recorded = JSON.parse(readFileSync(new URL('../fixtures/recorded/retries.json', import.meta.url), 'utf8')) as {
  waits: Record<string, Record<string, number[]>>;
  calls: Record<string, number>;
};

/** What each recorded line was configured as, read from its name; and to how many of our milliseconds it is exact. */
const configured: [pattern: RegExp, backoff: (...groups: string[]) => Backoff, unitMs: number, exactMs: number][] = [
  [
    /^cockatiel-(none|full|half) initial(\d+) max(\d+)/,
    (generator, initial, max) =>
      cockatiel({ generator: generator as 'full', initialDelay: Number(initial), maxDelay: Number(max) }),
    1,
    0,
  ],
  [
    /^cockatiel-decorrelatedV2 initial(\d+) max(\d+)/,
    (initial, max) => cockatiel({ initialDelay: Number(initial), maxDelay: Number(max) }),
    1,
    0.0005,
  ],
  [/^tenacity wait_exponential\(1,1\.\.10\)/, () => asWritten.backoff, 1000, 0.0005],
  [/^KazooRetry \S+ defaults \(max_delay (\d+)\)/, (max) => kazooRetry({ max_delay: Number(max) }), 1000, 0.0005],
];

describe('the waits that other libraries were seen to make', () => {
  test.each(Object.entries(recorded.waits))('%s', (name, series_) => {
    const [pattern, backoff, unitMs, exactMs] = configured.find(([pattern]) => pattern.test(name))!;
    const ours = backoff(...pattern.exec(name)!.slice(1));
    for (const [pinned, theirs] of Object.entries(series_)) {
      const waits = series(ours, Number(pinned.slice(2)), theirs.length);
      const farthest = Math.max(...waits.map((wait, index) => Math.abs(wait - theirs[index]! * unitMs)));
      // What they rounded when they wrote it down, and nothing else.
      expect([pinned, waits, farthest <= exactMs * (1 + 1e-6)]).toEqual([pinned, waits, true]);
    }
  });
});

/** What the number in each library's option counts: the calls, or those after the first. */
const calls: [pattern: RegExp, totalCalls: (many: number) => number][] = [
  [/^cockatiel retry maxAttempts=(\d+)$/, (many) => many + 1],
  [/^KazooRetry 2\.11\.0 max_tries=(\d+)$/, (max_tries) => kazoo211({ max_tries }).totalCalls],
  [/^KazooRetry 2\.8\.0 max_tries=(\d+)$/, (max_tries) => kazoo28({ max_tries }).totalCalls],
];

describe('calls made when every one of them fails', () => {
  test.each(Object.entries(recorded.calls))('%s: %i', (name, theirs) => {
    const [pattern, totalCalls] = calls.find(([pattern]) => pattern.test(name))!;
    const policy: RetryPolicy = { ...asWritten, totalCalls: totalCalls(Number(pattern.exec(name)![1])) };
    expect(trial({ layers: retry(policy), answer: always(refused) }).made).toHaveLength(theirs);
  });
});
