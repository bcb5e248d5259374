import { expect, test } from 'vitest';
import { withRelativeMoves } from './relative-moves.ts';

const dot = 'a2 2 0 1 0 4 0a2 2 0 1 0 -4 0';

test.each([
  ['M36.7 195.1h6v6h-6zM52.6 195.1h6v6h-6zM12.7 203.1h6v6h-6z', 'm36.7 195.1h6v6h-6zm15.9 0h6v6h-6zm-39.9 8h6v6h-6z'],
  [`M5.6 42.1${dot}M10.8 42.1${dot}`, `m5.6 42.1${dot}m5.2 0${dot}`],
  // These don't end where they began.
  ['M1 1h6M9 9h6', 'M1 1h6M9 9h6'],
  ['M1 1a2 2 0 0 0 2 2a2 2 0 0 0 2 2M9 9h6v6h-6z', 'M1 1a2 2 0 0 0 2 2a2 2 0 0 0 2 2M9 9h6v6h-6z'],
])('%s becomes %s', (path, expected) => {
  expect(withRelativeMoves(`<path d="${path}"/>`)).toBe(`<path d="${expected}"/>`);
});
