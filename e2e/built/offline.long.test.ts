import { readdirSync, readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const read = (file: string) => readFileSync(`dist/site/${file}`, 'utf8');

test('the service worker lists what pages load, but not the previews for chats or the stills for print', () => {
  const worker = read('offline.js');
  const loaded = globSync(['*.{html,svg,css}', '{assets,embed}/**', '!**/*.{txt,d.ts}', '!*-stills.svg'], {
    cwd: 'dist/site',
  });
  expect(loaded).toContainEqual(expect.stringContaining('.wasm'));
  expect([...loaded, 'lesson.png'].filter((file) => !worker.includes(file))).toEqual([]);
  expect(worker).not.toContain('two-holders.png');
  expect(worker).not.toContain('-stills.svg');
});

test('embed/ can be copied alone: it imports only its own files', () => {
  const files = readdirSync('dist/site/embed').map((file) => `./${file}`);
  const needed = files.flatMap((file) =>
    [...read(`embed/${file}`).matchAll(/(?:from|import\(?)["`](\.[^"`]+\.js)/g)].map(([, path]) => path!),
  );
  expect(needed).toContain('./two-holders-live.js');
  expect(needed.filter((file) => !files.includes(file))).toEqual([]);
});
