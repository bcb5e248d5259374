import { typedName, type Spelled } from '../parse/spellings.ts';
import { ParseError } from '../parse/diagnostic.ts';
import { parseSentence } from '../parse/parse-sentence.ts';
import { isNumber, replaceTokens, tokenize } from '../parse/tokens.ts';
import { applyEdits, holdingTime, rearrangements, synonyms, type Edit } from './edits.ts';
import { nearestForm } from './nearest-form.ts';
import { intendedWord, keywords } from './typos.ts';

export interface Rewording {
  text: string;
  notes: readonly string[];
}

/** What the rest of the text tells about a sentence. */
export interface TextContext {
  names: readonly string[];
  /** Whether a lock in this text may run out by itself. */
  mayHaveTtl: boolean;
}

/** @returns the sentence with as few typos, synonyms and slips of form corrected as make it parse; undefined if none do. */
export function correctSentence(sentence: string, { names, mayHaveTtl }: TextContext): Rewording | undefined {
  const error = errorIn(sentence, names);
  if (!error) return { text: sentence, notes: [] };
  const typos = typosIn(sentence, new Set([...keywords, ...names]), nearestForm(sentence, error, names));
  const parses = (edits: readonly Edit[]) => !errorIn(applyEdits(sentence, edits), names);
  let edits = [...typos, ...synonyms, ...rearrangements, ...(mayHaveTtl ? [] : [holdingTime])];
  if (!parses(edits)) return undefined;
  // A word that was taken for a typo or a synonym may be the author's name for something.
  const changing = edits.filter((_, at) => changesAt(sentence, edits, at));
  edits = changing;
  for (const edit of changing) {
    const others = edits.filter((other) => other !== edit);
    if (parses(others)) edits = others;
  }
  const text = applyEdits(sentence, edits);
  return keepsAmounts(sentence, text) ? { text, notes: edits.flatMap(({ note }) => note ?? []) } : undefined;
}

/** @param known the words of the text's declarations. @returns the line with its mistyped names and paths corrected. */
export function correctNames(line: string, known: ReadonlySet<string>, script: Spelled): string {
  return tokenize(line).reduceRight((text, token) => {
    const meant = isNumber(token) ? undefined : intendedWord(token.text, known);
    return meant === undefined ? text : replaceTokens(text, [token], typedName(meant, script));
  }, line);
}

/** @param nearest decides between keywords: `fro` may be `for` or `from`. */
function typosIn(sentence: string, known: ReadonlySet<string>, nearest = ''): Edit[] {
  const expected = new Set(nearest.split(' ').filter((word) => keywords.has(word)));
  const words = new Set(sentence.toLowerCase().match(/[a-z][\w-]*/g));
  return [...words].flatMap((word) => {
    const replacement = known.has(word) ? undefined : (intendedWord(word, expected) ?? intendedWord(word, known));
    return replacement === undefined ? [] : { find: new RegExp(`(?<![\\w/-])${word}(?![\\w-])`, 'gi'), replacement };
  });
}

function changesAt(sentence: string, edits: readonly Edit[], at: number): boolean {
  const before = applyEdits(sentence, edits.slice(0, at));
  return applyEdits(before, [edits[at]!]) !== before;
}

export function errorIn(text: string, names: readonly string[]): ParseError | undefined {
  try {
    parseSentence(text, names);
    return undefined;
  } catch (error) {
    if (error instanceof ParseError) return error;
    throw error;
  }
}

/** No edit may add, drop or change a number or a path. A number may gain a unit. */
function keepsAmounts(written: string, corrected: string): boolean {
  const amountsIn = (text: string) =>
    tokenize(text).flatMap((token) =>
      isNumber(token) || token.kind === 'path' ? (token.asClock ?? token).text.split(' ')[0]! : [],
    );
  return amountsIn(written).sort().join() === amountsIn(corrected).sort().join();
}
