import { lessons } from '../../lessons/index.ts';
import { isSet } from '../../lessons/extras/playground/set.ts';
import type { Model } from '../../lessons/kit/model.ts';
import { onJob } from '../worker.ts';
import { runJob } from './run-job.ts';
import type { RunJob, RunReply } from './job.ts';

onJob<RunJob, RunReply>(async (job, reply) => {
  for (const result of runJob(job, await modelsFor(job.lesson))) reply(result);
});

/** Sets and primers are loaded only for their own runs. */
async function modelsFor(id: string): Promise<readonly Model[]> {
  if (lessons.some((lesson) => lesson.id === id)) return lessons;
  if (isSet({ id })) return (await import('../../lessons/extras/playground/sets.ts')).allSets;
  return (await import('../../lessons/primer-models.ts')).primerModels;
}
