import type { RecordedTake } from '../../lessons/kit/source/finished/recorded-take.ts';
import type { BeatScript } from '../../lessons/kit/story/story.ts';
import { askOnce } from '../worker.ts';
import { fetchRecording } from './fetch-recording.ts';
import { createTakeWorker } from './take-job.ts';

const urls = import.meta.glob<string>('../../lessons/*/on-zookeeper/*.json.gz', {
  query: '?url&no-inline',
  import: 'default',
  eager: true,
});
const worker = createTakeWorker<'recorded'>();

/** @param script of a run of the lesson's ending. */
export function recordingUrl(lesson: string, { variant }: BeatScript): string | undefined {
  return urls[`../../lessons/${lesson}/on-zookeeper/${variant}.json.gz`];
}

/** Fetches the recording of an ending's run, and stages it in a worker. */
export async function loadRecordedTake(lesson: string, script: BeatScript): Promise<RecordedTake> {
  const json = await fetchRecording(recordingUrl(lesson, script)!);
  return askOnce(worker, { kind: 'recorded', lesson, json, script });
}
