/** Every variant that uses ZooKeeper and that `run --on` accepts, on a server whose owner already has all of their paths. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { allSets } from '../../../lessons/extras/playground/sets.ts';
import { lessons } from '../../../lessons/index.ts';
import { choose } from '../../../lessons/kit/choose.ts';
import { simulationFor } from '../../../lessons/kit/compare-runs.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { primerModels } from '../../../lessons/primer-models.ts';
import { recordsOfKind } from '../../analysis/facts/steps.ts';
import { serverNames } from '../../simulator/scenario/faults.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import { ancestorsOf, joinPath } from '../../zk/paths.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { startZootrope } from '../fixtures/zootrope.ts';
import { refuseUnsupported } from './faults.ts';

/** These are short, and between them delete, overwrite and create znodes. */
const shortRuns = [
  'registration/always-replacing',
  'build-a-lock/ephemeral',
  'runs-twice/corrected',
  'playground/tasks/led',
];
/** The runs mostly wait. */
const atOnce = 12;
/** Some runs last for minutes, so each is interrupted this long after its simulation last changes a znode. */
const afterLastChangeMs = 10_000;

const withEarlier = (model: Model): Model[] => [model, ...(model.earlier ? withEarlier(model.earlier) : [])];

function canRun({ ensemble, faults }: Scenario): boolean {
  try {
    for (const fault of faults) refuseUnsupported(fault, serverNames(1));
    return ensemble !== undefined;
  } catch {
    return false;
  }
}

interface PlannedRun {
  id: string;
  paths: string[];
  forMs: number;
}

function plannedRuns(isWanted: (id: string) => boolean): PlannedRun[] {
  const variants = [...lessons, ...primerModels, ...allSets]
    .flatMap(withEarlier)
    .flatMap((model) => model.variants.map(({ id }) => ({ id: `${model.id}/${id}`, model, variant: id })))
    .filter(({ id }, at, all) => all.findIndex((other) => other.id === id) === at)
    .filter(({ id }) => isWanted(id));
  return variants.flatMap(({ id, model, variant }) => {
    const simulation = simulationFor({ servers: 1 }, model, choose(model, { variant }));
    if (!canRun(simulation.scenario)) return [];
    const changes = recordsOfKind(simulate(simulation), 'znode');
    const paths = changes.flatMap(({ path }) => [...ancestorsOf(path), path]);
    return { id, paths, forMs: (changes.at(-1)?.atMs ?? 0) + afterLastChangeMs };
  });
}

/** A stat changes with every write to the znode, and with every child that comes or goes. */
async function statsBelow(zk: ZooKeeper, parent: string): Promise<object[]> {
  const paths = (await zk.getChildren(parent)).sort().map((name) => joinPath(parent, name));
  const trees = paths.map(async (path) => [{ path, ...(await zk.exists(path)) }, ...(await statsBelow(zk, path))]);
  return (await Promise.all(trees)).flat();
}

/** A session that lasted for the whole test could expire on a busy machine. */
async function inSession<T>(act: (zk: ZooKeeper) => Promise<T>): Promise<T> {
  const zk = await connect(zookeeper!);
  return act(zk).finally(() => zk.close());
}

/** Resolves once the command has reached the server, which is when it opens its trace's file. */
async function begin(id: string, on: string): Promise<ReturnType<typeof startZootrope>> {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const running = startZootrope('run', id, '--on', on, '--json', '--out', join(folder, 'trace.ndjson'));
  await vi.waitUntil(() => readdirSync(folder).length > 0 || running.child.exitCode !== null, 120_000);
  return running;
}

async function expectNothingTouched(runs: PlannedRun[]): Promise<void> {
  const waiting = runs.toSorted((a, b) => b.forMs - a.forMs);
  const home = `/owned-${process.pid}`;
  const paths = [...new Set(['', ...waiting.flatMap((run) => run.paths)])].map((path) => home + path);
  onTestFinished(() =>
    inSession(async (zk) => {
      for (const path of paths.toReversed()) await zk.delete(path).catch(() => undefined);
    }),
  );
  const before = await inSession(async (zk) => {
    await Promise.all(paths.map((path) => zk.create(path, 'mine')));
    return statsBelow(zk, home);
  });

  const failures: object[] = [];
  let lastStart: Promise<unknown> = Promise.resolve();
  async function runInTurn(): Promise<void> {
    for (let run = waiting.shift(); run; run = waiting.shift()) {
      const { id, forMs } = run;
      // They start one by one, so that their simulations don't starve the runs in progress.
      const starting = lastStart.then(() => begin(id, zookeeper! + home));
      lastStart = starting;
      const { child, done } = await starting;
      const timer = setTimeout(() => child.kill('SIGINT'), forMs);
      const { exit, stdout, stderr } = await done;
      clearTimeout(timer);
      if (stderr !== '' || !stdout.includes('"world":"live"')) failures.push({ id, exit, stderr });
    }
  }
  await Promise.all(Array.from({ length: atOnce }, runInTurn));
  expect.soft(await inSession((zk) => statsBelow(zk, home))).toEqual(before);
  expect(failures).toEqual([]);
}

test('four short runs touch no znode that was there', needs(anyZooKeeper), async () => {
  const runs = plannedRuns((id) => shortRuns.includes(id));
  expect(runs).toHaveLength(shortRuns.length);
  await expectNothingTouched(runs);
});

test('nor does any other run', { ...needs(anyZooKeeper), tags: 'nightly', timeout: 1_200_000 }, async () => {
  const runs = plannedRuns((id) => !shortRuns.includes(id));
  await expectNothingTouched(sampleOf(runs, atOnce));
});
