import type { Knobs } from '../../core/trace/record.ts';
import { choose, editionOf } from '../../lessons/kit/choose.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { variantOf, type Model } from '../../lessons/kit/model.ts';
import { draw, play } from '../../lessons/kit/run.ts';
import { tried } from '../run/reader-turn.ts';
import type { FigureRun, LessonFigures, FigureTurn } from '../build/figures.ts';
import { wordsIn, type AttributeReader } from './attributes.ts';

/**
 * Runs a lesson on the main thread, since another site may not allow our worker. The export of `embed/LESSON-live.js`.
 */
export function live(lesson: Lesson) {
  return {
    /** Simulates the story's run with the reader's change. @returns its figure, and the story's reply as HTML. */
    attempt({ id }: FigureRun, { knob, stepMs, knobs, answers }: FigureTurn, valueMs: number, endMs: number) {
      const oneLess: Knobs = { [knob]: valueMs - stepMs };
      const task = { kind: 'try', endMs, answers, oneLess } as const;
      return tried(lesson, variantOf(lesson, id), { ...knobs, [knob]: valueMs }, task);
    },
    /**
     * A run with a seed, knobs or decisions of its own.
     * @throws {ChoiceError} when there is no such run.
     */
    run(read: AttributeReader): FigureRun {
      const knobs = wordsIn(read('knobs')).map((word) => word.split('=', 2) as [string, string]);
      const variant = read('variant') ?? undefined;
      const edition = editionOf<Model>(lesson, variant, [...new Map(knobs).keys()]);
      const seed = read('seed') ?? undefined;
      const choices = choose(edition, { variant, seed, knobs, decisions: wordsIn(read('do')) });
      const { id, title } = choices.variant;
      return { id, title, knobs: choices.knobs, figure: draw(edition, play(edition, choices)) };
    },
  };
}

/** What `embed/LESSON.js` exports. */
export interface LessonFile {
  default: LessonFigures;
  /** All other variants, by id. */
  variants: () => Promise<{ default: Readonly<Record<string, FigureRun>> }>;
  /** The simulator, loaded when the reader changes the run. */
  live: () => Promise<{ default: ReturnType<typeof live> }>;
  /** The address of the file. */
  from: string;
}
