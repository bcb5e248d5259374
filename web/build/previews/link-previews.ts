import { writtenRun, posterOf, posterStep } from '../runs.ts';
import { game } from '../../../lessons/extras/gateway/incidents.ts';
import { lessons } from '../../../lessons/index.ts';
import { idleDay, idleDayStep, heroFigure } from '../home.ts';
import { type Target, type Targets, targetsFor } from '../target.ts';
import { rasterize } from './rasterize.ts';
import { escaped, svgOf } from '../../../core/frame/figure/svg.ts';
import type { Figure } from '../../../core/frame/figure/figure.ts';
import { wrapLines } from '../../../core/frame/figure/lines.ts';
import { untilAnswer } from '../cards.ts';

/** What chats show of a link: `index.png` for the home page, and `ID.png` for each lesson. @param root the repository. */
export function previewTargets(root: string): Targets {
  const picture = (preview: () => Preview, ...needs: string[]): Target => {
    return { kind: 'file', needs, make: () => rasterize(root, previewSvg(preview())) };
  };
  return {
    'index.png': picture(ofHome),
    'gateway.png': picture(ofGame, idleDayStep),
    'write.png': picture(ofText),
    'incident.png': picture(ofIncident),
    ...targetsFor(lessons, (lesson) => ({ [`${lesson.id}.png`]: picture(() => ofLesson(lesson), posterStep(lesson)) })),
  };
}

function ofLesson(lesson: (typeof lessons)[number]): Preview {
  const { question, title, minutes } = lesson;
  return { heading: question, foot: `${title} · ${minutes} minutes`, figure: posterOf(lesson) };
}

function ofGame(): Preview {
  return { heading: game.question, foot: 'A game of three minutes', figure: idleDay() };
}

function ofText(): Preview {
  const figure = writtenRun('A frozen holder');
  return { heading: 'Your own run, in a few sentences', foot: 'Write what goes wrong, and see it run', figure };
}

function ofIncident(): Preview {
  const figure = heroFigure();
  return { heading: 'What happened to our lock last night?', foot: 'Drop your ZooKeeper logs and see', figure };
}

function ofHome(): Preview {
  return { heading: 'See why it broke.', foot: 'ZooKeeper locks, retries and circuit breakers', figure: heroFigure() };
}

export interface Head {
  /** The name of its file, without `.html`. */
  name: string;
  title: string;
  /** In a chat, above the picture. */
  heading: string;
  description: string;
  /** Which preview it has, where that is another page's. */
  picture?: string;
}

/**
 * @param site where the site will be, as `https://example.org/zootrope/`. Most crawlers want whole addresses, so without one only
 * those find the picture that take a relative one.
 * @returns what the head of a page says of it, to browsers, search engines and chats.
 */
