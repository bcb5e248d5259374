/** Runs a copy of docs/examples/playwright as its user would. */
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { JSONReport, JSONReportSuite, JSONReportTestResult } from 'playwright/types/testReporter';
import { lastingPort } from '../servers/free-port.ts';

export type TitledResult = JSONReportTestResult & { title: string };

/** The environment without the variables by which a Playwright worker knows itself. */
export function outsidePlaywright(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(PW|PLAYWRIGHT_JSON|TEST_)/.test(name)));
}

/** Edits the project's configurations. @param use further options for its tests. */
export async function useFreePorts(folder: string, use: object): Promise<void> {
  for (const name of ['playwright.config.js', 'parallel.config.js']) {
    let config = readFileSync(join(folder, name), 'utf8');
    for (const port of new Set(config.match(/\b418\d\b/g)))
      config = config.replace(new RegExp(`\\b${port}\\b`, 'g'), String(await lastingPort()));
    writeFileSync(join(folder, name), config.replace('use: {', `use: { ...${JSON.stringify(use)},`));
  }
}

/** @returns a result for each test. @throws if the run fails outside its tests. */
export async function runPlaywright(folder: string, args: string[], env: object = {}): Promise<TitledResult[]> {
  const command = ['node_modules/playwright/cli.js', 'test', '--reporter', 'json', '--timeout', '120000', ...args];
  const child = spawn(process.execPath, command, { cwd: folder, env: { ...outsidePlaywright(), ...env } });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  if (stdout === '') throw new Error(stderr);
  const { suites, errors } = JSON.parse(stdout) as JSONReport;
  if (errors[0]) throw new Error(`${errors[0].message}\n${stderr}`);
  return suites.flatMap(resultsIn);
}

function resultsIn({ specs, suites = [] }: JSONReportSuite): TitledResult[] {
  return [...specs.map(({ title, tests }) => ({ title, ...tests[0]!.results.at(-1)! })), ...suites.flatMap(resultsIn)];
}
