import type { Finding } from '../../core/analysis/check/verdict.ts';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import type { DebuggedRun } from '../../core/pictures/debugger/debugged-run.ts';
import type { Decision } from '../../core/simulator/scenario/decision.ts';
import type { Knobs } from '../../core/trace/record.ts';
import type { RunOutcome } from '../../lessons/kit/outcome/outcome.ts';
import { createWorker, type LazyWorker } from '../worker.ts';

/** A job for `run.worker.ts`. Lessons contain functions, so both sides look them up by id. */
export interface RunJob<Kind extends RunTask['kind'] = RunTask['kind']> {
  lesson: string;
  variant: string;
  knobs: Knobs;
  decisions: readonly Decision[];
  task: RunTask & { kind: Kind };
}

export type RunTask =
  /** One run: to explore it, to save its trace, or only for its figure. */
  | { kind: 'run' | 'save' | 'draw'; seed: number }
  /** A recorded run. */
  | { kind: 'read'; ndjson: string }
  /** Checks the claims, with one reply per seed. */
  | { kind: 'check'; seeds: readonly number[] }
  /** A spot on a map: the variant with the job's knobs changed, drawn up to `endMs`. */
  | { kind: 'spot'; endMs: number }
  /** The lesson's run at full size, with one reply per part. */
  | { kind: 'full-size' };

export type ClaimFinding = Finding & { id: string; statement: string };

export interface RunResult extends Required<DebuggedRun> {
  findings: ClaimFinding[];
  outcome: RunOutcome;
  /** The run reaches its lesson's goal, so a fault could break it. */
  isWell: boolean;
}

/** The reply to each kind of task. */
export interface RunReplies {
  run: { kind: 'run'; run: RunResult };
  read: RunReplies['run'];
  save: { kind: 'saved'; ndjson: string };
  draw: { kind: 'drawn'; figure: Timeline };
  check: { kind: 'checked'; seed: number; findings: ClaimFinding[] };
  spot: { kind: 'spot'; figure: Timeline; isHarmed: boolean };
  'full-size': { kind: 'part'; figure: Timeline; findings: ClaimFinding[] };
}

export type RunReply = RunReplies[RunTask['kind']];

/** @returns a worker for these kinds of task. */
export function createRunWorker<Kind extends RunTask['kind']>(): LazyWorker<RunJob<Kind>, RunReplies[Kind]> {
  return createWorker(() => new Worker(new URL('./run.worker.ts', import.meta.url), { type: 'module' }));
}
