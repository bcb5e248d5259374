/** Follows VitePress's `<!--@include: ./part.md-->` and `<<< ./lock.txt{zootrope}`, as its versions 1 and 2 do. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import { bodyOf } from '../markdown.ts';
import { namesZootrope } from '../fences.ts';
import {
  codeLines,
  dedented,
  foldersAbove,
  includeReader,
  isFile,
  orProblem,
  textOf,
  type IncludeReader,
  type SourceLine,
} from './source-lines.ts';

export const hasVitePressInclude = (text: string): boolean => /<!--\s*@include:/.test(text);
export const hasCodeImport = (text: string): boolean => /^[^\n<]*<<</m.test(text);

export function withVitePressIncludes(lines: readonly SourceLine[], page: string): SourceLine[] {
  const read = includeReader(page);
  const included = lines.flatMap((line) => expandLine(line, [resolve(page)], read));
  if (!included.some(({ text }) => text.includes('<<<'))) return included;
  const isCode = codeLines(included, page);
  return included.flatMap((line, at) => (isCode[at] ? line : importCode(line, page, read)));
}

/** @param including the page, and the files through which it includes this line. */
function expandLine(line: SourceLine, including: readonly string[], read: IncludeReader): SourceLine[] {
  const found = /<!--\s*@include:(.+?)-->/.exec(line.text);
  if (!found) return [line];
  const [before, after] = [line.text.slice(0, found.index), line.text.slice(found.index + found[0].length)];
  const [, name = '', region, from, to] = /^(.*?)(?:#([^\s{#]+))?(?:\{(\d*),(\d*)\})?$/.exec(found[1]!.trim())!;
  // The page shows the directive itself, as inline code.
  if (before.split('`').length % 2 === 0 && after.includes('`')) return [line];
  return orProblem(line, () => {
    const all = read(name, pathsOf(name, line.file, including[0]!));
    const file = resolve(all[0]!.file);
    if (including.includes(file)) return [];
    const isMarkdown = extname(file) === '.md';
    const inRegion = region === undefined ? all : regionOf(all, region);
    // Limitation: a heading's anchor, which VitePress 2 takes in place of a region, stands for the whole file.
    const part =
      inRegion && from !== undefined
        ? inRegion.slice(Math.max(0, Number(from) - 1), to ? Number(to) : undefined)
        : (inRegion ?? all);
    const body = isMarkdown && part === all ? withoutFrontMatter(all) : part;
    const [first, ...others] = body.flatMap((each) => expandLine(each, [...including, file], read));
    const rest = after.trim() === '' ? [] : expandLine({ ...line, text: after }, including, read);
    // Only the first line gets what is before the directive, and VitePress 2 leaves out its indentation for Markdown.
    const lead = isMarkdown && before.trim() === '' ? '' : before;
    return [...(first ? [{ ...first, text: lead + first.text }] : []), ...others, ...rest];
  });
}

function withoutFrontMatter(lines: readonly SourceLine[]): SourceLine[] {
  const body = bodyOf(textOf(lines)).split('\n');
  return lines.slice(Math.max(0, body.findIndex(Boolean)));
}

/** `@` is the site's source folder. Without a configuration that names it, any folder above the page may be that. */
function pathsOf(name: string, from: string, page: string): string[] {
  if (!name.startsWith('@')) return [join(dirname(from), name)];
  const folders = foldersAbove(page);
  const root = folders.find((folder) => existsSync(join(folder, '.vitepress')));
  return [...(root ? [sourceFolderOf(root)] : []), ...folders].map((folder) => join(folder, name.slice(1)));
}

function sourceFolderOf(root: string): string {
  const names = ['config', 'config/index'].flatMap((name) => ['js', 'ts', 'mjs', 'mts'].map((end) => `${name}.${end}`));
  const config = names.map((name) => join(root, '.vitepress', name)).find(isFile);
  const [, srcDir = '.'] = (config && /\bsrcDir:\s*["'`](.+?)["'`]/.exec(readFileSync(config, 'utf8'))) || [];
  return resolve(root, srcDir);
}

/** The comments with which editors fold a part of a file. */
const regionMark = /^\s*(?:\/\/|\/\*|<!--|--|::|#(?:pragma)?)\s*#?(end ?)?region\b\s*(.*?)\s*(?:-->|\*\/)?\s*$/i;

/** @returns the lines of all regions with this name, or undefined if there is none. */
function regionOf(lines: readonly SourceLine[], name: string): SourceLine[] | undefined {
  const open: string[] = [];
  const seen = new Set<string>();
  const inside = lines.filter(({ text }) => {
    const wasInside = open.includes(name);
    const [mark, end, own = ''] = regionMark.exec(text) ?? [];
    if (mark === undefined) return wasInside;
    if (!end) open.push(own);
    else if (own === '') open.pop();
    else if (open.includes(own)) open.length = open.lastIndexOf(own);
    if (!end) seen.add(own);
    return wasInside && open.includes(name);
  });
  return seen.has(name) ? inside : undefined;
}

/** Longer than any mark in the imported file. */
const fenceMark = '~'.repeat(80);

/** Puts a fence in place of an import that may be ours. Its path is relative to the page, also in an included file. */
function importCode(line: SourceLine, page: string, read: IncludeReader): SourceLine[] {
  const [, before, target] = /^((?:[\s>]|[-*+] |\d+[.)] )*)<<<(.+)$/.exec(line.text) ?? [];
  if (before === undefined) return [line];
  const [, name = '', region, options = ''] = /^(.*?)(?:#([\w.-]+))?\s*(?:\{([^{}]*)\})?\s*(?:\[.+\])?$/.exec(
    target!.trim(),
  )!;
  const info = /[a-z]/i.test(options) ? options : extname(name);
  if (!namesZootrope(info)) return [line];
  return orProblem(line, () => {
    const all = read(name, pathsOf(name, page, page));
    const inRegion = region === undefined ? undefined : regionOf(all, region);
    const code = inRegion ? dedented(inRegion.filter(({ text }) => !regionMark.test(text))) : all;
    const indent = before.replace(/[^\s>]/g, ' ');
    return [
      { ...line, text: before + fenceMark + info },
      ...code.map((each) => ({ ...each, text: indent + each.text })),
      { ...line, text: indent + fenceMark },
    ];
  });
}
