import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import type { KnobGrip, TurnReply } from '../story/story.ts';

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
  /** The story's beats that a figure can show. */
  beats: Stop[];
  turn?: FigureTurn;
}

export interface FigureRun {
  /** The variant's id and title. */
  id: string;
  title: string;
  knobs: Knobs;
  figure: Figure;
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

export interface FigureTurn extends Pick<KnobGrip, 'knob' | 'label' | 'minMs' | 'maxMs' | 'stepMs'> {
  /** The other knobs that differ from the story's run. */
  knobs: Knobs;
  answers: TurnReply[];
}

/** As much of a beat as decides whether the element shows it. */
interface BeatOutline {
  kind: string;
  number: number;
  was?: readonly number[];
  isOfOwnRun: boolean;
}

/**
 * Beats that play another run, compare runs or count them are for the lesson's own page. In a figure, they and the beats that
 * they replaced open at the stop before them, or else at the first.
 */
export function beatStops<B extends BeatOutline>(beats: readonly B[], stopAt: (beat: B) => Stop): Stop[] {
  const isShown = ({ kind, isOfOwnRun }: B): boolean =>
    kind === 'ask' || (isOfOwnRun && ['watch', 'your-turn', 'end'].includes(kind));
  return beats.filter(isShown).map((beat, at, shown) => {
    const next = shown[at + 1];
    const covered = beats.slice(at === 0 ? 0 : beats.indexOf(beat), next && beats.indexOf(next));
    const was = covered.flatMap(({ number, was = [] }) => (number === beat.number ? was : [number, ...was]));
    return { beat: beat.number, ...stopAt(beat), ...(was.length > 0 && { was }) };
  });
}
