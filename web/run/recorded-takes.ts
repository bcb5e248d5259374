import type { RecordedTake } from '../../lessons/kit/source/finished/recorded-take.ts';
import type { BeatScript } from '../../lessons/kit/story/story.ts';
import { askOnce } from '../worker.ts';
import { createRunWorker } from './job.ts';
import { fetchRecording } from './recordings.ts';

const worker = createRunWorker<'recorded-take'>();

/** Fetches a recording, and stages it in a worker. @param like see `recordedTake`. */
export async function loadRecordedTake(lesson: string, url: string, like: BeatScript): Promise<RecordedTake> {
  const task = { kind: 'recorded-take', ndjson: await fetchRecording(url), like } as const;
  return askOnce(worker, { lesson, variant: like.variant, knobs: {}, decisions: [], task });
}
