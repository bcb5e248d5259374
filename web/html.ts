/** Builds HTML when the site is built. Everything is escaped unless it is `Markup`. */
import { escaped } from '../core/text/escaped.ts';

/** HTML that is safe to insert as it is. */
export class Markup {
  readonly html: string;
  constructor(html: string) {
    this.html = html;
  }
}

/** Lists are concatenated; `false` and `undefined` are left out. */
export type HtmlContent = Markup | string | number | false | undefined | readonly HtmlContent[];

/** The content of each `{{placeholder}}` in a page's template. */
export type PageParts = Record<string, HtmlContent>;

export function toHtml(content: HtmlContent): string {
  if (content instanceof Markup) return content.html;
  if (typeof content === 'object') return content.map(toHtml).join('');
  return content === false || content === undefined ? '' : escaped(String(content));
}

export function partsToHtml(parts: PageParts): Record<string, string> {
  return Object.fromEntries(Object.entries(parts).map(([name, content]) => [name, toHtml(content)]));
}

/**
 * A template tag that escapes its values, for text and for attributes in double quotes. Line breaks in the template are dropped with
 * their indentation, so break lines only between tags. It isn't called `html`, because the formatter would reformat the content.
 */
export function markup(strings: TemplateStringsArray, ...values: HtmlContent[]): Markup {
  return new Markup(strings.map((text, at) => text.replace(/\n\s*/g, '') + toHtml(values[at])).join(''));
}

/** Marks HTML from another renderer as safe: Svelte, Markdown, or the figures' painter. */
export const trusted = (html: string): Markup => new Markup(html);

/** @returns the content of a `<script type="application/json">`. */
export const embeddedJson = (data: unknown): Markup => trusted(JSON.stringify(data).replaceAll('<', '\\u003c'));

/** @returns an SVG for each size, with the size's name as its class. The page's styles show the one that fits. */
export function responsiveSvg<Size extends { width: number; height: number }>(
  sizes: Readonly<Record<string, Size>>,
  label: string,
  draw: (size: Size) => string,
): Markup[] {
  return Object.entries(sizes).map(([name, size]) => {
    const box = `0 0 ${size.width} ${size.height}`;
    return markup`<svg class="${name}" viewBox="${box}" role="img" aria-label="${label}">${trusted(draw(size))}</svg>`;
  });
}
