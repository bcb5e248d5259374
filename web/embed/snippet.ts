import type { Figure } from '../../core/frame/figure/figure.ts';
import { escaped } from '../../core/frame/figure/svg.ts';
import { askingFor } from '../../lessons/kit/choose.ts';
import { formatAddress, type RunAddress } from '../address/address.ts';
import { shapesOf } from '../../core/frame/figure/layout.ts';
import type { Shape } from '../../core/frame/figure/shape.ts';

/**
 * What somebody puts into their page to have a run as a figure there: the script, and the element with its picture in it.
 *
 * @param site where the lessons are.
 */
export function snippetOf(run: RunAddress, figure: Figure, site: string): string {
  const base = new URL('.', site.replace(/[?#].*$/, ''));
  const script = new URL('embed/zootrope-figure.js', base).href;
  const href = new URL(formatAddress(run), base).href;
  const attributes = [...attributesOf(run), ['href', href] as const].map(
    ([name, value]) => ` ${name}="${escaped(value)}"`,
  );
  return `<script type="module" src="${escaped(script)}"></script>
<zootrope-figure${attributes.join('')}>
${posterOf(figure, run.atMs ?? figure.endMs, `${run.lesson.title}: ${run.variant.title}`)}
</zootrope-figure>
`;
}

/**
 * The same as a frame, for what the element cannot show: a run of the playground, or the messages of any run.
 *
 * @param site where the lessons are.
 */
export function frameOf(run: RunAddress, view: 'figure' | 'messages', site: string): string {
  const src = new URL(`explore.html?embed${view === 'messages' ? '=messages' : ''}${formatAddress(run)}`, site).href;
  const title = `${run.lesson.title}: ${run.variant.title}`;
  return `<iframe title="${escaped(title)}" src="${escaped(src)}" width="100%" height="520" frameborder="0" loading="lazy"></iframe>\n`;
}

/** @returns the attributes that ask for this run. All of it is in them: it must stay the same run when a default has changed. */
export function attributesOf({ lesson, atMs, ...choices }: RunAddress): [string, string][] {
  const { variant, seed, knobs, decisions } = askingFor(choices);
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

/** The height is that of the element (figure.css), so that nothing moves when it takes over. */
const room = { width: 680, height: 440 };

/**
 * @returns a figure as an SVG for a page that is not ours: with attributes alone, since the page may forbid styles, in colours
 * that are legible on light and on dark.
 */
function posterOf(figure: Figure, nowMs: number, title: string): string {
  const shapes = shapesOf(figure, { ...room, nowMs }).map(elementOf);
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" role="img" aria-label="${escaped(title)}" display="block" ` +
    `width="100%" height="${room.height}" viewBox="0 0 ${room.width} ${room.height}">${shapes.join('')}</svg>`
  );
}

function elementOf(shape: Shape): string {
  if (shape.is === 'text') {
    const { x, y, size, anchor, look, text } = shape;
    const weight = look.includes('strong') ? ' font-weight="700"' : '';
    const end = anchor === 'start' ? '' : ` text-anchor="${anchor}"`;
    return `<text x="${x}" y="${y}" font-size="${size}" fill="currentColor"${weight}${end}>${escaped(text)}</text>`;
  }
  if (shape.is === 'path') return `<path d="${shape.d}"${inkOf(shape.look)}/>`;
  if (shape.is !== 'rect') return '';
  const { x, y, width, height, radius, look } = shape;
  return `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="${radius}"${inkOf(look)}/>`;
}

/** As looks.ts, which needs a style sheet. */
function inkOf(look: string): string {
  const words = look.split(' ');
  const colour = words.map((word) => colours[word]).find((other) => other !== undefined) ?? 'currentColor';
  const filled = words.map((word) => fills[word]).find((other) => other !== undefined);
  const drawn = words.map((word) => strokes[word]).find((other) => other !== undefined);
  const fill = filled === undefined ? ' fill="none"' : ` fill="${colour}" fill-opacity="${filled}"`;
  return drawn === undefined ? fill : `${fill} stroke="${colour}" ${drawn}`;
}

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
const strokes: Readonly<Record<string, string>> = {
  hair: 'stroke-opacity="0.2"',
  paper: 'stroke-opacity="0.4"',
  thinly: 'stroke-width="1.25"',
  thick: 'stroke-width="3"',
  hatch: 'stroke-width="3"',
  line: 'stroke-width="2"',
  dashed: 'stroke-width="1.5" stroke-dasharray="4 4"',
  hollow: 'stroke-width="1.5"',
  ground: 'stroke-width="1.5"',
};
