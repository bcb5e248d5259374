/**
 * Installs what only some tests and scripts need (Lighthouse, VitePress, other people's breakers and clients) into
 * e2e/node_modules, from the lock file beside this one. Returns at once when that is up to date.
 *
 *   node e2e/install.js
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

/**
 * @param {string} folder has a package.json and its lock file.
 * @param {NodeJS.ProcessEnv} env
 * @throws when npm cannot install: the tests that asked for this cannot run.
 */
export function installIn(folder, env = process.env) {
  const wanted = readFileSync(join(folder, 'package-lock.json'), 'utf8');
  // A copy of the lock file that was installed from. npm removes it with the folder.
  const installed = join(folder, 'node_modules/installed-lock.json');
  if (existsSync(installed) && readFileSync(installed, 'utf8') === wanted) return;
  const name = relative(join(import.meta.dirname, '..'), folder);
  process.stderr.write(`installing the tools of ${name}/package.json (up to 500 MB, once)\n`);
  // No package here needs its install script, and the engines that some ask for are newer than the oldest Node we support.
  const { status } = spawnSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'], {
    cwd: folder,
    env,
    shell: process.platform === 'win32',
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) throw new Error(`npm ci failed in ${name}/; its message is above`);
  writeFileSync(installed, wanted);
}

export default function install() {
  installIn(import.meta.dirname);
}

if (process.argv[1] === import.meta.filename) install();
