/** The stage of an exercise's run. */

import { withSpawned } from '../../../core/simulator/cast/programs.ts';
import { wordsOf } from '../../../core/pictures/timeline/lanes/words-of.ts';
import { builderOf } from '../../drawing-builders.ts';
import { claimsOf } from '../../../core/analysis/facts/claims.ts';
import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { endMsOf } from '../../../core/analysis/facts/steps.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import { viewOf } from '../../../core/pictures/timeline/run-view.ts';
import type { Stage, StageBox, StageLock, StageZnode } from '../../../core/pictures/stage/stage.ts';
import { setValue } from '../../../core/pictures/stage/track.ts';
import type { StoryScene } from '../../../core/pictures/stage/read/cast.ts';
import { type DebuggedRun, debuggedRun } from '../../../core/pictures/debugger/debugged-run.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import { stageOf, streamingStage } from '../../../core/pictures/stage/read/stage-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Exercise } from './exercise.ts';
import { exerciseHarms } from './harm.ts';
import type { ExerciseRun } from './play.ts';
import { bystandersOf, nameIn } from './setting.ts';
import { exerciseFigure, lastEventfulMs } from './views.ts';

export const exerciseStage = (exercise: Exercise, run: ExerciseRun): Stage => debuggedExercise(exercise, run).stage;

export function debuggedExercise(exercise: Exercise, run: ExerciseRun): Required<DebuggedRun> {
  const figure = exerciseFigure(exercise, run);
  const staged = stagedRun(run, figure);
  const { stage, ...rest } = debuggedRun(staged, figure);
  return { ...rest, stage: withReadersZnodes(stage, staged) };
}

/** @returns the run with the boxes, the names and the pace of the lesson's other beats. @param scene the lesson's. */
export function stageInLesson(exercise: Exercise, run: ExerciseRun, figure: Timeline, scene: StoryScene): Stage {
  const bystanders = bystandersOf(run, figure);
  const settledMs = Math.max(lastEventfulMs(run.trace, bystanders), exerciseHarms(run)[0]?.atMs ?? 0);
  // Where it can, the stage ends before they begin.
  const entrancesMs = bystanders.map((who) => run.scene.starts[who]! - 1).filter((atMs) => atMs > settledMs);
  const staged = {
    ...stagedRun(run, { ...figure, endMs: Math.min(figure.endMs, ...entrancesMs) }),
    scene: { ...scene, ...exercise.staging?.scene, hides: [...(scene.hides ?? []), ...bystanders] },
    whoIs: (participant: string) => nameIn(exercise, participant),
  };
  return { ...withReadersZnodes(pacedStage(exercise, staged), staged), isStory: true };
}

function pacedStage({ staging: { speed, drawingSpeed } = {} }: Exercise, run: Run): Stage {
  const builder = builderOf(run.scene);
  if (speed !== undefined) return streamingStage(run, speed, builder);
  const drawn = drawingSpeed === undefined ? undefined : streamingStage(run, drawingSpeed, builder);
  return drawn?.drawing ? drawn : stageOf(run, builder);
}

function stagedRun(run: ExerciseRun, figure: Timeline): Run {
  const trace = cropped(run.trace, figure.endMs);
  const actors = withSpawned(run.actors, trace);
  return { ...viewOf(trace, wordsOf(actors)), actors, figure, harms: exerciseHarms(run) };
}

function withReadersZnodes(stage: Stage, { figure, trace }: Run): Stage {
  const boxes = stage.boxes.map((box) => withoutUnusedZnodes(box, trace));
  const hasOwnLock = !stage.lock && figure.lanes.some(({ id }) => id === 'lock');
  return { ...stage, boxes, ...(hasOwnLock && { lock: builtLock(stage, trace) }) };
}

/** A lock that the reader's code makes out of znodes has no machine. Its holder is the one that the timeline shows. */
function builtLock({ boxes }: Stage, trace: Trace): StageLock {
  const holder: StageLock['holder'] = [];
  const claims = claimsOf(trace);
  for (const record of trace.records.filter(({ kind }) => kind === 'znode')) {
    const claim = claims.find(({ fromMs, toMs }) => fromMs <= record.atMs && record.atMs < toMs);
    setValue(holder, record, claim?.participant ?? null);
  }
  return { holder, contenders: boxes.filter(({ kind }) => kind === 'card').map(({ id }) => id) };
}

/** An exercise also prepares empty znodes that only other solutions need. */
function withoutUnusedZnodes(box: StageBox, trace: Trace): StageBox {
  if (box.kind !== 'zookeeper') return box;
  const requests = JSON.stringify(actsOf(trace, 'submit').map(({ request }) => request));
  const isUnused = ({ from, owner, hasData, path }: StageZnode) =>
    from.seq < (actsOf(trace, 'ran')[0]?.seq ?? 0) && owner === undefined && !hasData && !requests.includes(path);
  return { ...box, znodes: box.znodes.filter((znode) => !isUnused(znode)) };
}

/** The stage ends where the figure does. */
function cropped(trace: Trace, endMs: number): Trace {
  if (endMs >= Math.round(endMsOf(trace))) return trace;
  const records = trace.records.filter(({ atMs }) => atMs <= endMs);
  records.push({ seq: records.length, atMs: endMs, actor: 'run', kind: 'end', cause: null, why: 'time' });
  return { ...trace, records };
}
