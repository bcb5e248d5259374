/** Runs a copy of a Playwright project as its user would. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { JSONReport, JSONReportSuite, JSONReportTestResult } from 'playwright/types/testReporter';
import { lastingPort, lastingPorts } from '../servers/free-port.ts';

export type TitledResult = JSONReportTestResult & { title: string; isExpected: boolean };

/** The environment without the variables by which a Playwright worker knows itself. */
export function outsidePlaywright(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(PW|PLAYWRIGHT_JSON|TEST_)/.test(name)));
}

/** Edits the configurations of docs/examples/playwright. @param use further options for its tests. */
export async function useFreePorts(folder: string, use: object): Promise<void> {
  const [first, second] = [await lastingPorts(4), await lastingPorts(4)];
  for (const name of ['playwright.config.ts', 'parallel.config.ts']) {
    const config = readFileSync(join(folder, name), 'utf8')
      .replace(/\b41([89])(\d)\b/g, (_, ten, offset) => String((ten === '8' ? first : second) + Number(offset)))
      .replace('use: {', `use: { ...${JSON.stringify(use)},`);
    writeFileSync(join(folder, name), config);
  }
}

/** @returns a result for each test. @throws if the run fails outside its tests. */
export async function runPlaywright(folder: string, args: string[], env: object = {}): Promise<TitledResult[]> {
  const command = ['node_modules/playwright/cli.js', 'test', '--reporter', 'json', '--timeout', '120000', ...args];
  const child = spawn(process.execPath, command, { cwd: folder, env: { ...outsidePlaywright(), ...env } });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  if (stdout === '') throw new Error(stderr);
  const { suites, errors } = JSON.parse(stdout) as JSONReport;
  if (errors[0]) throw new Error(`${errors[0].message}\n${stderr}`);
  const results = suites.flatMap(resultsIn);
  if (child.exitCode !== 0 && results.every(({ isExpected }) => isExpected)) throw new Error(stderr);
  return results;
}

/**
 * Runs a folder of e2e/fixtures/playwright against this checkout's build, with a shared ensemble at `$ZOO_SERVER`
 * and a free port in `$SERVICE_PORT`. A folder with a configuration of its own gets five ports from `$FIRST_PORT` on instead.
 *
 * @param use the options of its configuration.
 * @param env further variables for a folder with a configuration of its own.
 */
export async function runFixtureProject(
  name: string,
  use: object = {},
  env: object = {},
): Promise<{ results: TitledResult[]; remove: () => void }> {
  const root = join(import.meta.dirname, '../..');
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-project-'));
  cpSync(join(root, 'e2e/fixtures/playwright', name), folder, { recursive: true });
  cpSync(join(root, 'e2e/fixtures/playwright/keep-worker.mjs'), join(folder, 'keep-worker.mjs'));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(root, join(folder, 'node_modules/zootrope'));
  for (const each of ['playwright', 'xstate'])
    symlinkSync(join(root, 'node_modules', each), join(folder, 'node_modules', each));
  const remove = (): void => rmSync(folder, { recursive: true });
  const run = async (variables: object) => {
    try {
      return { results: await runPlaywright(folder, [], variables), remove };
    } catch (error) {
      remove();
      throw error;
    }
  };
  if (existsSync(join(folder, 'playwright.config.mjs'))) return run({ ...env, FIRST_PORT: await lastingPorts(5) });
  const port = await lastingPort();
  const server = `http://127.0.0.1:${port}`;
  const command = `node node_modules/zootrope/dist/core/node/cli.js serve --port 0 --control ${port}`;
  const config = {
    build: { external: ['**/dist/**'] },
    use,
    expect: { timeout: 60_000 },
    webServer: { command, url: `${server}/state` },
  };
  writeFileSync(join(folder, 'playwright.config.mjs'), `export default ${JSON.stringify(config)};`);
  return run({ ZOO_SERVER: server, SERVICE_PORT: await lastingPort() });
}

/** @param path of an attached figure. @returns the SVG that is saved beside it, whose text can be read. */
export function figureOf(path: string): string {
  const name = /zootrope(-service)?-figure/.exec(basename(path))![0];
  return readFileSync(join(dirname(path), '..', `${name}.svg`), 'utf8');
}

function resultsIn({ specs, suites = [] }: JSONReportSuite): TitledResult[] {
  const own = specs.map(({ title, tests: [test] }) => ({
    title,
    isExpected: test!.status === 'expected',
    ...test!.results.at(-1)!,
  }));
  return [...own, ...suites.flatMap(resultsIn)];
}
