/**
 * Real processes contend for 1 to 3 permits under freezes, cuts and kills. Every tool has to name the same culprit and the same
 * duration, and to agree with the server and the processes' own logs. A run that disagrees is kept in test-results/watch-agreement.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { findChromium } from '../servers/find-browsers.ts';
import { findPosix } from '../servers/find-system-feature.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { startZooKeeper } from '../servers/start-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { sampledSeeds, sampleOf } from '../suite/sampled.ts';
import { browserVenue } from './browser-venue.ts';
import { report, withLog } from './disagreements.ts';
import { figuresOf, type GateRun, gateRuns, type GateVenue, hasFalseBelief } from './gate-runs.ts';
import { gatePlanOf, type Plan } from './plan.ts';
import { relayedServer } from './relayed-server.ts';
import { storyIn } from './told.ts';

const atOnce = 4;
const timeout = 3_600_000;
const browser = findChromium();
const zooKeeper = await findZooKeeper();
const javaZooKeeper = zooKeeper.found?.kind === 'java' ? zooKeeper : { missing: 'this test runs ZooKeeper in a JVM' };

async function sweep(seeds: readonly number[], venueOf?: (plan: Plan) => Promise<GateVenue>): Promise<GateRun[]> {
  const runs: GateRun[] = [];
  for (let at = 0; at < seeds.length; at += atOnce) {
    runs.push(...(await gateRuns(seeds.slice(at, at + atOnce), venueOf)));
    if (runs.length % 20 === 0 || runs.length === seeds.length) console.log(figuresOf(runs));
  }
  return runs;
}

/** Tools that accuse nobody would agree too, so enough runs of each size must have a culprit. */
function expectAgreement(runs: readonly GateRun[], tool: string): void {
  expect(runs.flatMap(({ disagreements }) => disagreements)).toEqual([]);
  for (const permits of [1, 2, 3]) {
    const own = runs.filter(({ plan }) => plan.permits === permits);
    const harmed = own.filter(hasFalseBelief);
    const shared = harmed.filter(({ words }) => storyIn(words[tool]!)?.who === storyIn(words['check']!)!.who);
    expect(harmed.length).toBeGreaterThan(own.length / 2);
    expect(shared.length).toBeGreaterThan(own.length / 4);
  }
}

test('the live page, check, open, figure and a test’s report agree', { ...needs(findPosix()), timeout }, async () => {
  expectAgreement(await sweep(sampledSeeds(200, 33)), report);
});

test(
  'so does open on Apache ZooKeeper’s transaction log',
  { ...needs(findPosix(), javaZooKeeper), timeout },
  async () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'zootrope-data-'));
    onTestFinished(() => rmSync(dataDir, { recursive: true }));
    const config = { dataDir, preAllocSize: 64, maxSessionTimeout: 60_000 };
    const apache = await startZooKeeper({ server: zooKeeper.found!, tickTimeMs: 100, settings: { config } });
    onTestFinished(apache.stop);
    const apacheVenue = async ({ path }: Plan): Promise<GateVenue> => ({
      server: await relayedServer(apache.hostPort, path),
      log: join(dataDir, 'version-2'),
    });
    expectAgreement(await sweep(sampledSeeds(200, 33), apacheVenue), withLog);
  },
);

test(
  'so do Chromium and the report of a real Playwright test',
  { ...needs(findPosix(), browser), timeout },
  async () => {
    const launched = await chromium.launch({ executablePath: browser.found!.executablePath, args: [...quietChromium] });
    onTestFinished(() => launched.close());
    const page = await launched.newPage();
    const inBrowsers = (plan: Plan): Promise<GateVenue> => browserVenue(plan, page);
    // In each of these, a holder wakes up from a freeze.
    const plans = Array.from({ length: 40 }, (_, seed) => gatePlanOf(seed)).filter(({ strikes }) =>
      strikes.every(({ kind }) => kind === 'freeze'),
    );
    const runs: GateRun[] = [];
    for (const permits of [1, 2, 3]) {
      const [plan] = sampleOf(
        plans.filter((each) => each.permits === permits),
        1,
      );
      runs.push(...(await gateRuns([plan!.seed], inBrowsers)));
    }
    console.log(figuresOf(runs));
    expect(runs.flatMap(({ disagreements }) => disagreements)).toEqual([]);
    expect(runs.filter((run) => hasFalseBelief(run) && storyIn(run.words[report]!)).length).toBeGreaterThan(1);
  },
);
