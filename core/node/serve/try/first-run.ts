import { formatDuration } from '../../../text/duration.ts';
import { trialOutcome } from '../trial/outcome.ts';
import type { TransactionObserver } from '../trial/witness.ts';
import { UsageError } from '../../wire/usage-error.ts';
import { attempt, brokenIn, describeExit, hostsVariable, type ProgramRun, type ProgramUnderTest } from './attempt.ts';
import { faultsFor } from './faults-for.ts';
import { onlooker, type ObservedWork } from './scene.ts';

interface FirstRun {
  calm: ProgramRun;
  /** What it did that faults are about, in words. */
  action?: string;
  faults: string[];
}

/**
 * Runs a program without faults, to see which to try: none if it breaks a claim as it is, or was stopped.
 *
 * @throws {UsageError} when there is no use in trying any.
 */
export async function firstRun(subject: ProgramUnderTest, limitMs: number): Promise<FirstRun> {
  const { applied, scene } = onlooker();
  const calm = await attempt(subject, limitMs, { applied });
  if (subject.stop.aborted || brokenIn(calm) !== undefined) return { calm, faults: [] };
  const { seen, guards } = calm.trial;
  const obstacle = obstacleIn(calm, scene({ seen, guards: [] }));
  if (obstacle !== undefined) throw new UsageError(obstacle);
  const meant = scene({ seen, guards })!;
  return { calm, action: actionIn(meant, seen), faults: faultsFor(meant) };
}

/** @param scene what was seen, whatever the claims are about. */
function obstacleIn({ trial, ended }: ProgramRun, scene: ObservedWork | undefined): string | undefined {
  const end = describeExit(ended);
  if (trial.seen.sessions().length === 0)
    return `the program never connected to {hosts}, which is also in $${hostsVariable}; it ${end}`;
  if (ended.isLate) return `without any fault, the program ${end} (--limit allows more time)`;
  if (ended.exit !== 0) return `without any fault, the program ${end}`;
  if (!scene) return 'the program held no lock and wrote nothing, so there is no moment for a fault';
  const open = trialOutcome(trial).claims.find(({ verdict }) => verdict === 'unknown');
  return open && `--check has nothing to look at: ${open.why}; ${actionIn(scene, trial.seen)}`;
}

function actionIn({ session, lock, path, workMs }: ObservedWork, { nameOf }: TransactionObserver): string {
  const who = nameOf(session);
  if (lock === undefined) return `${who} wrote ${path} without a lock`;
  return path === undefined
    ? `${who} held ${lock}`
    : `${who} held ${lock} and wrote ${path} after ${formatDuration(workMs)}`;
}
