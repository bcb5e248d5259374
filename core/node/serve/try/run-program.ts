import { type ChildProcessByStdio, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { withoutCredentials } from '../../../text/credentials.ts';
import { printable } from '../../../text/printable.ts';
import { cannotRun } from '../../wire/cannot-run.ts';

export interface ProgramExit {
  /** Null if a signal ended it. */
  exit: number | null;
  signal: NodeJS.Signals | null;
  /** It was still running when its time was up. */
  isLate: boolean;
  tookMs: number;
  /** The line of its output that best explains why it ended; empty if it printed nothing. */
  lastLine: string;
}

interface RunLimits {
  env: NodeJS.ProcessEnv;
  limitMs: number;
  /** Ends it early. */
  stop: AbortSignal;
}

/** How long a program may take to end when it is asked to. */
const graceMs = 2000;
const isWindows = process.platform === 'win32';

/**
 * Runs a program in a process group of its own. The whole group is killed when the program ends, or when we do.
 * Limitation: Windows has no groups, so there a process that outlives the program is not found.
 *
 * @throws {UsageError} when it cannot be started.
 */
export async function runProgram(command: readonly string[], { env, limitMs, stop }: RunLimits): Promise<ProgramExit> {
  const beganMs = performance.now();
  const child = await start(command, env);
  const exited = once(child, 'exit') as Promise<[number | null, NodeJS.Signals | null]>;
  const output = outputOf(child).catch(() => '');
  const kill = () => signalAll(child, 'SIGKILL');
  process.once('exit', kill);
  let killTimer: NodeJS.Timeout | undefined;
  const end = () => {
    signalAll(child, 'SIGTERM');
    killTimer ??= setTimeout(kill, graceMs);
  };
  // A plain timer: Node 20 may garbage-collect an `AbortSignal.timeout` inside `AbortSignal.any`, which then never fires.
  const limitTimer = setTimeout(end, Math.ceil(limitMs));
  stop.addEventListener('abort', end);
  if (stop.aborted) end();
  const [ended] = await Promise.allSettled([exited]);
  const tookMs = performance.now() - beganMs;
  stop.removeEventListener('abort', end);
  clearTimeout(limitTimer);
  clearTimeout(killTimer);
  kill();
  process.off('exit', kill);
  // On Windows, only the shell's exit shows that the program doesn't exist.
  if (ended.status === 'rejected') throw cannotRun(command[0]!, ended.reason);
  const [exit, signal] = ended.value;
  return { exit, signal, isLate: killTimer !== undefined && !stop.aborted, tookMs, lastLine: await output };
}

type Child = ChildProcessByStdio<null, Readable, Readable>;

async function start([file = '', ...args]: readonly string[], env: NodeJS.ProcessEnv): Promise<Child> {
  try {
    // Windows runs a script such as npm.cmd only through a shell, for which cross-spawn quotes the arguments.
    const launch = isWindows ? ((await import('cross-spawn')).default as typeof spawn) : spawn;
    const child = launch(file, args, { env, detached: !isWindows, stdio: ['ignore', 'pipe', 'pipe'] });
    await once(child, 'spawn');
    return child;
  } catch (error) {
    throw cannotRun(file, error);
  }
}

function signalAll(child: Child, signal: NodeJS.Signals): void {
  // Once the program has ended, its id may belong to another process.
  if (isWindows && child.exitCode === null && child.signalCode === null)
    spawnSync('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore', timeout: graceMs });
  try {
    process.kill(-child.pid!, signal);
  } catch {
    // The group is empty, or there are no groups.
    child.kill(signal);
  }
}

const maxOutputLength = 8000;

/** @returns its last meaningful line, once it has ended. */
async function outputOf(child: Child): Promise<string> {
  let text = '';
  const streams = [child.stdout, child.stderr];
  for (const stream of streams)
    stream.setEncoding('utf8').on('data', (chunk: string) => (text = (text + chunk).slice(-maxOutputLength)));
  const closed = Promise.all(streams.map((stream) => once(stream, 'close')));
  await once(child, 'exit');
  // A process that has left the group may keep them open.
  const killTimer = setTimeout(() => streams.forEach((stream) => stream.destroy()), graceMs);
  await closed;
  clearTimeout(killTimer);
  return lastLineIn(text);
}

/** Java and Node print the stack after the error. */
function lastLineIn(output: string): string {
  const lines = printable(output)
    .split(/[\r\n]/)
    .filter((line) => /\w/.test(line));
  const unindented = lines.filter((line) => !/^(\s|Node\.js v)/.test(line));
  return withoutCredentials((unindented.length > 0 ? unindented : lines).at(-1) ?? '')
    .trim()
    .slice(0, 200);
}
