/** A temporary copy of a tool's site, with the tool and our built package in its node_modules, as a user has them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { globSync } from 'tinyglobby';
import manifest from '../../package.json' with { type: 'json' };
import { unlessGone } from '../suite/processes.ts';

const root = join(import.meta.dirname, '../..');

/** No tool may report on its use or look for updates, and none should know that it runs in a test. */
const quiet = {
  ASTRO_TELEMETRY_DISABLED: '1',
  ASTRO_DISABLE_UPDATE_CHECK: 'true',
  NO_UPDATE_NOTIFIER: '1',
  NO_MKDOCS_2_WARNING: '1',
  PYTHONDONTWRITEBYTECODE: '1',
  NO_COLOR: '1',
};
const ofVitest = /^(VITEST.*|TEST|NODE_ENV|MODE|DEV|PROD|SSR|BASE_URL|FORCE_COLOR|CI)$/;

export interface Running {
  /** Standard output and standard error so far. */
  output: () => string;
  /** The exit code. */
  ended: Promise<number | null>;
  stop: () => Promise<unknown>;
}

export class SiteProject {
  readonly folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'zootrope-docs-')));
  readonly #running: Running[] = [];

  /** @param tool the folder that has the site in `fixtures`, and the tool's package.json and node_modules if it needs them. */
  constructor(tool: string) {
    if (fs.existsSync(join(tool, 'package.json'))) {
      fs.cpSync(join(tool, 'package.json'), join(this.folder, 'package.json'));
      linkTree(join(tool, 'node_modules'), join(this.folder, 'node_modules'));
    }
    fs.cpSync(join(tool, 'fixtures'), this.folder, { recursive: true });
    addZootrope(join(this.folder, 'node_modules'));
  }

  read(file: string): string {
    return fs.readFileSync(join(this.folder, file), 'utf8');
  }

  write(file: string, text: string): void {
    fs.mkdirSync(dirname(join(this.folder, file)), { recursive: true });
    fs.writeFileSync(join(this.folder, file), text);
  }

  /** Writes these files, and puts back what was there when `use` has ended. */
  async withFiles<Result>(files: Record<string, string>, use: () => Promise<Result>): Promise<Result> {
    const before = Object.keys(files).map((file) => {
      return { file, text: fs.existsSync(join(this.folder, file)) ? this.read(file) : undefined };
    });
    for (const [file, text] of Object.entries(files)) this.write(file, text);
    try {
      return await use();
    } finally {
      for (const { file, text } of before)
        if (text === undefined) fs.rmSync(join(this.folder, file));
        else this.write(file, text);
    }
  }

  /** Starts a shell command, such as a development server. As in an npm script, node_modules/.bin is first on its PATH. */
  start(command: string): Running {
    const inherited = Object.entries(process.env).filter(([name]) => !ofVitest.test(name));
    const PATH = [join(this.folder, 'node_modules/.bin'), process.env['PATH']].join(delimiter);
    const child = spawn('sh', ['-c', `exec 2>&1; ${command}`], {
      cwd: this.folder,
      env: { ...Object.fromEntries(inherited), ...quiet, PATH },
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    const ended = once(child, 'close').then(([status]) => status as number | null);
    function stop() {
      if (!child.stdout.closed) unlessGone(() => process.kill(-child.pid!, 'SIGKILL'));
      return ended;
    }
    const running = { output: () => stripVTControlCharacters(output), ended, stop };
    this.#running.push(running);
    return running;
  }

  /** Runs a shell command to its end. */
  async run(command: string): Promise<{ status: number | null; output: string }> {
    const { ended, output } = this.start(command);
    return { status: await ended, output: output() };
  }

  async remove(): Promise<void> {
    await Promise.all(this.#running.map(({ stop }) => stop()));
    fs.rmSync(this.folder, { recursive: true });
  }
}

/** Bundlers treat a package differently if a symbolic link leads out of the project, and a copy would take much longer. */
function linkTree(from: string, to: string): void {
  fs.mkdirSync(to, { recursive: true });
  for (const entry of fs.readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)];
    if (entry.isDirectory()) linkTree(source, target);
    else if (entry.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(source), target);
    else
      try {
        fs.linkSync(source, target);
      } catch {
        // The temporary folder is on another file system.
        fs.copyFileSync(source, target);
      }
  }
}

/** Copies the published files. Of our own site, which is large, only the element is needed. */
function addZootrope(modules: string): void {
  const own = join(modules, 'zootrope');
  const patterns = manifest.files.map((pattern) => (pattern === 'dist/site' ? 'dist/site/embed' : pattern));
  for (const file of globSync(['package.json', ...patterns], { cwd: root, ignore: ['docs', '**/*.d.ts'] }))
    fs.cpSync(join(root, file), join(own, file));
  for (const name of Object.keys(manifest.dependencies)) {
    fs.mkdirSync(dirname(join(own, 'node_modules', name)), { recursive: true });
    fs.symlinkSync(join(root, 'node_modules', name), join(own, 'node_modules', name));
  }
  fs.mkdirSync(join(modules, '.bin'), { recursive: true });
  const command = `#!/bin/sh\nexec node "${join(own, manifest.bin.zootrope)}" "$@"\n`;
  fs.writeFileSync(join(modules, '.bin/zootrope'), command, { mode: 0o755 });
}
