import { debuggedNarrative } from '../../../core/embedding/fence/recorded-run.ts';
import type { Load } from '../../../core/pictures/recording/load-data.ts';
import { loadOf } from '../../../core/pictures/recording/load.ts';
import { narrativeOf } from '../../../core/pictures/recording/narrative.ts';
import type { Trace, TraceRecord } from '../../../core/trace/record.ts';
import { readHeader } from '../../../core/trace/ndjson.ts';
import { onJob } from '../../worker.ts';
import type { ShownRun } from '../trace/opened-trace.ts';

export interface LiveJob {
  file: Blob;
  /** Whether the program is still running. */
  isLive: boolean;
}

export interface LiveReading {
  /** Undefined while no process has recorded anything. */
  run: ShownRun | undefined;
  load: Load | undefined;
  /** The recording's time 0, in milliseconds since 1970. */
  startedAtMs: number;
  /** The paths of the locks that were seen. */
  locks: readonly string[];
  /** The one that the run is about. */
  lock: string | undefined;
  /** Each participant, with the id of its latest process. */
  processes: { name: string; pid: number | undefined }[];
}

/** `watch` has just written these records, and checking them against the schema would take as long as making their pictures. */
function parseTrace(text: string): Trace {
  const [header = '', ...lines] = text.trimEnd().split('\n');
  return { header: readHeader(header), records: lines.map((line) => JSON.parse(line) as TraceRecord) };
}

onJob<LiveJob, LiveReading>(async ({ file, isLive }): Promise<LiveReading> => {
  const trace = parseTrace(await file.text());
  const { cast = {}, recording, startedAt } = trace.header;
  const narrative = Object.keys(cast).length > 0 ? narrativeOf(trace, isLive) : undefined;
  const processes = Object.entries(recording?.pids ?? {})
    .map(([name, pids]) => ({ name, pid: pids.at(-1) }))
    .sort((a, b) => a.name.localeCompare(b.name));
  return {
    run: narrative && debuggedNarrative(narrative),
    load: narrative && loadOf(narrative),
    startedAtMs: Date.parse(startedAt!),
    locks: recording?.locks.map(({ path }) => path) ?? [],
    lock: recording?.lock,
    processes,
  };
});
