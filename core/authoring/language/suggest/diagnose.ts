/**
 * The entry of suggest/, and the only place that offers a suggestion. A line gets one only if it differs from what the author wrote by
 * nothing but typos, synonyms, units and punctuation, and if the text runs with it. Otherwise the message shows the nearest form.
 */
import { objectOf } from '../parse/actions.ts';
import { editGrammar } from '../parse/quotes.ts';
import { typedName } from '../parse/spellings.ts';
import { buildSetup } from '../build/builders.ts';
import { exampleDeclaration } from '../build/check-script.ts';
import { validate } from '../build/validate.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import { checkLength, guessNames, parseText, sourceLines } from '../parse/parse-text.ts';
import type { Script } from '../parse/script.ts';
import { hostNamed, hostOfClient } from '../parse/services.ts';
import { splitSentences, tokenize } from '../parse/tokens.ts';
import { correctNames, correctSentence, errorIn, type Rewording } from './correct-sentence.ts';
import { hintFor, pastedHint } from './hints.ts';
import { nearestForm } from './nearest-form.ts';
import { translateResilience4j, type Translation } from './resilience4j.ts';

/** @returns the diagnostics of a text that doesn't parse or validate, with their suggestions. */
export function diagnose(text: string): Diagnostic[] {
  const translation = translateResilience4j(text);
  if (translation) return [withNotes(offerTranslation(translation))];
  const tooLong = checkLength(text);
  if (tooLong) return [tooLong];
  const lines = sourceLines(text);
  for (const { line, code } of parseText(text).diagnostics) {
    if (['invalid-setting', 'duplicate', 'limit'].includes(code)) continue;
    const message = pastedHint(lines[line - 1]!);
    if (message !== undefined) return [diagnosticAt(line, 'pasted', message)];
  }
  return diagnoseLines(lines).map(withNotes);
}

function withNotes(diagnostic: Diagnostic): Diagnostic {
  const { message, notes } = diagnostic;
  return notes ? { ...diagnostic, headline: message, message: notes.reduce(append, message) } : diagnostic;
}

const append = (text: string, next: string): string => `${text}${text.endsWith('?') ? '' : '.'} ${next}`;

/** The sentence is in the message too, so that it is given even if the rest of the text doesn't run. */
function offerTranslation({ line, message, notes, lines }: Translation): Diagnostic {
  const diagnostic = { ...diagnosticAt(line, 'pasted', message), notes };
  if (!lines) return diagnostic;
  const { corrections, errors } = correctText(lines);
  const [error] = errors.values();
  if (error) {
    const { message: why } = withNotes(explain(error, lines, parseText(lines.join('\n')).script));
    return { ...diagnostic, notes: [...notes, `With it, the scenario doesn’t run yet: ${why}`] };
  }
  const suggestion = lines.map((written, at) => corrections.get(at + 1)?.text ?? written).join('\n');
  const more = [...corrections.values()].flatMap((correction) => correction.notes);
  return { ...diagnostic, suggestion, replacesText: true, notes: [...notes, ...more] };
}

function diagnoseLines(lines: readonly string[]): Diagnostic[] {
  const { script } = parseText(lines.join('\n'));
  const { corrections, errors } = correctText(lines);
  const offers = [...corrections].map(([line, { text, notes, error }]): Diagnostic => ({
    ...diagnosticAt(line, error.code, error.message),
    suggestion: text,
    ...(notes.length > 0 && { notes }),
  }));
  const refusals = [...errors.values()].map((error) => explain(error, lines, script));
  return [...offers, ...refusals].sort((a, b) => a.line - b.line);
}

/** These say no more than that a line isn't understood. */
const vagueCodes: readonly Diagnostic['code'][] = ['not-understood', 'unknown-event', 'uncheckable', 'syntax'];

