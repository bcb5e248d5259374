/** Reads dropped files off the main thread: a gigabyte of log takes seconds. Nothing leaves the browser. */
import { openFiles } from '../../../core/incidents/archive/open-files.ts';
import type { EntryStore, StoredFile } from '../../../core/incidents/archive/stored-file.ts';
import { Unreadable } from '../../../core/incidents/files.ts';
import type { DiagnosedClient } from '../../../core/incidents/client-log/diagnose.ts';
import type { Unmatched } from '../../../core/incidents/match-clients.ts';
import { onJob } from '../../worker.ts';
import { type IncidentAnswer, openIncident, type IncidentView, type LocationSummary } from './answer.ts';
import type { Dropped } from './file-selection.ts';

/** Files to read, or the index of a location in the files that were read last. */
export type OpenJob =
  | { files: readonly Dropped[]; chosen: readonly string[]; sessions: Readonly<Record<string, string>> }
  | { place: number };

export type OpenReply =
  | { is: 'reading'; part: number }
  | { is: 'told'; places: LocationSummary[]; place: number; incident: IncidentView; unmatched: Unmatched[] }
  | { is: 'judged'; judged: DiagnosedClient[]; leftOut: string[] };

/** The shortest time between two progress reports. */
const progressMs = 100;

let answer: IncidentAnswer | undefined;

onJob<OpenJob, OpenReply>(async (job, reply) => {
  try {
    reply('place' in job ? incidentAt(job.place) : await open(job, (part) => reply({ is: 'reading', part })));
  } catch (error) {
    throw new Error(explain(error), { cause: error });
  }
});

async function open(job: Extract<OpenJob, { files: unknown }>, onProgress: (part: number) => void): Promise<OpenReply> {
  const progress = trackProgress(onProgress);
  const unread = new Set<string>();
  const isNamed = (name: string) => job.chosen.includes(name);
  const stored = job.files.map(({ name, blob }) => ({ name, ...storedBlob(blob, progress) }));
  const files = await openFiles(stored, { store: blobStore(progress), isNamed, note: (text) => unread.add(text) });
  answer = openIncident(files, isNamed, job.sessions, unread);
  const { judged, leftOut } = answer;
  return judged.length > 0 ? { is: 'judged', judged, leftOut } : incidentAt(0);
}

function incidentAt(place: number): OpenReply {
  // After a crash, a new worker starts without the files.
  if (!answer) throw new Unreadable('the files are no longer open; open them again');
  return { is: 'told', places: answer.places, place, incident: answer.incidentAt(place), unmatched: answer.unmatched };
}

interface ReadProgress {
  /** There is this much more to read. */
  expect: (bytes: number) => void;
  advance: (bytes: number) => void;
}

/** The total can be exceeded: the start of each file is read twice, and so are logs in another time zone. */
function trackProgress(onProgress: (part: number) => void): ReadProgress {
  let [read, total, reportedMs] = [0, 0, performance.now()];
  return {
    expect: (bytes) => void (total += bytes),
    advance(bytes) {
      read += bytes;
      if (performance.now() - reportedMs < progressMs) return;
      reportedMs = performance.now();
      onProgress(Math.min(1, read / total));
    },
  };
}

function explain(error: unknown): string {
  if (error instanceof Unreadable) return error.message;
  // A running server keeps writing to its log.
  if (error instanceof DOMException) return 'a file has changed since you chose it; copy the folder, and open the copy';
  return `these files could not be read: ${String(error)}`;
}

const chunkBytes = 256 * 1024;

/** Works only in a worker, where files can be read synchronously. */
function storedBlob(blob: Blob, progress: ReadProgress): Omit<StoredFile, 'name'> {
  progress.expect(blob.size);
  return {
    bytes: blob.size,
    *chunks(from = 0, to = blob.size) {
      const reader = new FileReaderSync();
      const range = blob.slice(from, to);
      for (let at = 0; at < range.size; at += chunkBytes) {
        const chunk = new Uint8Array(reader.readAsArrayBuffer(range.slice(at, at + chunkBytes)));
        progress.advance(chunk.length);
        yield chunk;
      }
    },
  };
}

/** Keeps entries of archives as blobs, which the browser moves to disk if they are large, and frees with the worker. */
function blobStore(progress: ReadProgress): EntryStore {
  return async (content) => {
    const parts: Blob[] = [];
    for await (const chunk of content) parts.push(new Blob([chunk as Uint8Array<ArrayBuffer>]));
    return storedBlob(new Blob(parts), progress);
  };
}
