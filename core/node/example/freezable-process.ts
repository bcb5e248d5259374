import { spawn } from 'node:child_process';
import { once } from 'node:events';

export interface FreezableProcess {
  /** Blocks its event loop until `wake`, as a long garbage collection would. Resolves once it is frozen, or has ended. */
  freeze(): Promise<void>;
  /** Call it once for each `freeze`. */
  wake(): void;
  kill(): void;
  /** Its exit status, or 0 if a signal ended it. */
  ended: Promise<number>;
}

/**
 * Runs before the program. Windows has no SIGSTOP, and a stopped process would outlive a parent that is killed. So the
 * process freezes in a blocking read of its standard input, which also ends when the parent does.
 */
const freezer = `
import { readSync } from 'node:fs';
if (!process.connected) process.exit();
process.on('disconnect', () => process.exit());
process.on('message', () => process.send('frozen', block));
function block() {
  try {
    if (readSync(0, Buffer.alloc(1)) === 1) return;
  } catch {
    // On Windows, the end of the input is an error.
  }
  process.exit();
}
process.channel.unref();
`;

/** Runs an unchanged Node program in a process that never outlives this one. */
export function startFreezable(program: string, env: NodeJS.ProcessEnv): FreezableProcess {
  const preload = `data:text/javascript,${encodeURIComponent(freezer)}`;
  const child = spawn(process.execPath, ['--import', preload, program], {
    env,
    stdio: ['pipe', 'inherit', 'inherit', 'ipc'],
  });
  // A process that has just ended can be neither frozen nor woken, and `ended` reports that.
  const ignore = (): void => {};
  child.stdin?.on('error', ignore);
  const ended = new Promise<number>((resolve) => {
    child.on('exit', (status) => resolve(status ?? 0));
    child.on('error', () => resolve(1));
  });
  return {
    async freeze() {
      child.send('freeze', ignore);
      await Promise.race([once(child, 'message'), ended]);
    },
    wake: () => void child.stdin?.write('\n'),
    kill: () => void child.kill('SIGKILL'),
    ended,
  };
}
