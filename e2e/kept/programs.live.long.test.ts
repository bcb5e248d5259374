/** The examples in the last release's manual, and the fault scripts of every release, run with today's build. */
import { afterAll, expect, test, vi } from 'vitest';
import { findChromium } from '../servers/find-browsers.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { entriesOf } from './entries.ts';
import { isInTodaysManual, surprisesIn, unpackManual } from './released-manual.ts';
import { describeKept } from './suite.ts';
import { tierIn } from './tier-in.ts';

// More pages at once would take the processors from the tests that run on the wall clock beside this one.
vi.setConfig({ maxConcurrency: 2 });

const manual = unpackManual();
afterAll(() => manual.remove());
const options = { ...needs(await findZooKeeper(), findChromium()), concurrent: true, timeout: 600_000 };

/** e2e/manual/examples.long.test.ts follows the other pages, and compares their wording too. */
const pages = manual.pages.filter((page) => !isInTodaysManual(page));
const sample = sampleOf(pages, 2);

for (const page of pages)
  test(
    `the released examples of ${page.file} work, or have an upgrade step`,
    { ...options, ...tierIn(sample, page) },
    async () => {
      expect(await surprisesIn(page)).toEqual([]);
    },
  );

const scripts = entriesOf('faultScripts');
describeKept(scripts, { inCi: sampleOf(scripts, 1) });
