import { diagnosticAt, notUnderstood, ParseError, type Diagnostic, type DiagnosticCode } from '../parse/diagnostic.ts';
import { parseSentence } from '../parse/parse-sentence.ts';
import { checkLength, emptyScript, parseSentences } from '../parse/parse-text.ts';
import type { Script } from '../parse/script.ts';
import { maxRunMs } from '../parse/settings.ts';
import { normalizedLines, splitSentences, tokenize, type SourceSentence } from '../parse/tokens.ts';
import type { UncheckedDiagnostic } from './check-suggestion.ts';
import { inferContext } from './infer-context.ts';
import { outlineOf } from './outline.ts';
import { recognizePasted } from './pasted.ts';
import { emptyContext, type Rewrite, type ScriptContext } from './rewrite/context.ts';
import { rewriteSentence } from './rewrite/rewrite-sentence.ts';
import { mergeSteps } from './step-by-step.ts';
import { guessIntent } from './typos.ts';
import { findUnsupported } from './unsupported.ts';

interface RankedDiagnostic extends UncheckedDiagnostic {
  /** Set if the line is about an unsupported topic. See `findUnsupported`. */
  topicRank?: number | undefined;
}

/** Like `parseText`, with a suggestion for each error where one can be found. */
export function parseWithSuggestions(text: string): {
  script: Script;
  diagnostics: UncheckedDiagnostic[];
  context: ScriptContext;
} {
  const whole = checkLength(text) ?? recognizePasted(normalizedLines(text));
  if (whole) return { script: emptyScript(), diagnostics: [whole], context: emptyContext };
  const lines = normalizedLines(text);
  const sentences = splitSentences(lines);
  const context = inferContext(sentences);
  const steps = mergeSteps(lines, context);
  if (steps) return { script: emptyScript(), diagnostics: [steps], context };
  const { script, errors } = parseSentences(sentences, context.names, context.faultMs);
  const diagnostics = errors.map(([sentence, error]) => diagnoseSentence(sentence, guessIntent(error), context));
  if (diagnostics.length === 0) return { script, diagnostics, context };
  return { script, diagnostics: mostHelpful(diagnostics, lines, script.declarations.length > 0), context };
}

/** One diagnostic about the whole text can help more than one for each line. */
function mostHelpful(all: RankedDiagnostic[], lines: string[], hasParticipants: boolean): UncheckedDiagnostic[] {
  const [offTopic] = all.filter(({ topicRank }) => topicRank !== undefined).sort((a, b) => a.topicRank! - b.topicRank!);
  if (offTopic && !hasParticipants) return [offTopic];
  // Among the sentences of a line, an unsupported one comes first.
  const sorted = all.toSorted(
    (a, b) => a.line - b.line || Number(b.code === 'unsupported') - Number(a.code === 'unsupported'),
  );
  if (!offTopic && isStory(sorted, lines, hasParticipants)) {
    const message = 'This reads like a story. Each sentence should say a single thing';
    return [{ ...diagnosticAt(sorted[0]!.line, 'pasted', message, outlineOf(lines)), replacesText: true }];
  }
  const tooLong = timesTooLong(splitSentences(lines), sorted);
  return tooLong.length > 0 ? tooLong : sorted;
}

/** Their messages only quote the input, so they fit any suggestion. */
const genericCodes: readonly DiagnosticCode[] = ['not-understood', 'unknown-event', 'uncheckable'];

/** Tries the rewrite rules, then the list of unsupported things, then the parser's own guess. */
function diagnoseSentence(sentence: SourceSentence, error: ParseError, context: ScriptContext): RankedDiagnostic {
  const { line, text, before, after } = sentence;
  const suggest = ({ text: fixed, reasons }: Rewrite): UncheckedDiagnostic => {
    // A specific message explains the parser's guess, and would mislead beside another suggestion.
    const isGuess =
      error.suggestion === undefined ||
      (error.suggestion === fixed && reasons.every((reason) => reason === error.message));
    const { code, message } = isGuess || genericCodes.includes(error.code) ? error : notUnderstood(text);
    return { line, code, message, suggestion: `${before}${fixed}${after === '' ? '' : `.${after}`}`, reasons };
  };
  if (/^(?:\/\/|--)/.test(text)) return diagnosticAt(line, 'syntax', 'A comment begins with #');
  const rewrite = rewriteSentence(text, context);
  const repaired = rewrite && repair(rewrite, context.names);
  if (rewrite && repaired?.text === rewrite.text) return suggest(rewrite);
  const unsupported = findUnsupported(text, context);
  if (unsupported?.code === 'unnecessary')
    return diagnosticAt(line, 'unnecessary', unsupported.message, `${before}${after}`.trim());
  if (unsupported) return { line, ...unsupported };
  const guess = error.suggestion === undefined ? undefined : { text: error.suggestion, reasons: [] };
  const found = repaired ?? (guess && repair(guess, context.names));
  return found ? suggest(found) : diagnosticAt(line, error.code, error.message);
}

/** A sentence may have several errors. Follows the parser's guesses until it parses, and adds each message to the reasons. */
function repair(start: Rewrite, names: readonly string[]): Rewrite | undefined {
  const reasons = [...start.reasons];
  let text: string | undefined = start.text;
  for (let tries = 0; text !== undefined && tries < 8; tries++)
    try {
      // A suggestion may be two sentences.
      for (const sentence of splitSentences([text])) parseSentence(sentence.text, names);
      return { text, reasons };
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      const { message, suggestion } = guessIntent(error);
      reasons.push(message);
      text = suggestion;
    }
  return undefined;
}

/** No suggestion helps a run that would take too long. */
function timesTooLong(sentences: readonly SourceSentence[], diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const dropped = diagnostics.filter(({ code, suggestion }) => code === 'unsupported' || suggestion === '');
  return sentences.flatMap(({ line, text }) => {
    if (text.startsWith('#') || dropped.some((diagnostic) => diagnostic.line === line)) return [];
    const long = tokenize(text).find(
      ({ kind, value, from, to }) => kind === 'time' && value > maxRunMs && /[a-z]$/i.test(text.slice(from, to)),
    );
    if (!long) return [];
    return diagnosticAt(line, 'limit', `A run lasts 10 min at most, and ${long.text} is longer. Try shorter times`);
  });
}

/** Whether the author has pasted an account of an incident, which is not worth correcting line by line. */
function isStory(diagnostics: readonly Diagnostic[], lines: readonly string[], hasParticipants: boolean): boolean {
  const suggestions = diagnostics.map(({ suggestion = '' }) => suggestion);
  if ([...lines, ...suggestions].some((line) => /^(expect|assert|verify)\b/i.test(line))) return false;
  if (!hasParticipants && lines.some((line) => line.split(' ').length > 7 && line.endsWith('?'))) return true;
  const mostWords = Math.max(...diagnostics.map(({ line }) => lines[line - 1]!.split(/\s+/).length));
  if (mostWords > 24) return true;
  // The share of each line's words that its suggestion keeps. A line that can be deleted doesn't count.
  const shares = diagnostics.flatMap(({ line, suggestion }) => {
    if (suggestion === '') return [];
    const words = lines[line - 1]!.toLowerCase().split(/\W+/).filter(Boolean);
    const suggested = (suggestion ?? '').toLowerCase().split(/\W+/);
    return words.filter((word) => suggested.includes(word)).length / words.length;
  });
  return (
    shares.length > 0 &&
    (diagnostics.length >= 3 || (!hasParticipants && mostWords > 12)) &&
    shares.reduce((sum, share) => sum + share, 0) / shares.length < 0.45
  );
}
