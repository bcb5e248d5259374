import { faultRecordsOf } from '../../core/analysis/facts/faults.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import type { DrawingBuilder } from '../../core/pictures/stage/read/drawing-builder.ts';
import type { Trace } from '../../core/trace/record.ts';
import { isBefore12 } from '../../core/trace/versions.ts';
import type { Lesson } from './lesson.ts';
import { storyStageWith } from './stage.ts';

/** At higher speeds, a message is drawn leaving early so that the eye can follow it. In a still picture that would be false. */
const stillSpeed = 0.01;

/**
 * @param builder of the lesson's drawing.
 * @returns the run as its lesson draws it, or undefined if it needs the plain boxes, which can show any run.
 */
export function embeddedStage(lesson: Lesson, trace: Trace, builder: DrawingBuilder | undefined): Stage | undefined {
  const { decisions = [], world, servers = 1, version, vantage } = trace.header;
  // A lesson's scene omits what its story doesn't need, such as the participant that an added fault strikes.
  if (decisions.length > 0 || (world === 'live' && servers > 1) || isBefore12(version)) return undefined;
  // A scene states what a fault did on the server, which the clients' trace doesn't know.
  if (vantage === 'client' && faultRecordsOf(trace).length > 0) return undefined;
  const stage = storyStageWith(builder, lesson, trace, { speed: stillSpeed });
  return builder && !builder.isForSomeRuns && !stage.drawing ? undefined : stage;
}
