import {
  chmodSync,
  chownSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { findPosix } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const path = (name: string) => join(folder, name);
const read = (name: string) => readFileSync(path(name), 'utf8');
const modeOf = (name: string) => statSync(path(name)).mode & 0o777;
const fence = (text: string) => `\`\`\`zootrope\n${text}\n\`\`\`\n`;
const page = fence('ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write');

function save(name: string, text = page): string {
  writeFileSync(path(name), text);
  return path(name);
}

/** Loading this machine stands in for an editor: it puts a paragraph and a fence above the page, that many times. */
function pageThatIsSaved(times: number): string {
  save(
    'editor.mjs',
    `import { readFileSync, writeFileSync } from 'node:fs';
    const file = ${JSON.stringify(path('page.md'))};
    const text = readFileSync(file, 'utf8');
    if (text.split('Saved.').length <= ${times}) writeFileSync(file, ${JSON.stringify(`Saved.\n\n${fence('cy takes /other')}\n`)} + text);
    export default { id: 'door', initial: 'shut', states: { shut: { on: { push: 'ajar' } }, ajar: {} } };`,
  );
  return save('page.md', `${page}\n${fence('machine: ./editor.mjs')}`);
}

describe.each([
  ['--write', '> True. Ana writes'],
  ['--draw', '![True. Ana writes'],
])('%s', (flag, added) => {
  const check = (file: string) => callZootrope('check', flag, '--seeds', '1', file);
  const checkModules = (file: string) => zootrope('check', flag, '--seeds', '1', '--run-modules', file);

  test('keeps an edit that is saved while it runs, and updates the edited page', async () => {
    expect(await checkModules(pageThatIsSaved(1))).toMatchObject({ exit: 0, stderr: '' });
    expect(read('page.md')).toMatch(/^Saved\.\n\n```zootrope\ncy takes/);
    expect(read('page.md')).toContain(`${page}\n${added}`);
  });

  test('gives up on a page that keeps changing, and writes nothing', { tags: 'nightly' }, async () => {
    const { exit, stderr } = await checkModules(pageThatIsSaved(100));
    expect({ exit, stderr }).toEqual({ exit: 2, stderr: expect.stringMatching(/^[^\n]*page\.md changed [^\n]*\n$/) });
    expect(read('page.md')).not.toContain(added);
    expect(readdirSync(folder).sort()).toEqual(['editor.mjs', 'page.md']);
  });

  test('touches no neighbour, and leaves no temporary file', { tags: 'nightly' }, async () => {
    const neighbours = ['page-1.zootrope.svg.part', 'page.md.part'];
    for (const name of neighbours) save(name, 'Mine.');
    await check(save('page.md'));
    expect(read('page.md')).toContain(added);
    expect(neighbours.map(read)).toEqual(['Mine.', 'Mine.']);
    expect(readdirSync(folder).filter((name) => !/\.(md|svg)$/.test(name))).toEqual(neighbours);
  });

  test.each([0o600, 0o664, 0o755])('keeps the mode %i, and the owner', needs(findPosix()), async (mode) => {
    chmodSync(save('page.md'), mode);
    if (process.getuid!() === 0) chownSync(path('page.md'), 1234, 5678);
    const { uid, gid } = statSync(path('page.md'));
    await check(path('page.md'));
    expect(read('page.md')).toContain(added);
    expect(modeOf('page.md')).toBe(mode);
    expect(statSync(path('page.md'))).toMatchObject({ uid, gid });
  });

  test('writes through a symbolic link, to every hard link', needs(findPosix()), async () => {
    linkSync(save('page.md'), path('twin.md'));
    mkdirSync(path('docs'));
    symlinkSync('../page.md', path('docs/index.md'));
    expect(await check(path('docs/index.md'))).toMatchObject({ exit: 0, stderr: '' });
    expect(read('twin.md')).toContain(added);
    expect(statSync(path('page.md')).nlink).toBe(2);
    expect(lstatSync(path('docs/index.md')).isSymbolicLink()).toBe(true);
    expect(readdirSync(path('docs'))).toEqual(['index.md']);
  });
});

test('a page with hard links may get shorter', needs(findPosix()), async () => {
  linkSync(save('page.md', `${page}\n> True. ${'Ana writes. '.repeat(20)}\n`), path('twin.md'));
  await callZootrope('check', '--write', '--seeds', '1', path('page.md'));
  expect(read('twin.md')).toBe(`${page}\n> True. Ana writes the report over Bo’s, at 22 s.\n`);
});

test.each([1, 2])('a page with %i names stays whole if the new text doesn’t fit', needs(findPosix()), (names) => {
  const text = page + 'A long page.\n'.repeat(10_000);
  save('page.md', text);
  if (names === 2) linkSync(path('page.md'), path('twin.md'));
  const command = 'trap "" XFSZ; ulimit -f 16; "$0" dist/core/node/cli.js check --write --seeds 1 "$1"';
  const { status, stderr } = spawnSync('sh', ['-c', command, process.execPath, path('page.md')], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringMatching(/^zootrope: cannot write .*\n$/) });
  expect(read('page.md')).toBe(text);
  expect(readdirSync(folder)).toHaveLength(names);
});

test('a picture that is drawn again keeps its mode', needs(findPosix()), async () => {
  await callZootrope('check', '--draw', '--seeds', '1', save('page.md'));
  chmodSync(path('page-1.zootrope.svg'), 0o640);
  save('page.md', read('page.md').replace('20 s', '30 s'));
  expect((await callZootrope('check', '--draw', '--seeds', '1', path('page.md'))).stdout).toContain('drew');
  expect(modeOf('page-1.zootrope.svg')).toBe(0o640);
});
