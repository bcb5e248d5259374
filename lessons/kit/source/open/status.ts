import type { BeatPlay } from './beat-play.ts';
import type { GoalProgress } from './referee.ts';
import { neededControl } from './show-me.ts';

/** What a figure's controls and goal show at an instant, as plain data. */
export interface PlayStatus {
  progress: GoalProgress;
  controls: Record<string, { value: number; isDisabled: boolean; isPressed: boolean }>;
  /** The control that the goal needs next. */
  needed: string | undefined;
  /** For each line of code. */
  pointers: string[];
  isShowing: boolean;
  /** The picture has moved on from the numbers in the reply. */
  isPastReply: boolean;
  isTouched: boolean;
  /** Why the play can't go on. */
  limit: string | undefined;
}

/** How long a press by “Show me” is shown, before and after it happens. */
const pressMs = 400;

export function statusOf(play: BeatPlay): PlayStatus {
  const { script, nowMs } = play;
  const isPressed = (id: string) =>
    script !== undefined &&
    (script.some(({ control, atMs }) => control === id && atMs < nowMs + pressMs) ||
      play.pressesOf(id).some((atMs) => atMs > nowMs - pressMs));
  const stateOf = (id: string) => ({
    value: play.valueOf(id),
    isDisabled: play.isDisabled(id),
    isPressed: isPressed(id),
  });
  return {
    progress: play.progress,
    controls: Object.fromEntries(play.setup.controls.map((id) => [id, stateOf(id)])),
    needed: neededControl(play),
    pointers: play.pointers,
    isShowing: script !== undefined,
    isPastReply: play.setup.holdsAtReply === true && nowMs > (play.progress.reply?.atMs ?? Infinity),
    isTouched: play.ownDecisions.length > 0,
    limit: play.run.limit,
  };
}
