import { formatDuration } from '../../../text/duration.ts';
import { trialOutcome, startTrial, type Trial } from '../trial/trial.ts';
import { readFault } from '../trial/fault-script.ts';
import { type Ended, runProgram } from './run-program.ts';

/** What is run, and how. */
export interface ProgramUnderTest {
  /** Where a word says `{hosts}`, it is given the connect string. */
  command: readonly string[];
  /** As for a trial. Without any, the exit status of the program decides. */
  claims: readonly string[];
  /** Ends it early. */
  stop: AbortSignal;
}

/** How one run went. */
export interface ProgramRun {
  trial: Trial;
  ended: Ended;
}

/** The environment variable with the connect string. */
export const hostsVariable = 'ZK_CONNECT';

/** Sessions last 0.4 to 4 s then, whatever clients ask for, and nobody has to wait long until one expires. */
const settings = { host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 200, maxConnections: 0 } as const;

/**
 * Runs the program once, with a simulated ensemble of its own.
 *
 * @throws {UsageError} when it cannot be started.
 */
export async function attempt(
  { command, claims, stop }: ProgramUnderTest,
  limitMs: number,
  { fault, applied }: { fault?: string; applied?: Parameters<typeof startTrial>[1]['applied'] },
): Promise<ProgramRun> {
  const faults = fault === undefined ? [] : [readFault(fault, ['server-1'])];
  const trial = await startTrial(settings, { faults, claims, ...(applied && { applied }) });
  try {
    const { connectString } = trial;
    const words = command.map((word) => word.replaceAll('{hosts}', connectString));
    const env = { ...process.env, [hostsVariable]: connectString };
    const ended = await runProgram(words, { env, limitMs, stop });
    return { trial, ended };
  } finally {
    await trial.stop();
  }
}

/** @returns why a claim is broken, if one is. */
export function brokenIn({ trial }: ProgramRun): string | undefined {
  return trialOutcome(trial).claims.find(({ verdict }) => verdict === 'broken')?.why;
}

/** @returns what went wrong, if anything did. A program that claims are made of may end as it likes, but it has to end. */
export function attemptHarm(run: ProgramRun): string | undefined {
  const { trial, ended } = run;
  const hasFailed = ended.isLate || (trial.guards.length === 0 && ended.exit !== 0);
  return brokenIn(run) ?? (hasFailed ? `it ${describeExit(ended)}` : undefined);
}

/** @returns how a program ended, to follow its name. */
export function describeExit({ exit, signal, isLate, tookMs, lastWords }: Ended): string {
  const early = exit === null ? `was ended by ${signal}` : `ended with status ${exit}`;
  const end = isLate ? `was still running after ${formatDuration(tookMs)}` : early;
  return lastWords === '' ? `${end}, and printed nothing` : `${end}; its last words: ${lastWords}`;
}
