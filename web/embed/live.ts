import type { Trace } from '../../core/trace/record.ts';
import { requestedRun } from '../../lessons/kit/element/requested-run.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { variantOf } from '../../lessons/kit/model.ts';
import { choicesOf, draw, play } from '../../lessons/kit/run.ts';
import { replyToTry } from '../../lessons/kit/story/replies.ts';
import type { FigureRun, LessonFigures, FigureTurn } from '../../lessons/kit/element/lesson-figures.ts';
import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';

/**
 * Runs a lesson on the main thread, since another site may not allow our worker. The export of `embed/LESSON-live.js`.
 */
export function live(lesson: Lesson) {
  return {
    /** Simulates the story's run with the reader's change. @returns its figure, and the story's reply as HTML. */
    attempt({ id }: FigureRun, { knob, stepMs, knobs, answers }: FigureTurn, valueMs: number, endMs: number) {
      const run = (ms: number): Trace =>
        play(lesson, choicesOf(lesson, variantOf(lesson, id), { ...knobs, [knob]: ms }));
      const trace = run(valueMs);
      const html = replyToTry(lesson, answers, trace, () => run(valueMs - stepMs));
      return { figure: draw(lesson, trace, endMs), html };
    },
    run: (read: AttributeReader): FigureRun => requestedRun(lesson, read),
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
