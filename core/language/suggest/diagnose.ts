import { whyAbsent } from './unsupported.ts';
import { checkSuggestion } from './check-suggestion.ts';
import { inOurWords } from './rewrite/rewrite-sentence.ts';
import type { ScriptContext } from './rewrite/context.ts';
import { read, readQuickly } from './parse-with-suggestions.ts';
import { normalizedLines } from '../parse/tokens.ts';
import { example, settle } from '../build/validate.ts';
import type { Setup } from '../build/setup.ts';
import { stageOf } from '../build/setups.ts';
import type { Diagnostic, Script } from '../parse/script.ts';
import { needs } from '../build/unanswerable.ts';

/** A text with its sentences taken together: who takes part, or what is wrong. */
export interface Understood {
  script: Script;
  setup?: Setup;
  diagnostics: readonly Diagnostic[];
}

/** Reads a text. What is offered for its mistakes has been read as well: with all of it, the text runs. */
export function parse(text: string): Understood {
  const script = readQuickly(text);
  const settled = script && { script, ...settle(script, stageOf) };
  if (settled?.diagnostics.length === 0) return settled;
  const first = once(text);
  return first.diagnostics.length === 0
    ? first
    : { ...first, diagnostics: withOffersThatRun(text, first).map(withNote) };
}

/** What has to be said with an offer is part of what is said. */
function withNote(diagnostic: Diagnostic): Diagnostic {
  const { message, note } = diagnostic;
  return note === undefined
    ? diagnostic
    : {
        ...diagnostic,
        message: note.startsWith(message) ? note : `${message}${/[?.]$/.test(message) ? '' : '.'} ${note}`,
      };
}

function once(text: string): Understood {
  const { script, diagnostics, scene } = read(text);
  const lines = normalizedLines(text);
  const understood = diagnostics.length > 0 ? { script, diagnostics } : { script, ...settle(script, stageOf) };
  if (understood.diagnostics.length === 0) return understood;
  if (diagnostics.length === 0)
    understood.diagnostics = understood.diagnostics.map((diagnostic) => inOtherWords(diagnostic, lines, scene));
  const gated = understood.diagnostics.map((diagnostic) =>
    checkSuggestion(diagnostic, diagnostic.replacesText ? lines.join('\n') : lines[diagnostic.line - 1]!, scene),
  );
  return {
    ...understood,
    diagnostics: gated.map((diagnostic) => asPayment(withCaveat(withExamples(diagnostic, scene), scene), lines)),
  };
}

/** To its author, a frozen leader is none: without a word on that, “True” would mislead. */
function withCaveat(diagnostic: Diagnostic, { planned = [], names }: ScriptContext): Diagnostic {
  const isSilent = planned.some(({ fault: strike }) => strike.type === 'pause' || strike.type === 'partition');
  if (!isSilent || !/^expect somebody always leads\b/.test(diagnostic.suggestion ?? '')) return diagnostic;
  const note = `A leader that is frozen or cut off counts until its session ends. To see when the next takes over, write “expect ${names[1] ?? 'bo'} leads”`;
  return { ...diagnostic, note: diagnostic.note === undefined ? note : `${diagnostic.note}. ${note}` };
}

