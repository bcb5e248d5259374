/** Every view of a run stops at steps of its stage. */
import { formatClock, formatTimeOfDay } from '../../text/duration.ts';
import type { Timeline } from '../timeline/timeline.ts';
import type { DrawingSize, PageDrawing } from '../shapes/in-page.ts';
import { positionAt, type StagePosition } from '../stage/paint/playback.ts';
import type { Stage, StageStep } from '../stage/stage.ts';
import type { AskedTime, ViewSteps } from './view.ts';

export interface SteppedInput {
  figure: Timeline;
  stage: { steps: readonly Pick<StageStep, 'atMs' | 'seq' | 'text'>[] };
}

/** What a view shows of a run. */
interface Shown {
  /** Indexes of the stage's steps. */
  steps: number[];
  /** The step to show if no time is asked for. */
  usual: number;
  /** Nothing later is drawn, though the run may idle on for minutes. */
  endMs?: number | undefined;
  /** The drawing shows one moment, rather than the whole run. */
  isMoment?: boolean;
  draw: (position: StagePosition, size: DrawingSize) => PageDrawing;
}

/** @param endMs by default, the end of the figure or the last step, whichever is later. */
export function askedPosition(
  { figure, stage }: SteppedInput,
  at: AskedTime | undefined,
  endMs: number = Math.max(figure.endMs, stage.steps.at(-1)!.atMs),
): StagePosition | undefined {
  return at && positionAt(stage, at(endMs));
}

export function steppedView(
  { figure: { clockMs }, stage }: SteppedInput,
  asked: StagePosition | undefined,
  shown: Shown,
): ViewSteps {
  const { steps, usual, endMs = Infinity, isMoment, draw } = shown;
  const initial = Math.max(
    0,
    steps.findLastIndex((step) => step <= (asked?.step ?? usual)),
  );
  const positions = steps.map((step): StagePosition => (step === asked?.step ? asked : { step }));
  const timeOf = (atMs: number) => (clockMs === undefined ? formatClock(atMs) : formatTimeOfDay(clockMs + atMs, 2));
  const stops = positions.map(({ step, atMs = stage.steps[step]!.atMs }) => ({
    atMs,
    time: timeOf(Math.min(atMs, endMs)),
    text: stage.steps[step]!.text,
  }));
  const footnote = (stop: number): string => {
    const { atMs, text } = stage.steps[steps[stop]!]!;
    return `${timeOf(atMs)}: ${text}`;
  };
  return {
    stops,
    initial,
    drawing: (stop, size) => draw(positions[stop]!, size),
    footnote: isMoment ? footnote : undefined,
  };
}

/** For a view that shows one moment at a time. */
export function everyMoment(stage: Stage): Omit<Shown, 'draw'> {
  return {
    steps: [...stage.steps.keys()],
    usual: keyStep(stage) ?? Math.max(0, stage.steps.length - 2),
    isMoment: true,
  };
}

/** @returns the first step that an `expect` names, preferably one with harm; or else the first harm. */
export function keyStep({ steps }: Stage): number | undefined {
  const named = steps.slice(1, -1).filter(({ expected }) => expected);
  const step = named.find(({ isHarm }) => isHarm) ?? named[0] ?? steps.find(({ isHarm, isKey }) => isHarm ?? isKey);
  return step && steps.indexOf(step);
}
