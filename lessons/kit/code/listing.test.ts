import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { linesOf, printedModule } from '../fixtures/listings/print.ts';
import { listing } from './listing.ts';

const lessons = join(import.meta.dirname, '../..');

test.each(globSync('**/code/index.ts', { cwd: lessons }).map(dirname))(
  '%s is printed as it is written (else: npm run listings)',
  (folder) => {
    expect(readFileSync(join(lessons, folder, 'printed.ts'), 'utf8')).toBe(printedModule(join(lessons, folder)));
  },
);

test('readers see neither imports nor marks', () => {
  const source = `import {
  work,
} from './app.js';

// @at retry:trying retry:waiting @name call
await work(); // A remark.
/** @type {number} */
let ms = 5;
done();
`;
  expect(linesOf(source)).toEqual([
    { text: 'await work(); // A remark.', at: ['retry:trying', 'retry:waiting'], name: 'call' },
    { text: 'let ms = 5;' },
    { text: 'done();' },
  ]);
  expect(() => linesOf('// @on retry:trying')).toThrow('unknown mark "@on"');
});

test('a run’s settings replace a line’s literals, but no digit of a name or a string', () => {
  const printed = { lines: [{ text: "s3.put('/v1', 'a', 1_000, 0.5, 7);", name: 'put' as const }] };
  const { lines } = listing('retry', printed, { put: { literals: [40_000, '/v2', 0.25] } });
  expect(lines).toEqual([{ text: "s3.put('/v2', 'a', 40_000, 0.25, 7);" }]);
});
