/**
 * The package as users get it: packed from what is built, and installed by npm. Both happen once for each state of the
 * shipped files, whichever process asks first. The result stays in `.cache/package`.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import manifest from '../../package.json' with { type: 'json' };

const root = join(import.meta.dirname, '../..');
const cache = join(root, '.cache/package');

export interface PackedPackage {
  tarball: string;
  /** The tarball's files, by their paths in the package. */
  files: string[];
  /** The `node_modules` of a project that depends on nothing else. Don't write to it. */
  modules: string;
}

/**
 * @param extraCaCerts for reaching the registry. Vitest hides this variable, so its tests get it from `inject`.
 * @throws if the site isn't built, or npm fails.
 */
export function packedPackage(extraCaCerts = process.env['NODE_EXTRA_CA_CERTS']): PackedPackage {
  if (!fs.existsSync(join(root, 'dist/site'))) throw new Error('the site is not built; run "npm run build"');
  const sources = sourceFiles();
  const folder = join(cache, stampOf(sources));
  const listing = join(folder, 'files.json');
  const tarball = join(folder, `${manifest.name}-${manifest.version}.tgz`);
  exclusively(() => {
    if (fs.existsSync(listing)) return;
    fs.rmSync(cache, { recursive: true, force: true });
    fs.mkdirSync(folder, { recursive: true });
    const files = pack(folder);
    const watched = new Set(sources);
    const unwatched = files.filter((file) => !watched.has(file));
    if (unwatched.length > 0) throw new Error(`sourceFiles() misses what npm packs: ${unwatched.join(', ')}`);
    install(folder, tarball, extraCaCerts);
    // Written last, so that an interrupted attempt is repeated.
    fs.writeFileSync(listing, JSON.stringify(files));
  });
  const files = JSON.parse(fs.readFileSync(listing, 'utf8')) as string[];
  return { tarball, files, modules: join(folder, 'node_modules') };
}

/** @returns what npm packs, and the lock file that decides what is installed with it. */
function sourceFiles(): string[] {
  const always = ['package.json', 'package-lock.json', 'README*', 'LICEN[CS]E*'];
  return globSync([...always, ...manifest.files], { cwd: root, dot: true }).sort();
}

/** Every write changes a file's `ctime`, even one that restores its `mtime`. */
function stampOf(files: readonly string[]): string {
  const stamps = files.map((file) => `${file} ${fs.statSync(join(root, file)).ctimeMs}`);
  return createHash('sha256').update(stamps.join('\n')).digest('hex').slice(0, 16);
}

function pack(folder: string): string[] {
  // npm 10 runs `prepare` despite --ignore-scripts, unless it has no shell to run it in.
  const args = ['pack', '--json', '--ignore-scripts', '--script-shell', 'true', '--pack-destination', folder];
  const printed = execFileSync('npm', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity });
  const [{ files }] = JSON.parse(printed) as [{ files: { path: string }[] }];
  return files.map(({ path }) => path);
}

/** npm takes the dependencies' versions from the checkout's lock file, so that somebody's new release can't fail a test. */
function install(folder: string, tarball: string, extraCaCerts: string | undefined): void {
  fs.writeFileSync(join(folder, 'package.json'), '{ "private": true }');
  fs.copyFileSync(join(root, 'package-lock.json'), join(folder, 'package-lock.json'));
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: extraCaCerts };
  const args = [
    'install',
    '--prefix',
    folder,
    '--no-audit',
    '--no-fund',
    '--prefer-offline',
    '--loglevel=error',
    tarball,
  ];
  execFileSync('npm', args, { cwd: folder, env });
}

/** Waits for any other process that is doing such work. The lock file names its holder, who may have been killed. */
function exclusively(work: () => void): void {
  const lock = `${cache}.lock`;
  fs.mkdirSync(join(cache, '..'), { recursive: true });
  while (!tryLock(lock)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  try {
    work();
  } finally {
    fs.unlinkSync(lock);
  }
}

function tryLock(lock: string): boolean {
  try {
    // Unlike a file, a link gets its name and its content in one step.
    fs.symlinkSync(String(process.pid), lock);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
  try {
    process.kill(Number(fs.readlinkSync(lock)), 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') fs.rmSync(lock, { force: true });
  }
  return false;
}
