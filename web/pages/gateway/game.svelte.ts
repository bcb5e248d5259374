import { incidents } from '../../../lessons/extras/gateway/incidents.ts';
import { formatMoves, parseMoves, type GameSetting } from '../../../lessons/extras/gateway/moves.ts';
import { endMs, scoreOf, type Tally } from '../../../lessons/extras/gateway/tally.ts';
import type { KnobTurn } from '../../../core/scenario/decision.ts';
import { writeStored, readStored } from '../../storage/kept.ts';
import { askOnce, createWorker, failureMessage } from '../../worker.ts';

const worker = createWorker<readonly KnobTurn[], Tally>(
  () => new Worker(new URL('./day.worker.ts', import.meta.url), { type: 'module' }),
);

/** Simulates the whole day with these moves. Results come in the order of the calls. */
export const runDay = (moves: readonly KnobTurn[]): Promise<Tally> => askOnce(worker, moves);

/** How many seconds of the day pass in one of the player's. */
const pace = 5;
/** After a hidden tab or a long task the day goes on from where it was. */
const longestTickMs = 1000;

/**
 * A day that is being played. Each move makes a new run: up to the move it is the same as before. The clock stands while the
 * run is made, so that what is shown is always true.
 *
 * @param link what somebody else did, to be seen first.
 */
export function createGame(link: string) {
  const shared = parseMoves(link);
  let isShared = $state(shared !== undefined);
  let moves = $state.raw(shared ?? []);
  let nowMs = $state(shared ? endMs : 0);
  let isGoing = $state(false);
  let tally = $state.raw<Tally>({ orders: [], chargedAgainMs: [] });
  let running = $state(0);
  let failure = $state('');

  async function run(): Promise<void> {
    running++;
    try {
      const next = await runDay(moves);
      if (running === 1) [tally, failure] = [next, ''];
    } catch (error) {
      [failure, isGoing] = [failureMessage(error), false];
    }
    running--;
  }
  void run();

  return {
    get moves() {
      return moves;
    },
    get nowMs() {
      return nowMs;
    },
    get isGoing() {
      return isGoing;
    },
    get isOver() {
      return nowMs >= endMs;
    },
    get isShared() {
      return isShared;
    },
    /** A run is being made: the clock stands. */
    get isRunning() {
      return running > 0;
    },
    /** Why the last run failed. The tally is then out of date. */
    get failure() {
      return failure;
    },
    get tally() {
      return tally;
    },
    /** The last that has begun. */
    get incident() {
      return incidents.findLast(({ from }) => 1000 * from <= nowMs);
    },
    go(): void {
      if (failure) void run();
      isGoing = true;
    },
    pause(): void {
      isGoing = false;
    },
    set(knob: GameSetting, value: number): void {
      const atMs = Math.ceil(nowMs / 100) * 100;
      const before = moves.filter((move) => move.knob !== knob || move.atMs !== atMs);
      moves = [...before, { type: 'turn', knob, value, atMs }];
      void run();
    },
    /** The clock stops by itself when something happens. */
    tick(onScreenMs: number): void {
      if (!isGoing || running > 0) return;
      const nextMs = nowMs + pace * Math.min(onScreenMs, longestTickMs);
      const stopMs = [...incidents.map(({ from }) => 1000 * from), endMs].find((atMs) => atMs > nowMs)!;
      isGoing = nextMs < stopMs;
      nowMs = Math.min(nextMs, stopMs);
    },
    again(): void {
      [moves, nowMs, isGoing, isShared] = [[], 0, true, false];
      void run();
    },
  };
}

/** What a score is worth depends on the rules of its day, so the moves are kept with it. */
const [scoreKey, movesKey] = ['gateway', 'gateway-moves'];

/** @returns what the reader's best day comes to by today's rules, or 0. Earlier versions kept its score alone. */
export async function bestScore(): Promise<number> {
  const moves = parseMoves(readStored(movesKey) ?? '');
  return moves ? scoreOf(await runDay(moves)) : Number(readStored(scoreKey) ?? 0);
}

export function keepBetter(score: number, moves: readonly KnobTurn[], best: number): void {
  writeStored(scoreKey, String(Math.max(score, best)));
  if (score > best) writeStored(movesKey, formatMoves(moves));
}
