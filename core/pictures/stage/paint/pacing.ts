import { bisect } from '../../../collections/bisect.ts';
import { momentOf, playedMsAt, playingMs, positionAt, type StagePosition } from './playback.ts';
import { runMsOf, screenMsOf } from '../screen-clock.ts';
import type { Stage } from '../stage.ts';

/** A whole run laid out in time on screen, so that playing it is counting milliseconds. */
export interface Pacing {
  /** Message by message, a record's `seq` gives the rest of the step that holds it, or of the step before. Otherwise it is that very instant. */
  screenMsAt: (moment: { atMs: number; seq?: number | undefined; isJustBefore?: boolean | undefined }) => number;
  positionAt: (screenMs: number) => StagePosition;
  atMs: (screenMs: number) => number;
  /** Where each step rests. */
  restsMs: readonly number[];
  /** @returns where the next or the previous step rests. */
  stepFrom: (screenMs: number, direction: 1 | -1) => number;
}

/** The resolution of a trace's times. */
const tickMs = 0.001;

/** @param speed seconds of the run for each second on screen. Without it, the run plays message by message. */
export function pacingOf(stage: Stage, speed?: number): Pacing {
  return speed === undefined ? byMessage(stage) : continuous(stage, speed);
}

function stepping(restsMs: readonly number[]): Pacing['stepFrom'] {
  return (screenMs, direction) =>
    direction > 0
      ? (restsMs.find((ms) => ms > screenMs) ?? restsMs.at(-1)!)
      : (restsMs.findLast((ms) => ms < screenMs) ?? 0);
}

function byMessage(stage: Stage): Pacing {
  const { steps } = stage;
  const last = steps.length - 1;
  const restsMs = [0];
  for (let step = 1; step <= last; step++) restsMs.push(restsMs[step - 1]! + playingMs(stage, step));

  function positionOn(screenMs: number): StagePosition {
    const step = Math.min(
      last,
      bisect(restsMs, (ms) => ms >= screenMs),
    );
    const [fromMs, toMs] = [restsMs[step - 1], restsMs[step]!];
    return fromMs === undefined || screenMs >= toMs
      ? { step }
      : { step, progress: (screenMs - fromMs) / (toMs - fromMs) };
  }

  return {
    restsMs,
    stepFrom: stepping(restsMs),
    positionAt: positionOn,
    atMs: (screenMs) => momentOf(stage, positionOn(screenMs)).now.atMs,
    screenMsAt({ atMs, seq, isJustBefore = false }) {
      if (seq !== undefined) {
        const step = Math.min(
          last,
          bisect(steps, (own) => own.seq >= seq),
        );
        return restsMs[step - Number(isJustBefore)] ?? 0;
      }
      const wantedMs = isJustBefore ? atMs - tickMs : atMs;
      const { step } = positionAt(stage, wantedMs);
      return restsMs[step]! + (step < last ? playedMsAt(stage, step + 1, wantedMs) : 0);
    },
  };
}

function continuous(stage: Stage, speed: number): Pacing {
  const clock = { stretches: [], ...stage.clock, speed };
  const restsMs = stage.steps.map((step) => screenMsOf(clock, step.atMs));
  const within = (screenMs: number) => Math.max(0, Math.min(restsMs.at(-1)!, screenMs));
  const atMs = (screenMs: number) => runMsOf(clock, within(screenMs));
  return {
    restsMs,
    stepFrom: stepping(restsMs),
    atMs,
    positionAt: (screenMs) => ({ ...positionAt(stage, atMs(screenMs)), atMs: atMs(screenMs) }),
    screenMsAt: (moment) => within(screenMsOf(clock, moment.atMs - (moment.isJustBefore ? tickMs : 0))),
  };
}
