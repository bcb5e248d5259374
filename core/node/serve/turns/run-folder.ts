/**
 * How a shared ensemble fails a whole run of Playwright. The runner kills the server before it exits, and ignores its exit
 * status, so the two share a private folder: the runner leaves its checks there, and the server the first that is broken.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { writeErr } from '../../wire/terminal.ts';

const prefix = 'zootrope-run-';
const checksFile = 'checks.json';
const failureFile = 'failure.txt';
const ownFolders: string[] = [];

/** Makes this process exit with an error if the server reports a failure. @returns the name to give to the server. */
export function createRunFolder(checks: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  writeFileSync(join(folder, checksFile), JSON.stringify(checks));
  if (ownFolders.push(folder) === 1) process.once('exit', endRun);
  return basename(folder);
}

function endRun(): void {
  for (const folder of ownFolders) {
    const file = join(folder, failureFile);
    if (existsSync(file)) {
      writeErr(`zootrope: ${readFileSync(file, 'utf8')}\n`);
      if (!process.exitCode) process.exitCode = 1;
    }
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** The server's side of a run. */
export interface RunFolder {
  checks: readonly string[];
  hasEnded(): boolean;
  /** Only the first failure is kept. */
  fail(why: string): void;
}

/** @returns undefined if no runner on this machine has a folder of that name. */
export function openRunFolder(name: string): RunFolder | undefined {
  const folder = join(tmpdir(), name);
  const hasEnded = (): boolean => !existsSync(join(folder, checksFile));
  if (!new RegExp(`^${prefix}\\w+$`).test(name) || hasEnded()) return undefined;
  return {
    checks: JSON.parse(readFileSync(join(folder, checksFile), 'utf8')) as string[],
    hasEnded,
    fail(why) {
      try {
        writeFileSync(join(folder, failureFile), why, { flag: 'wx' });
      } catch (error) {
        if (!['EEXIST', 'ENOENT'].includes((error as NodeJS.ErrnoException).code!)) throw error;
      }
    },
  };
}
