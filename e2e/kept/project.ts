/** A user's project in a temporary folder: a copy of a release's files, with the product installed. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { Release } from './release.ts';

export interface Ended {
  exit: number | null;
  stdout: string;
  stderr: string;
  /** The error, or else the last line of stderr. */
  said: string;
}

/** A command that keeps running, such as `zootrope serve`. */
export interface Running {
  firstLine: string;
  ended: Promise<Ended>;
  interrupt(): Promise<Ended>;
}

export interface Project {
  /** The root of a built checkout. */
  product: string;
  path(file: string): string;
  read(file: string): string;
  node(...args: string[]): Promise<Ended>;
  /** @param args a string is split at its spaces. */
  zootrope(args: string | readonly string[], input?: string): Promise<Ended>;
  /** @throws if the command ends before it prints a line. */
  start(args: string | readonly string[]): Promise<Running>;
  /** Registers something to close with the project. */
  defer(close: () => unknown): void;
  close(): Promise<void>;
}

/** @throws if the product is not built. */
export function createProject(release: Release, product: string): Project {
  if (!existsSync(join(product, 'dist/site'))) throw new Error(`${product} is not built; run "npm run build" there`);
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-kept-'));
  cpSync(release.folder, folder, { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(product, join(folder, 'node_modules/zootrope'));
  symlinkSync(join(product, 'node_modules/xstate'), join(folder, 'node_modules/xstate'));
  const closers: (() => unknown)[] = [];

  function launch(args: readonly string[], input = '') {
    const child = spawn(process.execPath, args, { cwd: folder });
    closers.push(() => child.kill());
    // A command may exit without reading its input.
    child.stdin.on('error', () => undefined).end(input);
    return { child, ended: endOf(child) };
  }
  const command = (args: string | readonly string[]) => [join(product, 'dist/core/node/cli.js'), ...wordsOf(args)];

  return {
    product,
    path: (file) => join(folder, file),
    read: (file) => readFileSync(join(folder, file), 'utf8'),
    node: (...args) => launch(args).ended,
    zootrope: (args, input) => launch(command(args), input).ended,
    async start(args) {
      const { child, ended } = launch(command(args));
      const line = once(createInterface(child.stdout), 'line') as Promise<[string]>;
      const first = await Promise.race([line, ended]);
      if ('said' in first) throw new Error(`zootrope ${String(args)} did not start: ${first.said}`);
      return { firstLine: first[0], ended, interrupt: () => (child.kill('SIGINT'), ended) };
    },
    defer: (close) => void closers.push(close),
    async close() {
      for (const close of closers.toReversed()) await close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function endOf(child: ChildProcess): Promise<Ended> {
  let stdout = '';
  child.stdout!.setEncoding('utf8').on('data', (chunk: string) => (stdout += chunk));
  const [stderr] = await Promise.all([text(child.stderr!), once(child, 'close')]);
  return { exit: child.exitCode, stdout, stderr, said: saidIn(stderr) };
}

export function wordsOf(args: string | readonly string[]): readonly string[] {
  return typeof args === 'string' ? args.split(' ') : args;
}

export function saidIn(stderr: string): string {
  return /^\w*Error.*$/m.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1)!;
}

/** @throws with what the command said if it printed no JSON. */
export function jsonOf({ exit, stdout, said }: Ended): unknown {
  try {
    return JSON.parse(stdout);
  } catch {
    throw new Error(`exit status ${exit} and no JSON: ${said}`);
  }
}
