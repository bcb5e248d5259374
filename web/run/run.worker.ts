import { lessons } from '../../lessons/index.ts';
import { isSet } from '../../lessons/extras/playground/set.ts';
import { onJob } from '../worker.ts';
import { runJob } from './run-job.ts';
import type { RunJob, RunReply } from './job.ts';

onJob<RunJob, RunReply>(async (job, reply) => {
  // Only the playground pays for loading its sets.
  const known = isSet({ id: job.lesson }) ? (await import('../../lessons/extras/playground/sets.ts')).allSets : lessons;
  for (const result of runJob(job, known)) reply(result);
});
