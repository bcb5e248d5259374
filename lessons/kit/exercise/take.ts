/** A run of the reader's code, as its lesson's page plays it. */

import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { expiriesOf } from '../../../core/analysis/facts/sessions.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import type { StoryScene } from '../../../core/pictures/stage/read/cast.ts';
import type { RunPlan } from '../../../core/analysis/search/opponent.ts';
import type { RunMoment } from '../source/finished/picked-run.ts';
import { type DraggedAttack, startOf } from './attack.ts';
import { withOverlap } from './blame.ts';
import { describeFaults, type LineMark } from './describe.ts';
import type { Exercise, ExerciseCaption } from './exercise.ts';
import { exerciseHarms } from './harm.ts';
import type { ExerciseRun } from './play.ts';
import { stageInLesson } from './stage.ts';
import { exerciseFigure, lanesOf } from './views.ts';

/** Plain data. Its strings may contain the reader's own, so they must be shown as text. */
export interface ExerciseTake {
  plan: RunPlan;
  stage: Stage;
  figure: Timeline;
  /** The proof frame. */
  until: RunMoment;
  /** Where the clock rests on its way there. */
  stops: (RunMoment & { text: string })[];
  captions: ExerciseCaption[];
  attack: DraggedAttack | undefined;
  /** When the first fault begins. */
  faultMs: number | undefined;
  /** The check that a freeze has made worthless. */
  overtakenCheck: LineMark | undefined;
}

const mostStops = 3;
const aftermathMs = 3000;
/** The verdict on these counts or waits until the end. */
const lastingHarms = new Set(['never', 'extra-charge']);

/** @param scene the lesson's. */
export function exerciseTake(
  exercise: Exercise,
  run: ExerciseRun,
  scene: StoryScene,
  attack: DraggedAttack | undefined,
): ExerciseTake {
  const { plan, trace } = run;
  const proofMs = run.failure && exercise.staging?.proofMs?.(run);
  const figure = exerciseFigure(exercise, run, proofMs && proofMs + (exercise.staging?.aftermathMs ?? aftermathMs));
  const stage = stageInLesson(exercise, run, figure, scene);
  const { atMs, seq }: RunMoment = proofMs === undefined ? proofOf(run, stage, attack?.axisMs) : { atMs: proofMs };
  const faultMs = plan.decisions[0] && startOf(plan.decisions[0], trace);
  const overtakenCheck = overtakenCheckIn(run);
  const faults = describeFaults(exercise, run).sentences.slice(0, 1);
  const text = [...(overtakenCheck ? ['The check passes.'] : []), ...faults].join(' ');
  const consequences = exercise.staging?.sentences?.(run) ?? turningPoints(run, stage, faultMs ?? 0);
  const stops = faultMs === undefined ? [] : [{ atMs: faultMs, text }, ...consequences];
  return {
    plan,
    stage,
    figure: stripOf(exercise, run, Math.max(attack?.axisMs ?? figure.endMs, atMs)),
    until: { atMs, seq },
    stops: stops
      .filter((stop) => stop.atMs < atMs)
      .sort((a, b) => a.atMs - b.atMs)
      .slice(0, mostStops),
    captions: exercise.staging?.captions?.(run) ?? [],
    attack,
    faultMs,
    overtakenCheck,
  };
}

function stripOf(exercise: Exercise, run: ExerciseRun, axisMs: number): Timeline {
  const lanes = lanesOf(exercise, run);
  const shown = (exercise.staging?.stripLanes?.(lanes) ?? lanes).map((lane) => withOverlap(lane, run));
  return exerciseFigure({ ...exercise, lanes: () => shown }, run, axisMs);
}

function proofOf(run: ExerciseRun, { steps }: Stage, axisMs = Infinity): RunMoment {
  const [harm] = exerciseHarms(run);
  const lastEventMs = Math.max(steps.at(-2)?.atMs ?? 0, harm?.atMs ?? 0);
  const end = steps.at(-1)!.atMs > axisMs ? { atMs: Math.max(axisMs, lastEventMs) } : steps.at(-1)!;
  if (harm) return lastingHarms.has(harm.kind) ? end : (steps.find(({ isHarm }) => isHarm) ?? harm);
  // A write that the store turns away is the fix at work. The error that it then throws isn't the point.
  const refusal = steps.findLast(({ messages }) => messages.some(({ isRefused }) => isRefused));
  return refusal ?? end;
}

/** @returns what a fault leads to: the first session that expires, and the faults that begin or end later. */
function turningPoints({ trace }: ExerciseRun, { steps }: Stage, faultMs: number): ExerciseTake['stops'] {
  const expirySeq = expiriesOf(trace)[0]?.record.seq ?? Infinity;
  const expiry = steps.find(({ seq }) => seq >= expirySeq);
  const [, ...laterFaults] = steps.filter(({ isFault }) => isFault);
  return steps
    .filter((step) => step.atMs > faultMs && (step === expiry || laterFaults.includes(step)))
    .map(({ atMs, seq, text }) => ({ atMs, seq, text }));
}

function overtakenCheckIn({ trace, failure }: ExerciseRun): LineMark | undefined {
  if (failure?.verdict !== 'broken') return undefined;
  const freeze = actsOf(trace, 'interrupted').find(({ who, hasChecked }) => hasChecked && who === failure.blame?.who);
  const line = freeze?.afterLine;
  const isCheck = line !== undefined && /\bif\b/.test(trace.header.program?.code.split('\n')[line - 1] ?? '');
  return isCheck ? { part: 'code', line, kind: 'check', text: 'right when it ran' } : undefined;
}
