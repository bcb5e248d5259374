import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import type { ViteBuilder } from 'vite';
import { engineFlags } from '../engine-flags.ts';
import type { Generator } from '../generator/generator.ts';
import { addOfflineCache } from '../offline.ts';
import { figureEnvironments } from './figures.ts';

/** Runs the lessons on the generator's threads while Vite bundles the site and the embedded figures. */
export async function buildSite(builder: ViteBuilder, generator: Generator): Promise<void> {
  // They apply to every thread.
  for (const flag of engineFlags) setFlagsFromString(flag);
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
