import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { findOrInstall } from './apt.ts';
import { firstFound, type Finding } from './finding.ts';

/** Runs a program to its end. @throws with what it printed, if it fails. */
export const runProgram = promisify(execFile);

/** @returns what a program prints, or why it can't be run. Being on the PATH is not enough: macOS has stubs that only fail. */
export function outputOf(program: string, ...args: string[]): Finding<string> {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  if (status === 0) return { found: stdout.trim() };
  if (error && 'code' in error && error.code === 'ENOENT') return { missing: `there is no ${program}` };
  return { missing: `${program}: ${error?.message ?? (stderr.trim().split('\n').at(-1) || `exit code ${status}`)}` };
}

/** @returns the first version number that a program prints, or why it can't be run. */
export function versionOf(program: string, ...args: string[]): Finding<string> {
  const { found, missing } = outputOf(program, ...args);
  if (missing !== undefined) return { missing };
  const version = /\d+(\.\d+)+/.exec(found)?.[0];
  return version === undefined ? { missing: `${program} prints no version` } : { found: version };
}

/** For a test that runs `ps`. */
export function findPs(): Finding<string> {
  return findOrInstall(() => outputOf('ps', '-p', String(process.pid)), ['procps'], 'install procps');
}

export function findGit(): Finding<string> {
  return findOrInstall(() => versionOf('git', '--version'), ['git'], 'install Git');
}

/** For a test that runs the `python3` on the PATH. @returns its version. */
export function findPython(): Finding<string> {
  const install = process.platform === 'darwin' ? 'brew install python' : 'install Python 3';
  return findOrInstall(() => versionOf('python3', '--version'), ['python3'], install);
}

/** A Python that has a module. Debian's comes first: somebody's virtual environment knows nothing of Debian's packages. */
export function findPythonWith(
  module: string,
  debianPackage: string,
  elsewhere?: string,
): Finding<{ python: string; version: string }> {
  const lookAt = (python: string) => () => {
    const version = versionOf(python, '-c', `import ${module}; print(${module}.__version__)`);
    return version.missing === undefined ? { found: { python, version: version.found } } : version;
  };
  return findOrInstall(() => firstFound(lookAt('/usr/bin/python3'), lookAt('python3')), [debianPackage], elsewhere);
}
