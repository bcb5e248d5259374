import { spawnSync } from 'node:child_process';

/** On the default branch there is no merge base, so this many commits stand for the change. */
const recentCommits = 20;

/**
 * @returns the files that differ from the merge base with the default branch, committed or not. Undefined without that
 * history, as in a shallow clone or an archive.
 */
export function changedFiles(cwd: string = process.cwd()): string[] | undefined {
  function git(...args: string[]): string[] | undefined {
    const { status, stdout } = spawnSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 });
    return status === 0 ? stdout.split(/[\0\n]/).filter((line) => line !== '') : undefined;
  }
  const recent = git('rev-list', '--first-parent', `--max-count=${recentCommits + 1}`, 'HEAD') ?? [];
  if (recent.length < 2) return undefined;
  const [mergeBase] = ['origin/HEAD', 'origin/main', 'main'].flatMap((name) => git('merge-base', 'HEAD', name) ?? []);
  const base = mergeBase !== undefined && mergeBase !== recent[0] ? mergeBase : recent.at(-1)!;
  const edited = git('diff', '--name-only', '--no-renames', '-z', base);
  return edited && [...edited, ...(git('ls-files', '--others', '--exclude-standard', '-z') ?? [])];
}
