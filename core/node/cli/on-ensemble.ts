import type { Environment } from '../../../lessons/kit/run.ts';
import type { Trace, TraceHeader, TraceRecord } from '../../trace/record.ts';
import { ensembleSandbox } from '../live/ensemble-sandbox.ts';
import { Observer } from '../live/observer.ts';
import type { LiveRun } from '../live/run-live.ts';
import { checkReachable } from '../wire/reach.ts';
import type { ConnectString } from '../wire/servers.ts';
import { withTls } from '../wire/tls.ts';
import { writeErr } from '../wire/terminal.ts';
import { readAccess } from './ensemble-access.ts';
import { catchInterruption } from './exit-status.ts';
import type { Options } from './options.ts';
import { traceFile } from './out-file.ts';
import { progress, waitingFor } from './progress.ts';

/** A lesson, an exercise, a text or a design. */
interface LiveSubject {
  sessionTimeoutMs: number;
  /** How many callers the progress bar waits for. */
  callers?: number | undefined;
  /** About how long it takes, for the progress bar. */
  expectedMs?: number;
  /** Whether one more session records the changes to the run's znodes, as for a text or a design. */
  isObserved?: boolean;
  headerIn(environment: Environment): TraceHeader;
  /** @param fail ends the run with an error. */
  play(run: Omit<LiveRun, 'scenario'>, fail: (error: Error) => void): Promise<Trace>;
}

/** How many session timeouts the ensemble may be unreachable. No lesson cuts it off for that long. */
const giveUpAfterTimeouts = 2;

/** Runs below a new znode of a real ensemble, and cleans up afterwards, even after an interrupt or a failure. */
export async function onEnsemble(target: ConnectString, options: Options, subject: LiveSubject): Promise<Trace> {
  const access = await readAccess(options);
  const servers = withTls(target.servers, access.tls);
  const { sessionTimeoutMs, isObserved } = subject;
  await waitingFor('connecting', checkReachable(servers, sessionTimeoutMs));
  const header = subject.headerIn({
    world: 'live',
    servers: servers.length,
    startedAt: new Date().toISOString(),
  });
  const file = options.out === undefined ? undefined : traceFile(options.out, header);
  // A signal stops the run and keeps its trace, and a second one ends the process.
  const stop = new AbortController();
  const interruption = catchInterruption();
  interruption.signal.addEventListener('abort', () => stop.abort());
  if (interruption.signal.aborted) stop.abort();
  const failure = new AbortController();
  const fail = (error: Error) => {
    failure.abort(error);
    stop.abort();
  };
  const sandbox = ensembleSandbox({ servers, chroot: target.chroot, ...access, denied: fail });
  const bar = liveProgress(subject);
  // By default, an error in a timer or an event handler would end the process before it has cleaned up.
  process.on('uncaughtException', fail);
  let trace: Trace;
  let observer: Observer | undefined;
  try {
    await sandbox.setUp();
    if (isObserved) observer = await Observer.open(await sandbox.connect());
    const run: Omit<LiveRun, 'scenario'> = {
      header,
      servers,
      giveUpAfterMs: giveUpAfterTimeouts * sessionTimeoutMs,
      signal: stop.signal,
      sandbox,
      observer,
      onRecord(record) {
        file?.add(record);
        bar.onRecord(record);
      },
    };
    trace = await subject.play(run, fail);
    failure.signal.throwIfAborted();
    file?.keep();
  } catch (error) {
    file?.discard();
    throw error;
  } finally {
    bar.clear();
    await observer?.close();
    for (const note of await waitingFor('cleaning up', sandbox.cleanUp())) writeErr(`zootrope: ${note}\n`);
    interruption.release();
    process.off('uncaughtException', fail);
  }
  failure.signal.throwIfAborted();
  return trace;
}

/** Shows the progress of a real run, even while it is only waiting. */
function liveProgress({ callers, expectedMs }: LiveSubject) {
  const bar = progress();
  const sinceMs = performance.now();
  let done = 0;
  const timer = setInterval(() => {
    const elapsedMs = performance.now() - sinceMs;
    const total = expectedMs === undefined ? '' : ` of about ${Math.ceil(expectedMs / 1000)} s`;
    const time = `${(elapsedMs / 1000).toFixed(1)} s${total} · Ctrl-C stops`;
    if (callers === undefined) bar.update(`running · ${time}`, expectedMs && elapsedMs / expectedMs);
    else bar.update(`${done} of ${callers} callers done · ${time}`, done / callers);
  }, 200);
  return {
    onRecord(record: TraceRecord): void {
      if (record.kind === 'step' && record.to === 'done' && record.from !== 'done') done++;
    },
    clear(): void {
      clearInterval(timer);
      bar.clear();
    },
  };
}
