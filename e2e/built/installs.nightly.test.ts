/** The packed package, installed by each package manager beside each kind of XState and Playwright. Dependencies come from npm's registry. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest';
import { outsidePlaywright } from '../playwright/playwright-project.ts';
import { lastingPorts } from '../servers/free-port.ts';
import { sampleOf } from '../suite/sampled.ts';
import manifest from '../../package.json' with { type: 'json' };
import { packedPackage } from './packed-package.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'zootrope-installs-'));
afterAll(() => rmSync(folder, { recursive: true }));

const tool = (path: string) => [process.execPath, join(root, 'e2e/node_modules', path)];
const npm = ['npm', 'install', '--no-audit', '--no-fund', '--prefer-offline'];
const pnpm = tool('pnpm/bin/pnpm.cjs');
const yarn4 = tool('@yarnpkg/cli-dist/bin/yarn.js');
const installers = {
  npm,
  'npm --legacy-peer-deps': [...npm, '--legacy-peer-deps'],
  pnpm: [...pnpm, 'install', '--prefer-offline', '--store-dir', join(folder, 'pnpm')],
  'Yarn 1': [...tool('yarn/bin/yarn.js'), 'install', '--cache-folder', join(folder, 'yarn-1')],
  'Yarn 4': [...yarn4, 'install', '--no-immutable'],
};

const env = { ...outsidePlaywright(), NODE_EXTRA_CA_CERTS: inject('extraCaCerts') };

function run(cwd: string, [command, ...args]: string[], variables: object = {}) {
  return new Promise<string>((resolve, reject) =>
    execFile(command!, args, { cwd, env: { ...env, ...variables } }, (error, stdout) =>
      error ? reject(new Error(error.message + stdout)) : resolve(stdout.trim()),
    ),
  );
}

beforeAll(async () => {
  cpSync(packedPackage(inject('extraCaCerts')).tarball, join(folder, 'zootrope.tgz'));
  // Yarn has a default registry of its own.
  const registry = await run(root, ['npm', 'config', 'get', 'registry']);
  const yarnSettings = { npmRegistryServer: registry, globalFolder: join(folder, 'yarn-4'), enableTelemetry: false };
  writeFileSync(join(folder, '.yarnrc.yml'), JSON.stringify(yarnSettings));
  writeFileSync(join(folder, '.yarnrc'), `registry "${registry}"\ndisable-self-update-check true\n`);
});

describe.each(sampleOf(Object.entries(installers), 2))('%s', (name, install) => {
  const isYarn4 = name === 'Yarn 4';
  const node = isYarn4 ? [...yarn4, 'node'] : [process.execPath];
  const zootrope = isYarn4 ? [...yarn4, 'zootrope'] : ['node_modules/.bin/zootrope'];

  async function projectWith(xstate: string | undefined, resolutions?: object) {
    const project = mkdtempSync(join(folder, 'project-'));
    cpSync(join(root, 'e2e/fixtures/installs'), project, { recursive: true });
    const dependencies = { zootrope: 'file:../zootrope.tgz', xstate };
    writeFileSync(join(project, 'package.json'), JSON.stringify({ private: true, dependencies, resolutions }));
    await run(project, install);
    return project;
  }

  test.each([
    ['no XState', undefined],
    ['XState 4', '4.38.3'],
  ])('the command line and the libraries run in a project with %s', async (_, xstate) => {
    const project = await projectWith(xstate);
    expect(await run(project, [...zootrope, 'figure', 'two-holders'])).toContain('<svg');
    expect(await run(project, [...node, 'libraries.mjs'])).toBe('holds');
  });

  test('a project with a fitting XState shares its copy with us', async () => {
    const xstate = '5.20.0';
    // Yarn resolves each range by itself, so the manual tells a project that holds XState back to add this.
    const project = await projectWith(xstate, name.startsWith('Yarn') ? { xstate } : undefined);
    expect(await run(project, [...node, 'own-machine.mjs'])).toBe('attempt 2, one copy');
    // Yarn 4 keeps packages in archives, which only its own build of TypeScript can read.
    if (isYarn4) return;
    const tsc = [process.execPath, join(root, 'node_modules/@typescript/native/bin/tsc')];
    const options = ['--noEmit', '--strict', '--checkJs', '--skipLibCheck', '--module', 'nodenext'];
    expect(await run(project, [...tsc, ...options, 'own-machine.mjs'])).toBe('');
  });
});

/** Stands in for the registry once a project is installed, and lists what it is asked for. */
async function emptyRegistry(): Promise<{ url: string; requests: unknown[] }> {
  const requests: unknown[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

describe('a project with zooConfig passes, and asks no registry for anything', () => {
  /** The manual names this version as the oldest. */
  const oldest = '1.21.0';
  const current = manifest.devDependencies.playwright;
  /** Yarn's hooks don't apply when Node requires an ES module. It would unpack ours, because of the manual's Java file. */
  const inArchive = { type: 'module', dependenciesMeta: { zootrope: { unplugged: false } } };

  async function projectWith(playwright: string, install: string[], settings: object = {}): Promise<string> {
    const project = mkdtempSync(join(folder, "ana's $HOME & co-"));
    cpSync(join(root, 'e2e/fixtures/playwright/installed'), project, { recursive: true });
    const dependencies = { zootrope: 'file:../zootrope.tgz', '@playwright/test': playwright };
    writeFileSync(join(project, 'package.json'), JSON.stringify({ private: true, dependencies, ...settings }));
    await run(project, install);
    return project;
  }

  async function expectToPass(project: string, playwright: string[]): Promise<void> {
    const { url, requests } = await emptyRegistry();
    const variables = { ZOO_PORT: String(await lastingPorts(3)), npm_config_registry: url };
    expect(await run(project, [...playwright, 'test'], variables)).toContain('3 passed');
    expect(requests).toEqual([]);
  }

  test(`under npm, with Playwright ${oldest}`, async () => {
    await expectToPass(await projectWith(oldest, [...npm, '--ignore-scripts']), ['node_modules/.bin/playwright']);
  });

  test('under Yarn 4, with Playwright 1.45', async () => {
    const project = await projectWith('1.45.3', installers['Yarn 4'], inArchive);
    await expectToPass(project, [...yarn4, 'playwright']);
    // Without `yarn`, the hooks aren't in the environment.
    const cli = await run(project, [...yarn4, 'bin', 'playwright']);
    await expectToPass(project, [process.execPath, '-r', './.pnp.cjs', '--loader', './.pnp.loader.mjs', cli]);
  });

  test('under Yarn 4', async () => {
    await expectToPass(await projectWith(current, installers['Yarn 4'], inArchive), [...yarn4, 'playwright']);
  });

  test('under pnpm', async () => {
    await expectToPass(await projectWith(current, installers.pnpm), [...pnpm, 'exec', 'playwright']);
  });

  // Bun is too large for e2e/package.json, which every run installs.
  test('under Bun', async () => {
    const tools = mkdtempSync(join(folder, 'bun-'));
    await run(tools, [...npm, '--prefix', tools, 'bun@1.5.0']);
    const bun = join(tools, 'node_modules/.bin/bun');
    const registry = await run(root, ['npm', 'config', 'get', 'registry']);
    const install = [bun, 'install', '--registry', registry, '--cache-dir', join(tools, 'cache')];
    await expectToPass(await projectWith(current, install), [bun, 'run', 'playwright']);
  });
});
