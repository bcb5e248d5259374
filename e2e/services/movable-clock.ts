import { chmodSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findOrInstall } from '../servers/apt.ts';
import { runProgram, versionOf } from '../servers/find-program.ts';
import type { Finding } from '../servers/finding.ts';
import { leash } from '../servers/leash.ts';
import type { Env } from '../servers/run-server.ts';

export function findCompiler(): Finding<string> {
  return findOrInstall(() => versionOf('cc', '--version'), ['gcc', 'libc6-dev']);
}

/** A time of day for the servers that are started with `env`. The machine's own clock is left alone. */
export async function movableClock(): Promise<{ env: Env; setAhead: (seconds: number) => void; close: () => void }> {
  const dir = mkdtempSync(join(tmpdir(), 'zootrope-clock-'));
  const letGo = leash('rm -rf "$1"', dir);
  // PostgreSQL may run as another user.
  chmodSync(dir, 0o755);
  const [library, offset] = [join(dir, 'clock.so'), join(dir, 'offset')];
  await runProgram('cc', ['-shared', '-fPIC', '-O2', '-o', library, join(import.meta.dirname, 'clock.c')]);
  return {
    env: { LD_PRELOAD: library, CLOCK_FILE: offset },
    setAhead(seconds) {
      // A server must never read an empty file, which would turn its clock back.
      writeFileSync(`${offset}.next`, String(seconds));
      renameSync(`${offset}.next`, offset);
    },
    close() {
      rmSync(dir, { recursive: true });
      letGo();
    },
  };
}
