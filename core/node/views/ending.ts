import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { simulatorOf, type StorySimulator } from '../../../lessons/kit/source/finished/picked-run.ts';
import { restingAt } from '../../../lessons/kit/source/finished/still.ts';
import { takeOf } from '../../../lessons/kit/source/finished/take.ts';
import { gradeMarks } from '../../../lessons/kit/story/grade-marks.ts';
import { endingOf } from '../../../lessons/kit/story/story-of.ts';
import { painterOf } from '../../../lessons/drawing-painters.ts';
import { type ProofFrame, proofFramesDrawing } from '../../pictures/stage/paint/proof-frames.ts';
import type { EndingInput } from '../../pictures/views/ending.ts';

/** Plays the runs with which a lesson ends, and draws each at its proof frame. @param story the text of its `story.md`. */
export function drawEnding(lesson: Lesson, story: string, simulate: StorySimulator = simulatorOf(lesson)): EndingInput {
  const { heading, runs } = endingOf(lesson, story, simulate);
  const frames = runs.map(({ title, note, script }): ProofFrame => {
    const take = takeOf(lesson, script, {}, simulate);
    const { position, captions } = restingAt(take, take.until);
    return {
      stage: take.stage,
      painter: painterOf(take.stage),
      position,
      title,
      result: note,
      mark: gradeMarks[take.verdict!.grade],
      captions: captions.map(({ box, mark, html }) => ({ box, mark, text: html })),
    };
  });
  return {
    title: heading,
    drawings: { wide: proofFramesDrawing(frames, 'wide'), narrow: proofFramesDrawing(frames, 'narrow') },
  };
}
