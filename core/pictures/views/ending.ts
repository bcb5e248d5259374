import type { DrawingSize, PageDrawing } from '../shapes/in-page.ts';
import type { ViewSteps } from './view.ts';

/** A lesson's closing pictures. They take no settings, so the element gets them ready-drawn. */
export interface EndingInput {
  /** The lesson's conclusion. */
  title: string;
  drawings: Record<DrawingSize, PageDrawing>;
}

export function showEnding({ title, drawings }: EndingInput): ViewSteps & { title: string } {
  return { title, stops: [{ atMs: 0, time: '', text: title }], initial: 0, drawing: (_stop, size) => drawings[size] };
}
