/** The picture inside an element's snippet, which shows until the figure is drawn, and stays if a script can't load. */
import { type PageDrawing, svgFile } from '../../core/pictures/shapes/in-page.ts';
import { markupOf } from '../../core/pictures/shapes/svg.ts';

/** Only attributes, since the page may forbid styles. They keep the labels in their places, and out of the page's search. */
export const posterAttributes = {
  display: 'block',
  width: '100%',
  direction: 'ltr',
  'writing-mode': 'lr-tb',
  'letter-spacing': 0,
  'word-spacing': 0,
  'data-search-exclude': '',
};

/** @param height in pixels; the drawing's own by default. */
export function posterMarkup(drawing: PageDrawing, title: string, height?: number): string {
  const svg = svgFile(drawing, { title, theme: 'light' });
  const properties = { ...svg.properties, ...posterAttributes, ...(height && { height }) };
  return markupOf({ ...svg, properties }).replace(/ style="[^"]*"/g, '');
}
