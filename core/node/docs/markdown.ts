/** The blocks of a page, as CommonMark reads them, with rules for what MkDocs and MDX add. */
import MarkdownIt, { type StateBlock } from 'markdown-it';
import { blockScanner, type BlockVisitor } from './block-scanner.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';

/** `source` is any other file that may hold a figure, such as a component or a template. */
export type PageSyntax = 'markdown' | 'mdx' | 'html' | 'source';

/** Also the dialects of Markdoc, Quarto, R and Svelte. */
export const isMarkdown = (file: string): boolean => /\.(mdx?|markdown|mdown|mkd|mdoc|[qr]md|svx)$/i.test(file);

export const hasPageExtension = (file: string): boolean => isMarkdown(file) || syntaxOf(file) === 'html';

export function syntaxOf(file: string): PageSyntax {
  if (/\.html?$/i.test(file)) return 'html';
  if (/\.mdx$/i.test(file)) return 'mdx';
  // Standard input has no extension.
  return isMarkdown(file) || !/\.\w+$/.test(file) ? 'markdown' : 'source';
}

/** Keeps the line breaks, so that what follows stays on its line. */
export const onlyLineBreaks = (text: string): string => '\n'.repeat(countLineBreaks(text));

/** For a line whose indented blocks are content, `containers` has the deepest column at which that can start; otherwise 0. */
type Dialect = { isMdx: boolean; containers: Float32Array };

const textAt = ({ src, bMarks, tShift, eMarks }: StateBlock, line: number): string =>
  src.slice(bMarks[line]! + tShift[line]!, eMarks[line]);

const leavesList = (state: StateBlock, line: number): boolean =>
  state.listIndent >= 0 && !state.isEmpty(line) && state.sCount[line]! < state.blkIndent;

/** Replaces CommonMark's HTML blocks, since MkDocs and MDX read Markdown inside all other tags. */
function rawHtml(state: StateBlock, line: number, end: number, isProbe: boolean): boolean {
  const [opening, tag] = /^<(?:!--|(pre|script|style|textarea)(?=[\s>]|$)(?!.*\/>))/.exec(textAt(state, line)) ?? [];
  if (opening === undefined) return false;
  const closing = tag ? new RegExp(`</${tag}`, 'i') : /-->/;
  while (line < end - 1 && !leavesList(state, line + 1) && !closing.test(textAt(state, line))) line++;
  if (!isProbe) state.line = line + 1;
  return true;
}

/** Admonitions, tabs, footnotes, definitions, lettered lists, and the tags of templates. */
const containerMark =
  /^(?:(?:!!!|\?\?\?\+?|===[+!]*|:{3,}|\/{3,}) *[\w"{]|\[\^.*\]:|: |(?:[a-zA-Z#]|[ivxlc]+|[IVXLC]+)[.)] |\{%|\{\{[<%])/;
const openTag = /^<[a-z][\w.-]*(?=[\s>]|$)(?!.*(?:<\/|\/>))|^<summary|<zootrope-figure[^>]*$/i;

function tagContinues(state: StateBlock, line: number): boolean {
  return /^[^>]+$|<[/a-z][^<>]*$/i.test(textAt(state, line)) && !/```|~~~/.test(textAt(state, line + 1));
}

function containerLine(state: StateBlock, line: number, end: number, isProbe: boolean): boolean {
  const { isMdx, containers } = state.env as Dialect;
  const isTag = openTag.test(textAt(state, line));
  // Text that is indented under a tag must not become a paragraph, which would take in a deeper fence.
  const isUnderTag = containers[line - 1] === Infinity && state.sCount[line]! > state.blkIndent;
  if (!isMdx && !isTag && !isUnderTag && !containerMark.test(textAt(state, line))) return false;
  if (isProbe) return true;
  containers[line] = isTag || isUnderTag ? Infinity : state.sCount[line]! + 4;
  // A formatter may put the `>` that ends a tag at the start of a line, where it is no quotation.
  while (isTag && line < end - 1 && tagContinues(state, line)) containers[++line] = Infinity;
  state.line = line + 1;
  return true;
}

/** Takes what would be indented code, if it is in a container or in MDX. */
function indentedContent(state: StateBlock, line: number, end: number): boolean {
  const { isMdx, containers } = state.env as Dialect;
  const { blkIndent, sCount } = state;
  if (sCount[line]! < blkIndent + 4) return false;
  const encloses = (at: number): boolean => sCount[at]! < (containers[at] ? sCount[line]! : blkIndent + 1);
  let parent = line - 1;
  while (parent >= 0 && (state.isEmpty(parent) || !encloses(parent))) parent--;
  const indent = Math.min(sCount[line]!, isMdx ? Infinity : (containers[parent] ?? 0));
  if (indent <= blkIndent) return false;
  state.blkIndent = indent;
  state.level++;
  state.md.block.tokenize(state, line, end);
  state.level--;
  state.blkIndent = blkIndent;
  return true;
}

/** In MDX, the lines of a fence may have any indentation. This aligns them, and leaves them to the parser's own rule. */
function alignMdxFence(state: StateBlock, line: number, end: number): false {
  const [mark] = /^(?:`{3,}(?!.*`)|~{3,})/.exec(textAt(state, line)) ?? [];
  if (mark === undefined || !(state.env as Dialect).isMdx) return false;
  while (++line < end && !leavesList(state, line)) {
    state.sCount[line] = state.blkIndent;
    if (textAt(state, line).startsWith(mark)) break;
  }
  return false;
}

const parser = new MarkdownIt().disable(['inline', 'reference', 'table']);
parser.block.ruler.before('code', 'indented_content', indentedContent);
parser.block.ruler.before('fence', 'align_mdx_fence', alignMdxFence);
parser.block.ruler.at('html_block', rawHtml, { alt: ['paragraph', 'blockquote'] });
parser.block.ruler.before('lheading', 'container_line', containerLine, { alt: ['paragraph'] });

const scanDialect = blockScanner(parser);

/** Visits the blocks that markdown-it finds without the rules above. */
export const scanStandardBlocks = blockScanner(new MarkdownIt({ html: true }));

export const decodeEntities = (html: string): string =>
  html.replace(/&#?\w+;/g, (entity) => parser.utils.unescapeAll(entity));

/** @param body from `bodyOf`. */
export function scanBlocks(body: string, syntax: PageSyntax, visit: BlockVisitor): void {
  const dialect: Dialect = {
    isMdx: syntax === 'mdx' || syntax === 'source',
    containers: new Float32Array(countLineBreaks(body) + 1),
  };
  scanDialect(body, visit, dialect);
}

/**
 * YAML can't hold an unindented fence, so dashes around one are horizontal rules and not front matter.
 *
 * @returns the page with its front matter left empty.
 */
export function bodyOf(page: string): string {
  return page
    .replace(/\r\n?/g, '\n')
    .replace(/^---\n(?=[\w#"'])[^]*?\n---[ \t]*(?=\n|$)/, (block) =>
      /^(?:```|~~~)/m.test(block) ? block : onlyLineBreaks(block),
    );
}

/** Docusaurus takes what is in a fence named `mdx-code-block` for a part of the page. This leaves the fence's own lines empty. */
export function withoutMdxWrappers(body: string): string {
  return body.replace(/^ *(`{3,4}) *mdx-code-block$([^]*?)(?:^ *\1$|$(?![^]))/gm, '$2');
}
