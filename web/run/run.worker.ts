import { lessons } from '../../lessons/index.ts';
import { isSet } from '../../lessons/extras/playground/set.ts';
import { runJob } from './carry-out.ts';
import type { RunJob } from './job.ts';

/** Simulates off the main thread, so that the page stays at hand while fifty seeds are run. */
addEventListener('message', ({ data }: MessageEvent<RunJob>) => void answer(data));

/** What only the playground needs is loaded for it. */
async function answer(job: RunJob): Promise<void> {
  const isGround = isSet({ id: job.lesson });
  const known = isGround ? (await import('../../lessons/extras/playground/sets.ts')).allSets : lessons;
  for (const answer of runJob(job, known)) postMessage(answer);
}
