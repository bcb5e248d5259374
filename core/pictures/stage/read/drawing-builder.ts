import type { Stage, StageDrawing, StageStep } from '../stage.ts';
import type { Run } from './run.ts';

export interface BuiltDrawing<Data> extends Pick<StageDrawing, 'areas'> {
  /** With any changes that the drawing needs, such as fewer flights. */
  stage: Stage;
  /** For the painter. It must be plain data, since a worker posts it to the page. */
  data: Data;
}

/**
 * The default export of a drawing's `build.ts`. It has one of the two hooks. A hook returns undefined to decline a run that
 * lacks its data, and that run gets plain boxes. Without type arguments, it is any drawing's builder.
 */
export interface DrawingBuilder<Data = unknown, Options = never> {
  /** Its picture doesn't depend on the boxes' future, so a story builds them only up to its proof frame. `stream` still gets the whole run. */
  needsOnlyPlayedPart?: boolean;
  /** It draws only some of its lesson's runs. An embed of another still has the lesson's scene. */
  isForSomeRuns?: boolean;
  /** Runs before the steps are worded, so they reflect its changes. @param speed undefined if the stage goes step by step. */
  revise?: (stage: Stage, run: Run, options: Options, speed?: number) => BuiltDrawing<Data> | undefined;
  /**
   * For a run in continuous time whose calls cost more to follow one by one than to simulate. If it returns steps, `stream` gets
   * those in place of a narration, and cards that have their listings but don't follow the run.
   */
  summarize?: (run: Run) => StageStep[] | undefined;
  /** Runs last, and only in continuous time. @param usual times a stage's messages, and gives it its clock. */
  stream?: (
    stage: Stage,
    run: Run,
    options: Options,
    speed: number,
    usual: (stage: Stage) => Stage,
  ) => BuiltDrawing<Data> | undefined;
}

/** @param build calls a hook. @returns undefined if the run's scene names no drawing, or the hook declines. */
export function withDrawing(
  { scene }: Run,
  build: (options: never) => BuiltDrawing<unknown> | undefined,
): Stage | undefined {
  if (!scene?.drawing) return undefined;
  const built = build(scene.drawing.options as never);
  if (!built) return undefined;
  const { stage, ...drawing } = built;
  return { ...stage, drawing: { name: scene.drawing.name, ...drawing } };
}
