import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const read = (file: string) => readFileSync(`dist/site/${file}`, 'utf8');

test('no script that is cached at the first visit needs one that is cached on demand', () => {
  const cached = JSON.parse(/^const files = (.*);$/m.exec(read('offline.js'))![1]!) as string[];
  const needed = cached
    .filter((file) => file.endsWith('.js'))
    .flatMap((file) =>
      [...read(file).matchAll(/(?:from|import)"(\.[^"]+\.js)"/g)].map(([, path]) => posix.join(file, '..', path!)),
    );
  expect(needed).toContainEqual(expect.stringContaining('.worker'));
  expect(needed.filter((file) => !cached.includes(file))).toEqual([]);
});

test('embed/ can be copied alone: it imports only its own files', () => {
  const files = readdirSync('dist/site/embed').map((file) => `./${file}`);
  const needed = files.flatMap((file) =>
    [...read(`embed/${file}`).matchAll(/(?:from|import\(?)["`](\.[^"`]+\.js)/g)].map(([, path]) => path!),
  );
  expect(needed).toContain('./two-holders-live.js');
  expect(needed.filter((file) => !files.includes(file))).toEqual([]);
});

test('the pictures of the exercises are cached at the first visit', () => {
  const pictures = readdirSync('dist/site/assets').filter((file) => file.startsWith('exercise-stage'));
  const worker = read('offline.js');
  expect(pictures).not.toEqual([]);
  expect(pictures.filter((file) => !worker.includes(file))).toEqual([]);
});
