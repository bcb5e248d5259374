/** The stage of an exercise's run. */

import { withSpawned } from '../../../core/cast/programs.ts';
import { wordsOf } from '../../../core/cast/words.ts';
import { claimsOf } from '../../../core/facts/claims.ts';
import { actsOf } from '../../../core/facts/programs.ts';
import { endMsOf } from '../../../core/facts/steps.ts';
import { viewOf } from '../../../core/frame/figure/run.ts';
import type { Stage, StageBox, StageLock, StageZnode } from '../../../core/frame/stage/stage.ts';
import { setValue } from '../../../core/frame/stage/track.ts';
import { type DebuggedRun, debuggedRun } from '../../../core/stage/debugged-run.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Exercise } from './exercise.ts';
import { exerciseHarms } from './harm.ts';
import type { ExerciseRun } from './play.ts';
import { exerciseFigure } from './views.ts';

export const exerciseStage = (exercise: Exercise, run: ExerciseRun): Stage => debuggedExercise(exercise, run).stage;

export function debuggedExercise(exercise: Exercise, run: ExerciseRun): Required<DebuggedRun> {
  const figure = exerciseFigure(exercise, run);
  const trace = cropped(run.trace, figure.endMs);
  const actors = withSpawned(run.actors, trace);
  const staged = {
    ...viewOf(trace, wordsOf(actors)),
    actors,
    figure,
    harms: exerciseHarms(run),
    language: 'javascript' as const,
  };
  const { stage, ...rest } = debuggedRun(staged, figure);
  if (figure.lanes.some(({ id }) => id === 'lock')) stage.lock ??= builtLock(stage, trace);
  return { ...rest, stage: { ...stage, boxes: stage.boxes.map((box) => withoutUnusedZnodes(box, trace)) } };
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
