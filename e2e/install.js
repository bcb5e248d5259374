/**
 * Installs what only some tests and scripts need (Lighthouse, VitePress, other people's breakers and clients) into
 * e2e/node_modules, from the lock file beside this one. Returns at once when that is up to date.
 *
 *   node e2e/install.js
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const lockFile = join(import.meta.dirname, 'package-lock.json');
/** A copy of the lock file that was installed from. npm removes it with the folder. */
const installed = join(import.meta.dirname, 'node_modules/installed-lock.json');

/** @throws when npm cannot install: the tests that asked for this cannot run. */
export default function install() {
  const wanted = readFileSync(lockFile, 'utf8');
  if (existsSync(installed) && readFileSync(installed, 'utf8') === wanted) return;
  process.stderr.write('installing the tools of e2e/package.json (about 500 MB, once)\n');
  // No package here needs its install script, and the engines two of them ask for are newer than the oldest Node we support.
  const { status } = spawnSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'], {
    cwd: import.meta.dirname,
    shell: process.platform === 'win32',
    stdio: ['ignore', process.stderr.fd, process.stderr.fd],
  });
  if (status !== 0) throw new Error('npm ci failed in e2e/; its message is above');
  writeFileSync(installed, wanted);
}

if (process.argv[1] === import.meta.filename) install();
