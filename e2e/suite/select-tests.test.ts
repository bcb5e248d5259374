import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findGit } from '../servers/find-program.ts';
import { changedFiles } from './changed-files.ts';
import { needs } from './needs.ts';
import { changedBudgetSeconds, selectTests } from './select-tests.ts';

const recorded = {
  'core/cli/listed.long.test.ts': 10,
  'core/cli/quick.long.test.ts': 10,
  'core/cli/slow.long.test.ts': 100,
  'core/sim/other.long.test.ts': 120,
  'e2e/kept/links.long.test.ts': 10,
  'e2e/journeys/map.spec.ts': 10,
};
const all = [...Object.keys(recorded), 'lessons/unrecorded.long.test.ts'];

function select(...changed: string[]) {
  const steps = [{ name: 'long', workers: 1, all, listed: ['core/cli/listed.long.test.ts'] }];
  const { added, leftOut } = selectTests(steps, changed, recorded);
  return { ...added.get('long')!, leftOut };
}

test.each([
  ['docs/map/README.md', []],
  ['core/cli/listed.long.test.ts', []],
  ['core/cli/own.test.ts', []],
  ['core/cli/slow.long.test.ts', ['core/cli/slow.long.test.ts']],
  ['lessons/unrecorded.long.test.ts', ['lessons/unrecorded.long.test.ts']],
  ['core/cli/help.ts', ['core/cli/quick.long.test.ts', 'core/cli/slow.long.test.ts']],
  ['core/sim/fixtures/runs/a.json', ['core/sim/other.long.test.ts']],
  ['web/pages/map/Map.svelte', ['e2e/journeys/map.spec.ts']],
  ['e2e/fixtures/kept/left.json', ['e2e/kept/links.long.test.ts']],
])('a change to %s adds %j', (file, files) => {
  expect(select(file)).toMatchObject({ files, leftOut: [] });
});

test('changed tests come first, and what doesn’t fit is named', () => {
  const { files, seconds, leftOut } = select('core/cli/help.ts', 'core/sim/other.long.test.ts');
  expect(files).toEqual(['core/sim/other.long.test.ts', 'core/cli/quick.long.test.ts']);
  expect(leftOut).toEqual(['core/cli/slow.long.test.ts']);
  expect(seconds).toBeLessThanOrEqual(changedBudgetSeconds);
});

describe('the changed files', needs(findGit()), () => {
  function folder(): string {
    const path = mkdtempSync(join(tmpdir(), 'zootrope-git-'));
    onTestFinished(() => rmSync(path, { recursive: true, force: true }));
    return path;
  }

  function repository(commits: number) {
    const cwd = folder();
    const identity = ['-c', 'user.name=Ana', '-c', 'user.email=ana@example.com', '-c', 'commit.gpgsign=false'];
    const git = (...args: string[]) => execFileSync('git', [...identity, ...args], { cwd, stdio: 'pipe' });
    function commit(name: string): void {
      writeFileSync(join(cwd, name), name);
      git('add', '.');
      git('commit', '-m', name);
    }
    git('init', '-b', 'main');
    for (let number = 1; number <= commits; number++) commit(String(number));
    return { cwd, git, commit };
  }

  test('on a branch are those since the merge base, committed or not', () => {
    const { cwd, git, commit } = repository(3);
    git('checkout', '-b', 'fix');
    commit('café.ts');
    git('mv', '1', 'moved');
    writeFileSync(join(cwd, 'new'), '');
    expect(changedFiles(cwd)!.sort()).toEqual(['1', 'café.ts', 'moved', 'new']);
  });

  test('on the default branch are those of the last 20 commits', () => {
    const numbers = changedFiles(repository(23).cwd)!.map(Number);
    expect([numbers.length, Math.min(...numbers)]).toEqual([20, 4]);
  });

  test('are unknown in a shallow clone, and outside a repository', () => {
    const shallow = folder();
    const { cwd, git } = repository(3);
    git('clone', '--depth=1', pathToFileURL(cwd).href, shallow);
    expect([changedFiles(shallow), changedFiles(folder())]).toEqual([undefined, undefined]);
  });
});
