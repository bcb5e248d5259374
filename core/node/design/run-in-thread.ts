import { blockingThread } from '../wire/blocking-thread.ts';
import { startThread } from '../wire/chunks.ts';
import { computeLimitMs, type DesignReport, mistakeReport } from './design-report.ts';

const callThread = blockingThread(() => startThread('design-thread'));

/** Opening QuickJS is asynchronous and markdown-it isn't, so this waits for a thread, which the first design starts. */
export function runInThread(code: string): DesignReport {
  // The thread stops the author's code itself, and also needs time to start.
  const answer = callThread(code, 2 * computeLimitMs);
  if (answer) return JSON.parse(answer) as DesignReport;
  return mistakeReport({ message: 'This design needs too much time or memory. Shorten its run with runUntil(time).' });
}
