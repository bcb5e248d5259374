import { emptyLoad } from '../../../lessons/extras/gateway/load.ts';
import { incidents, parseMoves, roundEndMs, endMs, withOpeningMove } from '../../../lessons/extras/gateway/rules.ts';
import type { GameIncident, GameSetting } from '../../../lessons/extras/gateway/rules.ts';
import type { Tally } from '../../../lessons/extras/gateway/tally.ts';
import type { Replay } from '../../../core/simulator/play/replay.ts';
import { failureMessage } from '../../worker.ts';
import { dayUntil } from './days.ts';

/** Seconds of the day per second of real time. */
const pace = 5;

/**
 * The rounds of a day in play. The run stays a millisecond behind the clock, so a move can be made at the instant shown.
 *
 * @param link the moves of a shared day, which is shown first.
 */
export function createGame(link: string) {
  const shared = parseMoves(link);
  let isShared = $state(shared !== undefined);
  let moves = $state.raw(shared ?? []);
  let nowMs = $state(shared ? endMs : 0);
  let isGoing = $state(false);
  /** The round that has just ended, until the player goes on or tries it again. */
  let ended = $state.raw<GameIncident>();
  let day = $state.raw<Replay<Tally>>();
  let isLoading = $state(true);
  let failure = $state('');
  let latest: Promise<unknown> | undefined;

  const behindMs = () => (nowMs < endMs ? Math.ceil(nowMs) - 1 : endMs);

  /** Starts a run that catches up with the clock. */
  async function run(): Promise<void> {
    const opening = dayUntil(behindMs(), moves);
    [latest, isLoading] = [opening, true];
    try {
      const opened = await opening;
      if (latest === opening) [day, failure, isLoading] = [opened, '', false];
    } catch (error) {
      [failure, isGoing, isLoading] = [failureMessage(error), false, false];
    }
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
      return nowMs >= endMs && !ended;
    },
    get ended() {
      return ended;
    },
    get isShared() {
      return isShared;
    },
    /** The run is catching up, and the clock is stopped. */
    get isLoading() {
      return isLoading;
    },
    /** Why the last run failed. The tally is then out of date. */
    get failure() {
      return failure;
    },
    /** It grows in place, with `nowMs`. */
    get tally(): Tally {
      return day?.view ?? { orders: [], chargedAgainMs: [], load: emptyLoad() };
    },
    /** The latest incident that has started. */
    get incident() {
      return incidents.findLast(({ from }) => 1000 * from <= nowMs);
    },
    go(): void {
      if (failure) void run();
      // After a verdict, the player first reads about the next incident.
      [isGoing, ended] = [!ended, undefined];
    },
    pause(): void {
      isGoing = false;
    },
    set(knob: GameSetting, value: number): void {
      const atMs = Math.ceil(nowMs / 100) * 100;
      const before = moves.filter((move) => move.knob !== knob || move.atMs !== atMs);
      moves = [...before, { type: 'turn', knob, value, atMs }];
    },
    /** Goes back to the start of the round that has ended, without the moves made in it. */
    retry(): void {
      [nowMs, ended] = [1000 * ended!.from, undefined];
      const earlier = moves.filter(({ atMs }) => atMs < nowMs);
      moves = withOpeningMove(earlier, nowMs);
      void run();
    },
    /** The clock stops at the start of each incident. */
    tick(onScreenMs: number): void {
      if (!isGoing || isLoading || onScreenMs <= 0) return;
      const nextMs = nowMs + pace * onScreenMs;
      const stopMs = [...incidents.map(({ from }) => 1000 * from), endMs].find((atMs) => atMs > nowMs)!;
      isGoing = nextMs < stopMs;
      nowMs = Math.min(nextMs, stopMs);
      day!.advanceTo(behindMs(), moves);
      moves = withOpeningMove(moves, nowMs);
      ended = incidents.find((incident) => roundEndMs(incident) === nowMs);
    },
    again(): void {
      [moves, nowMs, isGoing, isShared] = [[], 0, true, false];
      void run();
    },
  };
}
