import { posix } from 'node:path';
import { Marked, Renderer } from 'marked';
import { markupOf } from '../../../core/pictures/shapes/svg.ts';
import { escaped } from '../../../core/text/escaped.ts';
import { checkFigure } from '../../../core/node/docs/check-figure.ts';
import { fenceKind } from '../../../core/node/docs/fences.ts';
import { readFence } from '../../../core/embedding/fence/read-spec.ts';
import { steppable } from '../../../core/node/docs/steps.ts';
import { cached } from '../generator/cache.ts';
import { codeBlock } from './code-block.ts';
import { linkTarget } from './contents.ts';
import { exampleHref } from './examples.ts';
import { pictureName } from './pictures.ts';
import { headingIds, tokensOf } from './tokens.ts';

export interface ManualContext {
  /** The Markdown file, from the root of the repository. */
  file: string;
  /** The page of each file that is on the site. */
  pages: ReadonlyMap<string, string>;
  /** The URL of the repository's files. Without it they are named, not linked. */
  source?: string | undefined;
  /** From `designFigures`. */
  designs?: ReadonlyMap<string, string>;
  /** What replaces a comment `<!-- on the site: NAME -->`. */
  inserts?: Readonly<Record<string, () => string>>;
}

/**
 * @returns a page of the manual as HTML.
 * @throws {RangeError} for an insert that does not exist.
 */
export function manualHtml(markdown: string, context: ManualContext): string {
  const ids = headingIds(markdown);
  const marked = new Marked({
    renderer: {
      heading(token) {
        const { depth, tokens } = token;
        const id = ids.get(token)!;
        const html = this.parser.parseInline(tokens);
        const linked = depth === 1 || html.includes('<a ') ? html : `<a class="permalink" href="#${id}">${html}</a>`;
        return `<h${depth} id="${id}">${linked}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        return linkHtml(href, this.parser.parseInline(tokens), context);
      },
      image: ({ href, text }) =>
        `<img src="./${escaped(pictureName(linkTarget(context.file, href).path))}" alt="${escaped(text)}">`,
      table(token) {
        // An empty corner cell is not a header.
        return scrolling(new Renderer().table.call(this, token).replaceAll('<th></th>', '<td></td>'));
      },
      code({ text, lang = '' }) {
        const kind = fenceKind(lang, text);
        if (kind === 'design') return codeBlock(text, lang) + (context.designs?.get(text.trimEnd()) ?? '');
        return codeBlock(text, lang) + (kind ? figureHtml(text) : '');
      },
      html({ text }) {
        const [, name] = /^<!-- on the site: (.*) -->\s*$/.exec(text) ?? [];
        if (name === undefined) return text.replace(/<!--.*?-->\s*/gs, '');
        const insert = context.inserts?.[name];
        if (!insert) throw new RangeError(`${context.file}: the site has no "${name}" to insert`);
        return insert();
      },
    },
  });
  return marked.parser(tokensOf(markdown));
}

/** A table that is wider than the page scrolls on its own, also by keyboard. */
export function scrolling(table: string): string {
  return `<div class="table" tabindex="0">${table}</div>\n`;
}

function linkHtml(href: string, html: string, { file, pages, source }: ManualContext): string {
  const link = (to: string) => `<a href="${escaped(to)}">${html}</a>`;
  if (/^(#|[a-z]+:)/.test(href)) return link(href);
  const { path, hash } = linkTarget(file, href);
  const page = pages.get(path);
  if (page !== undefined) return link(page + hash);
  const example = exampleHref(path);
  if (example) return link(example);
  if (source) return link(`${source.replace(/\/+$/, '')}/${path}${hash}`);
  return html.includes(posix.basename(path)) ? html : `${html} (<code>${escaped(path)}</code>)`;
}

function figureHtml(text: string): string {
  return cached(['figure of the manual', text], undefined, () => {
    const { view } = checkFigure(readFence(text));
    return view ? `<figure>${steppable(view, true).map(markupOf).join('')}</figure>\n` : '';
  });
}
