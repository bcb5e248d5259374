/** How the process ends, for every command. Source: docs/scripting.md. */
import { constants } from 'node:os';
import { debuglog, inspect } from 'node:util';
import { fileError } from '../wire/file-lines.ts';
import { writeErr } from '../wire/terminal.ts';

const exit = { noAnswer: 2, unreachable: 3 } as const;

/** Errors that the user can fix: only the message is printed. Matched by name, as their modules load lazily. */
const expected = [
  'UsageError',
  'ChoiceError',
  'UnsentMessage',
  'Unreachable',
  'Unreadable',
  'TraceError',
  'ProgramError',
];

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The signal that cut the command's work short. */
let interruptedBy: NodeJS.Signals | undefined;

/** Runs a command, and sets the exit status: never 0 if the command failed, was interrupted or could not write its output. */
export async function runToExit(command: () => Promise<number>): Promise<void> {
  interruptedBy = undefined;
  process.stdout.on('error', onOutputError);
  // There is nowhere left to report it, and the status still tells the result.
  process.stderr.on('error', () => undefined);
  try {
    fail((await command()) || statusOf(interruptedBy));
  } catch (error) {
    reportError(error);
  }
}

/** The first failure decides: an error of standard output may come before or after the command's result. */
function fail(status: number): void {
  process.exitCode ||= status;
}

/** As a shell reports a process that the signal killed. */
export function statusOf(signal: NodeJS.Signals | undefined): number {
  // Windows has no SIGPIPE.
  return signal === undefined ? 0 : 128 + (signal === 'SIGPIPE' ? 13 : constants.signals[signal]);
}

function onOutputError(error: NodeJS.ErrnoException): void {
  // A reader that has seen enough (`| head`) doesn't change the result, so the command goes on to find it.
  if (error.code === 'EPIPE') return;
  if (!process.exitCode) writeErr(`zootrope: ${fileError('standard output', error, 'write').message}\n`);
  fail(exit.noAnswer);
}

function reportError(thrown: unknown): void {
  const error: NodeJS.ErrnoException = thrown instanceof Error ? thrown : new Error(String(thrown));
  if (expected.includes(error.name)) {
    writeErr(`zootrope: ${error.message}\n`);
    fail(error.name === 'Unreachable' ? exit.unreachable : exit.noAnswer);
  } else if (error.syscall !== undefined && error.path !== undefined) {
    // Whatever writes a file words its own errors.
    reportError(fileError(error.path, error, 'read'));
  } else {
    const stack = debuglog('zootrope').enabled ? `\n${inspect(error)}` : '; NODE_DEBUG=zootrope shows where';
    writeErr(`zootrope: internal error (${error.message.split('\n')[0]})${stack}\n`);
    // The command may have left servers or timers behind.
    process.exit(exit.noAnswer);
  }
}

/** One Ctrl-C can arrive twice within this time: from the terminal, and passed on by npm. */
const echoMs = 250;

export interface Interruption {
  signal: AbortSignal;
  /** Gives the signals their default effect again. */
  release(): void;
}

/**
 * Lets work that is cut short clean up and report what it has. A signal or a closed standard output asks it to stop, after which the
 * exit status cannot be 0.
 *
 * @param repeated what the same signal does a second time.
 */
export function catchInterruption(repeated: 'kills' | 'is ignored' = 'kills'): Interruption {
  const stop = new AbortController();
  const interrupt = (signal: NodeJS.Signals) => {
    interruptedBy ??= signal;
    stop.abort();
    if (repeated === 'kills') setTimeout(() => process.off(signal, interrupt), echoMs).unref();
  };
  const onClosed = () => interrupt('SIGPIPE');
  if (interruptedBy) stop.abort();
  for (const signal of signals) process.on(signal, interrupt);
  process.stdout.on('error', onClosed);
  return {
    signal: stop.signal,
    release() {
      for (const signal of signals) process.off(signal, interrupt);
      process.stdout.off('error', onClosed);
    },
  };
}

/**
 * For a command that runs until it is told to stop, which is then no interruption.
 *
 * @param ifOutputCloses `fails` if the output is an address that nobody has learned.
 * @returns resolves at SIGINT or SIGTERM, when standard output closes, or when the npx that started it has ended.
 */
export function whenToldToStop(ifOutputCloses: 'fails' | 'succeeds'): Promise<void> {
  return new Promise((resolve) => {
    const parentWatch = onNpxEnd(() => stop());
    const stop = () => {
      clearInterval(parentWatch);
      process.off('SIGINT', stop).off('SIGTERM', stop);
      process.stdout.off('error', onClosed);
      resolve();
    };
    const onClosed = () => {
      if (ifOutputCloses === 'fails') interruptedBy ??= 'SIGPIPE';
      stop();
    };
    process.on('SIGINT', stop).on('SIGTERM', stop);
    process.stdout.on('error', onClosed);
  });
}

/**
 * For a command that runs a program, and leaves it to that program what a signal does.
 *
 * @param listener also gets SIGTERM when the npx that started the command has ended.
 * @returns a function that gives the signals their default effect again.
 */
export function onSignals(caught: readonly NodeJS.Signals[], listener: (signal: NodeJS.Signals) => void): () => void {
  let isStopping = false;
  const receive = (signal: NodeJS.Signals) => {
    isStopping ||= signals.some((stop) => stop === signal);
    listener(signal);
  };
  const parentWatch = onNpxEnd(() => isStopping || receive('SIGTERM'));
  for (const signal of caught) process.on(signal, receive);
  return () => {
    clearInterval(parentWatch);
    for (const signal of caught) process.off(signal, receive);
  };
}

/** npx passes a signal only to the shell in which it runs us. Some shells then end without passing it on. */
function onNpxEnd(listener: () => unknown): NodeJS.Timeout | undefined {
  const { ppid, env } = process;
  const isRunByNpx =
    env['npm_lifecycle_event'] === 'npx' && /^["']?zootrope["']?$/.test(env['npm_lifecycle_script'] ?? '');
  return isRunByNpx ? setInterval(() => process.ppid !== ppid && listener(), 100).unref() : undefined;
}
