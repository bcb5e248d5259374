/** Reads dropped files off the main thread: a gigabyte of log takes seconds. Nothing leaves the browser. */
import { Unreadable, type NamedFile } from '../../../core/incident/files.ts';
import type { DiagnosedClient, Unmatched } from '../../../core/incident/match-clients.ts';
import { useNativeUtf8 } from '../../../core/zk/utf8.ts';
import { onJob } from '../../worker.ts';
import { type IncidentAnswer, openIncident, type IncidentView, type LocationSummary } from './answer.ts';
import type { Dropped } from './file-selection.ts';
import { unpackedSnappy } from '../../../core/zk/disk/snappy.ts';

/** Files to read, or the index of a location in the files that were read last. */
export type OpenJob =
  | { files: readonly Dropped[]; chosen: readonly string[]; sessions: Readonly<Record<string, string>> }
  | { place: number };

export type OpenReply =
  | { is: 'reading'; part: number }
  | { is: 'told'; places: LocationSummary[]; place: number; incident: IncidentView; unmatched: Unmatched[] }
  | { is: 'judged'; judged: DiagnosedClient[]; leftOut: string[] };

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
useNativeUtf8((bytes, from, to) => decoder.decode(bytes.subarray(from, to)));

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
  const onRead = trackProgress(job.files, onProgress);
  const files = await Promise.all(job.files.map((file) => openedFile(file, onRead)));
  answer = openIncident(files, (name) => job.chosen.includes(name), job.sessions);
  const { judged, leftOut } = answer;
  return judged.length > 0 ? { is: 'judged', judged, leftOut } : incidentAt(0);
}

function incidentAt(place: number): OpenReply {
  // After a crash, a new worker starts without the files.
  if (!answer) throw new Unreadable('the files are no longer open; open them again');
  return { is: 'told', places: answer.places, place, incident: answer.incidentAt(place), unmatched: answer.unmatched };
}

/** The total can be exceeded: the start of each file is read twice, and so are logs in another time zone. */
function trackProgress(files: readonly Dropped[], onProgress: (part: number) => void): (bytes: number) => void {
  const total = files.reduce((sum, { blob }) => sum + blob.size, 0);
  let [read, reportedMs] = [0, performance.now()];
  return (bytes) => {
    read += bytes;
    if (performance.now() - reportedMs < progressMs) return;
    reportedMs = performance.now();
    onProgress(Math.min(1, read / total));
  };
}

function explain(error: unknown): string {
  if (error instanceof Unreadable) return error.message;
  // A running server keeps writing to its log.
  if (error instanceof DOMException) return 'a file has changed since you chose it; copy the folder, and open the copy';
  return `these files could not be read: ${String(error)}`;
}

const pieceBytes = 256 * 1024;
const headBytes = 300;

/**
 * Adapts a browser file for `core/incident`. Works only in a worker, where files can be read synchronously.
 *
 * @param onRead called with the number of bytes read since the last call.
 */
async function openedFile({ name, blob }: Dropped, onRead: (bytes: number) => void): Promise<NamedFile> {
  const whole = name.endsWith('.gz') ? await unzipped(blob) : blob;
  const pieces = name.endsWith('.snappy')
    ? () => unpackedSnappy(piecesOf(whole, onRead))
    : () => piecesOf(whole, onRead);
  return { name, bytes: blob.size, head: headOf(pieces), pieces };
}

function* piecesOf(blob: Blob, onRead: (bytes: number) => void): Generator<Uint8Array> {
  const reader = new FileReaderSync();
  for (let at = 0; at < blob.size; at += pieceBytes) {
    const piece = new Uint8Array(reader.readAsArrayBuffer(blob.slice(at, at + pieceBytes)));
    onRead(piece.length);
    yield piece;
  }
}

function headOf(pieces: () => Iterable<Uint8Array>): Uint8Array {
  try {
    for (const piece of pieces()) return piece.slice(0, headBytes);
  } catch (error) {
    if (error instanceof DOMException) throw error;
    // The name says that it is compressed, but it isn't.
  }
  return new Uint8Array();
}

/** Decompresses as much as it can: a file that is still being written is truncated. */
async function unzipped(blob: Blob): Promise<Blob> {
  const reader = blob.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) pieces.push(next.value);
  } catch {
    if (pieces.length === 0) return blob;
  }
  return new Blob(pieces);
}
