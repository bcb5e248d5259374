import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import type { ViteBuilder } from 'vite';
import type { Generator } from '../generator/generator.ts';
import { addOfflineCache } from '../offline.ts';
import { figureEnvironments } from './figures.ts';

/** Runs the lessons on the generator's threads while Vite bundles the site and the embedded figures. */
export async function buildSite(builder: ViteBuilder, generator: Generator): Promise<void> {
  tuneEngine();
  const { root, build, logger } = builder.config;
  const folder = resolve(root, build.outDir);
  rmSync(folder, { recursive: true, force: true });
  async function bundle(...environments: string[]): Promise<void> {
    for (const name of environments) await builder.build(builder.environments[name]!);
  }
  try {
    await Promise.all([
      makeAll(generator, (line) => logger.info(line)),
      bundle('client'),
      bundle(...Object.values(figureEnvironments)),
    ]);
  } finally {
    await generator.close();
  }
  await addOfflineCache(folder);
}

/**
 * A build runs thousands of functions for a short time each. By default, V8 spends almost a third of the build's processor time on
 * optimising them, and a tenth on collecting garbage. The flags apply to every thread.
 *
 * Limitation: only for Node 20, with which they were measured. V8's flags change between its versions.
 */
function tuneEngine(): void {
  if (!process.versions.node.startsWith('20.')) return;
  // Optimise later, and less thoroughly.
  setFlagsFromString('--interrupt-budget=300000 --no-turbo-inlining --no-turbo-loop-peeling');
  // A worker holds a lesson's traces, which would be marked again each time a small heap grows. No core is free to help.
  setFlagsFromString('--initial-old-space-size=512 --no-parallel-scavenge');
}

const reportEveryMs = 2000;

async function makeAll(generator: Generator, report: (line: string) => void): Promise<void> {
  const names = [...(await generator.list()).keys()];
  let made = 0;
  const timer = setInterval(
    () => report(`running the lessons: ${made} of ${names.length} targets made`),
    reportEveryMs,
  );
  try {
    await Promise.all(names.map((name) => generator.make(name).then(() => made++)));
  } finally {
    clearInterval(timer);
  }
}
