import type { Figure } from '../../../core/frame/figure/figure.ts';
import { run, ineffectiveFaults, type TextRun } from '../../../core/language/index.ts';
import type { Diagnostic } from '../../../core/language/parse/diagnostic.ts';
import type { Verdict } from '../../../core/language/judge/verdict.ts';
import { cureFor, type Cure } from './fix.ts';
import { answerOf } from './first-answer.ts';

/** Everything the page shows for a text. Plain data, since a worker computes it. */
export interface TextAnswer {
  text: string;
  title?: string;
  diagnostics: readonly Diagnostic[];
  /** The text with all corrections, if it runs that way. */
  meant?: string;
  /** Also there if all that isn’t understood is something expected. */
  figure?: Figure;
  verdict?: Verdict;
  /** The label of the link to the map of its fault, if that has one. */
  mapLink?: string;
  /** One for each `expect` line. */
  judged: readonly { line: number; holds: boolean; says: string }[];
  /** Lines of faults that change nothing. */
  vain: readonly number[];
  /** What would prevent the harm that the text tells of, or make it true. */
  cure?: Cure;
}

/** @returns the answer, and what takes more runs to find out and is sent later: it rests after every few of them. */
export function answerText(text: string): { answer: TextAnswer; more: Generator<Partial<TextAnswer>> } {
  const read = run(text);
  const { diagnostics } = read;
  const played = diagnostics.length > 0 ? withoutClaims(text, diagnostics) : read;
  const meant = diagnostics.length > 0 ? meantBy(text, diagnostics) : undefined;
  const answer = { ...answerOf(text, played), diagnostics, ...(meant !== undefined && { meant }) };
  return { answer, more: moreOf(text, played, diagnostics.length > 0) };
}

function* moreOf(text: string, played: TextRun, isMistaken: boolean): Generator<Partial<TextAnswer>> {
  if (isMistaken) return;
  const vain = played.script.faults.length > 0 ? ineffectiveFaults(text, played) : [];
  yield vain.length > 0 ? { vain } : {};
  const looking = cureFor(text, played);
  let next = looking.next();
  for (; !next.done; next = looking.next()) yield {};
  if (next.value) yield { cure: next.value };
}

/** Runs what is left of a text without what it expects in words that aren’t understood, if that is all that’s wrong. */
function withoutClaims(text: string, diagnostics: readonly Diagnostic[]): TextRun {
  const lines = text.split('\n');
  const isClaim = ({ line, replacesText: isAll }: Diagnostic) => !isAll && /^\W*expect/i.test(lines[line - 1] ?? '');
  for (const { line } of diagnostics.filter(isClaim)) lines[line - 1] = '';
  return run(lines.join('\n'));
}

/** Conflicts between sentences show only once each sentence is right by itself: hence a second look. */
function meantBy(text: string, diagnostics: readonly Diagnostic[], looks = 2): string | undefined {
  if (looks === 0 || diagnostics.some(({ suggestion }) => suggestion === undefined)) return undefined;
  const whole = diagnostics.find(({ replacesText: isAll }) => isAll)?.suggestion;
  const lines = text.split('\n');
  for (const { line, suggestion } of diagnostics) lines[line - 1] = suggestion!;
  const mended = whole ?? lines.join('\n');
  const again = run(mended);
  return again.figure ? mended : meantBy(mended, again.diagnostics, looks - 1);
}
