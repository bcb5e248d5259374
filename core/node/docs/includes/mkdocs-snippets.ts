/** Follows `--8<-- "part.md"`, as the extension pymdownx.snippets does. */
import { basename, dirname, join, resolve } from 'node:path';
import { isMap, isScalar, isSeq, parseDocument, visit } from 'yaml';
import {
  dedented,
  foldersAbove,
  includeReader,
  isFile,
  orProblem,
  readPage,
  type IncludeReader,
  type SourceLine,
} from './source-lines.ts';

export const hasSnippet = (text: string): boolean => text.includes('-8<-');

interface SnippetSettings {
  /** The folders in which a snippet is looked for, or single files. */
  bases: string[];
  dedents: boolean;
  /** The snippets that the end of every page gets. */
  appended: string[];
}

type Expansion = SnippetSettings & { read: IncludeReader };

export function withSnippets(lines: readonly SourceLine[], page: string): SourceLine[] {
  return expand(lines, [], { ...snippetSettings(page), read: includeReader(page) });
}

const directive = /^([ \t]*)-+8<-+(?:[ \t]+(?:"(.+)"|'(.+)'))?$/;
const sectionMark = /(?<![;-])-+8<-+[ \t]+\[[ \t]*(start|end)[ \t]*:[ \t]*([a-z][\w-]*)[ \t]*\]/i;

/** @param including the snippets that are being read, which MkDocs doesn't include again. */
function expand(lines: readonly SourceLine[], including: readonly string[], expansion: Expansion): SourceLine[] {
  // Between two bare marks, each line names a snippet.
  let isInBlock = false;
  return lines.flatMap((line) => {
    const [mark, , double, single] = directive.exec(line.text) ?? [];
    const quoted = double ?? single;
    if (mark !== undefined && quoted === undefined) isInBlock = !isInBlock;
    if (mark !== undefined && (quoted === undefined || isInBlock)) return [];
    if (mark === undefined && !isInBlock) return sectionMark.test(line.text) ? [] : line;
    const target = (quoted ?? line.text).trim();
    if (target === '') return line;
    if (target.startsWith(';')) return [];
    const indent = /^[ \t]*/.exec(line.text)![0];
    return orProblem(line, () =>
      snippet(target, including, expansion).map((each) => ({ ...each, text: indent + each.text })),
    );
  });
}

function snippet(target: string, including: readonly string[], expansion: Expansion): SourceLine[] {
  const [, name = '', ranges, section] = /^(.*?)(?::([-\d:,]*)|:([a-z][\w-]*))?$/i.exec(target)!;
  const all = expansion.read(name.trim(), snippetPaths(name.trim(), expansion));
  const { file } = all[0]!;
  if (including.includes(file)) return [];
  const part = section ? sectionOf(all, section) : ranges?.split(',').flatMap((range) => rangeOf(all, range));
  return expand(part && expansion.dedents ? dedented(part) : (part ?? all), [...including, file], expansion);
}

export const snippetPaths = (name: string, { bases }: SnippetSettings): string[] =>
  bases.map((base) => resolve(isFile(base) ? dirname(base) : base, name));

/** Negative numbers count from the end, where MkDocs has an empty line that `lines` lacks. */
function rangeOf(lines: readonly SourceLine[], range: string): SourceLine[] {
  const [from = 0, to = 0] = range.split(':').map(Number);
  const start = from < 0 ? lines.length + 1 + from : from - 1;
  const end = to < 0 ? lines.length + 2 + to : to || lines.length;
  return lines.slice(Math.max(0, start), Math.max(0, end));
}

function sectionOf(lines: readonly SourceLine[], name: string): SourceLine[] {
  const indexOf = (kind: string): number =>
    lines.findIndex(({ text }) => sectionMark.exec(text)?.slice(1).join() === `${kind},${name}`);
  const [start, end] = [indexOf('start'), indexOf('end')];
  return start === -1 ? [] : lines.slice(start + 1, end === -1 ? undefined : end);
}

/** Without a mkdocs.yml above the page, the site is taken to be built in the working directory. */
export function snippetSettings(page: string): SnippetSettings {
  const config = foldersAbove(page)
    .flatMap((folder) => ['mkdocs.yml', 'mkdocs.yaml'].map((name) => join(folder, name)))
    .find(isFile);
  if (config === undefined) return { bases: ['.'], dedents: false, appended: [] };
  if (!configs.has(config)) configs.set(config, readConfig(config));
  const { bases, ...others } = configs.get(config)!;
  return { ...others, bases: bases.map((base) => (base === pageFolder ? dirname(page) : base)) };
}

const configs = new Map<string, SnippetSettings>();

/** Stands for `!relative` without a value. */
const pageFolder = '';

/** @param inheriting the configurations that name this one after `INHERIT`, the site's own first. */
function readConfig(config: string, inheriting: readonly string[] = []): SnippetSettings {
  const root = dirname(inheriting[0] ?? config);
  const document = parseDocument(readPage(config));
  let settings: unknown;
  visit(document, {
    Pair(_, { key, value }) {
      if (isScalar(key) && key.value === 'pymdownx.snippets') settings = value;
    },
  });
  const pathAt = (key: string): string | undefined => {
    const value = document.get(key);
    return typeof value === 'string' ? value : undefined;
  };
  const parent = resolve(dirname(config), pathAt('INHERIT') ?? basename(config));
  if (settings === undefined && isFile(parent) && ![config, ...inheriting].includes(parent))
    return readConfig(parent, [...inheriting, config]);
  const listed = (name: string) => {
    const value = isMap(settings) ? settings.get(name, true) : undefined;
    return (isSeq(value) ? value.items : [value]).filter(isScalar);
  };
  const docs = resolve(root, pathAt('docs_dir') ?? 'docs');
  const bases = listed('base_path').map(({ value, tag }) => {
    if (tag === '!relative' && !value) return pageFolder;
    return resolve(root, String(value).replace('$config_dir', '.').replace('$docs_dir', docs));
  });
  return {
    bases: bases.length > 0 ? bases : [root],
    dedents: listed('dedent_subsections').some(({ value }) => value === true),
    appended: listed('auto_append').map(({ value }) => String(value)),
  };
}
