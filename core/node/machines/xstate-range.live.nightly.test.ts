/** The built package with the oldest and newest XState of its range. The kernel reads XState's internals. */

import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gte, satisfies } from 'semver';
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest';
import { linkTree } from '../../../e2e/built/link-tree.ts';
import { packedPackage } from '../../../e2e/built/packed-package.ts';
import { followPage } from '../../../e2e/manual/examples.ts';
import { readPage, root } from '../../../e2e/manual/read-page.ts';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { actorTypeErrors, nodeIn } from './fixtures/user-project.ts';

type Manifest = { version: string; dependencies: Record<string, string> };
const manifestIn = (folder: string) => JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')) as Manifest;
const ends = ['e2e/node_modules/xstate-oldest', 'e2e/node_modules/xstate-newest'];
const ours = manifestIn('.');
/** The guides that depend most on XState. */
const guides = ['machines/xstate', 'machines/locks', 'machines/testing', 'api/bare-machines'];

const usualTraces = new Map<string, string>();

async function usualTrace(lesson: string, folder: string): Promise<string> {
  if (!usualTraces.has(lesson)) {
    await nodeIn(folder, join(root, 'dist/core/node/cli.js'), 'run', lesson, '--out', 'usual.ndjson');
    usualTraces.set(lesson, readFileSync(join(folder, 'usual.ndjson'), 'utf8'));
  }
  return usualTraces.get(lesson)!;
}

test('these versions span the range, whose start the manual names', () => {
  const [oldest = '', newest = ''] = ends.map((end) => manifestIn(end).version);
  expect(ours.dependencies['xstate']).toBe(`^${oldest}`);
  expect(satisfies(newest, `^${oldest}`) && gte(newest, manifestIn('node_modules/xstate').version)).toBe(true);
  expect(readFileSync(join(root, 'docs/compatibility.md'), 'utf8')).toContain(`^${oldest}`);
});

describe.each(ends)('%s', (end) => {
  const project = mkdtempSync(join(tmpdir(), 'zootrope-'));
  afterAll(() => rmSync(project, { recursive: true }));
  const inspector = 'node_modules/@statelyai/inspect';
  beforeAll(() => {
    const modules = join(project, 'node_modules');
    linkTree(packedPackage(inject('extraCaCerts')).modules, modules);
    rmSync(join(modules, 'xstate'), { recursive: true });
    symlinkSync(join(root, end), join(modules, 'xstate'));
    symlinkSync(join(root, 'node_modules/@types'), join(modules, '@types'));
    // Copied, because linked code would find the repository's XState.
    cpSync(join(root, inspector), join(project, inspector), { recursive: true });
  });
  const zootrope = (...args: string[]) => nodeIn(project, 'node_modules/zootrope/dist/core/node/cli.js', ...args);

  test.for(guides)('the examples of the guide %s do what it says', needs(startableZooKeeper), async (guide) => {
    const replaced = {
      zootrope: join(project, 'node_modules/zootrope'),
      xstate: join(root, end),
      '@statelyai/inspect': join(project, inspector),
    };
    expect(await followPage(readPage(`docs/${guide}.md`), false, replaced)).toEqual([]);
  });

  test('the actors are typed, and mistakes are errors', async () => {
    expect(await actorTypeErrors(project)).toBe('');
  });

  test.each(['two-holders', 'did-it-happen'])('%s has the same trace', async (lesson) => {
    await zootrope('run', lesson, '--out', 'run.ndjson');
    expect(readFileSync(join(project, 'run.ndjson'), 'utf8') === (await usualTrace(lesson, project))).toBe(true);
  });

  test('a machine has the same chart', async () => {
    const usual = join(root, 'core/node/own-machine/fixtures/order.ts');
    writeFileSync(join(project, 'order.mjs'), readFileSync(usual));
    const { stdout } = await zootrope('figure', '--machine', 'order.mjs', '--format', 'mermaid');
    expect(stdout).toBe(readFileSync(join(dirname(usual), 'order.mmd'), 'utf8'));
  });
});
