/** Reads what somebody dropped, off the main thread: a gigabyte of log takes seconds. Nothing is sent anywhere. */
import { Unreadable } from '../../../core/incident/files.ts';
import type { DiagnosedClient, Unmatched } from '../../../core/incident/match-clients.ts';
import { useNativeUtf8 } from '../../../core/zk/utf8.ts';
import { type IncidentAnswer, openIncident, type IncidentView, type LocationSummary } from './answer.ts';
import { type Dropped, openedFile } from './opened-file.ts';

/** Files to read, or the number of a place in those that were read last. */
export type OpenJob =
  | { files: readonly Dropped[]; chosen: readonly string[]; sessions: Readonly<Record<string, string>> }
  | { place: number };

export type News =
  | { is: 'reading'; part: number }
  | { is: 'told'; places: LocationSummary[]; place: number; incident: IncidentView; unmatched: Unmatched[] }
  | { is: 'judged'; judged: DiagnosedClient[]; leftOut: string[] }
  | { is: 'failed'; why: string };

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
useNativeUtf8((bytes, from, to) => decoder.decode(bytes.subarray(from, to)));

/** As often as an eye can follow. */
const progressMs = 100;

let answer: IncidentAnswer | undefined;

addEventListener('message', ({ data }: MessageEvent<OpenJob>) => {
  take(data).catch((error: unknown) => tell({ is: 'failed', why: whyNot(error) }));
});

async function take(job: OpenJob): Promise<void> {
  if ('place' in job) return show(job.place);
  const onRead = progress(job.files);
  const files = await Promise.all(job.files.map((file) => openedFile(file, onRead)));
  answer = openIncident(files, (name) => job.chosen.includes(name), job.sessions);
  const { judged, leftOut } = answer;
  if (judged.length > 0) tell({ is: 'judged', judged, leftOut });
  else show(0);
}

function show(place: number): void {
  const { places, unmatched, incidentAt } = answer!;
  tell({ is: 'told', places, place, incident: incidentAt(place), unmatched });
}

function tell(news: News): void {
  postMessage(news);
}

/** Some files are read twice: their beginnings, and logs in another time zone. */
function progress(files: readonly Dropped[]): (bytes: number) => void {
  const total = files.reduce((sum, { blob }) => sum + blob.size, 0);
  let [read, toldMs] = [0, performance.now()];
  return (bytes) => {
    read += bytes;
    if (performance.now() - toldMs < progressMs) return;
    toldMs = performance.now();
    tell({ is: 'reading', part: Math.min(1, read / total) });
  };
}

function whyNot(error: unknown): string {
  if (error instanceof Unreadable) return error.message;
  // A server that runs goes on writing to its log.
  if (error instanceof DOMException) return 'a file has changed since you chose it; copy the folder, and open the copy';
  return `these files could not be read: ${String(error)}`;
}
