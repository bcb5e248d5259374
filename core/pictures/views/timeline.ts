import type { Timeline } from '../timeline/timeline.ts';
import type { DrawingSize, PageDrawing } from '../shapes/in-page.ts';
import { positionAt } from '../stage/paint/playback.ts';
import { askedPosition, type SteppedInput, steppedView } from './stops.ts';
import type { AskedTime, ViewSteps } from './view.ts';

interface TimelineInput extends SteppedInput {
  /** `timelineDrawing`. The element's script has it already, and importing it here would download it again. */
  drawTimeline: TimelinePainter;
}

export type TimelinePainter = (figure: Timeline, size: DrawingSize, nowMs: number) => PageDrawing;

/** As a share of the time axis: about a pixel. */
const momentShare = 0.002;

/** The figure may end before the run does. Its last stop shows all of it. */
export function showTimeline(input: TimelineInput, at?: AskedTime): ViewSteps {
  const { figure, stage, drawTimeline } = input;
  const asked = askedPosition(input, at, figure.endMs);
  const all = stage.steps;
  const last = positionAt(stage, figure.endMs).step;
  const first = figure.startMs ? positionAt(stage, figure.startMs).step : 0;
  // A step is drawn a moment after it happens, so that the picture shows what its sentence announces.
  const justAfter = (step: number) => {
    const { atMs } = all[step]!;
    return atMs + Math.min(figure.endMs * momentShare, ((all[step + 1]?.atMs ?? Infinity) - atMs) / 2);
  };
  const timeOf = (step: number) => {
    if (step === asked?.step) return all[step]!.atMs;
    return step === last ? figure.endMs : justAfter(step);
  };
  return steppedView(input, asked, {
    steps: [...all.keys()].slice(first, last + 1),
    usual: last,
    draw: ({ step, atMs = timeOf(step) }, size) => drawTimeline(figure, size, Math.max(atMs, figure.startMs ?? 0)),
  });
}
