import { bisect } from '../../../core/collections/bisect.ts';
import { sum } from '../../../core/collections/sum.ts';
import { type Instant, type Track, valueAt } from '../../../core/pictures/stage/track.ts';

/**
 * Layers that each retry the next, drawn as a tree with a branch for each try. It replaces their cards and wires.
 *
 *            callers
 *      ╭────────┼────────╮
 *    try 2    try 1    try 3
 *    ╭─┼─╮    ╭─┼─╮    ╭─┼─╮     one leaf for each call that a question can cause
 *       the service's queue
 */
export interface StageCascade {
  /** Boxes. */
  callers: string;
  service: string;
  /** The outermost first. */
  layers: CascadeLayer[];
  questions: CascadeCall[];
  /** The service's calls, by the tries that led to them: 1.1.1 first, then 1.1.2. */
  leaves: CascadeCall[][];
  /** The most calls that any one question has caused. */
  mostCalls: Track<number>;
  /** How many calls the service can serve in a second. */
  capacity: Track<number>;
  /** How many calls may wait at the service, if it has a limit. */
  waitingRoom?: number | undefined;
}

export interface CascadeLayer {
  box: string;
  /** How often it tries a call. */
  limit: number;
  /** How long it waits for each try, if it has a timeout. */
  timeoutMs?: number | undefined;
  /** How many retries it can afford, and how many it has been denied. */
  budget?: { retries: Track<number>; denied: Track<number> } | undefined;
}

export interface CascadeCall {
  fromMs: number;
  /** Infinity if it never ends. */
  toMs: number;
  outcome: 'answered' | 'failed' | 'timedOut';
}

/** In the run's time: the longest that a call is drawn on its way from one layer to the next. */
export const longestHopMs = 500;

export function hasCrowd({ questions }: StageCascade): boolean {
  return questions.length > 1;
}

/** @returns undefined if the layer has no budget. */
export function retriesLeft({ budget }: CascadeLayer, now: Instant): number | undefined {
  return budget && Math.floor(valueAt(budget.retries, now) ?? 0);
}

export interface Page {
  outcome: CascadeCall['outcome'] | 'waiting';
  waitedMs: number;
}

/** A page keeps its last answer until the next question has waited for this long, so that it doesn't flicker. */
const noticedMs = 1000;

/** @returns what one user sees, who asks the first question, and after each question the next one that anybody asks. */
export function pageAt({ questions }: StageCascade, now: Instant): Page | undefined {
  let page: Page | undefined;
  let freeMs = 0;
  for (const question of questions.slice(0, madeBy(questions, now.atMs))) {
    if (question.fromMs < freeMs) continue;
    const outcome = outcomeAt(question, now);
    const waitedMs = Math.min(now.atMs, question.toMs) - question.fromMs;
    if (!page || outcome !== 'waiting' || waitedMs >= noticedMs) page = { outcome, waitedMs };
    freeMs = question.toMs;
  }
  return page;
}

/** @returns how many leaves there are on each branch of a layer. */
export function leavesPerBranch({ layers }: Pick<StageCascade, 'layers'>, depth: number): number {
  return layers.slice(depth + 1).reduce((product, { limit }) => product * limit, 1);
}

/** @returns how many of these calls have been made by then. */
export function madeBy(calls: readonly CascadeCall[], atMs: number): number {
  return bisect(calls, ({ fromMs }) => fromMs > atMs);
}

export function outcomeAt({ toMs, outcome }: CascadeCall, { atMs }: Instant): CascadeCall['outcome'] | 'waiting' {
  return atMs < toMs ? 'waiting' : outcome;
}

/** Each try of a layer goes straight on to the service, by the first try of every layer below it. */
export function callsMade(cascade: StageCascade, depth: number, { atMs }: Instant): number {
  const span = leavesPerBranch(cascade, depth);
  return sum(cascade.leaves.map((calls, leaf) => (leaf % span === 0 ? madeBy(calls, atMs) : 0)));
}

/** Calls are averaged over this many seconds, so that a chance cluster doesn't look like overload. */
export const loadSeconds = 3;

/** @returns the service's calls a second, of which some are retries. They change once a second, so that they can be read. */
export function loadAt(
  { leaves, capacity }: StageCascade,
  now: Instant,
): { calls: number; retries: number; capacity: number } {
  const toMs = Math.floor(now.atMs / 1000) * 1000;
  const recent = leaves.map((calls) => madeBy(calls, toMs) - madeBy(calls, toMs - 1000 * loadSeconds));
  const calls = Math.round(sum(recent) / loadSeconds);
  const retries = calls - Math.round(recent[0]! / loadSeconds);
  return { calls, retries, capacity: Number((valueAt(capacity, now) ?? 0).toFixed(1)) };
}
