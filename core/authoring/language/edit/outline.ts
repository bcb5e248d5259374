/** Finds where the sentences and phrases of a text are, which a `Script` doesn't record. It accepts wrong lines too. */
import { isNote } from '../parse/quotes.ts';
import { isActionVerb } from '../parse/actions.ts';
import { startIn } from '../parse/clock.ts';
import { faultForms } from '../parse/faults.ts';
import { isVerb, matchAny, withoutArticles } from '../parse/form.ts';
import { isBound } from '../parse/parse-expectation.ts';
import { isInstant, parseSubjects } from '../parse/parse-sentence.ts';
import { checkLength } from '../parse/parse-text.ts';
import { findPeriod } from '../parse/period.ts';
import { findHost } from '../parse/services.ts';
import { settingForms } from '../parse/settings.ts';
import { normalizedLines, splitSentences, tokenize, type Token, isQuotedLine } from '../parse/tokens.ts';
import type { TextSpan } from './types.ts';

export interface Phrase extends TextSpan {
  role: 'trigger' | 'subject' | 'action' | 'fault' | 'setting' | 'service' | 'claim' | 'bound';
  /** With offsets in the whole text. */
  tokens: readonly Token[];
}

export interface SentenceOutline extends TextSpan {
  phrases: readonly Phrase[];
}

export function outlineOf(text: string): SentenceOutline[] {
  if (checkLength(text)) return [];
  const hasStart = startIn(normalizedLines(text)) !== undefined;
  return [...text.replace(/[‘’]/g, "'").matchAll(/.+/g)].flatMap(({ 0: line, index }) => {
    if (line.trim().startsWith('#')) return [];
    const bullet = isQuotedLine(line) ? /^[^\p{L}\d/.]*(?:\d+[.)]\s+)?/u : /^[^\p{L}\d/."“„'`]*(?:\d+[.)]\s+)?/u;
    let end = bullet.exec(line)![0].length;
    return splitSentences([line.slice(end).trimEnd()]).map((source) => {
      const start = line.indexOf(source.text, end);
      const from = index + start;
      end = start + source.text.length;
      const own = hasStart ? withClocks(tokenize(source.text)) : tokenize(source.text);
      const tokens = own.map((token) => ({ ...token, from: from + token.from, to: from + token.to }));
      const phrases = isNote(source.text) ? phrase('trigger', tokens.slice(2, 3)) : phrasesOf(tokens);
      return { from, to: index + end, phrases: phrases.sort((a, b) => a.from - b.from) };
    });
  });
}

/** In a text with a start, `14:03` is a time of day wherever it is an instant. */
function withClocks(tokens: readonly Token[]): Token[] {
  const { from, to } = findPeriod(tokens) ?? {};
  return tokens.map((own, at) => ([from, to].includes(own) || isInstant(tokens, at) ? (own.asClock ?? own) : own));
}

function phrase(role: Phrase['role'], tokens: readonly Token[]): Phrase[] {
  return tokens[0] ? [{ role, tokens, from: tokens[0].from, to: tokens.at(-1)!.to }] : [];
}

function phrasesOf(tokens: readonly Token[]): Phrase[] {
  if (isVerb(tokens[0]?.text ?? '', 'expect')) {
    const at = tokens.findIndex((token, i) => isBound(token, tokens[i + 1]));
    const end = at === -1 ? tokens.length : at;
    return [...phrase('claim', tokens.slice(1, end)), ...phrase('bound', tokens.slice(end))];
  }
  const { rest } = findHost(tokens);
  const host = tokens.filter((token) => token.kind === 'word' && !rest.includes(token));
  const colon = rest.findIndex(({ text }) => text === ':');
  const trigger = rest.slice(0, Math.max(0, colon));
  return [...phrase('service', host), ...phrase('trigger', trigger), ...bodyOf(rest.slice(colon + 1))];
}

function bodyOf(tokens: readonly Token[]): Phrase[] {
  const period = findPeriod(tokens);
  if (matchAny(faultForms, period ? [...period.rest, ...tokenize('for 1 s')] : tokens)) return phrase('fault', tokens);
  const setting = matchAny(settingForms, tokens);
  if (setting) return phrase(setting.client ? 'service' : 'setting', tokens);
  const words = withoutArticles(tokens);
  const verb = words[parseSubjects(words).verbAt];
  if (!verb || verb === words[0] || !isActionVerb(verb.text)) return [];
  const verbAt = tokens.indexOf(verb);
  const clauses: Token[][] = [[]];
  for (const token of tokens.slice(verbAt))
    if ([',', 'and', 'then'].includes(token.text)) clauses.push([]);
    else clauses.at(-1)!.push(token);
  return [...phrase('subject', tokens.slice(0, verbAt)), ...clauses.flatMap((clause) => phrase('action', clause))];
}

export const withRole = ({ phrases }: SentenceOutline, role: Phrase['role']): Phrase[] =>
  phrases.filter((other) => other.role === role);

export const subjectsIn = (tokens: readonly Token[]): string[] => parseSubjects(withoutArticles(tokens)).subjects;

export const subjectsOf = (sentence: SentenceOutline): string[] =>
  subjectsIn(withRole(sentence, 'subject')[0]?.tokens ?? []);

/** An offset at the end of a span belongs to it, unless another begins there. */
export function spanAt<T extends TextSpan>(spans: readonly T[], offset: number): T | undefined {
  return spans.findLast(({ from, to }) => from < to && from <= offset && offset <= to);
}

export const textOf = (text: string, { from, to }: TextSpan): string => text.slice(from, to);