export function headTags(page: Head, site = process.env['SITE_URL']): string {
  const { name, title, heading, description, picture = name } = page;
  const address = (file: string) => (site ? new URL(file, site.replace(/\/*$/, '/')).href : `./${file}`);
  const own = address(name === 'index' ? '' : `${name}.html`);
  const tags: Record<string, string> = {
    'og:site_name': 'Zootrope',
    'og:type': name === 'index' ? 'website' : 'article',
    'og:title': heading,
    'og:description': description,
    ...(site && { 'og:url': own }),
    'og:image': address(`${picture}.png`),
    'og:image:width': String(previewSize.width),
    'og:image:height': String(previewSize.height),
    'og:image:alt': heading,
  };
  return [
    `<title>${escaped(title)}</title>`,
    `<meta name="description" content="${escaped(description)}">`,
    ...Object.entries(tags).map(([key, text]) => `<meta property="${key}" content="${escaped(text)}">`),
    // Twitter takes all else from the tags above.
    '<meta name="twitter:card" content="summary_large_image">',
    ...(site ? [`<link rel="canonical" href="${escaped(own)}">`] : []),
  ].join('\n    ');
}

/** What chats and social networks show of a link. */
export const previewSize = { width: 1200, height: 630 };
const edge = 56;
const type = 52;

export interface Preview {
  heading: string;
  /** At the foot, beside the name of the site. */
  foot: string;
  figure: Figure;
}

export function previewSvg({ heading, foot, figure }: Preview): string {
  const { width, height } = previewSize;
  const lines = wrapLines(heading, width - 2 * edge, type * 0.97);
  const top = 46 + lines.length * type * 1.1 + 20;
  const room = { width: width - 2 * edge, height: height - 80 - top };
  const text = (x: number, y: number, look: string, words: string) =>
    `<text x="${x}" y="${y}" ${look}>${escaped(words)}</text>`;
  const serif = `font-family="Zoo Serif" font-weight="640" font-size="${type}" letter-spacing="-1" fill="#1d1f23"`;
  const sans = `font-family="Zoo Sans" font-size="23"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><rect width="100%" height="100%" fill="#fbfaf6"/>`,
    ...lines.map((line, i) => text(edge, 90 + i * type * 1.1, serif, line)),
    drawn(figure, { ...room, y: top }),
    text(edge, height - 38, `${sans} font-weight="700" fill="#1d1f23"`, 'Zootrope'),
    text(edge + 105, height - 38, `${sans} font-weight="500" fill="#5f636b"`, foot),
    '</svg>',
  ].join('');
}

/** Previews are looked at small: figures are laid out for less room than they get, and enlarged. */
const zoom = 1.4;

function drawn(figure: Figure, { y, width, height }: { y: number; width: number; height: number }): string {
  const room = { width: width / zoom, height: height / zoom };
  const svg = plainSvg(svgOf(figure, { ...room, ...untilAnswer(figure), title: '', description: '', theme: 'light' }));
  return `<g transform="translate(${edge} ${y}) scale(${zoom})">${svg}</g>`.replaceAll(
    'system-ui,sans-serif',
    'Zoo Sans',
  );
}

/**
 * @param svg as `svgOf` makes it for one theme: its style sheet has custom properties and mixed colours.
 * @returns the same with plain attributes on every shape, for renderers that know neither.
 */
function plainSvg(svg: string): string {
  const [sheet = '', css = ''] = /<style>(.*?)<\/style>/s.exec(svg) ?? [];
  const [root, ...rules] = [...css.matchAll(/([^{}]+)\{([^}]*)\}/g)].map(([, selector = '', body = '']) => {
    return { selector: selector.trim(), declarations: declarationsIn(body) };
  });
  // A selector with an element in it is the stronger one.
  rules.sort((a, b) => Number(a.selector.startsWith('text')) - Number(b.selector.startsWith('text')));
  return svg.replace(sheet, '').replace(/<(\w+) data-look="([^"]*)"/g, (_, tag: string, look: string) => {
    const fitting = rules.filter(({ selector }) => fits(selector, tag, look.split(' ')));
    const style = new Map([root!, ...fitting].flatMap(({ declarations }) => declarations));
    const attributes = [...style].filter(([name]) => !name.startsWith('--') && name !== 'user-select');
    return `<${tag}${attributes.map(([name, value]) => ` ${name}="${resolved(value, style)}"`).join('')}`;
  });
}

function declarationsIn(body: string): [name: string, value: string][] {
  return body.split(';').map((declaration) => {
    const colon = declaration.indexOf(':');
    return [declaration.slice(0, colon).trim(), declaration.slice(colon + 1).trim()];
  });
}

/** `text[data-look~=strong]` and the like: all that `looks.ts` has. */
function fits(selector: string, tag: string, look: readonly string[]): boolean {
  const [, element = '', word] = /^(\w*)\[data-look(?:~=([\w-]+))?\]$/.exec(selector) ?? [];
  return (element === '' || element === tag) && (word === undefined || look.includes(word));
}

function resolved(value: string, style: ReadonlyMap<string, string>): string {
  const plain = value.replace(/var\((--[\w-]+)\)/g, (_, name: string) => resolved(style.get(name) ?? '', style));
  return plain.replace(/color-mix\(in srgb,(#\w+) (\d+)%,(#\w+)\)/g, (_, color: string, part: string, other: string) =>
    mixed(color, other, Number(part) / 100),
  );
}

function mixed(color: string, other: string, part: number): string {
  const channels = [1, 3, 5].map((at) => {
    const [a, b] = [color, other].map((colour) => parseInt(colour.slice(at, at + 2), 16)) as [number, number];
    return Math.round(a * part + b * (1 - part))
      .toString(16)
      .padStart(2, '0');
  });
  return `#${channels.join('')}`;
}
