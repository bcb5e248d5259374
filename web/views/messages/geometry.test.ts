import { scaleLinear } from 'd3-scale';
import { zoomIdentity } from 'd3-zoom';
import { expect, test } from 'vitest';
import {
  plotGeometry,
  windowAround,
  windowUnder,
  transformTo,
  lineAt,
  batchLines,
  type MessageLine,
} from './geometry.ts';
import type { Flight } from '../../../core/frame/views/messages.ts';

const wide = plotGeometry(836, 7, { fromMs: 0, toMs: 1000 });

test('time runs to the right, and a position maps back to its instant', () => {
  expect([wide.x(0), wide.x(1000)]).toEqual([96, 822]);
  expect(wide.atMs(wide.x(345))).toBeCloseTo(345);
  expect(wide.ticks.map(({ text }) => text)).toEqual(['0.0 s', '0.2 s', '0.4 s', '0.6 s', '0.8 s', '1.0 s']);
});

test('ticks have enough decimals to differ', () => {
  const near = plotGeometry(836, 7, { fromMs: 21_200, toMs: 21_260 });
  expect(near.ticks.slice(0, 2).map(({ text }) => text)).toEqual(['21.20 s', '21.21 s']);
});

test('a phone has its lanes below their names, and as wide as the screen', () => {
  const phone = plotGeometry(328, 7, { fromMs: 0, toMs: 1000 });
  expect([phone.isWide, phone.x(0), phone.x(1000)]).toEqual([false, 6, 314]);
});

test('what lies far outside is cut, and a bar is never too short to be seen', () => {
  expect(wide.inside(-5000)).toBe(96);
  expect(wide.x(99_000)).toBe(862);
  expect(wide.bar(500, 500, 46, 10).width).toBe(1.5);
});

test('the cursor is always visible, and the window stays within the run', () => {
  for (const atMs of [0, 1, 999, 49_999, 50_000]) {
    const { fromMs, toMs } = windowAround(atMs, 6000, 50_000);
    expect([fromMs >= 0, fromMs <= atMs, atMs <= toMs, toMs <= 50_000]).toEqual([true, true, true, true]);
  }
});

test('a single mark is a whole second, and has no digits', () => {
  expect(plotGeometry(280, 3, { fromMs: 940, toMs: 1070 }).ticks.map(({ text }) => text)).toEqual(['1 s']);
});

test('a gesture continues from the current window, and stops at the ends of the run', () => {
  const whole = scaleLinear([0, 50_000], [96, 822]);
  const view = { fromMs: 12_000, toMs: 14_500 };
  const transform = transformTo(view, whole);
  expect(transform.k).toBeCloseTo(20);
  expect(windowUnder(transform, whole)).toEqual(view);
  // As far as a finger goes from one end of the plot to the other.
  expect(windowUnder(transform.translate(-726 / transform.k, 0), whole)).toEqual({ fromMs: 14_500, toMs: 17_000 });
  expect(windowUnder(zoomIdentity, whole)).toEqual({ fromMs: 0, toMs: 50_000 });
});

test('a window that is dragged to an end of the run has a tick there', () => {
  const whole = scaleLinear([0, 50_000], [96, 822]);
  for (const scale of [3, 7, 11, 13.7]) {
    const ends = [96 - scale * 96, 822 - scale * 822].map((x) => {
      const { fromMs, toMs } = windowUnder(zoomIdentity.translate(x, 0).scale(scale), whole);
      return plotGeometry(836, 7, windowAround((fromMs + toMs) / 2, toMs - fromMs, 50_000)).ticks;
    });
    expect([ends[0]?.[0]?.x, ends[1]?.at(-1)?.x], `${scale} times`).toEqual([96, 822]);
  }
});

const flight = (seq: number, more: Partial<Flight> = {}): Flight =>
  ({
    seq,
    from: 'a',
    to: 'b',
    label: 'call',
    kind: 'request',
    sentMs: 0,
    endMs: 9,
    lost: false,
    ...more,
  }) as Flight;
const line = (seq: number, x: number, more: Partial<Flight> = {}, short = false): MessageLine => {
  return { flight: flight(seq, more), tone: 'talk', start: { x, y: 0 }, end: { x: x + 10, y: 100 }, short };
};

test('messages that look the same are batched, with filled or hollow ends', () => {
  const drawn = batchLines([
    line(1, 0),
    line(2, 50, { kind: 'reply' }),
    line(3, 90, { lost: true }),
    line(4, 95, {}, true),
  ]);
  expect(drawn.map(({ key }) => key)).toEqual(['talk long ', 'talk long lost', 'talk short ']);
  expect(drawn[0]).toMatchObject({
    lines: 'M0 0L10 100M50 0L60 100',
    filled: expect.stringMatching(/^M7 100a/),
    hollow: expect.stringMatching(/^M57 100a/),
  });
  expect(drawn.slice(1).map(({ filled, hollow }) => filled + hollow)).toEqual(['', '']);
});

test('the nearest line within reach is hit, but never a short one', () => {
  const lines = [line(1, 0), line(2, 8), line(3, 300), line(4, 200, {}, true)];
  expect(lineAt(lines, { x: 6, y: 50 })?.flight.seq).toBe(1);
  expect(lineAt(lines, { x: 12, y: 50 })?.flight.seq).toBe(2);
  expect(lineAt(lines, { x: 100, y: 50 })).toBeUndefined();
  expect(lineAt(lines, { x: 205, y: 50 })).toBeUndefined();
});
