import { whyAbsent } from './unsupported.ts';
import { explained } from './typos.ts';
import { pastedLog, outlineOf } from './outline.ts';
import { inOurWords } from './rewrite/rewrite-sentence.ts';
import { nowhere, type ScriptContext } from './rewrite/context.ts';
import { chat, code, pastedConfiguration, otherConfiguration, serverConfiguration } from './pasted.ts';
import { readLine } from '../parse/parse-line.ts';
import { add, nothingTold, readPlain } from '../parse/parse-text.ts';
import { longestMs } from '../parse/limits.ts';
import { sceneIn } from './infer-context.ts';
import { textLimits, normalizedLines, sentencesIn, type Written, tokenize } from '../parse/tokens.ts';
import { mayHaveSteps, stepByStep } from './step-by-step.ts';
import { Slip, type Diagnostic, type Script } from '../parse/script.ts';

/** Reads a text, a sentence at a time. Nothing in it is passed over: what isn't understood is a mistake. */
export function read(text: string): { script: Script; diagnostics: Diagnostic[]; scene: ScriptContext } {
  const script = nothingTold();
  const lines = normalizedLines(text.slice(0, 2 * textLimits.characters));
  if (text.length > textLimits.characters || lines.length > textLimits.lines) {
    const says = `That’s too long: a text has at most ${textLimits.lines} lines and ${textLimits.characters} characters`;
    return {
      script,
      diagnostics: [{ line: Math.min(lines.length, textLimits.lines + 1), message: says }],
      scene: nowhere,
    };
  }
  const pasted = pastedIn(lines);
  if (pasted) return { script, diagnostics: [pasted], scene: nowhere };

  const sentences = sentencesIn(lines);
  const scene = sceneIn(sentences);
  const steps = stepByStep(lines, scene);
  if (steps) return { script, diagnostics: [steps], scene };
  const diagnostics: Diagnostic[] = [];
  for (const written of sentences) {
    try {
      add(script, written, scene.names, scene.faultMs);
    } catch (error) {
      if (!(error instanceof Slip)) throw error;
      diagnostics.push(mistakeOf(written, explained(error), scene));
    }
  }
  // Where nobody takes part, the whole text is about something else: one sentence says so.
  const [foreign] = diagnostics.filter((diagnostic) => diagnostic.rank !== undefined).sort((a, b) => a.rank! - b.rank!);
  if (foreign && script.declarations.length === 0) return { script, diagnostics: [foreign], scene };
  // Of several sentences in a line, what can't be had at all says most.
  diagnostics.sort((a, b) => a.line - b.line || Number(b.isAbsent ?? 0) - Number(a.isAbsent ?? 0));
  const isStory =
    !diagnostics.some(({ rank }) => rank !== undefined) &&
    tellsMore(diagnostics, lines, script.declarations.length > 0);
  if (isStory) return { script, diagnostics: [storyOf(lines, diagnostics[0]!)], scene };
  const tooLong = diagnostics.length > 0 ? longerThanRuns(sentences, diagnostics) : [];
  return { script, diagnostics: tooLong.length > 0 ? tooLong : diagnostics, scene };
}

/** @returns what `read` does, for a text that needs no help; otherwise undefined. Many times faster, since it works out no scene. */
export function readQuickly(text: string): Script | undefined {
  const script = readPlain(text);
  if (!script) return undefined;
  const lines = normalizedLines(text);
  return pastedIn(lines) || mayHaveSteps(lines) ? undefined : script;
}

function pastedIn(lines: readonly string[]): Diagnostic | undefined {
  return [chat, pastedConfiguration, serverConfiguration, otherConfiguration, pastedLog, code]
    .map((find) => find(lines))
    .find(Boolean);
}

