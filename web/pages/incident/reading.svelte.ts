import { type FileSelection, together } from './dropped.ts';
import type { OpenJob, News } from './open.worker.ts';

/** Plain data, so that the browser’s history can keep it. */
export interface IncidentResult {
  found: Extract<News, { is: 'told' | 'judged' }>;
  /** Of the files that gave this answer. */
  names: readonly string[];
  isExample: boolean;
  /** Tells them from files that were open earlier. */
  openedAtMs: number;
}

/**
 * Files that are being read, and those that gave the last answer.
 *
 * @param startWorker starts one that does a `Job`.
 */
export function createReading(startWorker: () => Worker, onanswer: (answered: IncidentResult) => void) {
  let chosen: FileSelection = { files: [], names: [] };
  let openedAtMs = $state(0);
  let why = $state('');
  /** Of clients’ logs that do not name them, by the client. */
  let sessions: Readonly<Record<string, string>> = {};
  /** How much has been read, from 0 to 1. */
  let part = $state<number>();
  let [answering, reading]: (Worker | undefined)[] = [];

  function stop(): void {
    reading?.terminate();
    reading = undefined;
    part = undefined;
    why = '';
  }

  function read(files: FileSelection): void {
    stop();
    part = 0;
    const worker = startWorker();
    reading = worker;
    worker.addEventListener('message', ({ data }: MessageEvent<News>) => hear(data, worker, files));
    worker.addEventListener('error', ({ message }) =>
      hear({ is: 'failed', why: `these files could not be read: ${message}` }, worker, files),
    );
    worker.postMessage({ files: files.files, chosen: files.names, sessions } satisfies OpenJob);
  }

  function hear(news: News, worker: Worker, files: FileSelection): void {
    if (news.is === 'reading') {
      part = news.part;
      return;
    }
    if (worker === reading) {
      part = undefined;
      reading = undefined;
      if (news.is === 'failed') worker.terminate();
      else {
        answering?.terminate();
        answering = worker;
        chosen = files;
        openedAtMs = Date.now();
      }
    }
    if (news.is === 'failed') why = news.why;
    else onanswer({ found: news, names: chosen.names, isExample: chosen.isExample ?? false, openedAtMs });
  }

  return {
    /** When the files were opened that can be added to. */
    get openedAtMs() {
      return openedAtMs;
    },
    /** What is wrong with the files that were opened last. */
    get why() {
      return why;
    },
    get part() {
      return part;
    },
    /** @param isMore they belong to those that are open. */
    open(more: FileSelection, isMore: boolean): void {
      if (!isMore) sessions = {};
      read(isMore ? together(chosen, more) : more);
    },
    /** The reader says whose log it is. */
    match(client: string, session: string): void {
      sessions = { ...sessions, [client]: session };
      read(chosen);
    },
    show(place: number): void {
      answering?.postMessage({ place } satisfies OpenJob);
    },
    stop,
    close(): void {
      stop();
      answering?.terminate();
    },
  };
}
