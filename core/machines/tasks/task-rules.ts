import { wholePower } from '../reproducible-math.ts';

/** The settings in which the published and the corrected worker pool differ. */
export interface TaskRules {
  /**
   * - `persistent`: create `pending/ID`, then delete `available/ID`. Nothing undoes these two requests.
   * - `ephemeral`: create `pending/ID`, which goes with the session, and delete `available/ID` when the work is done.
   * - `transaction`: both in one multi, under a name that includes the owner, who also has an ephemeral
   *   `workers/OWNER`. Idle workers release the claims of owners that are gone. A finished task is recorded in
   *   `done/ID`.
   */
  claim: 'persistent' | 'ephemeral' | 'transaction';
  /** How long a listing may take before the worker backs off; null: for as long as the session lives. */
  callTimeoutMs: number | null;
  /** Full jitter, doubling with every claim lost in a row; null: list again at once. */
  backOff: { firstMs: number; capMs: number } | null;
  /** Claims attempted on the strength of one listing. */
  batch: number;
  /**
   * `inProportion`: with T tasks left for W idle workers, only with probability T/W; with `leaves`, most of the others go
   * home. A worker that is alone with the pile, because of `turns`, always tries.
   */
  attempts: 'always' | 'inProportion';
  /** Its share of the ids by hash, which it works through first. Null if every worker picks from all tasks. */
  shard: { index: number; of: number } | null;
  /** `led`: an elected worker lists and claims alone, and steps down before it works. */
  turns: 'free' | 'led';
  /** Whether an idle worker sets a watch. Either way it lists again after `pollMs`. */
  watches: boolean;
  pollMs: number;
  /** Whether it exits when no work is left. */
  leaves: boolean;
  /** It reports a granted session timeout below this. Null for no check. */
  countsOnMs: number | null;
}

/**
 * The original pool: every worker lists all tasks, picks one and tries to claim it, and lists again at once if it
 * loses.
 *
 * Source: kazoo issue #62.
 */
export const taskRulesAsWritten: TaskRules = {
  claim: 'persistent',
  callTimeoutMs: null,
  backOff: null,
  batch: 1,
  attempts: 'always',
  shard: null,
  turns: 'free',
  watches: false,
  pollMs: 0,
  leaves: true,
  countsOnMs: null,
};

/**
 * The same with ephemeral claims, and tasks that stay available until they are done. No task is lost, but a slow worker
 * can lose its claim and keep working.
 */
export const withEphemeralClaims: TaskRules = { ...taskRulesAsWritten, claim: 'ephemeral' };

/** Each claim is one transaction, every listing has a timeout, and every retry backs off. */
export const taskRulesCorrected: TaskRules = {
  claim: 'transaction',
  callTimeoutMs: 5000,
  backOff: { firstMs: 50, capMs: 60_000 },
  batch: 1,
  attempts: 'inProportion',
  shard: null,
  turns: 'free',
  watches: true,
  pollMs: 30_000,
  leaves: true,
  countsOnMs: null,
};

/** @returns how many of `workers` win on average when each picks one of `tasks`: T(1 − (1 − 1/T)^W). */
export function expectedWins(tasks: number, workers: number): number {
  return tasks * (1 - wholePower(1 - 1 / tasks, workers));
}
