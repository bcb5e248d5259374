import { hostNamed } from './services.ts';
import type { Token } from './tokens.ts';

/**
 * A rule of the grammar, such as `pause {who} for {time}`. Words match themselves, the first also in the third person (`takes`).
 * Articles are ignored, and braces are slots:
 *
 *   {time} 20 s   {count} 3   {share} 50 %   {path} /lock   {word} report   {thing} a word or a path   {who} ana, or ana and bo
 *   {server} server, or Redis   {clock} 02:14:04
 */
export interface Form<Node> {
  pattern: string;
  /** The pattern with sample values, for completions. */
  example: string;
  build: (values: readonly Value[]) => Node;
}

export interface Value {
  kind: string;
  text: string;
  value: number;
  names: readonly string[];
}

export function form<Node>(pattern: string, example: string, build: Form<Node>['build']): Form<Node> {
  return { pattern, example, build };
}

export const firstWord = ({ pattern }: Form<unknown>): string => pattern.split(' ')[0]!;

const articles = ['the', 'a', 'an', 'its', 'their'];

/** Before one of these words, `a` is a name. */
const afterNames =
  /^(and|for|at|to|before|after|never|is|take|stand|register|call|pay|hold|write|lead|expire|let|give|work|get|lose|fail)s?$/;

export function withoutArticles(tokens: readonly Token[]): Token[] {
  return tokens.filter(({ kind, text }, at) => {
    if (kind !== 'word' || !articles.includes(text)) return true;
    const next = tokens[at + 1];
    return text === 'a' && (next === undefined || next.text === ',' || afterNames.test(next.text));
  });
}

/** Whether a word is this verb, in the singular or the plural. */
export function isVerb(word: string, verb: string): boolean {
  if (word === verb || word === `${verb}s` || word === `${verb}es`) return true;
  return (verb.endsWith('y') && word === `${verb.slice(0, -1)}ies`) || (verb === 'have' && word === 'has');
}

/** The first form that uses up all the tokens wins. */
export function matchAny<Node>(forms: readonly Form<Node>[], tokens: readonly Token[]): Node | undefined {
  const words = withoutArticles(tokens);
  for (const { pattern, build } of forms) {
    const values = matchParts(pattern.split(' '), words, true);
    if (values) return build(values);
  }
  return undefined;
}

function matchParts(pattern: readonly string[], tokens: readonly Token[], isFirst = false): Value[] | undefined {
  const [part, ...parts] = pattern;
  const [token, ...rest] = tokens;
  if (part === undefined) return token ? undefined : [];
  if (!token) return undefined;
  if (part === '{who}') return matchNames(parts, tokens);
  if (!fits(part, token, isFirst)) return undefined;
  const others = matchParts(parts, rest);
  return others && part.startsWith('{') ? [{ ...token, names: [] }, ...others] : others;
}

function matchNames(parts: readonly string[], tokens: readonly Token[]): Value[] | undefined {
  const names: string[] = [];
  for (const [at, { kind, text }] of tokens.entries()) {
    const isSeparator = text === ',' || text === 'and';
    if (isSeparator ? names.length === 0 : kind !== 'word') return undefined;
    if (isSeparator) continue;
    names.push(text);
    const next = tokens[at + 1]?.text;
    if (next === ',' || next === 'and') continue;
    const others = matchParts(parts, tokens.slice(at + 1));
    return others && [{ kind: 'who', text: names.join(' and '), value: 0, names }, ...others];
  }
  return undefined;
}

function fits(part: string, { kind, text, value }: Token, isFirst: boolean): boolean {
  switch (part) {
    case '{time}':
      return kind === 'time';
    case '{clock}':
      return kind === 'clock';
    case '{count}':
      return kind === 'number' && Number.isInteger(value);
    case '{share}':
      return kind === 'share';
    case '{path}':
      return kind === 'path';
    case '{word}':
      return kind === 'word';
    case '{server}':
      return text === 'server' || hostNamed(text) !== undefined;
    case '{thing}':
      return kind === 'word' || kind === 'path';
    default:
      return kind === 'word' && (isFirst ? isVerb(text, part) : text === part || text === `${part}s`);
  }
}

/** `take /lock` → `takes /lock` */
export function inSingular(text: string): string {
  return text.replace(/^\S*/, (verb) => (verb === 'try' ? 'tries' : verb.endsWith('s') ? verb : `${verb}s`));
}

/** `is listed` → `are listed`, `holds the lock` → `hold the lock` */
export function inPlural(does: string): string {
  return does.replace(/^(?:is|has)\b/, (verb) => (verb === 'is' ? 'are' : 'have')).replace(/^(\w+[^s])s\b/, '$1');
}

/** True for `2` and `at least 2`, false for `at most 1`. */
export const isPlural = (who: string) => /^(?:\w+ )*(?!1$)\d+$/.test(who);
