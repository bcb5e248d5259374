import { bisect } from '../../../collections/bisect.ts';
import { Feed } from '../../../trace/feed.ts';
import type { CauseIndex } from '../why.ts';
import type { Stage } from '../stage.ts';
import { causesOf } from './causes.ts';
import { type DrawingBuilder, withDrawing } from './drawing-builder.ts';
import { finishedStage } from './hindsight.ts';
import { recordedFlights } from './hindsight/recorded-flights.ts';
import { streamOf } from './hindsight/stream.ts';
import { thinBoxes } from './hindsight/thin.ts';
import { withTraffic } from './hindsight/traffic.ts';
import type { Run } from './run.ts';
import { narrationOf, type RunNarration, stageSteps } from './steps.ts';

/**
 * @param builder of the drawing that the run's scene names. Without it, the stage has plain boxes.
 * @returns the stage of any run: simulated or recorded, of a lesson or of a text.
 */
export function stageOf(run: Run, builder?: DrawingBuilder): Stage {
  const { stage } = narratedStage(run, builder);
  thinBoxes(stage.boxes, stage.steps);
  return stage;
}

/** @returns the stage, and what a debugger needs to answer “Why?”. Both are plain data. */
export function stageWithCauses(run: Run): { stage: Stage; why: CauseIndex } {
  const { stage, narration } = narratedStage(run);
  // Its sentences quote values that thinning drops.
  const why = causesOf(narration, stage.steps);
  thinBoxes(stage.boxes, stage.steps);
  return { stage, why };
}

/**
 * @param untilMs nothing after this time will be played.
 * @returns the stage for playing in continuous time, at `speed` seconds of the run a second.
 */
export function streamingStage(run: Run, speed: number, builder?: DrawingBuilder, untilMs = Infinity): Stage {
  const played = builder?.needsOnlyPlayedPart ? upTo(run, untilMs + lookAheadMs * speed) : run;
  const steps = builder?.summarize?.(played);
  const summary = steps && { ...finishedStage(played, new Feed()), steps };
  const drawn =
    summary && withDrawing(run, (options) => builder?.stream?.(summary, run, options, speed, (same) => same));
  if (drawn) return drawn;
  const stage = revisedStage(played, builder, speed);
  const narration = narrationOf(played, stage.boxes);
  stage.steps = stageSteps(narration, stage.wires);
  for (const wire of stage.wires) delete wire.attempts;
  if (run.trace.header.vantage === 'client')
    stage.flights = recordedFlights(stage.flights ?? [], narration.episodes.transfers);
  const usual = (shown: Stage): Stage => ({ ...shown, ...streamOf(shown, narration.episodes.transfers, speed) });
  return withDrawing(run, (options) => builder?.stream?.(stage, run, options, speed, usual)) ?? usual(stage);
}

/** On screen. A transition begins a little before its time. */
const lookAheadMs = 500;

function upTo(run: Run, endMs: number): Run {
  const { records } = run.trace;
  const count = bisect(records, ({ atMs }) => atMs > endMs);
  if (count === records.length) return run;
  const end = { ...records.at(-1)!, seq: count, atMs: endMs };
  const trace = { ...run.trace, records: [...records.slice(0, count), end] };
  return { ...run, trace, endMs };
}

function revisedStage(run: Run, builder: DrawingBuilder | undefined, speed?: number): Stage {
  const stage = finishedStage(run);
  return withDrawing(run, (options) => builder?.revise?.(stage, run, options, speed)) ?? stage;
}

function narratedStage(run: Run, builder?: DrawingBuilder): { stage: Stage; narration: RunNarration } {
  const { flights = [], ...stage } = revisedStage(run, builder);
  const narration = narrationOf(run, stage.boxes);
  return { stage: { ...stage, steps: withTraffic(stageSteps(narration, stage.wires), flights) }, narration };
}
