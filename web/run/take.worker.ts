/** Stages the runs of a lesson's story. It is separate from `run.worker.ts`, so that only stories download the drawings' builders. */
import { type EndingRecording, recordedTake } from '../../lessons/kit/source/finished/recorded-take.ts';
import { takeOf, takeWords } from '../../lessons/kit/source/finished/take.ts';
import { onJob } from '../worker.ts';
import { loadLesson } from './load-lesson.ts';
import type { TakeJob, TakeReplies } from './take-job.ts';

onJob<TakeJob, TakeReplies[TakeJob['kind']]>(async (job): Promise<TakeReplies[TakeJob['kind']]> => {
  const lesson = await loadLesson(job.lesson);
  if (!lesson) throw new RangeError(`there is no lesson ${job.lesson}`);
  if (job.kind === 'simulated') return takeOf(lesson, job.script, job.pick);
  if (job.kind === 'judged') return takeWords(lesson, job.script, job.pick);
  return recordedTake(lesson, JSON.parse(job.json) as EndingRecording, job.script);
});
