/**
 * Gets each signal to the program exactly once.
 *
 * The program shares our process group, so it already has a signal that was sent to the group, such as Ctrl-C, and many programs
 * take a second one as an order to skip their cleanup. A signal doesn't say where it was sent. So a third process, the witness,
 * waits in the group, and we pass on only what it hasn't received.
 *
 * Limitation: a sender that picks processes by name, as `pkill node` does, is taken to have reached the program too.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';

interface SignalRelay {
  /** Takes a signal that this process has received. Signals reach the program in the order of the calls. */
  pass(signal: NodeJS.Signals, program: ChildProcess): void;
  close(): void;
}

/** The signals that would end us, or start our debugger. It leaves out those of a crash, and SIGPROF, which V8's profiler uses. */
export const fatalSignals: readonly NodeJS.Signals[] = (
  [
    'SIGHUP',
    'SIGINT',
    'SIGQUIT',
    'SIGTERM',
    'SIGBREAK',
    'SIGUSR1',
    'SIGUSR2',
    'SIGABRT',
    'SIGALRM',
    'SIGVTALRM',
    'SIGXCPU',
    'SIGIO',
    'SIGPWR',
    'SIGSTKFLT',
  ] as const
).filter((signal) => signal in constants.signals);

/** Some senders, such as `timeout` and systemd, signal us first and the others right afterwards. */
const spreadMs = 50;
/** A launcher in our group, such as npm, repeats the group's signal to us within this time. */
const echoMs = 250;

/**
 * Answers each line, which names a signal, with whether it has received that signal since it was last asked. The immediate runs
 * after the handlers of pending signals. It ends with its input, so it never outlives us.
 */
const witnessCode = `
const seen = new Set();
for (const signal of process.argv.slice(1)) process.on(signal, () => seen.add(signal));
readline.createInterface(process.stdin).on('line', (signal) => setImmediate(() => console.log(seen.delete(signal))));
console.log('ready');`;

/** Windows sends Ctrl-C, Ctrl-Break and the closing of a console to all its processes, and `kill` would cut their cleanup short. */
const consoleRelay: SignalRelay = {
  pass(signal, program) {
    // This one isn't the console's: it stands for the end of npx.
    if (signal === 'SIGTERM') program.kill();
  },
  close: () => undefined,
};

/** Must be called before the program starts. If the witness can't run, every signal is passed on. */
export async function startSignalRelay(): Promise<SignalRelay> {
  if (process.platform === 'win32') return consoleRelay;
  const witness = spawn(process.execPath, ['-e', witnessCode, ...fatalSignals], {
    env: { ...process.env, NODE_OPTIONS: '', FORCE_COLOR: '0' },
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  for (const emitter of [witness, witness.stdin]) emitter.on('error', () => undefined);
  const answers = createInterface(witness.stdout)[Symbol.asyncIterator]();
  await answers.next();
  const sentToGroupMs = new Map<NodeJS.Signals, number>();
  let passing = Promise.resolve();

  async function pass(signal: NodeJS.Signals, program: ChildProcess, receivedMs: number): Promise<void> {
    await delay(Math.max(0, receivedMs + spreadMs - performance.now()));
    witness.stdin.write(`${signal}\n`);
    if ((await answers.next()).value === 'true') {
      sentToGroupMs.set(signal, receivedMs);
      signalOwnGroup(program, signal);
    } else if (receivedMs - (sentToGroupMs.get(signal) ?? -Infinity) > echoMs) program.kill(signal);
  }

  return {
    pass(signal, program) {
      const receivedMs = performance.now();
      passing = passing.then(() => pass(signal, program, receivedMs));
    },
    close: () => void witness.kill('SIGKILL'),
  };
}

/** A program that has made a group of its own, as `timeout` does, has missed what was sent to ours. */
function signalOwnGroup({ pid, exitCode, signalCode }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (exitCode === null && signalCode === null) process.kill(-pid!, signal);
  } catch {
    // There is no such group, so the program is still in ours.
  }
}
