/** What `zootrope watch` and its page share. The site has no folder of this name, so its service worker lets these requests pass. */

/** Answers with a `WatchStatus`. */
export const statusPath = '/watch/status';

/** Answers with the trace up to the present. Its parameter `lock` chooses a lock. */
export const tracePath = '/watch/trace.ndjson';

export interface WatchStatus {
  /** Differs between two runs of the command. */
  runId: string;
  /** The program's exit status; absent while it runs. */
  exit?: number;
  /** Absent without `--on`. */
  server?: 'observed' | 'lost';
  /** The file of `--out`. */
  out?: string;
  isExample: boolean;
}
