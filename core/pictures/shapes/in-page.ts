import { headingAbove } from './heading.ts';
import type { StyleRule } from './looks.ts';
import { painted, paintOf, type Theme } from './colours.ts';
import { type Box, px, type Shape } from './shape.ts';
import { element, elementOf, type Element } from './svg.ts';

/** A figure has two drawings, of which a page shows the one that fits its column. */
export type DrawingSize = 'wide' | 'narrow';

export interface PageDrawing {
  /** The part of the plane to show, without a margin. */
  view: Box;
  shapes: readonly Shape[];
  /** Further pictures, each moved down by its `y`. */
  panels?: { y: number; shapes: readonly Shape[] }[];
  /** The one of `shapes` that marks the current step. A page keeps it in view. */
  highlight?: Shape | undefined;
  /** The timeline's by default. */
  rules?: readonly StyleRule[];
  /** The drawing in sentences. */
  description: string;
  /** The narrowest column in which the wide drawing can be read, if it needs more than usual. Both drawings have it. */
  minWideColumn?: number;
}

export interface InPageOptions {
  title: string;
  /** Drawn above a file. A page has a caption instead. */
  heading?: string | undefined;
  /** Fixes the theme, for renderers without `light-dark()`, such as some programs that make a PDF. */
  theme?: Theme | undefined;
}

/** Below this width of its column, in pixels, a page shows the narrow drawing. */
const narrowBelow = 520;
export const pageRooms: Readonly<Record<DrawingSize, Pick<Box, 'width' | 'height'>>> = {
  wide: { width: 600, height: 320 },
  narrow: { width: 308, height: 420 },
};
export const svgMargin = 10;

/** None is wider than the layout assumes; `system-ui` can be. */
const faces = "'Segoe UI','Helvetica Neue','Liberation Sans',Arial,sans-serif";

/**
 * Draws for the pages of a site that isn’t ours: without a style sheet, a class or an id, which could clash with the
 * site’s. Colours follow the page’s `color-scheme`. A screen reader gets the wide drawing, whichever is visible.
 */
export function svgInPage(drawing: PageDrawing, size: DrawingSize, { title, theme }: InPageOptions): Element {
  const limit = Math.max(narrowBelow, drawing.minWideColumn ?? 0);
  const width = size === 'wide' ? `(100% - ${limit - 1}px)*999` : `(${limit}px - 100%)*999`;
  const maxWidth = Math.round(drawing.view.width * 1.25);
  // The full column width or zero, which needs no media query.
  const style = `display:block;width:clamp(0px,${width},100%);max-width:${maxWidth}px;height:auto`;
  if (size === 'narrow') return svgElement(drawing, theme, style, { 'aria-hidden': 'true' }, []);
  return svgElement(drawing, theme, style, { role: 'img' }, labelsOf(drawing, title));
}

/** Draws the root of an SVG file. */
export function svgFile(untitled: PageDrawing, { title, heading, theme }: InPageOptions): Element {
  const { view } = untitled;
  const above = headingAbove(heading, view.x, view.y, view.width);
  const drawing = {
    ...untitled,
    view: { ...view, y: view.y - above.height, height: view.height + above.height },
    shapes: [...above.shapes, ...untitled.shapes],
  };
  const { width, height } = withMargin(drawing.view);
  const properties = { xmlns: 'http://www.w3.org/2000/svg', role: 'img', width, height };
  return svgElement(drawing, theme, `color-scheme:${theme ?? 'light dark'}`, properties, labelsOf(drawing, title));
}

function labelsOf({ description }: PageDrawing, title: string): Element[] {
  return [element('title', {}, title), element('desc', {}, description)];
}

function withMargin({ x, y, width, height }: Box): Box {
  return {
    x: px(x - svgMargin),
    y: px(y - svgMargin),
    width: px(width + 2 * svgMargin),
    height: px(height + 2 * svgMargin),
  };
}

function svgElement(
  { view, shapes, panels = [], highlight, rules }: PageDrawing,
  theme: Theme | undefined,
  style: string,
  properties: Element['properties'],
  labels: readonly Element[],
): Element {
  const box = withMargin(view);
  const font = { 'font-family': faces, 'font-weight': 500, style: `${style};font-variant-numeric:tabular-nums` };
  const draw = (shape: Shape): Element =>
    elementOf(shape, (is, look) => ({
      ...paintOf(is, look, theme, rules),
      ...(shape === highlight && { 'data-current': 'step' }),
    }));
  return element(
    'svg',
    { viewBox: Object.values(box).join(' '), ...font, ...properties },
    ...labels,
    // Some dark pages don’t tell the browser that they are dark, and paper is white whatever the page was.
    element('rect', { ...painted({ fill: { ink: 'ground' } }, theme), ...box, rx: 6 }),
    ...shapes.map(draw),
    ...panels.map((panel) => element('g', { transform: `translate(0 ${px(panel.y)})` }, ...panel.shapes.map(draw))),
  );
}
