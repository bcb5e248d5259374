import type { TraceHeader } from '../../trace/record.ts';
import type { ResolvedRun } from './resolved-run.ts';

/** Whether `run --on` recorded it. */
export function isRealRun({ world, ownCode }: TraceHeader): boolean {
  return world === 'live' && !ownCode;
}

/** Every picture of a real run says that it is one, also as a file of its own. */
export function labelReal(run: ResolvedRun): ResolvedRun {
  if (!isRealRun(run.trace.header)) return run;
  const title = `${run.title} (on a real ZooKeeper)`;
  return { ...run, title, heading: title };
}
