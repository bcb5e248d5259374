import type { Writable } from 'node:stream';
import { seconds } from './summary.ts';

export type Output = Writable & { isTTY?: boolean; columns?: number };

/** What a running step has done so far. */
export interface Activity {
  beganMs: number;
  tests: number;
}

export interface Progress {
  /** By step name. */
  running: Map<string, Activity>;
  /** Prints above the status line. */
  print: (text: string) => void;
  stop: () => void;
}

/** Shows which steps are running: in a terminal on one line that is rewritten, in a log on a new line twice a minute. */
export function showProgress(out: Output): Progress {
  const running = new Map<string, Activity>();
  const erase = out.isTTY ? '\r\x1b[K' : '';

  function show(): void {
    const steps = [...running].map(([name, { beganMs, tests }]) => {
      return `${name} ${seconds(performance.now() - beganMs)}${tests > 0 ? ` (${tests} tests)` : ''}`;
    });
    const line = `Running: ${steps.join(', ')}`;
    out.write(out.isTTY ? erase + line.slice(0, (out.columns || 80) - 1) : `${line}\n`);
  }

  const timer = setInterval(show, out.isTTY ? 1000 : 30_000);
  return {
    running,
    print: (text) => void out.write(`${erase}${text}\n`),
    stop() {
      clearInterval(timer);
      out.write(erase);
    },
  };
}
