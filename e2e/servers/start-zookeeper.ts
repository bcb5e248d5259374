/**
 * A standalone Apache ZooKeeper of one's own, for as long as a test needs one and not a moment longer.
 */
import { findZooKeeper } from './find-zookeeper.ts';
import type { ZooKeeper } from './find-zookeeper.ts';
import { lastingPort } from './free-port.ts';
import type { RunningZooKeeper, Settings } from './running-zookeeper.ts';
import { untilServing } from './until-serving.ts';
import { startContainer } from './zookeeper-container.ts';
import { startJvm } from './zookeeper-jvm.ts';

export interface Start {
  /** What `findZooKeeper` found; looked for when absent. */
  server?: ZooKeeper;
  /** Session timeouts are clamped to 2 to 20 of these. */
  tickTimeMs?: number;
  /** Further settings; of no use to a server that is running already. */
  settings?: Settings;
}

/** @throws when there is no ZooKeeper to be had, or it does not serve: with the end of its log. */
export async function startZooKeeper(start: Start = {}): Promise<RunningZooKeeper> {
  const { server, tickTimeMs = 200, settings = {} } = start;
  const recipe = server ?? (await findOrThrow());
  if (recipe.kind === 'running') {
    const version = await untilServing(recipe.hostPort, recipe.from, 30_000, () => undefined);
    return { hostPort: recipe.hostPort, version, from: recipe.from, stop: () => Promise.resolve() };
  }
  const port = await lastingPort();
  return recipe.kind === 'java'
    ? startJvm(recipe, port, tickTimeMs, settings)
    : startContainer(recipe, port, tickTimeMs, settings);
}

async function findOrThrow(): Promise<ZooKeeper> {
  const finding = await findZooKeeper();
  if (finding.missing !== undefined) throw new Error(finding.missing);
  return finding.found;
}
