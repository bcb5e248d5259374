import type { Replay } from '../../../core/simulator/play/replay.ts';
import type { KnobTurn } from '../../../core/simulator/scenario/decision.ts';
import { endMs, formatMoves, movesOf, parseMoves } from '../../../lessons/extras/gateway/rules.ts';
import { scoreOf, type Tally } from '../../../lessons/extras/gateway/tally.ts';
import { readStored, writeStored } from '../../storage/storage.ts';
import { nextTask } from '../../worker.ts';

const recordsPerTask = 2000;

/** Simulates a day up to an instant, and lets the page paint meanwhile. The simulator isn't part of the first load. */
export async function dayUntil(untilMs: number, moves: readonly KnobTurn[]): Promise<Replay<Tally>> {
  const { openDay } = await import('../../../lessons/extras/gateway/day.ts').catch(() => {
    throw new Error('a script failed to load; try reloading the page');
  });
  const day = openDay();
  const inOrder = moves.toSorted((a, b) => a.atMs - b.atMs);
  while (day.nowMs < untilMs) {
    day.advanceTo(untilMs, inOrder, recordsPerTask);
    await nextTask();
  }
  return day;
}

export const runDay = async (moves: readonly KnobTurn[]): Promise<Tally> => (await dayUntil(endMs, moves)).view;

let ours: Promise<Tally> | undefined;

/** The day with every remedy, simulated once. */
export const ourDay = (): Promise<Tally> => (ours ??= runDay(movesOf('remedy')));

/** A score depends on the rules, which can change between releases, so the moves are stored with it. */
const [scoreKey, movesKey] = ['gateway', 'gateway-moves'];

/**
 * @returns the score of the reader's best day under the current rules, or 0. Earlier releases stored only the score.
 */
export async function bestScore(): Promise<number> {
  const moves = parseMoves(readStored(movesKey) ?? '');
  return moves ? scoreOf(await runDay(moves)) : Number(readStored(scoreKey) ?? 0);
}

export function saveIfBest(score: number, moves: readonly KnobTurn[], best: number): void {
  writeStored(scoreKey, String(Math.max(score, best)));
  if (score > best) writeStored(movesKey, formatMoves(moves));
}
