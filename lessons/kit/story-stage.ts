import { builderOf } from '../drawing-builders.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import type { Trace } from '../../core/trace/record.ts';
import type { Lesson } from './lesson.ts';
import { type StoryStageOptions, storyStageWith } from './stage.ts';

/** A story's stage, with its lesson's drawing. This imports every builder, so it is kept out of `stage.ts`, which Explore loads. */
export function storyStage(lesson: Lesson, trace: Trace, options?: StoryStageOptions): Stage {
  return storyStageWith(builderOf(lesson.scene), lesson, trace, options);
}
