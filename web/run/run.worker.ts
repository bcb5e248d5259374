import { onJob } from '../worker.ts';
import { loadModels } from './load-models.ts';
import { runJob } from './run-job.ts';
import type { RunJob, RunReply } from './job.ts';

onJob<RunJob, RunReply>(async (job, reply) => {
  for (const result of runJob(job, await loadModels(job.lesson))) reply(result);
});
