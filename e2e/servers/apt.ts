import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { announce, isCi, withAdvice, type Finding } from './finding.ts';

/** Whether this process has fetched the package lists. */
let isUpdated = false;

/**
 * How a user installs Debian's packages by hand.
 *
 * @param elsewhere what to do on a system without apt-get. Many long tests rely on Debian's paths and versions, and have no such way.
 */
export function installAdvice(packages: readonly string[], elsewhere?: string): string {
  const command = `sudo apt-get install --no-install-recommends ${packages.join(' ')}`;
  if (isDebianLike(osRelease())) return command;
  return elsewhere ?? `run the tests on Debian or Ubuntu, such as in a container, after ${command}`;
}

/** Whether the tests may download a browser or a server: where they also install packages, in CI, or on request. */
export function mayDownload(): boolean {
  return mayInstall() || isCi() || process.env['ZOOTROPE_DOWNLOAD'] === '1';
}

/** Whether the tests install Debian's packages here. */
export function mayInstall(): boolean {
  return process.getuid?.() === 0 && isDebianLike(osRelease());
}

/** @returns what went wrong. */
function aptInstall(packages: readonly string[]): string | undefined {
  announce(`installing ${packages.join(' and ')} with apt-get`);
  const failure = isUpdated ? undefined : aptGet('update');
  isUpdated = failure === undefined;
  return failure ?? aptGet('install', '-y', '--no-install-recommends', ...packages);
}

/** Looks for something. As root on Debian or Ubuntu (a container, a CI machine), installs the packages if need be and looks again. */
export function lookOrInstall<T>(look: () => Finding<T>, packages: readonly string[]): Finding<T> {
  const here = look();
  if (here.missing === undefined || !mayInstall()) return here;
  const failure = aptInstall(packages);
  return failure === undefined ? look() : { missing: `${here.missing}; ${failure}` };
}

/** The same, with `installAdvice` if it is still missing. */
export function findOrInstall<T>(look: () => Finding<T>, packages: readonly string[], elsewhere?: string): Finding<T> {
  return withAdvice(lookOrInstall(look, packages), installAdvice(packages, elsewhere));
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