function mistakeOf({ line, text, before, after }: Written, slip: Slip, scene: ScriptContext): Diagnostic {
  const offer = ({ text: right, also }: Repaired): Diagnostic => {
    const suggestion = `${before}${right}${after === '' ? '' : `.${after}`}`;
    // What is wrong with a line shows from what is right: a slip that leads elsewhere speaks of something else.
    const isPlain = / isn’t understood$| nothing that happens$|be checked$/.test(slip.message);
    const isIt = isPlain || slip.suggestion === undefined || (slip.suggestion === right && also.length === 0);
    return {
      line,
      message: isIt ? slip.message : `“${text}” isn’t understood`,
      suggestion,
      ...(also.length > 0 && { also }),
    };
  };
  if (/^(?:\/\/|--)/.test(text)) return { line, message: 'A comment begins with #' };
  const said = inOurWords(text, scene);
  const ours = said && repaired(said.text, scene.names);
  if (ours?.text === said?.text && ours) return offer({ ...ours, also: said.tells });
  const absent = whyAbsent(text, scene);
  if (absent?.isDispensable) return { line, message: absent.says, suggestion: `${before}${after}`.trim() };
  if (absent)
    return { line, message: absent.says, isAbsent: true, ...(absent.rank !== undefined && { rank: absent.rank }) };
  const found = ours ? { ...ours, also: [...said.tells, ...ours.also] } : repaired(slip.suggestion, scene.names);
  return found ? offer(found) : { line, message: slip.message };
}

/** No correction helps a run that would take too long. */
function longerThanRuns(sentences: readonly Written[], diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const others = sentences.filter(
    ({ line }) =>
      !diagnostics.some(
        (diagnostic) => diagnostic.line === line && (diagnostic.isAbsent ?? diagnostic.suggestion === ''),
      ),
  );
  return others.flatMap(({ line, text }) => {
    const long = text.startsWith('#')
      ? undefined
      : tokenize(text).find(
          (token) =>
            token.kind === 'time' && token.value > longestMs && /[a-z]$/i.test(text.slice(token.from, token.to)),
        );
    return long
      ? [{ line, message: `A run lasts 10 min at most, and ${long.text} is longer. Try it with shorter times` }]
      : [];
  });
}

/** Somebody has pasted what happened to them: to correct every line of that would help nobody. */
function tellsMore(diagnostics: readonly Diagnostic[], lines: readonly string[], hasBegun: boolean): boolean {
  const claims = [...lines, ...diagnostics.map(({ suggestion: suggestion = '' }) => suggestion)];
  if (diagnostics.length === 0 || claims.some((line) => isClaim.test(line))) return false;
  // What says nothing new can go, and tells no story.
  const kept = diagnostics.flatMap(({ line, suggestion }) => {
    if (suggestion === '') return [];
    const words = lines[line - 1]!.toLowerCase().split(/\W+/).filter(Boolean);
    const now = (suggestion ?? '').toLowerCase().split(/\W+/);
    return words.filter((word) => now.includes(word)).length / words.length;
  });
  if (!hasBegun && lines.some((line) => line.split(' ').length > 7 && line.endsWith('?'))) return true;
  const longest = Math.max(...diagnostics.map(({ line }) => lines[line - 1]!.split(/\s+/).length));
  if (longest > 24) return true;
  return (
    kept.length > 0 &&
    (diagnostics.length >= 3 || (!hasBegun && longest > 12)) &&
    kept.reduce((sum, share) => sum + share, 0) / kept.length < 0.45
  );
}

/** A line that starts like this asks whether something is true; it doesn't tell a story. */
const isClaim = /^(expect|assert|verify)\b/i;

function storyOf(lines: readonly string[], { line }: Diagnostic): Diagnostic {
  const says = 'This tells a story, and a sentence says one thing';
  return { line, message: says, suggestion: outlineOf(lines), replacesText: true };
}

interface Repaired {
  text: string;
  /** What else was wrong with it. */
  also: readonly string[];
}

/** A sentence may have more than one mistake. @returns it without any, or nothing: what is offered is always understood. */
function repaired(sentence: string | undefined, names: readonly string[]): Repaired | undefined {
  const also: string[] = [];
  let text = sentence;
  for (let tries = 0; text !== undefined && tries < 8; tries++)
    try {
      // What is offered may be two sentences.
      for (const sentence of sentencesIn([text])) readLine(sentence.text, names);
      return { text, also };
    } catch (error) {
      if (!(error instanceof Slip)) throw error;
      const slip = explained(error);
      also.push(slip.message);
      text = slip.suggestion;
    }
  return undefined;
}
