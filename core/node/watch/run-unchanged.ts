import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { isatty } from 'node:tty';
import { cannotRun } from '../wire/cannot-run.ts';

export interface RunningProgram {
  /** Resolves with its exit status as a shell reports it. @throws {UsageError} if only its end shows that it doesn't exist. */
  ended: Promise<number>;
  /** Passes on a signal that this process has received. */
  pass(signal: NodeJS.Signals): void;
}

/**
 * Starts a program as a shell would have: with our standard streams, our terminal and our process group.
 *
 * @throws {UsageError} when it cannot be started.
 */
export async function runUnchanged(
  [file = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<RunningProgram> {
  let child: ChildProcess;
  try {
    // Windows runs a script such as npm.cmd only through a shell, for which cross-spawn quotes the arguments.
    const launch = process.platform === 'win32' ? ((await import('cross-spawn')).default as typeof spawn) : spawn;
    child = launch(file, args, { env, stdio: 'inherit' });
    await once(child, 'spawn');
  } catch (error) {
    throw cannotRun(file, error);
  }
  const exited = once(child, 'exit') as Promise<[number | null, NodeJS.Signals]>;
  return {
    ended: exited.then(
      ([status, signal]) => status ?? 128 + constants.signals[signal],
      (error: unknown) => Promise.reject(cannotRun(file, error)),
    ),
    pass(signal) {
      // A terminal sends Ctrl-C to the whole group, and many programs take a second one as an order to skip their cleanup.
      if (signal === 'SIGINT' && [0, 1, 2].some(isatty)) return;
      // Windows has no SIGHUP to send.
      child.kill(process.platform === 'win32' ? 'SIGTERM' : signal);
    },
  };
}
