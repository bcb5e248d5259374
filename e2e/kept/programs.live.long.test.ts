/** The examples in the last release's manual, and the fault scripts of every release, run with today's build. */
import { afterAll, expect, test, vi } from 'vitest';
import type { Page } from '../manual/read-page.ts';
import { findChromium } from '../servers/find-browsers.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { surprisesIn, unpackManual } from './released-manual.ts';
import { describeKept } from './suite.ts';

// More pages at once would take the processors from the tests that run on the wall clock beside this one.
vi.setConfig({ maxConcurrency: 2 });

const manual = unpackManual();
afterAll(() => manual.remove());
const options = { ...needs(await findZooKeeper(), findChromium()), concurrent: true, timeout: 600_000 };

/** CI follows the API reference and the guides to the client and the machines, and a sample of the other pages. */
const isLibrary = ({ file }: Page): boolean => /^docs\/(api|client|machines)\//.test(file);
const others = manual.pages.filter((page) => !isLibrary(page));
const pages = [...manual.pages.filter(isLibrary), ...sampleOf(others, 12)];

test.for(pages)('the released examples of $file work, or have an upgrade step', options, async (page) => {
  expect(await surprisesIn(page)).toEqual([]);
});

describeKept('faultScripts');
