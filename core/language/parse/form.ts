import { hostNamed } from './services.ts';
import type { Token } from './tokens.ts';

/**
 * One way to say something: `pause {who} for {time}`. Words stand for themselves, the first of them also with the ending that it has
 * after a name (`takes`).
 *
 *   {time} 20 s   {count} 3   {share} 50 %   {path} /lock   {word} report   {thing} a word or a path   {who} ana, or ana and bo
 *   {server} server, or Redis
 */
export interface Form<Said> {
  pattern: string;
  /** The same with values, for those who have written none. */
  example: string;
  /** What others may write for its words: never taken, but it leads to the right sentence. */
  synonyms: readonly string[];
  build: (values: readonly Value[]) => Said;
}

export interface Value {
  kind: string;
  text: string;
  value: number;
  names: readonly string[];
}

export function form<Said>(
  says: string,
  example: string,
  like: string,
  read: (values: readonly Value[]) => Said,
): Form<Said> {
  return { pattern: says, example, synonyms: like.split(' ').filter(Boolean), build: read };
}

const articles = ['the', 'a', 'an', 'its', 'their'];

/** After these, `a` is somebody’s name. */
const afterNames =
  /^(and|for|at|to|before|after|never|is|take|stand|register|call|pay|hold|write|lead|expire|let|give|work|get|lose|fail)s?$/;

/** @returns the tokens without articles, which say nothing here. */
export function withoutArticles(tokens: readonly Token[]): Token[] {
  return tokens.filter(({ kind, text }, at) => {
    if (kind !== 'word' || !articles.includes(text)) return true;
    const next = tokens[at + 1];
    return text === 'a' && (next === undefined || next.text === ',' || afterNames.test(next.text));
  });
}

/** Whether a word is this verb, as it stands after one name or several. */
export function isVerb(word: string, verb: string): boolean {
  if (word === verb || word === `${verb}s` || word === `${verb}es`) return true;
  return (verb.endsWith('y') && word === `${verb.slice(0, -1)}ies`) || (verb === 'have' && word === 'has');
}

/** @returns what the tokens say in this form; undefined if they are of another. Nothing may be left over. */
export function matchForm<Said>(
  { pattern: says, build: read }: Form<Said>,
  tokens: readonly Token[],
): { said: Said } | undefined {
  const values = valuesIn(says.split(' '), withoutArticles(tokens), true);
  return values && { said: read(values) };
}

function valuesIn(
  [part, ...parts]: readonly string[],
  tokens: readonly Token[],
  isFirst: boolean,
): Value[] | undefined {
  const [token, ...rest] = tokens;
  if (part === undefined) return token ? undefined : [];
  if (!token) return undefined;
  if (part === '{who}') return namesIn(parts, tokens);
  if (!fits(part, token, isFirst)) return undefined;
  const others = valuesIn(parts, rest, false);
  return others && part.startsWith('{') ? [{ ...token, names: [] }, ...others] : others;
}

function namesIn(parts: readonly string[], tokens: readonly Token[]): Value[] | undefined {
  const names: string[] = [];
  for (const [at, { kind, text }] of tokens.entries()) {
    const isBetween = text === ',' || text === 'and';
    if (isBetween ? names.length === 0 : kind !== 'word') return undefined;
    if (isBetween) continue;
    names.push(text);
    const next = tokens[at + 1]?.text;
    if (next === ',' || next === 'and') continue;
    const others = valuesIn(parts, tokens.slice(at + 1), false);
    return others && [{ kind: 'who', text: names.join(' and '), value: 0, names }, ...others];
  }
  return undefined;
}

function fits(part: string, { kind, text, value }: Token, isFirst: boolean): boolean {
  switch (part) {
    case '{time}':
      return kind === 'time';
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

/** `is listed` → `are listed`, `holds the lock` → `hold the lock` */
export function inPlural(does: string): string {
  return does.replace(/^(?:is|has)\b/, (verb) => (verb === 'is' ? 'are' : 'have')).replace(/^(\w+[^s])s /, '$1 ');
}

/** Whether `2` or `at least 2` is meant, and not `at most 1`. */
export const isPlural = (who: string) => /^(?:at \w+ )?(?!1$)\d+$/.test(who);
