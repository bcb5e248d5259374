import type { PageDrawing } from '../shapes/in-page.ts';

/** How far a chart may shrink before it is hard to read. */
export const minScale = 0.82;

export const chartWidths = { wide: 680, narrow: 380 };

/** Widens a small drawing, which a page would otherwise enlarge. */
export function centred(drawing: PageDrawing, leastWidth: number): PageDrawing {
  const { view } = drawing;
  const width = Math.max(view.width, leastWidth);
  return { ...drawing, view: { ...view, x: view.x - (width - view.width) / 2, width } };
}
