import type { Figure } from '../../core/frame/figure/figure.ts';
import type { RunAddress } from '../address/address.ts';
import { fetchRecording, recordingOf } from './recordings.ts';
import type { RunReply, ClaimFinding, RunJob, RunResult } from './job.ts';
import { startWorker } from './standing-worker.ts';

/** Simulates a run in a worker. @throws with the reason when it cannot be run. */
export async function runOnce(run: RunAddress, signal: AbortSignal): Promise<RunResult> {
  const answer = await answerTo(run, { kind: 'run', seed: run.seed }, 'run', signal);
  return answer.run;
}

/** Reads the recording of a run on a real ensemble. @throws with the reason when it cannot be had. */
export async function readRecorded(run: RunAddress, signal: AbortSignal): Promise<RunResult> {
  const ndjson = await fetchRecording(recordingOf(run) ?? '', signal);
  const answer = await answerTo(run, { kind: 'read', ndjson }, 'run', signal);
  return answer.run;
}

/** Simulates a run once more, for its file. @returns the trace as NDJSON. */
export async function saveOnce(run: RunAddress, signal: AbortSignal): Promise<string> {
  const answer = await answerTo(run, { kind: 'save', seed: run.seed }, 'saved', signal);
  return answer.ndjson;
}

/** Simulates a run once more, for its figure. @throws with the reason when it has none. */
export async function requestFigure(run: RunAddress, signal: AbortSignal): Promise<Figure> {
  const answer = await answerTo(run, { kind: 'draw', seed: run.seed }, 'drawn', signal);
  return answer.figure;
}

type AnswerOf<Kind> = RunReply & { kind: Kind };

function answerTo<Kind extends RunReply['kind']>(
  run: RunAddress,
  task: RunJob['task'],
  kind: Kind,
  signal: AbortSignal,
) {
  return new Promise<AnswerOf<Kind>>((resolve, reject) => {
    start(run, task, signal, (answer) => {
      // To have read the answer was a task's work: what is drawn of it is another's.
      if (answer.kind === kind) setTimeout(() => resolve(answer as AnswerOf<Kind>));
      else if (answer.kind === 'failed') reject(new Error(answer.why));
    });
  });
}

export interface Checked {
  findings: readonly ClaimFinding[];
  seed: number;
  last: boolean;
}

/** Decides the claims of a variant under many seeds, telling each as it is through. */
export function checkSeeds(
  run: RunAddress,
  seeds: readonly number[],
  signal: AbortSignal,
  tell: (checked: Checked) => void,
): void {
  start(run, { kind: 'check', seeds }, signal, (answer) => {
    if (answer.kind === 'checked') tell(answer);
  });
}

export type RunPart = AnswerOf<'part'>;

/** Runs a lesson at full size, telling each part as it is through. */
export function runAtFullSize(run: RunAddress, signal: AbortSignal, tell: (part: RunPart) => void): void {
  start(run, { kind: 'full-size' }, signal, (answer) => {
    if (answer.kind === 'part') tell(answer);
  });
}

/** A worker a job: a job that nobody waits for any more is ended by ending its worker. */
function start(run: RunAddress, task: RunJob['task'], signal: AbortSignal, hear: (answer: RunReply) => void): void {
  if (signal.aborted) return;
  const worker = startWorker((answer) => {
    if (signal.aborted) return;
    hear(answer);
    if (!('last' in answer) || answer.last) worker.terminate();
  });
  signal.addEventListener('abort', () => worker.terminate(), { once: true });
  const { lesson, variant, knobs, decisions } = run;
  // A reactive object cannot be posted; a plain copy can.
  worker.postMessage({
    lesson: lesson.id,
    variant: variant.id,
    knobs: { ...knobs },
    task,
    decisions: structuredClone([...decisions]),
  } satisfies RunJob);
}
