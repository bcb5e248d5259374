/** What chats and social networks show for a link: the tags in a page's head, and the picture. */
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import { type Shape, wrapLines } from '../../../core/pictures/shapes/shape.ts';
import { styleRules } from '../../../core/pictures/shapes/looks.ts';
import { paintOf } from '../../../core/pictures/shapes/colours.ts';
import { svgOf } from '../../../core/pictures/timeline/timeline-svg.ts';
import { elementOf, markupOf } from '../../../core/pictures/shapes/svg.ts';
import { stageRules } from '../../../core/pictures/stage/paint/looks.ts';
import type { StageSize } from '../../../core/pictures/stage/paint/plan.ts';
import { type Markup, markup, trusted } from '../../html.ts';
import { untilAnswer } from '../until-answer.ts';

export interface Head {
  /** The name of its file, without `.html`. */
  name: string;
  title: string;
  /** In a chat, above the picture. */
  heading: string;
  description: string;
  /** The name of another page, whose picture it shares. */
  picture?: string;
}

/** @param site the site's URL, such as `https://example.org/zootrope/`. Without it the picture's URL is relative, which most crawlers reject. */
export function headTags(page: Head, site = process.env['SITE_URL']): Markup {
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
    'og:image:width': String(previewSize.width * previewScale(picture, site)),
    'og:image:height': String(previewSize.height * previewScale(picture, site)),
    'og:image:alt': heading,
  };
  // Twitter reads everything but its card from the Open Graph tags.
  return markup`<title>${title}</title>
    <meta name="description" content="${description}">
    ${Object.entries(tags).map(([key, text]) => markup`<meta property="${key}" content="${text}">`)}
    <meta name="twitter:card" content="summary_large_image">
    ${site && markup`<link rel="canonical" href="${own}">`}`;
}

/** The pictures that a page also shows to readers without JavaScript. */
const shownInPage = /^locks$|-map$/;

/** Few crawlers fetch a picture by a relative URL, so a build without the site's URL, such as the package's, has small ones. */
export function previewScale(picture: string, site = process.env['SITE_URL']): number {
  return site || shownInPage.test(picture) ? 1 : 0.5;
}

const previewSize = { width: 1200, height: 630 };
const edge = 56;
const fontSize = 52;

interface Preview {
  heading: string;
  /** At the foot, beside the name of the site. */
  foot: string;
  /** A timeline, or a function that draws a stage. */
  figure: Timeline | ((size: StageSize) => readonly Shape[]);
}

export function previewSvg({ heading, foot, figure }: Preview): string {
  const { width, height } = previewSize;
  const lines = wrapLines(heading, width - 2 * edge, fontSize * 0.97);
  const top = 46 + lines.length * fontSize * 1.1 + 20;
  const room = { width: width - 2 * edge, height: height - 80 - top };
  const serif = markup`font-family="Zoo Serif" font-weight="640" font-size="${fontSize}" letter-spacing="-1" fill="#1d1f23"`;
  const sans = markup`y="${height - 38}" font-family="Zoo Sans" font-size="23"`;
  return markup`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">
    <rect width="100%" height="100%" fill="#fbfaf6"/>
    ${lines.map((line, i) => markup`<text x="${edge}" y="${90 + i * fontSize * 1.1}" ${serif}>${line}</text>`)}
    ${trusted(figureSvg(figure, { ...room, y: top }))}
    <text x="${edge}" ${sans} font-weight="700" fill="#1d1f23">Zootrope</text>
    <text x="${edge + 105}" ${sans} font-weight="500" fill="#5f636b">${foot}</text>
  </svg>`.html;
}

/** Previews are shown small, so figures are laid out for a smaller area and then enlarged. */
const zoom = 1.4;

function figureSvg(
  figure: Preview['figure'],
  { y, width, height }: { y: number; width: number; height: number },
): string {
  const room = { width: width / zoom, height: height / zoom };
  const svg =
    typeof figure === 'function'
      ? stageSvg(figure(room))
      : plainSvg(svgOf(figure, { ...room, ...untilAnswer(figure), title: '', description: '', theme: 'light' }));
  return `<g transform="translate(${edge} ${y}) scale(${zoom})">${svg.replaceAll('system-ui,sans-serif', 'Zoo Sans')}</g>`;
}

function stageSvg(shapes: readonly Shape[]): string {
  const paint = (is: string, look: string) => paintOf(is, look, 'light', [...styleRules, ...stageRules]);
  return `<g font-family="Zoo Sans">${shapes
    .flatMap((shape) => elementOf(shape, paint))
    .map(markupOf)
    .join('')}</g>`;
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
  // A selector with an element name is more specific.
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

/** Limitation: knows only selectors like `text[data-look~=strong]`, which is all that `looks.ts` uses. */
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
