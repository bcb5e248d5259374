/**
 * The entry of suggest/. It applies every suggestion and parses again until the text runs, so an author who accepts all of them gets a
 * valid text. Suggestions are heuristics, and only this file and check-suggestion.ts decide which of them are shown.
 */
import { buildSetup } from '../build/builders.ts';
import { exampleDeclaration, validate } from '../build/validate.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import type { Script } from '../parse/script.ts';
import { normalizedLines } from '../parse/tokens.ts';
import { checkSuggestion, type UncheckedDiagnostic } from './check-suggestion.ts';
import { parseWithSuggestions } from './parse-with-suggestions.ts';
import type { ScriptContext } from './rewrite/context.ts';
import { rewriteSentence } from './rewrite/rewrite-sentence.ts';
import { findUnsupported } from './unsupported.ts';
import type { Topic } from '../build/participants.ts';

/** @returns the diagnostics of a text that doesn't parse or validate, with their suggestions. */
export function diagnose(text: string): Diagnostic[] {
  const { script, diagnostics } = diagnoseOnce(text);
  const [first] = diagnostics;
  const verified =
    first?.replacesText && first.suggestion !== undefined
      ? [verifyReplacement(first, first.suggestion)]
      : verifySuggestions(normalizedLines(text), script, diagnostics);
  return verified.map((diagnostic) => appendToMessage(diagnostic, diagnostic.notes ?? []));
}

/** A message can be one of its own notes, and is not repeated then. */
function appendToMessage(diagnostic: Diagnostic, sentences: readonly string[]): Diagnostic {
  const all = [...new Set([diagnostic.message, ...sentences])];
  return { ...diagnostic, message: all.reduce((text, next) => `${text}${text.endsWith('?') ? '' : '.'} ${next}`) };
}

function withNotes(diagnostic: Diagnostic, notes: readonly string[] = []): Diagnostic {
  return notes.length === 0 ? diagnostic : { ...diagnostic, notes: [...(diagnostic.notes ?? []), ...notes] };
}

const withoutSuggestion = ({ line, code, message }: Diagnostic): Diagnostic => ({ line, code, message });

/** One pass of parsing and validation. Its suggestions may uncover more errors. */
function diagnoseOnce(text: string): { script: Script; diagnostics: Diagnostic[] } {
  const { script, diagnostics: parseErrors, context } = parseWithSuggestions(text);
  const lines = normalizedLines(text);
  const found =
    parseErrors.length > 0
      ? parseErrors
      : validate(script, buildSetup).diagnostics.map((diagnostic) => tryRewrite(diagnostic, lines, context));
  const diagnostics = found.map((unchecked) => {
    const original = unchecked.replacesText ? lines.join('\n') : lines[unchecked.line - 1]!;
    const checked = checkSuggestion(unchecked, original, context);
    return suggestPayment(addLeaderCaveat(addExamples(checked, context), context), lines);
  });
  return { script, diagnostics };
}

/** A line can parse and still need a rewrite: `kill zookeeper` names no participant. */
function tryRewrite(diagnostic: Diagnostic, lines: readonly string[], context: ScriptContext): UncheckedDiagnostic {
  if (diagnostic.suggestion !== undefined || diagnostic.code === 'unsupported') return diagnostic;
  const { line } = diagnostic;
  const rewrite = rewriteSentence(lines[line - 1]!, context);
  if (rewrite) return { ...diagnostic, suggestion: rewrite.text, reasons: rewrite.reasons };
  const unsupported = findUnsupported(lines[line - 1]!, context);
  if (!unsupported) return diagnostic;
  const { code, message } = unsupported;
  return diagnosticAt(line, code, message, code === 'unnecessary' ? '' : undefined);
}

/** Adds two valid `expect` lines to the message when there is no suggestion. */
function addExamples(diagnostic: Diagnostic, context: ScriptContext): Diagnostic {
  const { code, suggestion } = diagnostic;
  if (suggestion !== undefined || (code !== 'unknown-event' && code !== 'uncheckable')) return diagnostic;
  const { names, services, about = 'take', written, paths } = context;
  const [who = 'ana', next = who] = names.filter((name) => !services.includes(name) && name !== 'breaker');
  const examples: Record<Topic, string[]> = {
    take:
      paths.length === 0 && written !== undefined
        ? ['no lost update', `${next} writes`]
        : [written === undefined ? 'the job runs twice' : 'no late write', `${next} holds the lock before 15 s`],
    stand: ['no false leader', `${next} leads before 20 s`],
    register: [`${who} is listed at the end`, `${who} is missing before 20 s`],
    call: ['no failed call', names.includes('breaker') ? 'the breaker stays open' : 'at most 9 calls'],
    pay: ['1 charge', `${who} gives up`],
  };
  const [first, second] = examples[about];
  return appendToMessage(diagnostic, [`Try “expect ${first}” or “expect ${second}”`]);
}

/** Authors don't think of a frozen leader as a leader, so a plain “True” would mislead them. */
function addLeaderCaveat(diagnostic: Diagnostic, { scheduled = [], names }: ScriptContext): Diagnostic {
  const isSilent = scheduled.some(({ fault }) => fault.type === 'pause' || fault.type === 'partition');
  if (!isSilent || !/^expect somebody always leads\b/.test(diagnostic.suggestion ?? '')) return diagnostic;
  return withNotes(diagnostic, [
    `A leader that is frozen or cut off counts until its session ends. To see when the next takes over, write “expect ${names[1] ?? 'bo'} leads”`,
  ]);
}

