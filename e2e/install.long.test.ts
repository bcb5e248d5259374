import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { subset } from 'semver';
import { describe, expect, test } from 'vitest';

const root = join(import.meta.dirname, '..');
const read = (file: string): unknown => JSON.parse(readFileSync(join(root, file), 'utf8'));

interface Manifest {
  engines?: { node?: string };
  dev?: boolean;
  deprecated?: string;
  hasInstallScript?: boolean;
  optional?: boolean;
  dependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
}

/** `latest`, `next` and the like: what they mean changes when somebody publishes. Ranges, `npm:` and `file:` do not start so. */
const isTag = (wanted: string) => /^[a-z][\w-]*$/i.test(wanted) && wanted !== 'x';

/** @returns what the packages of a lock file want by tag, without what package.json pins in its overrides. */
function movingTags(lock: { packages: Record<string, Manifest> }, overrides: Record<string, string> = {}): string[] {
  return Object.entries(lock.packages).flatMap(([path, { dependencies, optionalDependencies }]) =>
    Object.entries({ ...dependencies, ...optionalDependencies })
      .filter(([name, wanted]) => isTag(wanted) && !/^\d/.test(overrides[name] ?? ''))
      .map(([name, wanted]) => `${path || 'package.json'} wants ${name}@${wanted}`),
  );
}

describe.each(['', 'e2e/'])('%spackage-lock.json', (folder) => {
  const lock = read(`${folder}package-lock.json`) as { packages: Record<string, Manifest> };
  const { overrides } = read(`${folder}package.json`) as { overrides?: Record<string, string> };

  test('installs the same whatever others publish: nothing in it follows a tag', () => {
    expect(Object.keys(lock.packages).length).toBeGreaterThan(100);
    expect(movingTags(lock, overrides)).toEqual([]);
  });
});

test('a package that wants the latest of another is found, unless an override pins that one', () => {
  const lock = { packages: { 'node_modules/a': { dependencies: { b: 'latest', c: '^1.0.0', d: '*', e: 'npm:f@1' } } } };
  expect(movingTags(lock)).toEqual(['node_modules/a wants b@latest']);
  expect(movingTags(lock, { b: '1.2.3' })).toEqual([]);
  expect(movingTags(lock, { b: 'next' })).toEqual(['node_modules/a wants b@latest']);
});

test('npm ci runs no install script', () => {
  const { packages } = read('package-lock.json') as { packages: Record<string, Manifest> };
  const scripts = Object.entries(packages).filter(
    ([, { hasInstallScript, optional }]) => hasInstallScript && !optional,
  );
  expect(scripts.map(([path]) => path)).toEqual([]);
});

test('the package installs on Node 20.19 and newer, and npm ci warns of nothing on those of devEngines', () => {
  const { packages } = read('package-lock.json') as { packages: Record<string, Manifest> };
  const { engines, devEngines } = read('package.json') as Manifest & { devEngines: { runtime: { version: string } } };
  const released = '>=20.19';
  expect(subset(released, engines!.node!)).toBe(true);
  const warnings = Object.entries(packages).flatMap(([path, { engines: { node = '*' } = {}, dev, deprecated }]) => [
    ...(subset(dev ? devEngines.runtime.version : released, node) ? [] : [`${path} needs Node ${node}`]),
    ...(deprecated === undefined ? [] : [`${path} is deprecated`]),
  ]);
  expect(warnings).toEqual([]);
});

test('npx zootrope answers with what npm ci has built, and does not build it again', { tags: 'nightly' }, () => {
  const cli = join(root, 'dist/core/node/cli.js');
  const before = statSync(cli).mtimeMs;
  // npm links the package into its cache at the first call: that is when it would build.
  const cache = mkdtempSync(join(tmpdir(), 'npm-cache-'));
  const { status, stdout } = spawnSync('npx', ['zootrope', '--help'], {
    cwd: root,
    env: { ...process.env, npm_config_cache: cache },
    encoding: 'utf8',
  });
  rmSync(cache, { recursive: true });
  expect({ status, built: statSync(cli).mtimeMs }).toEqual({ status: 0, built: before });
  expect(stdout).toContain('zootrope run');
});
