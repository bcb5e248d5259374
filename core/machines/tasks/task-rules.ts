import { wholePower } from '../reproducible-math.ts';

/** How a worker goes about its work: what the two forms of the pool differ in. */
export interface TaskRules {
  /**
   * `persistent`: create `pending/ID`, then delete `available/ID`: two requests, and nothing takes them back.
   * `ephemeral`: create `pending/ID`, which goes with the session; `available/ID` is deleted when the work is done.
   * `transaction`: both in one, under a name that says whose claim it is, beside an ephemeral `workers/OWNER`; who finds
   * nothing to do gives back the claims of owners who are gone. A task that is done stands in `done/ID`.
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
  /** Its own share of the ids, by hash, which it empties first; null: everybody picks among all. */
  shard: { index: number; of: number } | null;
  /** `led`: an elected worker lists and claims alone, and steps down before it works. */
  turns: 'free' | 'led';
  /** With nothing to do: be told of a change. Either way it looks again after `pollMs`. */
  watches: boolean;
  pollMs: number;
  /** With nothing left to do, now or later: go. */
  leaves: boolean;
  /** The session timeout it counts on: granted less, it says so. Null: it does not look. */
  countsOnMs: number | null;
}

/**
 * A pool of workers as its authors first have it: everybody lists all tasks, picks one, tries to create its claim, and
 * lists again at once when another was first.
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
 * The same with claims that go when the session does, and tasks that stay on offer until they are done: nothing is lost
 * for ever, and a slow worker loses the claim and works on.
 */
export const withEphemeralClaims: TaskRules = { ...taskRulesAsWritten, claim: 'ephemeral' };

/** One transaction a claim, a bound on every listing, and nobody asks again without having waited. */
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
