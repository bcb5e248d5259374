import { formatDuration } from '../../text/duration.ts';
import { timeIn } from '../../trace/time-in.ts';
import { readClaim } from '../serve/trial/guard.ts';
import { attempt, brokenIn, attemptHarm, type ProgramRun, type ProgramUnderTest } from '../serve/try/attempt.ts';
import { firstRun } from '../serve/try/first-run.ts';
import { UsageError } from '../wire/usage-error.ts';
import type { Options } from './options.ts';
import { saveText } from './out-file.ts';
import { waitingFor } from './progress.ts';
import { trialPage } from './report-trial.ts';
import { triedLines, summaryOf, type Tried, triedOf } from './report-tries.ts';

/** How often each fault is tried: a real program never does quite the same. */
const times = 3;
const longestLimitMs = 3_600_000;
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** `zootrope try` */
export async function tryCommand(command: string[], options: Options): Promise<number> {
  if (!command[0]) throw new UsageError('say which program to run: zootrope try -- python3 job.py {hosts}');
  const { check: claims = [] } = options;
  const limitMs = readLimit(options.limit ?? '30 s');
  for (const claim of claims) checkClaim(claim);
  const stop = new AbortController();
  const interrupt = () => stop.abort();
  // Not once: a second signal would end us before the program has ended.
  for (const signal of signals) process.on(signal, interrupt);
  try {
    return await tryFaults({ command, claims, stop: stop.signal }, limitMs, options);
  } finally {
    for (const signal of signals) process.off(signal, interrupt);
  }
}

function readLimit(text: string): number {
  const limitMs = timeIn(text) ?? 0;
  if (limitMs <= 0 || limitMs > longestLimitMs)
    throw new UsageError(`--limit takes a time of up to an hour, such as 30s, not "${text}"`);
  return limitMs;
}

function checkClaim(claim: string): void {
  try {
    readClaim(claim);
  } catch (error) {
    throw new UsageError(`--check: ${(error as Error).message}`);
  }
}

/** @returns the exit status: 1 if something was found. */
async function tryFaults(subject: ProgramUnderTest, limitMs: number, { json, out }: Options): Promise<number> {
  // With --json, what people read goes where progress does.
  const output = json ? process.stderr : process.stdout;
  const say = (...lines: string[]) => void output.write(lines.map((line) => `${line}\n`).join(''));
  note('running it without faults');
  const { calm, action, faults } = await waitingFor('the first run', firstRun(subject, limitMs));
  const { tookMs } = calm.ended;
  if (action !== undefined) note(`it took ${formatDuration(tookMs)}, and ${action}`);
  if (faults.length > 0) note(`running it with ${faults.length} faults, ${times} times each`);

  const tried: Tried[] = [];
  const withoutFault = brokenIn(calm);
  let page = out !== undefined && withoutFault !== undefined ? trialPage(calm.trial) : undefined;
  for (const fault of faults) {
    const runs = await repeated(subject, fault, tookMs + limitMs, (run, done) =>
      waitingFor(`fault ${tried.length + 1} of ${faults.length}`, run, (tried.length + done / times) / faults.length),
    );
    if (runs.length === 0) break;
    tried.push(triedOf(fault, runs));
    if (tried[0]!.runs === 0)
      throw new UsageError(
        `only the first run had this moment, "${fault}": let the program use the same paths in each`,
      );
    say(...triedLines(tried.at(-1)!, output.isTTY));
    const broken = runs.find((run) => attemptHarm(run) !== undefined);
    if (out !== undefined && broken) page ??= trialPage(broken.trial);
  }

  const found = withoutFault !== undefined || tried.some(({ broken }) => broken > 0);
  const untried = faults.slice(tried.length);
  say(...(withoutFault === undefined ? summaryOf(tried, untried) : [`✗ broken without any fault: ${withoutFault}`]));
  if (json) process.stdout.write(`${JSON.stringify({ found, withoutFault, faults: tried, untried })}\n`);
  if (out !== undefined && page !== undefined) {
    saveText(out, page);
    say(`The first run that broke: ${out}`);
  }
  return found ? 1 : 0;
}

/** @returns as many runs as there is time for. */
async function repeated(
  subject: ProgramUnderTest,
  fault: string,
  limitMs: number,
  showing: (run: Promise<ProgramRun>, done: number) => Promise<ProgramRun>,
): Promise<ProgramRun[]> {
  const isStopped = () => subject.stop.aborted;
  const runs: ProgramRun[] = [];
  while (runs.length < times && !isStopped()) {
    const run = await showing(attempt(subject, limitMs, { fault }), runs.length);
    if (!isStopped()) runs.push(run);
  }
  return runs;
}

function note(text: string): void {
  process.stderr.write(`zootrope: ${text}\n`);
}
