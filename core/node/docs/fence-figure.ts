import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { verdictOf } from '../../language/judge/verdict.ts';
import { inPage } from '../../frame/figure/in-page.ts';
import { element, markupOf, type Element } from '../../frame/figure/svg.ts';
import { fencesIn } from './fences.ts';
import { prove, type Proof } from './prove.ts';
import { findingLines, mistakeLines, type TextLocation } from './report.ts';
import { decoded } from './text-file.ts';

/** What `zootrope/markdown-it` and `zootrope/remark` take. */
export interface FenceOptions {
  /** How many runs, each with a different seed, must agree with each `expect`; 20 by default. */
  seeds?: number;
  /** Whether an untrue statement fails the build. By default it does, except on a dev server. */
  strict?: boolean;
  /** For good. Unless said, the figure is as light or dark as its page. */
  theme?: 'light' | 'dark';
}

/** What is wrong with a fence, when that is to stop the build. */
export class FenceError extends Error {}

/** Known for the whole of a build, in which many tools make each page twice. */
const built = new Map<string, Proof>();

/**
 * @param at the page, and about which line of it the text begins at.
 * @returns what stands in the page instead of a fence.
 * @throws {FenceError} what is wrong with the text, with file and line, where that is to stop the build.
 */
export function fenceFigure(text: string, at: TextLocation, options: FenceOptions = {}): Element {
  const { seeds = 20, strict = !isWriting(), theme } = options;
  const key = `${seeds} ${text}`;
  const proof = strict ? (built.get(key) ?? prove(text, { seeds })) : prove(text);
  if (strict) built.set(key, proof);
  const { played, expected } = proof;
  const near = relative('', at.file);
  const place = { file: near.startsWith('..') ? at.file : near, firstLine: lineOf(text, at) };
  const untrue = { ...proof, expected: expected.filter(({ holds }) => !holds) };
  const wrong = [...mistakeLines(proof, place), ...findingLines(untrue, place, strict ? seeds : 1, false)];
  if (strict && wrong.length > 0) throw new FenceError(`zootrope\n${wrong.join('\n')}`);
  const inWords = element('details', {}, element('summary', {}, 'In words'), asWritten(text));
  const around = { style: 'margin:1.5em 0;width:auto;text-align:start' };
  const problem = wrong.length > 0 ? [asWritten(wrong.join('\n'), { role: 'alert' })] : [];
  if (!played.figure) return element('figure', around, ...problem, inWords);
  const { says } = verdictOf(played)!;
  const { title } = played.script;
  const caption = title === undefined ? says : `${title}${/[.?!…]$/.test(title) ? '' : '.'} ${says}`;
  const drawings = inPage(played.figure, title ?? says, theme);
  return element('figure', around, ...drawings, element('figcaption', {}, caption), ...problem, inWords);
}

/**
 * @returns the same as HTML. Two braces would begin an expression in a Vue template, and an empty line would end the markup in a
 * Markdown page: both are written as references.
 */
export function fenceMarkup(text: string, at: TextLocation, options?: FenceOptions): string {
  return markupOf(fenceFigure(text, at, options)).replace(/[{}\n]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

function asWritten(text: string, properties: Element['properties'] = {}): Element {
  return element('pre', { ...properties, style: 'white-space:pre-wrap' }, text);
}

/** Whether a server shows pages as they are written. Vite, webpack and Eleventy say so, each in its own way. */
function isWriting(): boolean {
  const { NODE_ENV, ELEVENTY_RUN_MODE } = process.env;
  return NODE_ENV === 'development' || ELEVENTY_RUN_MODE === 'serve' || ELEVENTY_RUN_MODE === 'watch';
}

/** Many tools take off what stands above a page before they count its lines. */
function lineOf(text: string, { file, firstLine }: TextLocation): number {
  if (!existsSync(file)) return firstLine;
  const all = fencesIn(decoded(readFileSync(file)));
  return all.find((fence) => fence.line >= firstLine && fence.text.trim() === text.trim())?.line ?? firstLine;
}

/**
 * @param file where the page is from, for messages.
 * @param onFence called before each fence is run, with its line and the part of the fences that is done.
 * @returns a Markdown page with a figure in place of each fence, for tools that no plugin of ours is for.
 * @throws {FenceError} for the first fence that says something untrue.
 */
export function drawnPage(page: string, file: string, onFence?: (line: number, part: number) => void): string {
  const lines: (string | undefined)[] = page.split('\n');
  const fences = fencesIn(page);
  for (const [at, { line, lastLine, before, text }] of fences.entries()) {
    onFence?.(line, at / fences.length);
    const figure = fenceMarkup(text, { file, firstLine: line });
    lines.fill(undefined, line - 2, lastLine);
    // The markup ends with an empty line, also in a quotation.
    lines[line - 2] = `${before}${figure}\n${before.replace(/[^>\s]/g, ' ').trimEnd()}`;
  }
  return lines.filter((line) => line !== undefined).join('\n');
}
