/** The timeline of an exercise's run. It runs no code. */

import { withSpawned } from '../../../core/simulator/cast/programs.ts';
import { wordsOf } from '../../../core/pictures/timeline/lanes/words-of.ts';
import { endMsOf } from '../../../core/analysis/facts/steps.ts';
import { timelineOf } from '../../../core/pictures/timeline/timeline-of.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import { type LaneOf, viewOf } from '../../../core/pictures/timeline/run-view.ts';
import { hasHarmTone } from '../../../core/pictures/timeline/show-harms.ts';
import { bothHold } from '../../../core/pictures/timeline/lanes/bands.ts';
import { claimedLock, programLane } from '../../../core/pictures/timeline/lanes/programs.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../../core/trace/record.ts';
import type { Exercise } from './exercise.ts';
import { bothWork, withBlame } from './blame.ts';
import { exerciseHarms } from './harm.ts';
import type { ExerciseRun } from './play.ts';

/** @param axisMs by default, it ends soon after the last event that matters. */
export function exerciseFigure(exercise: Exercise, run: ExerciseRun, axisMs?: number): Timeline {
  const { trace, actors, people } = run;
  const harms = exerciseHarms(run);
  const lanes = lanesOf(exercise, run);
  const words = wordsOf(withSpawned(actors, trace));
  const view = viewOf(trace, words);
  const read = lanes.flatMap((lane) => lane(view) ?? []);
  const ids = read.map(({ id }) => id);
  const holders = lanes.includes(claimedLock) ? people.filter((who) => ids.includes(who)) : [];
  const bands = [
    bothHold(holders, 'both think they hold it', 'both claim it'),
    bothWork(run),
    ...(exercise.bands ?? []),
  ];
  const [harm] = harms;
  const hasPlace = read.some(hasHarmTone) || bothWork(run)([], harms, view).length > 0;
  const shown = harm && !hasPlace ? withBlame(lanes, run, harm) : lanes;
  // A crowd shares one lane, with a row for each.
  const leftOut =
    read.some(({ rows }) => rows === people.length) && people.length > 1
      ? []
      : people.filter((who) => !ids.includes(who));
  const untilMs = harm
    ? aftermathMs(run, harm.atMs)
    : 1.25 * Math.max(lastEventfulMs(trace, leftOut), exercise.runsToEnd ? 10_000 : 1000);
  return trimmed(
    timelineOf(trace, { lanes: shown, bands, words, harms, endMs: axisMs ?? Math.min(endMsOf(trace), untilMs) }),
    run,
  );
}

export function lanesOf(exercise: Exercise, run: ExerciseRun): LaneOf[] {
  return exercise.lanes?.(run) ?? [claimedLock, ...run.people.map((who) => programLane(who))];
}

/** What follows the harm is shown for long enough to see that it lasts. */
function aftermathMs({ trace, plan }: ExerciseRun, harmMs: number): number {
  const faultMs = trace.records.findLast(({ kind }) => kind === 'fault')?.atMs ?? 0;
  const cuesMs = plan.decisions.flatMap((decision) => (decision.type === 'turn' ? [decision.atMs] : []));
  const lastMs = Math.max(harmMs, faultMs, ...cuesMs, 500);
  return lastMs * 1.3 + Math.min(1.5 * lastMs, 3000);
}

/** Drops the lanes of those who start after the figure ends, and arrows that have no lane to end in. */
function trimmed(figure: Timeline, { scene }: ExerciseRun): Timeline {
  const lanes = figure.lanes.filter(({ id }) => (scene.starts[id] ?? 0) <= figure.endMs);
  const has = (id: string) => lanes.some((lane) => lane.id === id);
  return { ...figure, lanes, arrows: figure.arrows.filter(({ from, to }) => has(from) && has(to)) };
}

/** @param leftOut what these do or cause doesn't count. */
export function lastEventfulMs({ records }: Trace, leftOut: readonly string[]): number {
  const theirs = new Set<number | null>();
  for (const { seq, actor, cause } of records)
    if (leftOut.includes(participantOf(actor)) || theirs.has(cause)) theirs.add(seq);
  return records.findLast((record) => !theirs.has(record.seq) && isEventful(record))?.atMs ?? 0;
}

const eventfulEffects = new Set(['beganWork', 'finishedWork', 'returned', 'threw', 'gaveUp', 'post', 'charged']);

/** Heartbeats and polls go on long after anything has changed. */
function isEventful(record: TraceRecord): boolean {
  if (record.kind === 'step') return record.effects.some(({ type }) => eventfulEffects.has(type));
  // The server removes an empty container a minute later, by itself.
  if (record.kind === 'znode' && record.change === 'deleted' && record.cause === null && record.owner === '0x0')
    return false;
  return ['znode', 'watch', 'fault', 'lost'].includes(record.kind);
}
