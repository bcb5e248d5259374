import { describe, expect, test } from 'vitest';
import type { Timeline, Lane } from './timeline.ts';
import { shapesOf } from './layout.ts';
import type { Room } from './plan.ts';
import type { Shape } from '../shapes/shape.ts';

const lane = { rows: 1, spans: [], marks: [], wedges: [], stairs: [] };
/** Ten have an answer at 1,010 ms and ten at 1,020 ms, nine of them a bad one; the others never get any. */
const tries: Lane = {
  ...lane,
  id: 'tries',
  name: 'Tries',
  counts: 'got nothing',
  cells: {
    count: 1000,
    answers: [
      { atMs: 1010, got: '++++++++++' },
      { atMs: 1020, got: '-+--------' },
    ],
  },
};
const counts: Lane = { ...lane, id: 'count', name: 'Count', stairs: [{ atMs: 1010, count: 9 }] };
const figure: Timeline = { startMs: 1000, endMs: 1100, lanes: [tries, counts], bands: [], arrows: [], told: [] };

const isCells = (shape: Shape) => shape.is === 'path' && /^(fill|pale|band) /.test(shape.look);

/** How many cells there are of each look. */
function cellsIn(room: Room): Record<string, number> {
  const paths = shapesOf(figure, room).filter(isCells) as { look: string; d: string }[];
  return Object.fromEntries(paths.map(({ look, d }) => [look, d.split('z').length - 1]));
}

describe.each([
  ['on a page', { width: 750, height: 650 }],
  ['on a phone', { width: 320, height: 260 }],
  ['on a card', { width: 216, height: 96, isCard: true }],
])('%s', (_where, room) => {
  test('there is a cell for each, in the colour of its answer', () => {
    expect(cellsIn(room)).toEqual({ 'fill holds': 11, 'pale harm': 9, 'band done': 980 });
    expect(cellsIn({ ...room, nowMs: 1015 })).toEqual({ 'fill holds': 10, 'band done': 990 });
  });

  test('all cells are above the time axis, and inside', () => {
    const cells = shapesOf(figure, room)
      .filter(isCells)
      .flatMap((shape) => [...(shape as { d: string }).d.matchAll(/M(\S+) (\S+?)h([\d.]+)/g)]);
    expect(cells.length).toBeGreaterThan(0);
    for (const [, x, y, side] of cells) {
      expect(Number(x) + Number(side)).toBeLessThanOrEqual(room.width);
      expect(Number(y) + Number(side)).toBeLessThanOrEqual(room.height * 0.76);
    }
  });
});

test('the lane’s head counts the empty answers so far', () => {
  const textsAt = (nowMs: number, asks?: Room['asks']) =>
    shapesOf(figure, { width: 750, height: 650, nowMs, asks }).flatMap((shape) =>
      shape.is === 'text' ? shape.text : [],
    );
  expect(textsAt(1015)).toContain('0 got nothing');
  expect(textsAt(1100)).toContain('9 got nothing');
  expect(textsAt(1015, 'tries')).not.toContain('0 got nothing');
});

test('on a phone, a count that has no room above it has its name over its first steps', () => {
  const later: Lane = { ...counts, counts: 'failed', stairs: [{ atMs: 1050, count: 1520 }] };
  const shapes = shapesOf({ ...figure, lanes: [tries, later] }, { width: 320, height: 260 });
  const texts = shapes.flatMap((shape) => (shape.is === 'text' ? shape.text : []));
  expect(texts).toEqual(expect.arrayContaining(['Count', '1,520 failed']));
});