/** Only payments have keys and charges, so a single call that has them was meant as a payment. */
function suggestPayment(diagnostic: Diagnostic, lines: readonly string[]): Diagnostic {
  if (diagnostic.code !== 'needs-payment') return diagnostic;
  const [call = '', ...others] = lines.filter((line) => /^(?!#|expect)(?:the )?[\w-]+ calls /i.test(line));
  if (others.length > 0 || !/ calls (?:the )?[\w-]+(?:,|$)/.test(call)) return diagnostic;
  const message = 'Only a payment has charges and keys';
  const suggestion = call.replace(' calls ', ' pays ');
  return { line: lines.indexOf(call) + 1, code: 'needs-payment', message, suggestion, notes: [message] };
}

/** A pasted program or configuration is replaced, but the lines around it may have errors of their own. */
function verifyReplacement(diagnostic: Diagnostic, replacement: string): Diagnostic {
  const lines = normalizedLines(replacement);
  const { found, remaining } = applySuggestions(lines, diagnoseOnce(replacement).diagnostics);
  if (remaining.length > 0) return withoutSuggestion(diagnostic);
  for (const { line, suggestion } of found) lines[line - 1] = suggestion!;
  const notes = found.flatMap(({ notes }) => notes ?? []);
  return withNotes({ ...diagnostic, suggestion: lines.join('\n') }, notes);
}

function verifySuggestions(lines: readonly string[], script: Script, diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const { found, remaining } = applySuggestions(lines, diagnostics);
  // A line that was wrong only because of another needs no change.
  if (remaining.length === 0) return found.filter(({ line, suggestion }) => suggestion !== lines[line - 1]);
  // Some lines can't be fixed. The other suggestions stand, and deleting those lines is suggested if the rest then runs.
  const { dropped, runs } = dropUnfixable(lines, remaining);
  const isExpectation = (line: number) => /^expect\b/i.test(lines[line - 1]!);
  const stillExpects = lines.some((_, at) => isExpectation(at + 1) && !dropped.has(at + 1));
  const unfixable = [...dropped.values()].map((last) => {
    const first = found.find(({ line }) => line === last.line);
    // The last error on a line is more informative than those that were fixed on the way to it.
    const diagnostic = withoutSuggestion(first?.code === 'unsupported' ? first : last);
    const canDelete = runs && stillExpects && (mixesTopics(remaining) || isExpectation(last.line));
    return canDelete ? { ...diagnostic, suggestion: '', notes: ['Without this line, the rest runs'] } : diagnostic;
  });
  const all = [...found.filter(({ line }) => !dropped.has(line)), ...unfixable].sort((a, b) => a.line - b.line);
  return runs || script.declarations.length > 0 || diagnostics[0]?.code === 'unsupported' ? all : addHowToStart(all);
}

const mixesTopics = (diagnostics: readonly Diagnostic[]) => diagnostics.some(({ code }) => code === 'mixed-topics');

/** Drops the lines that can't be fixed. If one is about another topic, the lines that depend on it go too. */
function dropUnfixable(
  lines: readonly string[],
  unfixable: readonly Diagnostic[],
): { dropped: ReadonlyMap<number, Diagnostic>; runs: boolean } {
  const dropped = new Map(unfixable.map((diagnostic) => [diagnostic.line, diagnostic]));
  const others = lines.map((line, at) => (dropped.has(at + 1) ? '' : line));
  const { found, remaining } = applySuggestions(others, diagnoseOnce(others.join('\n')).diagnostics);
  const dependent = remaining.filter(({ line }) => !dropped.has(line));
  if (dependent.length > 0 && mixesTopics(unfixable)) {
    const all = dropUnfixable(lines, [...unfixable, ...dependent]);
    if (all.runs) return all;
  }
  return { dropped, runs: remaining.length === 0 && !found.some(({ line }) => dropped.has(line)) };
}

/** For a text without participants, the first diagnostic shows how to start one. */
function addHowToStart(diagnostics: Diagnostic[]): Diagnostic[] {
  const [first, ...others] = diagnostics;
  if (!first || first.code === 'no-participants' || others.some(({ suggestion }) => suggestion !== undefined))
    return diagnostics;
  return [appendToMessage(first, [`A text starts with who does what, as in “${exampleDeclaration}”`]), ...others];
}

/** Bounds a chain of errors, each of which shows only once the one before it is fixed. */
const maxRounds = 6;

/** @returns for each line that had an error, its first diagnostic with the final text and all notes; and the errors that remain. */
function applySuggestions(
  lines: readonly string[],
  diagnostics: readonly Diagnostic[],
): { found: Diagnostic[]; remaining: readonly Diagnostic[] } {
  const fixed = [...lines];
  const byLine = new Map<number, Diagnostic>();
  let remaining = diagnostics;
  for (let round = 0; remaining.length > 0; round++) {
    for (const diagnostic of remaining) {
      const first = byLine.get(diagnostic.line);
      byLine.set(diagnostic.line, first ? withNotes(first, diagnostic.notes) : diagnostic);
    }
    const fixable = remaining.filter(({ suggestion, replacesText }) => suggestion !== undefined && !replacesText);
    if (fixable.length === 0 || round === maxRounds) break;
    for (const { line, suggestion } of fixable) fixed[line - 1] = suggestion!;
    remaining = diagnoseOnce(fixed.join('\n')).diagnostics;
  }
  const found = [...byLine.values()].map((diagnostic) => ({ ...diagnostic, suggestion: fixed[diagnostic.line - 1]! }));
  return { found: found.sort((a, b) => a.line - b.line), remaining };
}
