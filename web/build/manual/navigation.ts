import { type HtmlContent, type Markup, markup, type PageParts } from '../../html.ts';
import type { ManualPage, Part } from './contents.ts';
import { headingIds, plainText } from './tokens.ts';

/** @returns what leads from a page to its sections and to the other pages. */
export function navigationOf(page: ManualPage, parts: readonly Part[]): PageParts {
  return {
    sidebar: parts.map((part) => partInSidebar(part, page)),
    outline: outlineOf(page),
    neighbours: neighboursOf(
      page,
      parts.flatMap(({ items }) => items),
    ),
  };
}

/** Only the part that has the current page starts open. */
function partInSidebar({ title, items }: Part, current: ManualPage): Markup {
  const links = items.map(
    ({ page, label }) =>
      markup`<li><a href="${page.href}"${page === current && markup` aria-current="page"`}>${label}</a></li>`,
  );
  if (title === undefined) return markup`<ul>${links}</ul>`;
  const isOpen = items.some(({ page }) => page === current);
  return markup`<details${isOpen && markup` open`}><summary class="part">${title}</summary><ul>${links}</ul></details>`;
}

function outlineOf({ markdown }: ManualPage): HtmlContent {
  const items = [...headingIds(markdown)]
    .filter(([{ depth }]) => depth === 2 || depth === 3)
    .map(([heading, id]) => markup`<li class="h${heading.depth}"><a href="#${id}">${plainText(heading)}</a></li>`);
  return (
    items.length > 1 &&
    markup`<nav id="pageOutline" aria-label="On this page" popover><p class="part">On this page</p><ul>${items}</ul></nav>`
  );
}

function neighboursOf(page: ManualPage, order: Part['items']): HtmlContent {
  const at = order.findIndex((item) => item.page === page);
  const link = (rel: string, word: string, item?: Part['items'][number]): HtmlContent =>
    item && markup`<a rel="${rel}" href="${item.page.href}"><small>${word}</small> ${item.label}</a>`;
  const links = [link('prev', 'Previous', order[at - 1]), link('next', 'Next', order[at + 1])];
  return at >= 0 && markup`<nav class="neighbours" aria-label="Previous and next page">${links}</nav>`;
}
