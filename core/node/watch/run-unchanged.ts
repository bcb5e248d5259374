import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { cannotRun } from '../wire/cannot-run.ts';
import { startSignalRelay } from './signal-relay.ts';

export interface RunningProgram {
  /** Resolves with its exit status as a shell reports it. @throws {UsageError} if only its end shows that it doesn't exist. */
  ended: Promise<number>;
  /** Passes on a signal that this process has received, unless the program has received it too. */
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
  await releaseDebuggerPort(env);
  const relay = await startSignalRelay();
  let child: ChildProcess;
  try {
    // Windows runs a script such as npm.cmd only through a shell, for which cross-spawn quotes the arguments.
    const launch = process.platform === 'win32' ? ((await import('cross-spawn')).default as typeof spawn) : spawn;
    child = launch(file, args, { env, stdio: 'inherit' });
    await once(child, 'spawn');
  } catch (error) {
    relay.close();
    throw cannotRun(file, error);
  }
  const exited = once(child, 'exit').finally(() => relay.close()) as Promise<[number | null, NodeJS.Signals]>;
  return {
    ended: exited.then(
      ([status, signal]) => status ?? 128 + constants.signals[signal],
      (error: unknown) => Promise.reject(cannotRun(file, error)),
    ),
    pass: (signal) => relay.pass(signal, child),
  };
}

/** `NODE_OPTIONS=--inspect` is meant for the program, but this process has opened the port first. */
async function releaseDebuggerPort(env: NodeJS.ProcessEnv): Promise<void> {
  if (process.features.inspector && env['NODE_OPTIONS']?.includes('--inspect'))
    (await import('node:inspector')).close();
}
