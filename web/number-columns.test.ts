import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromColumns, toColumns } from './number-columns.ts';

const recording = readFileSync(new URL('../lessons/thundering-herd/recorded/six.ndjson', import.meta.url), 'utf8');

test('any text comes back as it was', () => {
  const pieces = [
    '"seq":',
    '"atMs":',
    '0',
    '007',
    '9',
    '999999999999999',
    '12345678901234567890',
    '.',
    '-',
    '\n',
    '[',
    '$&',
    '’',
  ];
  const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 40 }).map((parts) => parts.join(''));
  fc.assert(
    fc.property(texts, (text) => fromColumns(toColumns(text)) === text),
    { seed: 1, numRuns: 1000 },
  );
});

test('a recording comes back as it was, and compresses better', () => {
  const columns = toColumns(recording);
  expect(fromColumns(columns) === recording).toBe(true);
  expect(gzipSync(columns).length).toBeLessThan(0.75 * gzipSync(recording).length);
});

test('a recording that the dev server sends plain is left alone', () => {
  expect(fromColumns(recording) === recording).toBe(true);
});
