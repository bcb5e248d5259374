import { expect, test, vi } from 'vitest';
import { findChromium } from '../servers/find-browsers.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { followPage } from './examples.ts';
import { pageFiles, readPage } from './read-page.ts';

// Many pages wait for a real server, and one at a time would outlast all other tests.
vi.setConfig({ maxConcurrency: 2 });
const options = { ...needs(await findZooKeeper(), findChromium()), concurrent: true, timeout: 600_000 };
const nightly = { ...options, tags: 'nightly' };

const others = pageFiles().filter((file) => file !== 'README.md');
const sample = ['README.md', ...sampleOf(others, 3)];
const largerSample = new Set([...others.filter((file) => file.startsWith('docs/start/')), ...sampleOf(others, 12)]);

for (const file of new Set([...sample, ...largerSample]))
  test(`the examples of ${file} do what it says`, sample.includes(file) ? options : nightly, async () => {
    expect(await followPage(readPage(file), false)).toEqual([]);
  });

test.for([
  ['```js\nconsole.log(1 + 1); // 3\n```', 'printed:\n2'],
  ["```ts\nimport { connect } from 'zootrope/client';\nconnect(2181);\n```", 'TS2345'],
  ['```console\n$ echo a; echo b\nb\na\n```', 'didn\'t print "a"'],
  ['```console\n$ npx zootrope run nothing\n```', 'exited with 2, not 0'],
  ['```js title="a.js"\n1;\n```\n\n```diff title="a.js"\n-2;\n```', 'lines that this diff changes'],
  ["```js design\nat(0, participant('Ana'), () => {});\nclaim('It holds.', () => false);\n```", 'claim is false'],
  ['```console\n$ echo other > race.svg\n```\n\n![A race](race.svg)', "isn't what the page's commands draw"],
])('the false example %j is reported', nightly, async ([markdown, problem]) => {
  expect(await followPage(readPage('docs/draft.md', markdown), false)).toEqual([expect.stringContaining(problem!)]);
});