function explain(diagnostic: Diagnostic, lines: readonly string[], script: Script): Diagnostic {
  if (!vagueCodes.includes(diagnostic.code)) return diagnostic;
  const written = lines[diagnostic.line - 1]!;
  const names = guessNames(splitSentences(lines));
  const [nearest] = splitSentences([written]).flatMap(({ text }) => {
    const error = errorIn(text, names);
    return error ? [nearestForm(text, error, names)] : [];
  });
  const usual = /^expect\b/i.test(written) ? expectationExamples(script) : sentenceExamples;
  const form = nearest === undefined ? usual : `The nearest form is “${nearest}”`;
  const found = hintFor(
    written,
    script.declarations.flatMap(({ names }) => names),
  );
  const code = found?.isUnsupported ? 'unsupported' : diagnostic.code;
  const needsStart = script.declarations.length === 0 && written === lines.find((line) => /^[^#]/.test(line));
  const hint =
    found?.hint ??
    missingQuotes(written, names) ??
    (needsStart && nearest && `Who does what is written as in “${exampleDeclaration}”`);
  return { ...diagnostic, code, notes: hint ? [hint, form] : [form] };
}

/** Words with dots, and capitalized words in a row. */
const likelyNames = /(?<!\S)(?:\p{L}[\w-]*(?:\.[\w-]+)+|\p{Lu}[\p{L}\d]*(?: [\p{Lu}\d][\p{L}\d]*)+)/gu;

/** @returns a hint if quotes around its names are all that the line lacks. */
function missingQuotes(written: string, names: readonly string[]): string | undefined {
  const quoted = editGrammar(written, (text) => text.replace(likelyNames, '"$&"'));
  return quoted === written || errorIn(quoted, names)
    ? undefined
    : `A name with spaces or dots needs quotes: ${quoted}`;
}

const sentenceExamples = `A sentence reads like “${exampleDeclaration}” or “2 s: pause ana for 20 s”`;

function expectationExamples({ declarations: [first], spellings }: Script): string {
  const who = first && typedName(first.names[0]!, { spellings });
  const examples: Partial<Record<string, string>> = {
    take: `“expect ${who} is done before 15 s” or “expect no deadlock”`,
    stand: `“expect ${who} leads at 20 s” or “expect no false leader”`,
    register: `“expect ${who} is listed at the end”`,
    call: '“expect no failed call” or “expect at most 9 calls”',
    pay: `“expect 1 charge” or “expect ${who} gives up”`,
  };
  return `An expectation reads like ${examples[first?.actions[0]?.does ?? ''] ?? '“expect no lost update” or “expect no failed call”'}`;
}

interface LineRewording extends Rewording {
  /** What was wrong with the line as it was written. */
  error: Diagnostic;
}

/**
 * Corrects lines until the text runs, setting aside those that can't be corrected. An error may show only once another is gone.
 *
 * @returns by line: the corrections, with all of which the text runs without its wrong lines; and the errors of those.
 */
function correctText(written: readonly string[]) {
  const lines = [...written];
  const corrections = new Map<number, LineRewording>();
  const errors = new Map<number, Diagnostic>();
  for (let found = errorsIn(lines); found.length > 0; found = errorsIn(lines)) {
    // Once a line is set aside, a new error may be due to its absence.
    const isComplete = errors.size === 0;
    const before = [...lines];
    for (const error of found) {
      const { line } = error;
      const earlier = corrections.get(line);
      const correction = correctLine(error, before);
      if (correction && (isComplete || earlier)) {
        const notes = [...(earlier?.notes ?? []), ...correction.notes];
        corrections.set(line, { text: correction.text, notes, error: earlier?.error ?? error });
        lines[line - 1] = correction.text;
        continue;
      }
      corrections.delete(line);
      lines[line - 1] = '';
      const reported = isComplete && (!earlier || isAboutValues(error)) ? error : earlier?.error;
      if (reported) errors.set(line, reported);
    }
    if (lines.some((line, at) => line !== before[at])) continue;
    // Nothing is left that could run.
    for (const [line, { error }] of corrections) errors.set(line, error);
    corrections.clear();
    break;
  }
  return { corrections, errors };
}

/** Such an error in a corrected line is one in the author's line too, since a correction keeps names and numbers. */
const isAboutValues = ({ code }: Diagnostic): boolean => ['limit', 'invalid-setting', 'unknown-name'].includes(code);

/** @returns the first error of each line. */
function errorsIn(lines: readonly string[]): Diagnostic[] {
  const { script, diagnostics } = parseText(lines.join('\n'));
  const parsed = diagnostics.length > 0 ? diagnostics : validate(script, buildSetup).diagnostics;
  // A name may be declared in a line that isn't understood.
  const certain = diagnostics.filter(({ code }) => code !== 'unknown-name');
  const all = certain.length > 0 ? certain : parsed;
  return all.filter(({ line }, at) => all.findIndex((other) => other.line === line) === at);
}

function correctLine({ line, code }: Diagnostic, lines: readonly string[]): Rewording | undefined {
  const written = lines[line - 1] ?? '';
  const correction = correctSentences(written, lines);
  if (correction && correction.text !== written) return correction;
  if (code !== 'unknown-name') return undefined;
  const others = parseText(lines.with(line - 1, '').join('\n')).script;
  const text = correctNames(written, declaredWords(others), others);
  return text === written ? undefined : { text, notes: [] };
}

function correctSentences(written: string, lines: readonly string[]): Rewording | undefined {
  const words = lines.flatMap(tokenize).map(({ text }) => text);
  const mayHaveTtl = words.some(
    (word) => word === 'ttl' || (hostNamed(word) ?? hostOfClient(word) ?? 'ZooKeeper') !== 'ZooKeeper',
  );
  const context = { names: guessNames(splitSentences(lines.filter((line) => line !== written))), mayHaveTtl };
  let text = written;
  const notes: string[] = [];
  for (const sentence of splitSentences([written])) {
    const correction = correctSentence(sentence.text, context);
    if (!correction) return undefined;
    text = text.replace(sentence.text, () => correction.text);
    notes.push(...correction.notes);
  }
  return { text, notes };
}

/** The participants, resources and paths that a script declares. */
function declaredWords({ declarations }: Script): Set<string> {
  const named = declarations.flatMap(({ names, actions }) => [...names, ...actions.map(objectOf)]);
  return new Set(named.filter((word) => word !== undefined));
}
