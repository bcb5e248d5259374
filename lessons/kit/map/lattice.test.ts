import { expect, test } from 'vitest';
import { emptyLattice, refine } from './lattice.ts';

const [columns, rows] = [33, 17];

/** Refines a lattice of which `harmAt` is the truth. @param storyAt what happens there. */
function refined(harmAt: (column: number, row: number) => boolean, storyAt = (_column: number, _row: number) => 0) {
  const map = emptyLattice(columns, rows);
  for (const step of [8, 4, 2, 1])
    refine(map, step, (column, row) => ({ harm: Number(harmAt(column, row)), shape: storyAt(column, row) }));
  const truth = Array.from({ length: columns * rows }, (_, at) =>
    Number(harmAt(at % columns, Math.floor(at / columns))),
  );
  return { harms: map.spots.map((spot) => spot!.harm), truth, runs: map.ran.size };
}

test('a border is found to the spot, with runs along it only', () => {
  const { harms, truth, runs } = refined((column, row) => 2 * row > column + 5);
  expect(harms).toEqual(truth);
  expect(runs).toBeLessThan((columns * rows) / 3);
});

test('a straight border needs fewer runs than it is long', () => {
  const { harms, truth, runs } = refined((_, row) => row > 4);
  expect(harms).toEqual(truth);
  expect(runs - refined(() => false).runs).toBeLessThan(columns);
});

test('where narrow islands come in a rhythm, those between the first runs are found too', () => {
  const { harms, truth } = refined((column, row) => row === 8 && [0, 3, 16, 21, 27].includes(column));
  expect(harms).toEqual(truth);
});

test('where everything is the same, there are only the first runs', () => {
  expect(refined(() => false).runs).toBe(5 * 3);
});

test('an island between two runs is found when something else happens around it, and followed along its shore', () => {
  const isOn = (column: number, row: number) => Math.abs(column - 12) + Math.abs(row - 5) <= 2;
  const isNear = (column: number) => Number(column > 9);
  expect(refined(isOn).harms).not.toContain(1);
  const { harms, truth } = refined(isOn, isNear);
  expect(harms).toEqual(truth);
});
