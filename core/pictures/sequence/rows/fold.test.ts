import fc from 'fast-check';
import { expect, test } from 'vitest';
import { noteEntry } from './entry.ts';
import { fold, type Folded, rowsIn } from './fold.ts';

/** A capital letter is a landmark. */
const entriesOf = (letters: string) =>
  letters
    .split('')
    .map((letter, seq) => noteEntry({ atMs: seq, seq }, 'a', 'plain', letter, { isLandmark: letter < 'a' }));

const written = (nodes: readonly Folded[]): string =>
  nodes
    .map((node) => (node.is === 'row' ? node.entries[0]!.row.text : `${node.times ?? '?'}(${written(node.body)})`))
    .join('');

test.each([
  ['ababab', 'ababab'],
  ['abababab', '4(ab)'],
  ['aaaaXaaaaa', '4(a)X5(a)'],
  ['baaaabaaaabaaaabaaaa', '4(b4(a))'],
])('%s folds into %s', (letters, folded) => {
  expect(written(fold(entriesOf(letters)))).toBe(folded);
});

test('every entry is in exactly one row, and a loop has each of its rows as often as it says', () => {
  const repeats = fc.tuple(fc.stringMatching(/^[a-dX]{1,4}$/), fc.integer({ min: 1, max: 9 }));
  const isCounted = (nodes: readonly Folded[], rounds: number): boolean =>
    nodes.every((node) =>
      node.is === 'row'
        ? node.entries.length === rounds
        : node.times === undefined || isCounted(node.body, rounds * node.times),
    );
  fc.assert(
    fc.property(fc.array(repeats, { maxLength: 12 }), (parts) => {
      const entries = entriesOf(parts.map(([letters, times]) => letters.repeat(times)).join(''));
      const folded = fold(entries);
      const found = rowsIn(folded).flatMap((row) => row.entries);
      expect(found.sort((a, b) => a.seq - b.seq)).toEqual(entries);
      expect(isCounted(folded, 1)).toBe(true);
    }),
    { seed: 7, numRuns: 100 },
  );
});
