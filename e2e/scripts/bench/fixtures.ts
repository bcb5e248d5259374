import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { runPlaywright, useFreePorts } from '../../playwright/playwright-project.ts';
import { interleaved, ratio, type Measure } from './rounds.ts';
import { root } from './site.ts';

/** What an empty Playwright test costs. A bare client in the worker is the least that a test's own backend could be. */
export async function benchFixtures(rounds: number, progress: (line: string) => void) {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-bench-'));
  try {
    await createProject(folder);
    const contestants = {
      zooServer: timePerTest(folder, 'shared'),
      'own backend': timePerTest(folder, 'process'),
      'own bare client': timePerTest(folder, 'client'),
    };
    const found = await interleaved(contestants, rounds, progress);
    const ratios = {
      'zooServer / own backend': ratio(found.zooServer, found['own backend']),
      'zooServer / own bare client': ratio(found.zooServer, found['own bare client']),
    };
    return { unit: 'ms per test', ...found, ratios };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** From one test's start to the next one's, because a test's reported duration leaves out its wait for a turn. */
function timePerTest(folder: string, setup: string): Measure {
  return async () => {
    const results = await runPlaywright(folder, ['empty'], { SETUP: setup });
    const failed = results.find(({ status }) => status !== 'passed');
    if (failed) throw new Error(`an empty test failed: ${failed.error?.message}`);
    const starts = results.map(({ startTime }) => Date.parse(startTime));
    return (starts.at(-1)! - starts[0]!) / (starts.length - 1);
  };
}

/** The manual's example, with this checkout's build and dependencies. */
async function createProject(folder: string): Promise<void> {
  const modules = join(folder, 'node_modules');
  for (const source of ['docs/examples/playwright', 'e2e/fixtures/playwright/empty-tests'])
    cpSync(join(root, source), folder, { recursive: true });
  for (const path of ['package.json', 'dist/core/node'])
    cpSync(join(root, path), join(modules, 'zootrope', path), { recursive: true });
  mkdirSync(join(modules, '.bin'));
  for (const name of ['playwright', 'valibot', 'xstate', 'yaml'])
    symlinkSync(join(root, 'node_modules', name), join(modules, name));
  symlinkSync('../zootrope/dist/core/node/cli.js', join(modules, '.bin/zootrope'));
  // The checkout has the runner under its other name.
  const config = join(folder, 'playwright.config.ts');
  const text = readFileSync(config, 'utf8').replace('@playwright/test', 'playwright/test');
  // Compiling the app for each test would count against its own backend.
  writeFileSync(config, text.replace('npx tsx server.ts', 'node server.js'));
  const code = ts.transpile(readFileSync(join(folder, 'server.ts'), 'utf8'), {
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.ES2022,
  });
  writeFileSync(join(folder, 'server.js'), code);
  await useFreePorts(folder, {});
}
