import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import type { TurnReply } from '../story/story.ts';

/** A lesson's data for embedded figures, made when the site is built. */
export interface LessonFigures {
  id: string;
  title: string;
  seed: number;
  /** The knobs of its earlier edition. A figure that sets all of them shows that edition. */
  earlier?: string[];
  /** From `SITE_URL`, if the build had it. */
  site?: string;
  /** The story's own run. */
  told: FigureRun;
  /** From the lesson's `figure.md`. */
  beats: Stop[];
  turn?: FigureTurn;
}

export interface FigureRun {
  /** The variant's id and title. */
  id: string;
  title: string;
  knobs: Knobs;
  figure: Timeline;
}

/** A point at which a figure pauses, and its caption. */
export interface Stop {
  atMs: number;
  text: string;
  /** Its number in the story, as in a link to the lesson; absent for an event. */
  beat?: number;
  /** Other beats that open here: removed ones, and those that a figure can’t show. */
  was?: number[];
  /** Here the reader can change the run. */
  isTurn?: boolean;
}

export interface FigureTurn {
  knob: string;
  /** `Ana is frozen for`. */
  label: string;
  minMs: number;
  maxMs: number;
  stepMs: number;
  /** The other knobs that differ from the story's run. */
  knobs: Knobs;
  answers: TurnReply[];
}
