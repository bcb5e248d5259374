/** Where a reader is in a lesson's figure. */
import { isWaiting, timingOf } from '../../lessons/kit/source/finished/pick.ts';
import type { RunMoment } from '../../lessons/kit/source/finished/picked-run.ts';
import type { Take } from '../../lessons/kit/source/finished/take.ts';
import type { BeatScript, ReaderPick } from '../../lessons/kit/story/story.ts';
import type { FinishedRun } from './finished-run.ts';
import type { ReaderTry } from './tries.ts';

/**
 * Why a take was asked for: to play it, to play it until the reader ends its fault, for its proof frame, in passing, or to
 * play it after a drag has shown its result.
 */
export type TakeReason = 'play' | 'hold' | 'rest' | 'drag' | 'replay';

export interface ShownTake {
  take: Take;
  run: FinishedRun;
  pick: ReaderPick;
  reason: TakeReason;
  /** It is played after a drag, and an earlier run had the same sentences. */
  isRetold: boolean;
  /** After a drag, the reader sees only these tries until the run has played, since the later ones give its ending away. */
  triesBefore?: readonly ReaderTry[];
  /** They stay after a rewind. */
  sentencesSeen: number;
  /** Its proof frame has been reached. */
  isJudged: boolean;
}

export interface FigureState {
  pick: ReaderPick;
  reason: TakeReason;
  tries: readonly ReaderTry[];
  shown: ShownTake | undefined;
}

/** @returns where a run stops being ordinary: where it waits for the reader, or else where its fault begins. */
export function openingEndOf(
  script: BeatScript,
  { take, pick }: Pick<ShownTake, 'take' | 'pick'>,
): RunMoment | undefined {
  const faultMs = timingOf(script, pick)?.fromMs;
  if (isWaiting(script, pick)) return take.pressAt ?? take.wait ?? take.from;
  if (faultMs === undefined) return undefined;
  return faultMs > take.from.atMs ? { atMs: faultMs } : take.from;
}

/** Whether the switch would end the fault. */
export function isFaultActive(script: BeatScript, { pick, reason, shown }: Omit<FigureState, 'tries'>): boolean {
  const timing = timingOf(script, pick);
  if (!timing || script.switch?.undo === undefined) return false;
  if (shown?.pick !== pick) return reason === 'hold';
  const { atMs, isAtEnd } = shown.run;
  return !isAtEnd && atMs >= timing.fromMs && atMs < timing.fromMs + timing.forMs;
}
