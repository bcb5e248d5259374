import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { announce, type Finding } from './finding.ts';

/** Whether this process has fetched the package lists. */
let isUpdated = false;

/** How to get packages by hand, for users who may not or cannot have them installed. */
export function aptCommand(packages: readonly string[]): string {
  return `sudo apt-get install --no-install-recommends ${packages.join(' ')}`;
}

/**
 * Installs packages where that is ours to do: on Debian or Ubuntu, as root (a container, a CI machine).
 *
 * @returns why they were not installed, or undefined when they were.
 */
export function aptInstall(packages: readonly string[]): string | undefined {
  if (!isDebianLike(osRelease())) return 'this is not Debian or Ubuntu, so there is no apt-get';
  if (process.getuid?.() !== 0) return 'not root, so nothing is installed with apt-get';
  announce(`installing ${packages.join(' and ')} with apt-get`);
  const failure = isUpdated ? undefined : aptGet('update');
  isUpdated = failure === undefined;
  return failure ?? aptGet('install', '-y', '--no-install-recommends', ...packages);
}

/** Looks for something, and again when the packages that have it are installed. */
export function findOrInstall<T>(look: () => Finding<T>, packages: readonly string[]): Finding<T> {
  const here = look();
  if (here.missing === undefined) return here;
  const refusal = aptInstall(packages);
  const installed: Finding<T> = refusal === undefined ? look() : { missing: refusal };
  if (installed.missing === undefined) return installed;
  return { missing: `${here.missing}; ${installed.missing}. What would help: ${aptCommand(packages)}` };
}

/** Source: os-release(5). Derivatives name what they are like in `ID_LIKE`. */
export function isDebianLike(osRelease: string): boolean {
  const ids = osRelease.matchAll(/^ID(?:_LIKE)?="?([^"\n]*)"?$/gm);
  return Array.from(ids, ([, words = '']) => words.split(' '))
    .flat()
    .some((id) => id === 'debian' || id === 'ubuntu');
}

function osRelease(): string {
  try {
    return readFileSync('/etc/os-release', 'utf8');
  } catch {
    return '';
  }
}

/** Debian starts a server when it installs it, unless this policy forbids that. A policy that is there already is left alone. */
const withoutServices = `
  policy=/usr/sbin/policy-rc.d
  if [ ! -e $policy ] && [ ! -L $policy ]; then
    trap 'rm -f $policy' EXIT
    trap 'exit 1' HUP INT TERM
    printf '#!/bin/sh\\nexit 101\\n' >$policy && chmod +x $policy
  fi
  "$@"`;

/**
 * Waits a minute for another apt to install, which a fresh machine often runs. For an update no apt waits, so tests in several
 * processes take turns.
 *
 * @returns what went wrong.
 */
function aptGet(...args: string[]): string | undefined {
  const turn = join(tmpdir(), 'zootrope-apt.lock');
  const command = ['apt-get', '-o', 'DPkg::Lock::Timeout=60', ...args];
  const { status, error } = spawnSync('flock', [turn, 'sh', '-c', withoutServices, 'sh', ...command], {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    stdio: ['ignore', process.stderr.fd, process.stderr.fd],
  });
  if (status === 0) return undefined;
  return `apt-get ${args.join(' ')} failed: ${error?.message ?? `exit code ${status}`}`;
}
