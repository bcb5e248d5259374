import type { Figure } from './figure.ts';
import { painted, paintOf, type Theme } from './paint.ts';
import type { Room } from './plan.ts';
import { element, elementsOf, describeInWords, type Element } from './svg.ts';

/** Below this width of its column, in pixels, a page shows the narrow drawing. */
const narrowBelow = 560;
const wide: Room = { width: 600, height: 320 };
const narrow: Room = { width: 308, height: 420 };
const margin = 10;

/** None is wider than the layout assumes; `system-ui` can be. */
const faces = "'Segoe UI','Helvetica Neue','Liberation Sans',Arial,sans-serif";

/**
 * Draws for the pages of a site that isn’t ours: without a style sheet, a class or an id, which could clash with the
 * site’s. Colours follow the page’s `color-scheme`. There are two drawings, of which a page shows the one that fits.
 *
 * @param theme fixes the theme, for renderers without `light-dark()`, such as some programs that make a PDF.
 */
export function inPage(figure: Figure, title: string, theme?: Theme): Element[] {
  const drawing = (room: Room, width: string, properties: Element['properties'], ...words: Element[]) => {
    const box = { x: -margin, y: -margin, width: room.width + 2 * margin, height: room.height + 2 * margin };
    const style = [
      // The full column width or zero, which needs no media query.
      `display:block;width:clamp(0px,${width},100%);max-width:${Math.round(room.width * 1.25)}px;height:auto`,
      'font-variant-numeric:tabular-nums',
    ];
    const viewBox = Object.values(box).join(' ');
    return element(
      'svg',
      { viewBox, 'font-family': faces, 'font-weight': 500, style: style.join(';'), ...properties },
      ...words,
      // Some dark pages don’t tell the browser that they are dark, and paper is white whatever the page was.
      element('rect', { ...painted({ fill: { ink: 'ground' } }, theme), ...box, rx: 6 }),
      ...elementsOf(figure, room, (is, look) => paintOf(is, look, theme)),
    );
  };
  const words = [element('title', {}, title), element('desc', {}, describeInWords(figure))];
  return [
    drawing(wide, `(100% - ${narrowBelow - 1}px)*999`, { role: 'img' }, ...words),
    drawing(narrow, `(${narrowBelow}px - 100%)*999`, { 'aria-hidden': 'true' }),
  ];
}
