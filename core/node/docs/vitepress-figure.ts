/** What a figure needs in order to work in VitePress: in its search, in its code groups, and in the Vue component of a page. */
import { markupOf, type Element } from '../../pictures/shapes/svg.ts';
import { afterQuotation, enclosing, type MarkdownItToken } from './markdown-it-token.ts';
import { stepperScript } from './stepper-script.ts';

/** VitePress's local search strips the tags, and would index every label and tick of both drawings. */
export function searchableMarkup(node: Element['children'][number]): string {
  if (node.type === 'text') return '';
  if (node.tagName === 'figcaption' || node.tagName === 'pre') return `${markupOf(node)}\n`;
  return node.children.map(searchableMarkup).join('');
}

/**
 * Vue compiles each drawing into a string of its own, and VitePress 2 merges two such strings that end up on one line of
 * the page's script, which loses a drawing or breaks the script. Vue doesn't look inside `v-html`.
 */
export function opaqueMarkup(figure: Element): string {
  const literal = JSON.stringify(markupOf(figure)).replaceAll('\\"', '\\x22').slice(1, -1);
  const escaped = literal.replace(/['&<]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16)}`);
  return `<div v-html="'${escaped}'"></div>`;
}

/** Vue ignores `v-html` under `v-pre`. Limitation: an HTML tag with that attribute is taken to last until the page ends. */
export function isUnderVPre(tokens: readonly MarkdownItToken[], at: number): boolean {
  const isContainer = ({ type, attrs }: MarkdownItToken) =>
    type === 'container_v-pre_open' || attrs?.some(([name]) => name === 'v-pre');
  const isTag = ({ type, content }: MarkdownItToken) => type === 'html_block' && /\sv-pre\b/.test(content);
  return enclosing(tokens, at).some(isContainer) || tokens.slice(0, at).some(isTag);
}

/**
 * A code group shows its nth child for its nth tab, and hides the others by their class.
 *
 * @returns the tokens with a `tabStart` and a `tabEnd` around each of our fences that is a tab, and around its verdict.
 */
export function withTabs(tokens: MarkdownItToken[], isOurs: (token: MarkdownItToken) => boolean): MarkdownItToken[] {
  const ends = new Set<number>();
  return tokens.flatMap((token, at) => {
    const marks = ends.has(at) ? [tabEnd] : [];
    if (isOurs(token) && enclosing(tokens, at)[0]?.type === 'container_code-group_open') {
      marks.push(tabStart);
      ends.add(afterQuotation(tokens, at));
    }
    return [...marks.map((type) => ({ ...token, type, nesting: 0, content: '' })), token];
  });
}

const [tabStart, tabEnd] = ['zootrope_tab_start', 'zootrope_tab_end'];

export const tabRules = {
  [tabStart]: (tokens: MarkdownItToken[], at: number) =>
    `<div class="vp-block${tokens[at + 1]!.info.endsWith(' active') ? ' active' : ''}">`,
  [tabEnd]: () => '</div>\n',
};

/** Vue allows no script in a template, and only one plain script block, in the language of the setup block. */
export function addStepper(scripts: { content: string }[]): void {
  const plain = scripts.find(({ content }) => !/^\s*<script[^>]*\s(setup|client)\b/.test(content));
  const language = /^\s*<script[^>]*(\slang=["']?\w+["']?)/.exec(scripts[0]?.content ?? '')?.[1] ?? '';
  if (plain) plain.content = plain.content.replace('</script>', (end) => `\n${stepperScript}\n${end}`);
  else scripts.push({ content: `<script${language}>${stepperScript}\n</script>` });
}
