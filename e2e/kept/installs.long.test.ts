/** The packed package, installed by each package manager beside each kind of XState. Dependencies come from npm's registry. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest';
import { sampleOf } from '../suite/sampled.ts';
import manifest from '../../package.json' with { type: 'json' };

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'zootrope-installs-'));
afterAll(() => rmSync(folder, { recursive: true }));

const tool = (path: string) => [process.execPath, join(root, 'e2e/node_modules', path)];
const npm = ['npm', 'install', '--no-audit', '--no-fund', '--prefer-offline'];
const yarn4 = tool('@yarnpkg/cli-dist/bin/yarn.js');
const installers = {
  npm,
  'npm --legacy-peer-deps': [...npm, '--legacy-peer-deps'],
  pnpm: [...tool('pnpm/bin/pnpm.cjs'), 'install', '--prefer-offline', '--store-dir', join(folder, 'pnpm')],
  'Yarn 1': [...tool('yarn/bin/yarn.js'), 'install', '--cache-folder', join(folder, 'yarn-1')],
  'Yarn 4': [...yarn4, 'install', '--no-immutable'],
};

const env = { ...process.env, NODE_EXTRA_CA_CERTS: inject('extraCaCerts') };

function run(cwd: string, [command, ...args]: string[]) {
  return new Promise<string>((resolve, reject) =>
    execFile(command!, args, { cwd, env }, (error, stdout) =>
      error ? reject(new Error(error.message + stdout)) : resolve(stdout.trim()),
    ),
  );
}

beforeAll(async () => {
  // npm 10 runs `prepare` despite --ignore-scripts, unless it has no shell to run it in.
  await run(root, ['npm', 'pack', '--ignore-scripts', '--script-shell', 'true', '--pack-destination', folder]);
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
    const dependencies = { zootrope: `file:../zootrope-${manifest.version}.tgz`, xstate };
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
