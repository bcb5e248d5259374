import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { elementsOf } from '../../core/pictures/timeline/timeline-svg.ts';
import { element, markupOf } from '../../core/pictures/shapes/svg.ts';
import { escaped } from '../../core/text/escaped.ts';
import { requestFor } from '../../lessons/kit/choose.ts';
import { formatAddress, type RunAddress } from '../address/address.ts';
import { runTitle } from '../../lessons/kit/run-title.ts';
import { posterAttributes } from './poster.ts';

/**
 * The HTML that embeds a run in another page: the script, and the element with a fallback picture.
 *
 * @param site the URL of the lessons.
 */
export function snippetOf(run: RunAddress, figure: Timeline, site: string): string {
  const picture = posterOf(figure, run.atMs ?? figure.endMs, runTitle(run.lesson, run));
  return elementCode(attributesOf(run), formatAddress(run), picture, site);
}

/** @param link where the figure's link leads, within the site. */
export function elementCode(own: readonly [string, string][], link: string, picture: string, site: string): string {
  const base = new URL('.', site.replace(/[?#].*$/, ''));
  const script = new URL('embed/zootrope-figure.js', base).href;
  const href = new URL(link, base).href;
  const attributes = [...own, ['href', href] as const].map(([name, value]) => ` ${name}="${escaped(value)}"`);
  return `<script type="module" src="${escaped(script)}"></script>
<zootrope-figure${attributes.join('')}>
${picture}
</zootrope-figure>
`;
}

/**
 * An iframe, for what the element can't show: a playground run, or the messages of any run.
 *
 * @param site the URL of the lessons.
 */
export function frameOf(run: RunAddress, view: 'figure' | 'messages', site: string): string {
  const src = new URL(`explore.html?embed${view === 'messages' ? '=messages' : ''}${formatAddress(run)}`, site).href;
  const title = runTitle(run.lesson, run);
  return `<iframe title="${escaped(title)}" src="${escaped(src)}" width="100%" height="520" frameborder="0" loading="lazy"></iframe>\n`;
}

/**
 * @returns the attributes that select this run. They include defaults, so that the run survives a change of defaults.
 */
export function attributesOf({ lesson, atMs, ...choices }: RunAddress): [string, string][] {
  const { variant, seed, knobs, decisions } = requestFor(choices);
  const attributes: [string, string][] = [
    ['lesson', lesson.id],
    ['variant', variant],
    ['seed', seed],
    ['at', atMs === null ? '' : `${Math.round(atMs) / 1000}s`],
    ['knobs', knobs.map(([id, value]) => `${id}=${value}`).join(' ')],
    ['do', decisions.join(' ')],
  ];
  return attributes.filter(([, value]) => value !== '');
}

/** Matches the element's height in figure.css, so that nothing moves when the element takes over. */
const room = { width: 680, height: 440 };

/**
 * @returns a figure as an SVG for another site. It uses only attributes, since the page may forbid styles, and colours
 * that are legible on light and dark backgrounds.
 */
function posterOf(figure: Timeline, nowMs: number, title: string): string {
  const { width, height } = room;
  const root = { xmlns: 'http://www.w3.org/2000/svg', role: 'img', 'aria-label': title, ...posterAttributes };
  const shapes = elementsOf(figure, { ...room, nowMs }, paintOf);
  return markupOf(element('svg', { ...root, height, viewBox: `0 0 ${width} ${height}` }, ...shapes));
}

/** An approximation of looks.ts in attributes. */
function paintOf(is: string, look: string): Paint {
  const words = look.split(' ');
  if (is === 'text') return { fill: 'currentColor', ...(words.includes('strong') && { 'font-weight': 700 }) };
  const firstIn = <T>(table: Readonly<Record<string, T>>) => table[words.find((word) => word in table) ?? ''];
  const [colour = 'currentColor', opacity, stroke] = [firstIn(colours), firstIn(fills), firstIn(strokes)] as const;
  return {
    ...(opacity === undefined ? { fill: 'none' } : { fill: colour, 'fill-opacity': opacity }),
    ...(stroke && { stroke: colour, ...stroke }),
  };
}

type Paint = Readonly<Record<string, string | number>>;

const colours: Readonly<Record<string, string>> = {
  holds: '#009e73',
  waits: '#e69f00',
  doubtful: '#cc79a7',
  calls: '#0072b2',
  harm: '#d55e00',
  done: '#8b9097',
};
const fills: Readonly<Record<string, number>> = {
  fill: 1,
  pale: 0.45,
  band: 0.15,
  wedge: 0.4,
  under: 0.28,
  ground: 0.15,
};
const strokes: Readonly<Record<string, Paint>> = {
  hair: { 'stroke-opacity': 0.2 },
  paper: { 'stroke-opacity': 0.4 },
  thinly: { 'stroke-width': 1.25 },
  thick: { 'stroke-width': 3 },
  hatch: { 'stroke-width': 3 },
  line: { 'stroke-width': 2 },
  dashed: { 'stroke-width': 1.5, 'stroke-dasharray': '4 4' },
  hollow: { 'stroke-width': 1.5 },
  ground: { 'stroke-width': 1.5 },
};
