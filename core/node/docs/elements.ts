/**
 * Finds `<zootrope-figure>` in the source of a page. Limitation: this scans for tags and doesn't render the page, so it
 * can't see what a component or an include adds.
 */
import { bodyOf, decodeEntities, onlyLineBreaks, scanBlocks, type PageSyntax } from './markdown.ts';
import { harmExpectation } from '../../embedding/fence/figure-spec.ts';
import { editDistance } from '../../text/did-you-mean.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';
import { replaceEach } from './page-lines.ts';

export interface PageElement {
  /** Of its opening tag, from 1. */
  line: number;
  attributes: Map<string, string>;
  /** Its `textContent`, after an empty line for each line break in the opening tag. */
  content: string;
  /** The attributes whose values the page computes; `content` for its text, and `...` for spread attributes. */
  computed: string[];
  isClosed: boolean;
  /** The name of its tag, if that is a typo of ours. A browser shows such an element as plain text. */
  misspeltTag?: string;
}

/** Matches as `(?:plain|special)*` does, which overflows the stack after a few million characters. */
const mixOf = ({ source: plain }: RegExp, special: string): string => `${plain}*(?:(?:${special})${plain}*)*`;
const bracesAround = (inner: string): string => String.raw`\{${mixOf(/[^{}]/, inner)}\}`;

