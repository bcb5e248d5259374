/** A temporary copy of a tool's site, with the tool and our built package in its node_modules, as a user has them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { inject } from 'vitest';
import { linkTree } from '../built/link-tree.ts';
import { packedPackage } from '../built/packed-package.ts';
import { unlessGone } from '../suite/processes.ts';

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
    // A package's files are shared with other projects.
    if (file.startsWith('node_modules/')) fs.rmSync(join(this.folder, file), { force: true });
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

/** Our dependencies go inside our folder, where npm puts them if the tool has other versions. */
function addZootrope(modules: string): void {
  const installed = packedPackage(inject('extraCaCerts')).modules;
  for (const name of fs.readdirSync(installed).filter((entry) => !entry.startsWith('.')))
    linkTree(join(installed, name), join(modules, name === 'zootrope' ? '' : 'zootrope/node_modules', name));
  fs.mkdirSync(join(modules, '.bin'), { recursive: true });
  fs.symlinkSync(fs.readlinkSync(join(installed, '.bin/zootrope')), join(modules, '.bin/zootrope'));
}
