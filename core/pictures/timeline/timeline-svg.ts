import { escaped } from '../../text/escaped.ts';
import type { Timeline } from './timeline.ts';
import { shapesOf } from './layout.ts';
import { looks } from '../shapes/looks.ts';
import { colours, type Theme } from '../shapes/colours.ts';
import type { Room } from './plan.ts';
import { type Element, elementOf, markupOf } from '../shapes/svg.ts';

type Properties = Element['properties'];

/** The drawing's title, and how much it can rely on its surroundings. */
export interface SvgOptions extends Room {
  title: string;
  /** In sentences. Defaults to what has happened so far. */
  description?: string;
  /** Fixes the theme. By default it follows the reader’s preference. */
  theme?: Theme;
}

/** @returns a timeline as a standalone SVG: for a card, a link preview, a README or another site. */
export function svgOf(timeline: Timeline, { title, description, theme, ...room }: SvgOptions): string {
  const { width, height, nowMs } = room;
  const style = theme
    ? `svg{${tokensOf(theme)}}`
    : `svg{${tokensOf('light')}}@media screen and (prefers-color-scheme:dark){svg{${tokensOf('dark')}}}`;
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" role="img" direction="ltr" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">` +
    `<title>${escaped(title)}</title><desc>${escaped(description ?? describeInWords(timeline, nowMs))}</desc>` +
    `<style>${style}${looks}</style>${svgContent(timeline, room)}</svg>`
  );
}

/** @returns what happens in a timeline, in sentences. */
export function describeInWords({ told, endMs }: Timeline, nowMs = endMs): string {
  return told.flatMap(({ atMs, text }) => (atMs <= nowMs ? [text] : [])).join(' ');
}

/** @returns the SVG's content, for a page that already has `looks` and the site’s tokens. */
export function svgContent(timeline: Timeline, room: Room): string {
  return elementsOf(timeline, room, (_is, look) => ({ 'data-look': look }))
    .map(markupOf)
    .join('');
}

/** @param paint how a shape’s look is put into its attributes. */
export function elementsOf(timeline: Timeline, room: Room, paint: (is: string, look: string) => Properties): Element[] {
  return shapesOf(timeline, room).map((shape) => elementOf(shape, paint));
}

function tokensOf(theme: Theme): string {
  const all = Object.entries({ ...colours[theme], sans: 'system-ui,sans-serif' });
  return all.map(([name, value]) => `--${name}:${value}`).join(';');
}