export const literal = [
  `"${mixOf(/[^"\\\n]/, /\\./.source)}"`,
  `'${mixOf(/[^'\\\n]/, /\\./.source)}'`,
  `\`${mixOf(/[^`\\]/, /\\[^]/.source)}\``,
].join('|');
export const braces = bracesAround(bracesAround(/\{[^{}]*\}/.source));
const attributeList = mixOf(/[^<>"'{]/, `"[^"]*"|'[^']*'|${braces}`);
const tag = String.raw`<(?<name>[a-z][\w.:-]*)(?<attributes>[\s/]${attributeList})?>`;
const htmlComment = /<!--[^]*?(?:-->|$)/.source;
const mdxComment = /\{\s*\/\*(?:(?!\{\s*\/\*)[^])*?\*\/\s*\}/.source;
const escapeOrCodeSpan = /\\.|(?<!`)(?<ticks>`+)(?!`)(?:(?!\n\s*\n)[^])*?(?<!`)\k<ticks>(?!`)/.source;
const mdxString = String.raw`(?:\{|\nexport const \w+ =)\s*(?:${literal})`;

/** What an MDX page only quotes: comments, strings and inline code. */
export const quotingTokens = [htmlComment, mdxComment, mdxString, escapeOrCodeSpan];

/** Everything that may hide an element, or be one. */
const tokens: Record<PageSyntax, string[]> = {
  html: [htmlComment, tag],
  // Docusaurus reads .md files as MDX.
  markdown: [htmlComment, mdxComment, escapeOrCodeSpan, tag],
  mdx: [...quotingTokens, tag],
  // A string may be a template for the page, so it hides nothing.
  source: [htmlComment, mdxComment, /(?<=^|\n)[ \t]*(?:\/\/.*|\/\*[^]*?\*\/)/.source, tag],
};
const samples = ['script', 'style', 'textarea', 'title', 'xmp', 'code', 'pre'];

interface PageScan {
  /** Except those in code samples and comments. */
  elements: PageElement[];
  /** The first and last line of each comment of an MDX page. */
  comments: [from: number, to: number][];
}

export function scanPage(page: string, syntax: PageSyntax): PageScan {
  const found: PageScan = { elements: [], comments: [] };
  if (!/<zootrope-|<\w+-figure|\{\s*\/\*/i.test(page)) return found;
  const source = syntax === 'html' || syntax === 'source' ? page : withoutCodeBlocks(page, syntax);
  const token = new RegExp(tokens[syntax].join('|'), 'gi');
  const unclosed = new Set<string>();
  let [line, counted] = [1, 0];
  for (let match = token.exec(source); match; match = token.exec(source)) {
    line += countLineBreaks(source.slice(counted, match.index));
    counted = match.index;
    if (syntax === 'mdx' && /^\{\s*\/\*/.test(match[0])) found.comments.push([line, line + countLineBreaks(match[0])]);
    const [name = '', attributes = ''] = [match.groups!['name']?.toLowerCase(), match.groups!['attributes']];
    const isFigure = isOurTag(name);
    if (!isFigure && !samples.includes(name)) continue;
    const rest = source.slice(token.lastIndex);
    // HTML has no self-closing elements, but MDX and Vue do.
    const isEmpty = syntax !== 'html' && attributes.endsWith('/');
    const length = isEmpty ? 0 : unclosed.has(name) ? -1 : rest.search(new RegExp(`</${name}\\s*>`, 'i'));
    if (length === -1) unclosed.add(name);
    const inner = rest.slice(0, Math.max(0, length));
    if (isFigure) {
      const isClosed = length !== -1 && !/<zootrope-figure/i.test(inner);
      // In a message or a comment, a bare tag only names the element.
      if (syntax === 'source' && !isClosed && attributes.trim() === '') continue;
      const typo = name !== 'zootrope-figure' && { misspeltTag: name };
      found.elements.push({ line, isClosed, ...typo, ...readElement(attributes, isClosed ? inner : '', syntax) });
    } else token.lastIndex += inner.length;
  }
  return found;
}

/** Includes typos. A name without a hyphen, such as `ZootropeFigure`, is a component of the page's own. */
function isOurTag(name: string): boolean {
  return /^[a-z]{6,10}-[a-z]{4,8}$/.test(name) && editDistance(name, 'zootrope-figure') <= 2;
}

/** @returns a page with its front matter and code blocks as empty lines, and without the marks of quotations. */
export function withoutCodeBlocks(page: string, syntax: PageSyntax): string {
  const body = bodyOf(page);
  const lines = body.split('\n');
  scanBlocks(body, syntax, ({ type, from, to }) => {
    if (type !== 'blockquote') return;
    for (let at = from; at < to; at++) lines[at] = lines[at]!.replace(/^[-*+\d.)\s]*> ?/, '');
  });
  let codeEnd = 0;
  scanBlocks(body, syntax, ({ type, from, to, info, content }) => {
    if (type === 'blockquote') return;
    let previous = '';
    for (let at = from - 1; at >= codeEnd && previous === ''; at--) previous = lines[at]!.trim();
    lines.fill('', from, to);
    codeEnd = to;
    // Docusaurus unwraps `mdx-code-block`, and a fence that an element starts with is that element's text.
    const isText = /^\s*<zootrope-figure[^<>]*(?<!\/)>\s*$/.test(previous);
    if (isText) [lines[from], lines[to - 1]] = ['<pre>', '</pre>'];
    if (isText || info.trim() === 'mdx-code-block')
      for (const [at, line] of content.split('\n').slice(0, -1).entries()) lines[from + 1 + at] = line;
  });
  return lines.join('\n');
}

const attribute = new RegExp(
  String.raw`${braces}|([^\s=/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(${braces})|(\S+)))?`,
  'g',
);
/** Of Liquid, Jinja, Vue and the like. */
const placeholder = /\{[{%]|<[%?]|\$\{/;

function readElement(source: string, inner: string, syntax: PageSyntax): Omit<PageElement, 'line' | 'isClosed'> {
  const attributes = new Map<string, string>();
  const computed: string[] = [];
  for (const [, written = 'v-bind', double, single, expression, bare] of source.matchAll(attribute)) {
    const name = written.toLowerCase().replace(/^(v-bind)?:/, '');
    const text = decodeEntities(double ?? single ?? bare ?? '');
    const code = name === written.toLowerCase() ? expression?.slice(1, -1) : text;
    const value = code === undefined ? text : constantIn(code);
    if (name === 'v-bind') computed.push('...');
    else if (value === undefined || placeholder.test(value)) computed.push(name);
    else if (!attributes.has(name)) attributes.set(name, value);
  }
  const markup = [htmlComment, /<\/[^<>]*>/.source, tag, /&#?\w+;/.source];
  const parts = new RegExp([...markup, ...(syntax === 'html' ? [] : [mdxComment, braces])].join('|'), 'gi');
  const content = replaceEach(withoutFallback(inner), parts, (part) => {
    if (part.startsWith('&')) return decodeEntities(part);
    if (/^<|^\{\s*\/\*/.test(part)) return onlyLineBreaks(part);
    const value = constantIn(part.slice(1, -1));
    if (value === undefined && syntax === 'markdown') return part;
    if (value === undefined) computed.push('content');
    return onlyLineBreaks(/^\{\s*/.exec(part)![0]) + (value ?? '');
  });
  // A value in a note's words can't change the run.
  if (placeholder.test(content.replace(/^[ \t]*note at [^{<\n]*: (?:(?![{<]%).)*/gim, ''))) computed.push('content');
  return {
    attributes,
    content: onlyLineBreaks(source) + content,
    computed,
  };
}

/** Beside a fallback picture, only a `<pre>` has text to run, but an expectation is never a fallback. The lines keep their numbers. */
function withoutFallback(inner: string): string {
  if (!/<(svg|img)\b|!\[/i.test(inner)) return inner;
  const expectations = (html: string): string =>
    html
      .replace(/<svg\b[^]*?<\/svg\s*>|<[^<>]*>|!\[[^\]]*\]\([^)]*\)/gi, onlyLineBreaks)
      .replace(/^.+$/gm, (line) => (isExpectation(line) ? line : ''));
  const pre = /<pre\b[^]*?<\/pre\s*>/i.exec(inner);
  if (!pre) return expectations(inner);
  return (
    expectations(inner.slice(0, pre.index)) + pre[0] + expectations(inner.slice(pre.index + pre[0].length)).trimEnd()
  );
}

/** Fallback text begins with a capital letter, so that counts only in the words that a lesson takes. */
export const isExpectation = (line: string): boolean => /^\s*expect\b/.test(line) || harmExpectation.test(line.trim());

/** @returns the value of a JavaScript number or string, and undefined for any other expression. */
export function constantIn(expression: string): string | undefined {
  const code = expression.trim();
  if (/^-?\d[\d._]*$/.test(code)) return code.replaceAll('_', '');
  if (!new RegExp(`^(?:${literal})$`).test(code) || /\$\{|\\[ux]/.test(code)) return undefined;
  return code
    .slice(1, -1)
    .replace(/\\([^])/g, (_, sign: string) => ({ n: '\n', t: '\t', r: '', '\n': '' })[sign] ?? sign);
}
