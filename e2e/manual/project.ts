/** An empty project that has the built package, as a reader's would. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import tools from '../package.json' with { type: 'json' };
import { outsidePlaywright } from '../playwright/playwright-project.ts';
import { findHeadlessChromium } from '../servers/find-browsers.ts';
import { unlessGone } from '../suite/processes.ts';
import { root } from './read-page.ts';

const ownPackages = ['xstate', 'playwright', 'vitest', '@types/node', '@statelyai/inspect'];
const programs = {
  zootrope: 'dist/core/node/cli.js',
  playwright: 'node_modules/playwright/cli.js',
  tsc: 'node_modules/@typescript/native/bin/tsc',
  vitest: 'node_modules/vitest/vitest.mjs',
  vitepress: 'e2e/node_modules/vitepress/bin/vitepress.js',
};

/** The manual's address for a server. A test's own server replaces it. */
export const manualZooKeeper = '127.0.0.1:2181';
/** The manual's ports for an app and for `zooConfig`. Free ones replace them, since pages run side by side. */
export const manualPorts = { first: 4180, count: 10 };
const commandLimitMs = 180_000;

export interface Result {
  status: number | null;
  /** Standard output and standard error. */
  output: string;
}

export class Project {
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-manual-')));
  readonly #zookeeper: string;
  readonly #firstPort: number;
  readonly #stops: (() => Promise<unknown>)[] = [];

  /**
   * @param zookeeper `host:port`
   * @param replaced the folders of packages to use instead of the repository's, by name.
   * @param firstPort the first of the ports that replace `manualPorts`.
   */
  constructor(zookeeper: string, replaced: Record<string, string> = {}, firstPort = manualPorts.first) {
    this.#firstPort = firstPort;
    this.#zookeeper = zookeeper;
    this.write('package.json', '{ "type": "module" }');
    this.#link('zootrope', replaced['zootrope'] ?? root);
    for (const name of ownPackages) this.#link(name, replaced[name] ?? join(root, 'node_modules', name));
    for (const name of Object.keys(tools.dependencies)) this.#link(name, join(root, 'e2e/node_modules', name));
    this.write('node_modules/@playwright/test/package.json', '{ "main": "index.js", "type": "module" }');
    this.write('node_modules/@playwright/test/index.d.ts', "export * from 'playwright/test';");
    this.write('node_modules/@playwright/test/index.js', playwrightWithDefaults());
    for (const [name, file] of Object.entries(programs))
      this.write(`node_modules/.bin/${name}`, `#!/bin/sh\nexec node "${join(root, file)}" "$@"`, 0o755);
  }

  write(name: string, text: string, mode = 0o644): void {
    const path = join(this.folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${this.#asOnThisMachine(text)}\n`, { mode });
  }

  read(name: string): string {
    return this.#asInManual(readFileSync(join(this.folder, name), 'utf8'));
  }

  /** Runs a command in bash. @param isReady ends the wait while a server keeps running, with status 0. */
  run(command: string, isReady?: (output: string) => boolean): Promise<Result> {
    // The real `npx` takes half a second, and would download what is missing.
    const script = `exec 2>&1; npx() { while [[ $1 == --* ]]; do shift; done; "$@"; }\n${this.#asOnThisMachine(command)}`;
    const path = `${join(this.folder, 'node_modules/.bin')}${delimiter}${process.env['PATH']}`;
    const env = { ...outsidePlaywright(), PATH: path, NO_COLOR: '1', FORCE_COLOR: undefined, NODE_ENV: undefined };
    const child = spawn('bash', ['-c', script], {
      cwd: this.folder,
      env,
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    const closed = once(child, 'close') as Promise<[number | null]>;
    const stop = () => {
      if (!child.stdout.closed) unlessGone(() => process.kill(-child.pid!, 'SIGKILL'));
      return closed;
    };
    this.#stops.push(stop);
    const limit = setTimeout(() => void stop(), commandLimitMs);
    let output = '';
    return new Promise<Result>((resolve, reject) => {
      child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
        output = this.#asInManual(output + chunk);
        if (isReady?.(output)) resolve({ status: 0, output });
      });
      closed.then(([status]) => resolve({ status, output }), reject);
    }).finally(() => clearTimeout(limit));
  }

  async remove(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()));
    rmSync(this.folder, { recursive: true });
  }

  #asOnThisMachine(text: string): string {
    return movePorts(text, manualPorts.first, this.#firstPort).replaceAll(manualZooKeeper, this.#zookeeper);
  }

  #asInManual(text: string): string {
    const moved = movePorts(text, this.#firstPort, manualPorts.first);
    return moved.replaceAll(new RegExp(`${this.#zookeeper}\\b`, 'g'), manualZooKeeper);
  }

  #link(name: string, target: string): void {
    const path = join(this.folder, 'node_modules', name);
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(target, path, 'junction');
  }
}

function movePorts(text: string, from: number, to: number): string {
  return text.replace(/\b[1-9]\d{3,4}\b/g, (digits) => {
    const offset = Number(digits) - from;
    return offset >= 0 && offset < manualPorts.count ? String(to + offset) : digits;
  });
}

/** The published package only re-exports `playwright/test`. This one also names the browser, and allows for a busy machine. */
function playwrightWithDefaults(): string {
  const defaults = {
    use: { launchOptions: { executablePath: findHeadlessChromium().found?.executablePath } },
    // Playwright would transpile our build, because the link leads out of node_modules.
    build: { external: ['**/dist/**'] },
    timeout: 120_000,
    expect: { timeout: 60_000 },
  };
  return `export * from 'playwright/test';
import * as playwright from 'playwright/test';
export const defineConfig = (...configs) => playwright.defineConfig(${JSON.stringify(defaults)}, ...configs);`;
}
