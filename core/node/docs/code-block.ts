/** The code blocks of an mdast tree: its fences, and in MDX the components that show code, such as `<Code lang="zootrope" />`. */
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { parseExpressionAt } from 'acorn';
import { checkOpeningLine, reportFlaw, type FenceOptions } from './fence-figure.ts';
import { fenceKind, type FenceKind } from './fences.ts';

/** The fields of an mdast node that are used here. */
export interface BlockNode {
  type: string;
  lang?: string | null | undefined;
  meta?: string | null | undefined;
  value?: string;
  name?: string | null;
  attributes?: unknown;
  position?: { start: { line: number } } | undefined;
  children?: readonly BlockNode[];
}

interface Attribute {
  name?: string;
  value?: string | { value: string } | null;
}

/** A code block that stands for a figure. */
export interface FigureBlock {
  text: string;
  kind: FenceKind;
  file: string;
  firstLine: number;
}

/** Astro's and Starlight's `Code`, Astro's `Prism`, Docusaurus's `CodeBlock`, and a site's own variants of them. */
const codeComponent = /^(\w+\.)?(?=[A-Z])\w*(Code|Prism)\w*$/;
const componentInScript = /<[\w.]*(Code|Prism)\w*\s[^<>]*?\blang(uage)?=\{?["']zootrope["']/;

/**
 * @param file the page that has the node.
 * @returns undefined for any other node.
 * @throws {FenceError} if the node is meant as a figure but can't be checked, and `strict`.
 */
export function figureBlock(node: BlockNode, file: string, options?: FenceOptions): FigureBlock | undefined {
  const line = node.position?.start.line ?? 0;
  const { info, text } = contentOf(node) ?? {};
  if (info === undefined) return undefined;
  if (text === undefined) {
    if (info.split(/\s+/).includes('zootrope')) reportComputed(file, line, options);
    return undefined;
  }
  const kind = fenceKind(info, text);
  checkOpeningLine(info, text, { file, firstLine: line + 1, kind }, options);
  return kind && { text, kind, file, firstLine: node.type === 'code' ? line + 1 : lineOfText(text, file, line) };
}

/** @returns what a fence would have on its opening line, and its text unless only running the page could tell. */
function contentOf(node: BlockNode): { info: string; text?: string | undefined } | undefined {
  const { type, lang, meta, value = '', name } = node;
  if (type === 'code') return { info: `${lang ?? ''} ${meta ?? ''}`, text: value };
  if (/^mdx(jsEsm|\w+Expression)$/.test(type)) return hasComponent(value) ? { info: 'zootrope' } : undefined;
  if (!type.startsWith('mdxJsx') || !codeComponent.test(name ?? '')) return undefined;
  const attributes = node.attributes as readonly Attribute[];
  const find = (...names: string[]) => attributes.find((attribute) => names.includes(attribute.name ?? ''));
  const language = valueOf(find('lang', 'language')) ?? /language-(\S+)/.exec(valueOf(find('className')) ?? '')?.[1];
  const text = find('code') ? valueOf(find('code')) : textOfChildren(node);
  return { info: `${language ?? ''} ${valueOf(find('meta', 'metastring')) ?? ''}`, text: text && dedented(text) };
}

/** A comment or a template literal may only quote such a component. */
function hasComponent(script: string): boolean {
  return componentInScript.test(script.replaceAll(/`(\\[^]|[^`\\])*`|\/\*[^]*?\*\//g, '``'));
}

function valueOf({ value }: Attribute = {}): string | undefined {
  return typeof value === 'string' ? value : constantOf(value?.value ?? '');
}

/** Bare text isn't accepted, because it has been read as Markdown and may have lost characters. */
function textOfChildren({ children = [] }: BlockNode): string | undefined {
  const [only, ...others] = children.filter(({ type, value }) => type !== 'text' || value?.trim());
  if (!only || others.length > 0) return undefined;
  if (only.type === 'paragraph') return textOfChildren(only);
  return only.type.endsWith('Expression') ? constantOf(only.value ?? '') : undefined;
}

/** @returns the value of a JavaScript expression that is one string literal, or one template without substitutions. */
function constantOf(source: string): string | undefined {
  try {
    const node = parseExpressionAt(source, 0, { ecmaVersion: 'latest' });
    if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
    if (node.type !== 'TemplateLiteral' || node.expressions.length > 0) return undefined;
    return node.quasis[0]!.value.cooked ?? undefined;
  } catch {
    // It is empty, or has JSX.
    return undefined;
  }
}

function dedented(text: string): string {
  const body = text.replace(/^\s*\n/, '').trimEnd();
  const indent = Math.min(...(body.match(/^ *(?=\S)/gm) ?? ['']).map(({ length }) => length));
  return body.replaceAll(new RegExp(`^ {0,${indent}}`, 'gm'), '');
}

/** A component's text may begin on any line of its tag or below it. */
function lineOfText(text: string, file: string, tagLine: number): number {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const first = text.split('\n', 1)[0]!.trim();
  return lines.findIndex((line, at) => at + 1 >= tagLine && line.includes(first)) + 1 || tagLine;
}

function reportComputed(file: string, line: number, options: FenceOptions | undefined): void {
  const says = 'This component is not drawn, because its text is only known when the page runs.';
  const advice = 'Write it as a fence.';
  const place = { file: relative('', file), firstLine: line + 1 };
  reportFlaw({ code: 'misspelt', says, advice, hidesFigure: true }, place, options);
}
