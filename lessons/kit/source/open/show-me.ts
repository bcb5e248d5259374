import type { Press } from './controls.ts';
import { type BeatSetup, type Move, pressOf, type Primer } from './primer.ts';
import { type GoalProgress, nextOnGrid } from './referee.ts';
import type { LiveBeat } from '../../story/live-beats.ts';

export type TimedPress = Press & { atMs: number };

/** A goal that takes longer than this counts as out of reach. */
export const patienceMs = 120_000;

/** What a scripted reader sees of a play, and can do to it. */
interface Playable {
  primer: Primer;
  beat: LiveBeat;
  setup: BeatSetup;
  nowMs: number;
  progress: GoalProgress;
  isOver: boolean;
  isAtStop: boolean;
  holds(condition: string): boolean;
  valueOf(control: string): number;
  pressesOf(control: string): number[];
  isDisabled(control: string): boolean;
  press(press: Press): void;
  seek(toMs: number): void;
}

function movesFor({ setup, beat }: Playable, goal: number): readonly Move[] {
  return setup.showMe?.[beat.goals[goal]?.when ?? ''] ?? [];
}

/** @returns the control that the current goal needs next, unless it is time to wait. */
export function neededControl(play: Playable): string | undefined {
  const { met, reply, sinceMs } = play.progress;
  if (reply) return undefined;
  // A pause before the first move only paces “Show me”: the reader needn't wait for it.
  const moves = movesFor(play, met).filter((move, at) => at > 0 || typeof move === 'string' || !('waitMs' in move));
  const pressesLeft = new Map(
    play.setup.controls.map((id) => [id, play.pressesOf(id).filter((atMs) => atMs > sinceMs)]),
  );
  let lastMs = sinceMs;
  let isWaiting = false;
  for (const move of moves) {
    const press = pressOf(move);
    if (press) {
      const pressedMs = pressesLeft.get(press.control)!.find((atMs) => atMs > lastMs);
      if (pressedMs === undefined && play.valueOf(press.control) !== press.value)
        return isWaiting ? undefined : press.control;
      lastMs = pressedMs ?? lastMs;
    }
    isWaiting = !isOver(move, play, lastMs);
  }
  return undefined;
}

/** Whether a wait that began at `fromMs` has ended. */
function isOver(move: Move, play: Playable, fromMs: number): boolean {
  if (typeof move === 'string') return true;
  if ('until' in move) return play.holds(move.until);
  return !('waitMs' in move) || play.nowMs >= fromMs + move.waitMs;
}

/**
 * Plays the remaining goals at once, and stops at the reply or at a goal that is out of reach.
 * @param reactionMs the delay before each press.
 * @returns the presses that it made.
 */
export function playGoals(play: Playable, reactionMs = () => 600): TimedPress[] {
  const presses: TimedPress[] = [];
  for (let goal = play.progress.met; goal === play.progress.met && goal < play.beat.goals.length; goal++) {
    const limitMs = play.nowMs + patienceMs;
    const isOpen = () => play.progress.met === goal && !play.progress.reply && play.nowMs < limitMs && !play.isOver;
    const waitUntil = (isReady: () => boolean, dueMs = Infinity) => {
      while (isOpen() && !isReady() && play.nowMs < dueMs) play.seek(Math.min(dueMs, nextOnGrid(play.nowMs)));
    };
    for (const move of movesFor(play, goal)) {
      const [press, fromMs] = [pressOf(move), play.nowMs];
      waitUntil(() => isOver(move, play, fromMs));
      if (!press || play.valueOf(press.control) === press.value) continue;
      if (!play.isAtStop) waitUntil(() => false, fromMs + Math.round(reactionMs()));
      waitUntil(() => !play.isDisabled(press.control));
      if (!isOpen()) break;
      presses.push({ ...press, atMs: play.nowMs });
      play.press(press);
    }
    waitUntil(() => false);
  }
  return presses;
}

/** Presses any control at any time, as a curious reader might. @param draw uniform in [0, 1). */
export function playAtRandom(play: Playable, forMs: number, draw: () => number): void {
  const { controls } = play.setup;
  for (const untilMs = play.nowMs + forMs; play.nowMs < untilMs;) {
    const id = controls[Math.floor(draw() * controls.length)];
    if (id === undefined) return play.seek(untilMs);
    const control = play.primer.controls[id]!;
    const value = control.is === 'slider' ? Math.round(control.min + draw() * (control.max - control.min)) : undefined;
    play.press({ control: id, value });
    // Mostly short waits, and some that outlast a timeout.
    play.seek(play.nowMs + 200 + draw() * draw() * 18_000);
  }
}
