import type { RecordedTake } from '../../lessons/kit/source/finished/recorded-take.ts';
import type { BeatScript } from '../../lessons/kit/story/story.ts';
import { askOnce } from '../worker.ts';
import { createTakeWorker } from './take-job.ts';
import { fetchRecording } from './recordings.ts';

const worker = createTakeWorker<'recorded'>();

/** Fetches a recording, and stages it in a worker. @param like see `recordedTake`. */
export async function loadRecordedTake(lesson: string, url: string, like: BeatScript): Promise<RecordedTake> {
  return askOnce(worker, { kind: 'recorded', lesson, ndjson: await fetchRecording(url), like });
}
