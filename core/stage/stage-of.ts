import type { CauseIndex } from '../frame/narration/why.ts';
import type { Stage } from '../frame/stage/stage.ts';
import { causesOf } from './causes.ts';
import { finishedStage } from './hindsight.ts';
import { cascadeOf } from './hindsight/cascade.ts';
import { withDoorway } from './hindsight/doorway.ts';
import { withLockBoard } from './hindsight/lock-board.ts';
import { withLedger } from './hindsight/ledger.ts';
import { recordedFlights } from './hindsight/recorded-flights.ts';
import { streamOf } from './hindsight/stream.ts';
import { thinBoxes } from './hindsight/thin.ts';
import { withTraffic } from './hindsight/traffic.ts';
import type { Run } from './run.ts';
import { narrationOf, type RunNarration, stageSteps } from './steps.ts';

/** @returns the stage of any run: simulated or recorded, of a lesson or of a text. */
export function stageOf(run: Run): Stage {
  const { stage } = narratedStage(run);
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

/** @returns the stage for playing in continuous time, at `speed` seconds of the run a second. */
export function streamingStage(run: Run, speed: number): Stage {
  const stage = withLockBoard(finishedStage(run), run);
  const narration = narrationOf(run, stage.boxes);
  stage.steps = stageSteps(narration, stage.wires);
  for (const wire of stage.wires) delete wire.attempts;
  if (run.scene?.isCascade)
    return { ...stage, cascade: cascadeOf(stage, run), flights: [], clock: { speed, stretches: [] } };
  if (run.trace.header.vantage === 'client')
    stage.flights = recordedFlights(stage.flights ?? [], narration.episodes.transfers);
  const shown = withDoorway(stage, run);
  return withLedger({ ...shown, ...streamOf(shown, narration.episodes.transfers, speed) }, run);
}

function narratedStage(run: Run): { stage: Stage; narration: RunNarration } {
  const { flights = [], ...stage } = finishedStage(run);
  const narration = narrationOf(run, stage.boxes);
  return { stage: { ...stage, steps: withTraffic(stageSteps(narration, stage.wires), flights) }, narration };
}
