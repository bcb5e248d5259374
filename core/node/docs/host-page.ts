/** What a fence's figure tells the page around it: how to print it, and what a search should skip. */
import { printStyle } from '../../pictures/shapes/in-page.ts';
import type { Element } from '../../pictures/shapes/svg.ts';

/** Material for MkDocs reads the first attribute, and Pagefind the second. Other search tools can be given either as a selector. */
const unindexed = { 'data-search-exclude': '', 'data-pagefind-ignore': '' };

/** The drawings, a step's sentence, and the label of the folded text. None contains another element of its own name. */
const unindexedTags: readonly string[] = ['svg', 'p', 'summary'];

const wordTags: readonly string[] = ['text', 'title', 'desc', 'p', 'figcaption', 'summary'];

const ours = '[data-figure=zootrope]';
const printRules = [
  // A dark page's pale text can't be read on paper.
  `figure${ours}{color:#1d1f23!important;background:#fff!important}`,
  `${ours} :is(figcaption,p,details,summary,pre){color:inherit!important;background:none!important}`,
  // Paper can neither scroll a wide drawing nor unfold the text.
  `${ours} svg{min-width:0!important}`,
  `${ours} details:not([open]){display:none!important}`,
].join('');

/** @returns a copy of the figure that prints in light colours, and whose only searchable words are its caption and its fence's. */
export function forHostPage(figure: Element): Element {
  const copy = markedForSearch(structuredClone(figure));
  // Only inside an `<svg>` does a browser decode the character references that fenceMarkup writes for braces.
  firstDrawing(copy)?.children.push(printStyle(printRules));
  return { ...copy, properties: { ...copy.properties, 'data-figure': 'zootrope' } };
}

/** A search that ignores the attributes strips the tags, which would glue the labels together. The added spaces aren't displayed. */
function markedForSearch(node: Element): Element {
  const children = node.children.flatMap((child): Element['children'] => {
    if (child.type === 'text') return [child];
    return [
      markedForSearch(child),
      ...(wordTags.includes(child.tagName) ? [{ type: 'text', value: ' ' } as const] : []),
    ];
  });
  return {
    ...node,
    properties: { ...node.properties, ...(unindexedTags.includes(node.tagName) && unindexed) },
    children,
  };
}

function firstDrawing(node: Element['children'][number]): Element | undefined {
  if (node.type === 'text') return undefined;
  return node.tagName === 'svg' ? node : node.children.map(firstDrawing).find(Boolean);
}
