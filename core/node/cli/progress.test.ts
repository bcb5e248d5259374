import { expect, test } from 'vitest';
import { progress } from './progress.ts';

const erase = '\r\x1b[K';

function onTerminal({ isTTY = true, columns = 80 } = {}) {
  const written: string[] = [];
  const clock = { nowMs: 1000 };
  const bar = progress({ isTTY, columns, write: (text) => written.push(text) }, () => clock.nowMs);
  return { bar, written, clock };
}

test('draws a bar where the part is known, the label alone where it is not, and erases the line', () => {
  const { bar, written, clock } = onTerminal();
  bar.update('half', 0.5);
  clock.nowMs += 100;
  bar.update('waiting');
  bar.clear();
  expect(written).toEqual([`${erase}${'█'.repeat(15)}${'░'.repeat(15)} half`, `${erase}waiting`, erase]);
});

test('writes nothing to a pipe', () => {
  const { bar, written } = onTerminal({ isTTY: false });
  bar.update('half', 0.5);
  bar.clear();
  expect(written).toEqual([]);
});

test('writes nothing in the first second, and ten times a second after that', () => {
  const { bar, written, clock } = onTerminal();
  for (clock.nowMs = 0; clock.nowMs < 1300; clock.nowMs++) bar.update(String(clock.nowMs));
  expect(written).toEqual(['1000', '1100', '1200'].map((label) => erase + label));
});

test.each([0.5, undefined])('a long label never wraps (part: %s)', (part) => {
  const { bar, written } = onTerminal({ columns: 40 });
  bar.update('x'.repeat(100), part);
  expect(written[0]!.slice(erase.length)).toHaveLength(39);
});
