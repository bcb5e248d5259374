/** Finds a Spring configuration, as YAML or properties, among the lines of a text. */
import type { parseDocument } from 'yaml';

/** A value, and the keys that lead to it. A dotted key counts as several. */
export interface Property {
  path: readonly string[];
  value: string;
}

let parseYaml: typeof parseDocument | undefined;

/** The parser is large and few texts need it, so it is loaded only on request. */
export async function loadYaml(): Promise<void> {
  parseYaml ??= (await import('yaml')).parseDocument;
}

const keyLine = /^\s*["']?(?:[A-Za-z_[][\w.[\]-]*|<<)["']?\s*[:=]/;
const propertyLine = /^\s*([\w.[\]-]+)\s*(?:=|:(?=\S))(.*)$/;
const documentStart = /^\s*[#!]?---\s*(?:#.*)?$/;
/** `3 s: kill api` is a sentence even if it is indented, and `3ds:` is a key. */
const sentenceStart = /^\s*(?:expect |\d(?![\w.-]*:\s*\S*\s*$|[\w.-]*:\s*[#{"']))/i;
/** Maven's `@name@` and Helm's `{{ name }}` are replaced before Spring reads the file. */
const placeholder = /(?<=(?::|^\s*-) +)(?:@[\w.-]+@|\{\{).*/;
const indentOf = (line: string): number => line.search(/\S/);

/** @returns two copies of the text's lines, each with the other's lines left blank. No sentence starts with one word and a colon. */
export function splitConfiguration(text: string): { configuration: string[]; sentences: string[] } {
  const lines = text.split(/\r\n?|[\n\u2028\u2029]/).map((line) => line.replace(/[\u200B\uFEFF]/g, ''));
  const configuration = lines.map(() => '');
  const sentences = lines.map(() => '');
  let blockIndent: number | undefined;
  for (const [at, written] of lines.entries()) {
    const line = written.replaceAll('\t', '  ').replace(/\s/g, ' ');
    if (line.trim() === '' || /^\s*```/.test(line)) continue;
    const isInside =
      blockIndent !== undefined && (indentOf(line) > blockIndent || /^\s*(?:[#!\]}]|- \S+\s*$)/.test(line));
    if (keyLine.test(line) || documentStart.test(line) || (isInside && !sentenceStart.test(line))) {
      blockIndent = Math.min(blockIndent ?? Infinity, indentOf(line));
      configuration[at] = line;
    } else {
      blockIndent = undefined;
      sentences[at] = written;
    }
  }
  return { configuration, sentences };
}

/** Why a configuration can't be translated. */
export class Unresolved extends Error {}

/** Spring ignores case, hyphens and underscores. */
export const canonical = (key = ''): string => key.replace(/[-_]/g, '').toLowerCase();

export function valueOf(properties: readonly Property[], key: string): string | undefined {
  return properties.findLast(({ path }) => canonical(path.join('.')) === canonical(key))?.value;
}

/** @returns each document, with the profile that it is limited to. @throws {Unresolved} */
export function readConfiguration(lines: readonly string[]): { profile?: string; properties: Property[] }[] {
  const starts = [0, ...lines.flatMap((line, at) => (documentStart.test(line) ? at + 1 : []))];
  return starts.map((start, at) => {
    const properties = readDocument(lines.slice(start, (starts[at + 1] ?? Infinity) - 1), start);
    const conditions = ['config.activate.on-profile', 'config.activate.on-cloud-platform', 'profiles'];
    return { profile: conditions.map((key) => valueOf(properties, `spring.${key}`)).find(Boolean), properties };
  });
}

function readDocument(lines: readonly string[], linesBefore: number): Property[] {
  const properties = lines.flatMap((line) => {
    const [, key, value = ''] = propertyLine.exec(line) ?? [];
    return key === undefined ? [] : { path: pathOf(key), value: value.replace(/\s#.*/, '').trim() };
  });
  const yaml = lines.map((line) =>
    propertyLine.test(line) || /^\s*[#!]/.test(line) ? '' : line.replace(placeholder, (text) => JSON.stringify(text)),
  );
  if (yaml.every((line) => line === '')) return properties;
  if (!parseYaml) throw new Unresolved('“zootrope run” and the page write.html turn it into a sentence');
  try {
    const source = '\n'.repeat(linesBefore) + dedented(yaml).join('\n');
    const document = parseYaml(source, { schema: 'failsafe', merge: true, logLevel: 'silent' });
    if (document.errors[0]) throw document.errors[0];
    return [...flattened(document.toJS(), []), ...properties];
  } catch (error) {
    throw new Unresolved(`Its YAML can’t be read: ${(error as Error).message.replace(/:?\n[^]*/, '')}`);
  }
}

/** A copied block often lacks the indentation of its first line. Without nesting, indentation says nothing. */
function dedented(lines: readonly string[]): string[] {
  const written = lines.filter((line) => line !== '');
  if (written.every((line) => /^[^:]+: +[^\s#&|>]/.test(line))) return lines.map((line) => line.trim());
  const indent = written.reduce((least, line) => Math.min(least, indentOf(line)), Infinity);
  return lines.map((line) => line.slice(indent));
}

/** Brackets protect the dots in `[pay.v1]`. */
const pathOf = (key: string): string[] => key.match(/(?<=\[)[^\]]+|[^.[\]]+/g) ?? [];

/** An alias can make a mapping contain itself. */
const maxDepth = 20;

function flattened(node: unknown, path: readonly string[]): Property[] {
  if (path.length > maxDepth) throw new RangeError('it is nested too deeply');
  if (typeof node === 'string') return [{ path, value: node }];
  if (Array.isArray(node)) return [{ path, value: node.join(', ') }];
  if (node === null || typeof node !== 'object') return [{ path, value: '' }];
  return Object.entries(node).flatMap(([key, child]) => flattened(child, [...path, ...pathOf(key)]));
}
