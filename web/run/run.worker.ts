import { isSet } from '../../lessons/extras/playground/set.ts';
import type { Model } from '../../lessons/kit/model.ts';
import { onJob } from '../worker.ts';
import { loadLesson } from './load-lesson.ts';
import { runJob } from './run-job.ts';
import type { RunJob, RunReply } from './job.ts';

onJob<RunJob, RunReply>(async (job, reply) => {
  for (const result of runJob(job, await modelsFor(job.lesson))) reply(result);
});

/** Loads only what the run needs. */
async function modelsFor(id: string): Promise<readonly Model[]> {
  const lesson = await loadLesson(id);
  if (lesson) return [lesson];
  if (isSet({ id })) return (await import('../../lessons/extras/playground/sets.ts')).allSets;
  return (await import('../../lessons/primer-models.ts')).primerModels;
}
