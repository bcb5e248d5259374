/** All of `zootrope watch` but the program: the folder that its processes record in, the server's observer, and the page. */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { writeTrace } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import type { LockJudge } from '../../trace/recording/lock-tally.ts';
import { followRecordings } from '../recording/recordings.ts';
import { temporaryFolder } from '../recording/temporary-folder.ts';
import { observeServer, type ServerAccess, type ServerObserver } from './observe-server.ts';
import type { WatchStatus } from '../../trace/recording/watch-protocol.ts';
import { type PageServer, type PageSource, servePage } from './serve-page.ts';

export interface ProgramWatch {
  /** The environment in which to start the program. */
  env: NodeJS.ProcessEnv;
  /** @throws {Unreachable} @throws {UsageError} */
  observe(connectString: string, access?: ServerAccess): Promise<void>;
  /** @param answerExample takes the requests of the example's buttons. @returns the page's address. @throws {PortError} */
  serve(port: number, answerExample?: PageSource['answer']): Promise<string>;
  /** Ends the recording. @param exit the program's status. @returns the whole trace, and the processes that have outlived it. */
  finish(exit: number): Promise<{ trace: Trace; running: string[] }>;
  /** Tells the page where the trace has been saved. */
  saved(file: string): void;
  close(): Promise<void>;
}

/** After Ctrl-C, a script such as `npm start` often ends while the processes under it are still closing their sessions. */
const lingerMs = 3000;
const lingerPollMs = 50;

/** @param defaultLock the lock to show unless the page chooses one; by default, the first that came to harm, or else the busiest. */
export function startWatching(defaultLock: string | undefined, judge: LockJudge): ProgramWatch {
  const folder = temporaryFolder();
  const recordings = followRecordings(folder, judge);
  const status: WatchStatus = { runId: randomUUID(), isExample: false };
  let observer: ServerObserver | undefined;
  let page: PageServer | undefined;
  let stopping: Promise<void> | undefined;

  // A process that outlives the program may begin a new file at any moment.
  const removeFolder = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.once('exit', removeFolder);

  async function stopRecording(): Promise<void> {
    await observer?.close();
    recordings.close();
  }

  return {
    env: { ...process.env, ZOOTROPE_RECORD: folder },
    async observe(connectString, access) {
      observer = await observeServer(
        connectString,
        (observation) => {
          if ('observer' in observation) status.server = observation.observer === 'lost' ? 'lost' : 'observed';
          recordings.observe(observation);
        },
        access,
      );
    },
    async serve(port, answerExample) {
      status.isExample = answerExample !== undefined;
      page = await servePage(port, {
        status: () => status,
        trace: (path = defaultLock) => writeTrace(recordings.trace({ path })),
        answer: answerExample ?? (() => false),
      });
      return page.url;
    },
    async finish(exit) {
      const deadlineMs = performance.now() + lingerMs;
      while (recordings.running().length > 0 && performance.now() < deadlineMs) await delay(lingerPollMs);
      const running = recordings.running();
      await (stopping ??= stopRecording());
      status.exit = exit;
      return { trace: recordings.trace({ path: defaultLock, everyLock: true }), running };
    },
    saved(file) {
      status.out = file;
    },
    async close() {
      await (stopping ??= stopRecording());
      await page?.close();
      process.off('exit', removeFolder);
      removeFolder();
    },
  };
}
