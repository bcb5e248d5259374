import type { BandOf, LaneOf } from '../../../core/pictures/timeline/run-view.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import type { ProgramSettings } from '../../../core/machines/program/protocol.ts';
import type { Cue } from '../../../core/simulator/scenario/scenario.ts';
import type { Attack, GoalFailure, JudgedRun, RunPlan } from '../../../core/analysis/search/opponent.ts';
import type { Strike } from '../../../core/analysis/search/strikes.ts';
import type { StoryScene } from '../../../core/pictures/stage/read/cast.ts';
import type { ProgramSource, Trace } from '../../../core/trace/record.ts';

/** What the reader sees of an exercise. It is plain data, and all of its strings are plain text. */
export interface ExerciseTask {
  /** Its lesson's id, with a number if the lesson has several: `build-a-lock-2`. */
  id: string;
  /** Safety and the job to be done, including every deadline that the judge applies. */
  goal: string;
  /** The goal in a line or two. The page shows it until the reader asks for more. */
  brief?: string | undefined;
  /** The editors' headings: `What Ana and Bo run`. */
  titles: ProgramSource;
  start: ProgramSource;
  /** The calls and variables that matter here. */
  calls: readonly (readonly [usage: string, description: string])[];
  /** Three one-press edits, of which one holds. Vary its place. */
  edits: readonly ExerciseEdit[];
  /** From a nudge to nearly the answer. */
  hints: readonly string[];
  /** Completes “We didn't try …”. */
  notTried: string;
}

export interface ExerciseEdit {
  label: string;
  /** The whole code after the edit. */
  source: ProgramSource;
  /** Why it fails or holds. It is shown after the verdict. */
  why: string;
  /** A few words to remember its failure by, if the note on the guilty line makes no sense alone. */
  result?: string;
  /** Marks the reference solution. */
  holds?: true;
}

/** A situation without faults that the code has to handle. */
export interface ExerciseScene {
  /** A sentence on how it differs from the first scene. */
  summary?: string;
  /** When each process starts the code. */
  starts: Readonly<Record<string, number>>;
  /** When the job must be done. Faults extend it by their duration and by `graceMs`. */
  dueMs: number;
  storeClockAheadMs?: number;
}

/** An event that the opponent can bring about, and that is no fault of a process or of the network. */
export interface ExerciseCue {
  events(value: number, people: readonly string[]): Omit<Cue, 'atMs'>[];
  /** A sentence without its full stop: `The price changes to $30`. */
  describe(value: number, people: readonly string[]): string;
  /** The plural that counts runs with only this event: `price changes`. */
  counts: string;
}

export interface SceneRun<Scene extends ExerciseScene = ExerciseScene> {
  plan: RunPlan;
  scene: Scene;
  /** Those who run the code. */
  people: readonly string[];
  trace: Trace;
}

/** A few words under a box, from this time on. `mark` names one of the site's state colours. */
export interface ExerciseCaption {
  box: string;
  text: string;
  mark: string;
  atMs: number;
}

/** How the lesson's page draws the runs. It affects neither traces nor verdicts. */
interface ExerciseStaging {
  /** Seconds of the run for each second on screen. Without it, a run plays message by message. */
  speed?: number;
  /** In place of `speed`: only for the runs that the lesson's drawing can show. */
  drawingSpeed?: number;
  /** What the lesson calls these participants. */
  names?: Readonly<Record<string, string>>;
  /** Added to the lesson's scene. */
  scene?: Omit<StoryScene, 'drawing'>;
  /** Chooses the lanes under the stage, given the timeline's. */
  stripLanes?(lanes: LaneOf[]): LaneOf[];
  /** Where a run that has failed comes to rest, if its first harm doesn't show all that the verdict says. */
  proofMs?(run: SceneRun): number | undefined;
  /** How far the timeline goes beyond `proofMs`. */
  aftermathMs?: number;
  /** Tells what a fault leads to, in place of the stage's own sentences. */
  sentences?(run: SceneRun): { atMs: number; text: string }[];
  captions?(run: SceneRun & JudgedRun): ExerciseCaption[];
}

/** A task, the runs in which the reader's code is tried, and what counts as failure. */
export interface Exercise<Scene extends ExerciseScene = ExerciseScene> extends ExerciseTask {
  /** By id. The first is the one that the reader sees, and the one that runs on a real ensemble. */
  scenes: Readonly<Record<string, Scene>>;
  /** Extra time for a run with faults, such as for a dead holder's session to expire. */
  graceMs?: number;
  /** How long a run goes on after its last fault, at least. Set it if the goal allows more than 15 s to recover. */
  recoveryMs?: number;
  /** Set if the code has to keep working after it returns, so that no run ends before `dueMs`. */
  runsToEnd?: true;
  cues?: Readonly<Record<string, ExerciseCue>>;
  settings(scene: Scene, name: string): ProgramSettings;
  /** Services, and the znodes that exist at the start. */
  surroundings?(scene: Scene, servers: number): { actors: Actors; script?: readonly Cue[] };
  /** The timeline. By default, the lock and then each process. Leave out what the verdict isn't about, such as other orders. */
  lanes?(run: SceneRun<Scene>): LaneOf[];
  bands?: readonly BandOf[];
  staging?: ExerciseStaging;
  /** Only faults that some solution survives, the most instructive first. */
  attacks(calm: SceneRun<Scene>): Attack[];
  /** Second faults for a run that had one. */
  followUps?(run: SceneRun<Scene>, first: Strike): Strike[];
  /** Must report harm before a job that isn't done, and be right under any fault: readers make their own. */
  judge(run: SceneRun<Scene>): GoalFailure | undefined;
}

/** @returns each strike as an attack of its own. */
export function singly(strikes: readonly Strike[]): Attack[] {
  return strikes.map((strike) => [strike]);
}
