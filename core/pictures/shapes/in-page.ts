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

/** A drawing is laid out in advance, so it must not inherit any of a page's styles that move or change a label. */
export const ownLettering =
  'direction:ltr;writing-mode:horizontal-tb;letter-spacing:0;word-spacing:0;text-transform:none;text-shadow:none;' +
  'font-style:normal;font-variant:tabular-nums;font-size-adjust:none;white-space:nowrap;stroke:none';

/**
 * Draws for the pages of a site that isn’t ours: without a style sheet, a class or an id, which could clash with the
 * site’s. Colours follow the page’s `color-scheme`. A screen reader gets the wide drawing, whichever is visible.
 */
export function svgInPage(drawing: PageDrawing, size: DrawingSize, { title, theme }: InPageOptions): Element {
  // Both drawings switch at the same width, so that a column with a fraction of a pixel never shows the two together.
  const limit = px(Math.max(narrowBelow, drawing.minWideColumn ?? 0) - 0.1);
  const width = size === 'wide' ? `(100% - ${limit}px)*9999` : `(${limit}px - 100%)*9999`;
  const maxWidth = Math.round(drawing.view.width * 1.25);
  // The full column width or zero, which needs no media query.
  const room = `width:clamp(0px,${width},100%);min-width:0;max-width:${maxWidth}px;height:auto;max-height:none`;
  // A page's own border or padding would make the drawing of zero width visible.
  const style = `display:block;${room};margin-block:0;padding:0;border:0`;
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
  const properties = { xmlns: 'http://www.w3.org/2000/svg', role: 'img', width, height, 'data-figure': 'zootrope' };
  const head = [...labelsOf(drawing, title), ...(theme ? [] : [printStyle()])];
  return svgElement(drawing, theme, `color-scheme:${theme ?? 'light dark'}`, properties, head);
}

/**
 * Makes every element with `data-figure="zootrope"` print in light colours, which an inline style can't do. A fixed theme has plain
 * colours, so it stays as it is.
 * @param rules further rules for print. React would escape quotation marks and `>` in them.
 */
export function printStyle(rules = ''): Element {
  return element('style', {}, `@media print{[data-figure=zootrope]{color-scheme:light!important}${rules} }`);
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
  const font = { 'font-family': faces, 'font-weight': 500, style: `${style};${ownLettering}` };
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
