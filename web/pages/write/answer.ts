import { assumptionsOf } from '../../../core/authoring/language/assumptions.ts';
import { controlsIn } from '../../../core/authoring/language/edit/index.ts';
import { parse, run, type TextRun } from '../../../core/authoring/language/index.ts';
import type { Diagnostic } from '../../../core/authoring/language/parse/diagnostic.ts';
import { findFix } from './fix.ts';
import { answerOf } from './answer-of.ts';
import type { TextAnswer } from './first-answer.ts';

export { prepareFor } from '../../../core/authoring/language/index.ts';

/** @returns the answer, and a generator for the parts that take more runs. It yields often, so that a newer text can interrupt it. */
export function answerText(text: string): { answer: TextAnswer; more: Generator<Partial<TextAnswer>> } {
  const result = run(text);
  const { diagnostics } = result;
  const more = moreOf(text, result);
  if (diagnostics.length === 0) return { answer: answerOf(text, result), more };
  const corrected = applySuggestions(text, diagnostics);
  const rest = answerOf(text, runWithoutFaultyExpectations(text, diagnostics));
  return { answer: { ...rest, diagnostics, ...(corrected !== undefined && { corrected }) }, more };
}

function* moreOf(text: string, result: TextRun): Generator<Partial<TextAnswer>> {
  yield { controls: controlsIn(text), assumptions: assumptionsOf(text, result) };
  if (result.diagnostics.length > 0) return;
  const search = findFix(text, result);
  let next = search.next();
  for (; !next.done; next = search.next()) yield {};
  if (next.value) yield { fix: next.value };
}

/** Runs a text without its faulty `expect` lines, so that a typo there doesn't hide the figure. */
export function runWithoutFaultyExpectations(text: string, diagnostics: readonly Diagnostic[]): TextRun {
  const lines = text.split('\n');
  const isClaim = ({ line, replacesText }: Diagnostic) => !replacesText && /^\W*expect/i.test(lines[line - 1] ?? '');
  for (const { line } of diagnostics.filter(isClaim)) lines[line - 1] = '';
  return run(lines.join('\n'));
}

/** Conflicts between sentences show only once each sentence parses, so this takes up to two rounds. */
function applySuggestions(text: string, diagnostics: readonly Diagnostic[], rounds = 2): string | undefined {
  if (rounds === 0 || diagnostics.some(({ suggestion }) => suggestion === undefined)) return undefined;
  const whole = diagnostics.find(({ replacesText }) => replacesText)?.suggestion;
  const lines = text.split('\n');
  for (const { line, suggestion } of diagnostics) lines[line - 1] = suggestion!;
  const corrected = whole ?? lines.join('\n');
  const again = parse(corrected);
  return again.setup ? corrected : applySuggestions(corrected, again.diagnostics, rounds - 1);
}
