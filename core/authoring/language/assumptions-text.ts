/** The edits that write an assumption into a text. */
import { typedInstant } from './parse/clock.ts';
import { editGrammar } from './parse/quotes.ts';
import { typedName } from './parse/spellings.ts';
import { isActionVerb } from './parse/actions.ts';
import { inSingular, withoutArticles } from './parse/form.ts';
import { parseSentence, parseSubjects } from './parse/parse-sentence.ts';
import { guessNames, sourceLines } from './parse/parse-text.ts';
import type { Declaration, Script } from './parse/script.ts';
import { findHost } from './parse/services.ts';
import { normalizedLines, splitSentences, tokenize } from './parse/tokens.ts';

const linesOf = (text: string): string[] => text.split(/\r\n|[\n\r\u2028\u2029]/);

/** Adds lines above the expectations that end the text. */
export function withLines(text: string, ...added: string[]): string {
  const last = normalizedLines(text).findLastIndex((line) => !/^(?:expect\b|#|$)/i.test(line));
  return linesOf(text)
    .toSpliced(last + 1 || Infinity, 0, ...added)
    .join('\n');
}

/** @param edit gets each sentence of a valid text, and returns undefined to keep it. */
export function withSentences(
  text: string,
  edit: (sentence: string, declaration?: Omit<Declaration, 'line'>) => string | undefined,
): string {
  const sentences = splitSentences(sourceLines(text));
  const names = guessNames(sentences);
  const editLine = (written: string, at: number): string => {
    const own = sentences.filter(({ line, text }) => line === at + 1 && !text.startsWith('#'));
    const edited = own.map(({ text }) => {
      const parsed = parseSentence(text, names);
      return edit(text, 'declaration' in parsed ? parsed.declaration : undefined);
    });
    return edited.some(Boolean) ? own.map(({ text }, i) => edited[i] ?? text).join('\n') : written;
  };
  return linesOf(text).map(editLine).join('\n');
}

/** Puts a time before a declaration. With several times, each name gets its own line. */
export function startingAt(
  sentence: string,
  timesMs: readonly number[],
  script: Pick<Script, 'settings' | 'spellings'>,
): string {
  const { on, rest } = findHost(tokenize(sentence));
  const host = rest[0]!.from > 0 && on ? [`on ${on}`] : [];
  if (timesMs.length === 1)
    return [...host, `${typedInstant(timesMs[0]!, script.settings)}: ${sentence.slice(rest[0]!.from)}`].join('\n');
  const tokens = withoutArticles(rest);
  const { subjects, verbAt } = parseSubjects(tokens);
  const does = editGrammar(sentence.slice(tokens[verbAt]!.from), (clauses) =>
    clauses.replace(/(?<=^|, | and | then )\w+/g, (word) => (isActionVerb(word) ? inSingular(word) : word)),
  );
  return [
    ...host,
    ...subjects.map((name, at) => `${typedInstant(timesMs[at]!, script.settings)}: ${typedName(name, script)} ${does}`),
  ].join('\n');
}
