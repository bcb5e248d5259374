/** Finds the MDX components that the remark and Sätteri plugins draw, such as `<Code lang="zootrope" code={`…`} />`, without parsing MDX. */
import { countLineBreaks } from '../../text/line-breaks.ts';
import { braces, constantIn, literal, quotingTokens, withoutCodeBlocks } from './elements.ts';
import { namesZootrope } from './fences.ts';
import type { PageSyntax } from './markdown.ts';

export interface CodeComponent {
  /** Of its text's first line, or else of its tag. */
  line: number;
  /** What a fence would have on its opening line. */
  info: string;
  /** Undefined if only running the page could tell. */
  text: string | undefined;
}

const opening = /<(?:\w+\.)?(?=[A-Z])\w*(?:Code|Prism)\w*(?=\s)/;
const constant = String.raw`\{\s*(?:${literal})\s*\}`;
const value = `"[^"]*"|'[^']*'|${constant}|${braces}`;
const attribute = new RegExp(String.raw`([\w-]+)\s*=\s*(${value})`, 'g');
const component = String.raw`${opening.source}(?<attributes>(?:[^<>"'{]|${value})*)>(?:\s*(?<child>${constant})(?=\s*</))?`;

const hasCodeComponent = (page: string): boolean => opening.test(page);

export function codeComponents(page: string, syntax: PageSyntax): CodeComponent[] {
  if (!hasCodeComponent(page)) return [];
  const source = withoutCodeBlocks(page, syntax);
  const tokens = new RegExp([component, ...quotingTokens].join('|'), 'g');
  return [...source.matchAll(tokens)].flatMap(({ 0: whole, index, groups }) => {
    const { attributes = '', child } = groups!;
    const written = new Map([...attributes.matchAll(attribute)].map(([, name, text]) => [name!, text!]));
    const read = (...names: string[]) => valueOf(names.map((name) => written.get(name)).find(Boolean));
    const info = `${read('lang', 'language', 'className') ?? ''} ${read('meta', 'metastring') ?? ''}`;
    if (!namesZootrope(info)) return [];
    const code = written.get('code') ?? child;
    const text = valueOf(code)?.trimEnd();
    const start = text === undefined ? 0 : whole.lastIndexOf(code!) + /^\{?\s*.\s*/.exec(code!)![0].length;
    return { line: countLineBreaks(source.slice(0, index + start)) + 1, info, text: text?.replace(/^\s*\n/, '') };
  });
}

function valueOf(written: string | undefined): string | undefined {
  return written?.startsWith('{') ? constantIn(written.slice(1, -1)) : written?.slice(1, -1);
}
