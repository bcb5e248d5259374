import { expect, test } from 'vitest';
import { emptyLane, type Timeline, type Span } from './timeline.ts';
import { shapesOf } from './layout.ts';

/** Forty rows, each of which ends a little later than the one above. */
const spans = Array.from({ length: 40 }, (_, row): Span => {
  return { row, fromMs: 1000, toMs: 2000 + row * 200, look: 'bar', tone: 'harm', label: 'too long', says: '' };
});
const lane = { ...emptyLane, id: 'calls', name: 'The calls', rows: 40, spans };
const figure: Timeline = { endMs: 10_000, lanes: [lane], bands: [], arrows: [], told: [] };

const labels = (nowMs: number) =>
  shapesOf(figure, { width: 700, height: 300, nowMs }).flatMap((shape) =>
    shape.is === 'text' && shape.text === 'too long' ? [shape] : [],
  );

test('a label appears once in a stack, on the rows with the most room for it', () => {
  const [label, ...others] = labels(10_000);
  expect(others).toEqual([]);
  expect(label!.y).toBeGreaterThan(200);
});

test('it waits until there are rows under all of it, and then stays where it is', () => {
  expect(labels(1200)).toEqual([]);
  expect(labels(5000)).toEqual(labels(10_000));
});

test('a span that goes on beyond the figure ends in slivers, and the first time of day says that it is UTC', () => {
  const ana: Span = { fromMs: 0, toMs: 10_000, look: 'bar', tone: 'holds', says: '', isTorn: { to: true } };
  const one: Timeline = { ...figure, startedAtMs: 0, lanes: [{ ...lane, rows: 1, spans: [ana] }] };
  const shapes = shapesOf(one, { width: 700, height: 300 });
  const [whole, ...slivers] = shapes.filter((shape) => shape.is === 'rect').map(({ x, width }) => x + width);
  expect(slivers).toHaveLength(2);
  expect(slivers.every((right) => right > whole! && right <= 700)).toBe(true);
  const times = shapes.flatMap((shape) => (shape.is === 'text' && shape.look === 'tick' ? [shape.text] : []));
  expect(times.map((text) => text.endsWith(' UTC'))).toEqual([true, ...times.slice(1).map(() => false)]);
});

test.each<[Partial<Span>, boolean]>([
  [{}, true],
  [{ look: 'hatched' }, false],
  [{ look: 'ghost' }, false],
  [{ wrong: true }, false],
])('only a holder that is running and right is green: %j', (state, isGreen) => {
  const ana: Span = { fromMs: 0, toMs: 5000, look: 'bar', tone: 'holds', says: '', ...state };
  const shapes = shapesOf({ ...figure, lanes: [{ ...lane, rows: 1, spans: [ana] }] }, { width: 700, height: 300 });
  expect(shapes.some(({ look }) => look.includes('holds'))).toBe(isGreen);
});
