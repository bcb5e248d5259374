/** Hands the painter of a lesson's drawing from its page to all the stages in it. */
import { getContext, setContext } from 'svelte';
import type { DrawingPainter } from '../../core/pictures/stage/paint/scene.ts';

type PainterSource = () => DrawingPainter | undefined;

const key = Symbol('painter');

/** The page must load the painter before it mounts a stage. */
export function provideLessonPainter(source: PainterSource): void {
  setContext(key, source);
}

export function lessonPainter(): DrawingPainter | undefined {
  return getContext<PainterSource | undefined>(key)?.();
}
