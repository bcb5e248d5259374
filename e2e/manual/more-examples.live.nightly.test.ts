/** Runs the examples that are worth testing, but that the manual has no room for. */
import { globSync } from 'tinyglobby';
import { expect, test, vi } from 'vitest';
import { findChromium } from '../servers/find-browsers.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { followPage } from './examples.ts';
import { readPage, root } from './read-page.ts';

// More pages at once would take the processors from the tests that run on the wall clock beside this one.
vi.setConfig({ maxConcurrency: 2 });
const options = { ...needs(await findZooKeeper(), findChromium()), concurrent: true, timeout: 600_000 };
const files = globSync('e2e/manual/fixtures/more-examples/*.md', { cwd: root }).sort();

test.for(sampleOf(files, 8))('the examples of %s do what they say', options, async (file) => {
  expect(await followPage(readPage(file), false)).toEqual([]);
});