/** Keys and charges belong to payments: a single call that has them was meant as one. */
function asPayment(diagnostic: Diagnostic, lines: readonly string[]): Diagnostic {
  const calls = lines.filter((line) => /^(?!#|expect)(?:the )?[\w-]+ calls /i.test(line));
  const isSingle = calls.length === 1 && / calls (?:the )?[\w-]+(?:,|$)/.test(calls[0]!);
  if (diagnostic.message !== needs('pay') || !isSingle) return diagnostic;
  const note = 'Only a payment has charges and keys';
  return {
    line: lines.indexOf(calls[0]!) + 1,
    message: note,
    note,
    suggestion: calls[0]!.replace(' calls ', ' pays '),
  };
}

/** What else could be expected, where nothing is offered. */
function withExamples(
  diagnostic: Diagnostic,
  { names, services, about = 'take', written, paths }: ScriptContext,
): Diagnostic {
  if (diagnostic.suggestion !== undefined || !/ nothing that happens$| can’t be checked$/.test(diagnostic.message))
    return diagnostic;
  const [who = 'ana', next = who] = names.filter((name) => !services.includes(name) && name !== 'breaker');
  const examples: Partial<Record<typeof about, string[]>> = {
    take:
      paths.length === 0 && written !== undefined
        ? ['no lost update', `${next} writes`]
        : [written === undefined ? 'the job runs twice' : 'no late write', `${next} holds the lock before 15 s`],
    stand: ['no false leader', `${next} leads before 20 s`],
    register: [`${who} is listed at the end`, `${who} is missing before 20 s`],
    call: ['no failed call', names.includes('breaker') ? 'the breaker stays open' : 'at most 9 calls'],
    pay: ['1 charge', `${who} gives up`],
  };
  const [one, other] = examples[about] ?? examples.take!;
  return {
    ...diagnostic,
    message: `${diagnostic.message}. What can be expected is, for example, “expect ${one}” or “expect ${other}”`,
  };
}

/** `kill zookeeper` is a sentence, but it isn't about somebody who takes part. */
function inOtherWords(diagnostic: Diagnostic, lines: readonly string[], scene: ScriptContext): Diagnostic {
  if (diagnostic.suggestion !== undefined || diagnostic.isAbsent) return diagnostic;
  const line = lines[diagnostic.line - 1]!;
  const said = inOurWords(line, scene);
  if (said) return { ...diagnostic, suggestion: said.text, also: said.tells };
  const absent = whyAbsent(line, scene);
  if (!absent) return diagnostic;
  return {
    line: diagnostic.line,
    message: absent.says,
    ...(absent.isDispensable ? { suggestion: '' } : { isAbsent: true }),
  };
}

function withOffersThatRun(text: string, { script, diagnostics }: Understood): Diagnostic[] {
  const [first] = diagnostics;
  if (first?.replacesText && first.suggestion !== undefined) return [wholeThatRuns(first, first.suggestion)];
  const lines = normalizedLines(text);
  const all = corrected(lines, diagnostics);
  // What was wrong only because of another line is right as it stands.
  if (all.left.length === 0) return all.found.filter(({ line, suggestion }) => suggestion !== lines[line - 1]);
  // Something in it can't be put right. What else is offered still is, and that line's removal, if the rest runs without it.
  const { gone, runs } = withoutThose(lines, all.left);
  const isClaim = (line: number) => /^expect\b/i.test(lines[line - 1]!);
  const hasClaims = lines.some((_, at) => isClaim(at + 1) && !gone.has(at + 1));
  const isApart = all.left.some((diagnostic) => diagnostic.isApart);
  const offered = all.found.filter(({ line }) => !gone.has(line));
  const others = [...gone.values()].map((last) => {
    const one = all.found.find(({ line }) => line === last.line);
    // What is wrong in the end says more than what was corrected on the way.
    const said = without(one?.isAbsent ? one : last);
    const isSpare = runs && hasClaims && (isApart || isClaim(last.line));
    return isSpare ? { ...said, suggestion: '', note: 'Without this line, the rest runs' } : said;
  });
  const found = [...offered, ...others].sort((a, b) => a.line - b.line);
  return runs || script.declarations.length > 0 || first?.isAbsent ? found : begun(found);
}

/** Leaves out what can't be put right. Where that is about another thing, all that belongs to it goes as well. */
function withoutThose(
  lines: readonly string[],
  left: readonly Diagnostic[],
): { gone: ReadonlyMap<number, Diagnostic>; runs: boolean } {
  const gone = new Map(left.map((diagnostic) => [diagnostic.line, diagnostic]));
  const others = lines.map((line, at) => (gone.has(at + 1) ? '' : line));
  const rest = corrected(others, once(others.join('\n')).diagnostics);
  const more = rest.left.filter(({ line }) => !gone.has(line));
  if (more.length > 0 && left.some(({ isApart }) => isApart)) {
    const all = withoutThose(lines, [...left, ...more]);
    if (all.runs) return all;
  }
  return { gone, runs: rest.left.length === 0 && !rest.found.some(({ line }) => gone.has(line)) };
}

/** Of a pasted program or configuration, other lines stay as they were, and may have mistakes of their own. */
function wholeThatRuns(diagnostic: Diagnostic, suggestion: string): Diagnostic {
  const lines = normalizedLines(suggestion);
  const { found, left } = corrected(lines, once(suggestion).diagnostics);
  if (left.length > 0) return without(diagnostic);
  for (const diagnostic of found) lines[diagnostic.line - 1] = diagnostic.suggestion!;
  const notes = [diagnostic, ...found].flatMap(({ note }) => note ?? []);
  return { ...diagnostic, suggestion: lines.join('\n'), ...(notes.length > 0 && { note: notes.join('. ') }) };
}

/** Of a text in which nobody takes part yet, the first mistake says how to begin. */
function begun([first, ...more]: readonly Diagnostic[]): Diagnostic[] {
  if (!first || more.some(({ suggestion }) => suggestion !== undefined)) return first ? [first, ...more] : [];
  const hint = `A text begins with who does what, as in “${example}”`;
  return [
    first.message.includes(example)
      ? first
      : { ...first, message: `${first.message}${/[?.]$/.test(first.message) ? '' : '.'} ${hint}` },
    ...more,
  ];
}

/** What can be said instead, where only what was written is known to be wrong. */
function without({ line, message }: Diagnostic): Diagnostic {
  return { line, message };
}

/** More than so many mistakes in a row, each of which shows only once the last is corrected, are no text. */
const mostRounds = 6;

/** Takes all that is offered, and what is offered then. @returns what was found on the way, and what is left at the end. */
function corrected(
  lines: readonly string[],
  diagnostics: readonly Diagnostic[],
): { found: Diagnostic[]; left: readonly Diagnostic[] } {
  const now = [...lines];
  const found = new Map<number, Diagnostic>();
  let left = diagnostics;
  for (let round = 0; left.length > 0; round++) {
    for (const diagnostic of left) found.set(diagnostic.line, together(found.get(diagnostic.line), diagnostic));
    const offered = left.filter(({ suggestion, replacesText: isAll }) => suggestion !== undefined && !isAll);
    if (offered.length === 0 || round === mostRounds) break;
    for (const { line, suggestion } of offered) now[line - 1] = suggestion!;
    left = once(now.join('\n')).diagnostics;
  }
  const all = [...found.values()].map((diagnostic) => ({ ...diagnostic, suggestion: now[diagnostic.line - 1]! }));
  return { found: all.sort((a, b) => a.line - b.line), left };
}

/** What is said of a line on the way to what it should be: how it began, and all that has to be said with the offer. */
function together(first: Diagnostic | undefined, next: Diagnostic): Diagnostic {
  if (!first || next.note === undefined) return first ?? next;
  return { ...first, note: first.note === undefined ? next.note : `${first.note}. ${next.note}` };
}
