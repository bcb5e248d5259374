/** A text that is being edited, and the check that every proposed edit has to pass. */
import { buildSetup } from '../build/builders.ts';
import { participantsOf, type Participants } from '../build/participants.ts';
import type { Setup, SetupBuilder } from '../build/setup.ts';
import { validate } from '../build/validate.ts';
import { ParseError, type Diagnostic } from '../parse/diagnostic.ts';
import { parseSentence, type Sentence } from '../parse/parse-sentence.ts';
import { checkLength, parseText } from '../parse/parse-text.ts';
import type { Script } from '../parse/script.ts';
import { outlineOf, type SentenceOutline } from './outline.ts';
import type { TextChoice, TextSpan } from './types.ts';

/** All but `text` and `sentences` describes the text without its wrong lines. */
export interface TextDraft extends Participants {
  text: string;
  sentences: readonly SentenceOutline[];
  wrongLines: readonly string[];
  script: Script;
  /** Undefined if nobody takes part. It isn't for running: see `builderFor`. */
  setup: Setup | undefined;
}

export interface Splice extends TextSpan {
  insert: string;
}

export interface ProposedEdit {
  label: string;
  group?: string;
  /** The caret goes after the first. */
  edits: readonly Splice[];
  /** Of a group's proposals with the same key, only the first valid one is offered. By default, the label. */
  key?: string | undefined;
  /** Whether other lines may be removed if they no longer apply. */
  mayDrop?: boolean;
}

/** With their line ends. */
const linesOf = (text: string): string[] => text.split(/(?<=[\n\u2028\u2029]|\r(?!\n))/);

/** Building is most of the cost, and only serves to check references, so a crowd is built with few members besides the named ones. */
function builderFor(text: string): SetupBuilder {
  const named = new Set(text.toLowerCase().match(/(?<=-)\d+/g)).add('1').add('2');
  return (participants) => {
    const last = participants.clients.at(-1);
    const clients = participants.clients.filter(
      (client) => !client.isCrowd || client === last || named.has(/(\d+)\D*$/.exec(client.name)![1]!),
    );
    return buildSetup({ ...participants, clients, names: clients.map(({ name }) => name) });
  };
}

function check(lines: readonly string[]): { script: Script; setup?: Setup; diagnostics: Diagnostic[] } {
  const text = lines.join('');
  const { script, diagnostics } = parseText(text);
  return diagnostics.length > 0 ? { script, diagnostics } : { script, ...validate(script, builderFor(text)) };
}

/**
 * Blanks wrong lines until the rest is valid.
 *
 * @param mayDrop if it refuses the index of a wrong line, the result has no setup.
 */
function prune(all: readonly string[], mayDrop: (at: number) => boolean) {
  const dropped = new Set<number>();
  for (;;) {
    const { script, setup, diagnostics } = check(all.map((line, at) => (dropped.has(at) ? ' \n' : line)));
    if (diagnostics.length === 0) return { script, setup, dropped };
    const wrong = diagnostics.map(({ line }) => line - 1);
    const isStuck = diagnostics[0]!.code === 'no-participants' || wrong.some((at) => dropped.has(at) || !mayDrop(at));
    if (isStuck) return { script, setup: undefined, dropped };
    for (const at of wrong) dropped.add(at);
  }
}

export function draftOf(text: string): TextDraft {
  const lines = checkLength(text) ? [] : linesOf(text);
  const { script, setup, dropped } = prune(lines, () => true);
  const wrongLines = lines.filter((_, at) => dropped.has(at)).map((line) => line.trim());
  return { ...participantsOf(script), text, sentences: outlineOf(text), wrongLines, script, setup };
}

export const replace = ({ from, to }: TextSpan, insert: string): Splice => ({ from, to, insert });

export const insertAt = (at: number, insert: string): Splice => ({ from: at, to: at, insert });

export const lineEndOf = (text: string): string => (text.includes('\r\n') ? '\r\n' : '\n');

/** Removes a sentence, and its line if that has no other. */
export function removal(text: string, { from, to }: TextSpan): Splice {
  const before = /.*$/.exec(text.slice(0, from))![0];
  const end = to + /^[.;! \t]*/.exec(text.slice(to))![0].length;
  const lineEnd = /^(?:\r?\n|$)/.exec(text.slice(end))?.[0];
  if (/\p{L}/u.test(before) || lineEnd === undefined) return { from, to: end, insert: '' };
  return { from: from - before.length, to: end + lineEnd.length, insert: '' };
}

export function applyEdits(original: string, edits: readonly Splice[]): Pick<TextChoice, 'text' | 'caret'> {
  let [text, end, caret] = ['', 0, 0];
  for (const edit of edits.toSorted((a, b) => a.from - b.from)) {
    text += original.slice(end, edit.from) + edit.insert;
    end = Math.max(end, edit.to);
    if (edit === edits[0]) caret = text.length;
  }
  return { text: text + original.slice(end), caret };
}

/** @returns undefined unless the new text is valid, apart from untouched lines that were wrong before. */
export function accept(
  draft: TextDraft,
  { label, group, edits, mayDrop = false }: ProposedEdit,
): TextChoice | undefined {
  const edited = applyEdits(draft.text, edits);
  if (edited.text === draft.text || checkLength(edited.text)) return undefined;
  const lines = linesOf(edited.text);
  const before = linesOf(edited.text.slice(0, edited.caret));
  const own = edits[0]!.insert === '' && /(^|\n)$/.test(before.at(-1)!) ? -1 : before.length - 1;
  const checked = lines.map((line, at) => (at !== own && draft.wrongLines.includes(line.trim()) ? ' \n' : line));
  const { setup, dropped } = prune(checked, (at) => mayDrop && at !== own);
  if (!setup) return undefined;
  const kept = (all: readonly string[]) => all.filter((_, at) => !dropped.has(at)).join('');
  const text = /\n$/.test(draft.text) ? kept(lines) : kept(lines).replace(/\r?\n$/, '');
  const note = noteOn(lines.filter((_, at) => dropped.has(at)));
  return { label: label + note, ...(group && { group }), text, caret: Math.min(text.length, kept(before).length) };
}

function noteOn([first, ...others]: readonly string[]): string {
  if (first === undefined) return '';
  return others.length === 0
    ? ` (removes “${first.trim()}”)`
    : ` (removes ${others.length + 1} lines that no longer apply)`;
}

/** @returns the valid proposals, with each group where it first appears. */
export function offer(draft: TextDraft, proposals: readonly ProposedEdit[]): TextChoice[] {
  const choices = new Map<string, TextChoice>();
  for (const proposal of proposals) {
    const key = `${proposal.group} ${proposal.key ?? proposal.label}`;
    const choice = choices.has(key) ? undefined : accept(draft, proposal);
    if (choice) choices.set(key, choice);
  }
  const groups = proposals.map(({ group }) => group);
  return uniqueBy([...choices.values()], ({ text }) => text).sort(
    (a, b) => groups.indexOf(a.group) - groups.indexOf(b.group),
  );
}

export function uniqueBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  const seen = new Set<unknown>();
  return items.filter((item) => seen.size < seen.add(keyOf(item)).size);
}

export function tryParse(sentence: string, names: readonly string[]): Sentence | undefined {
  try {
    return parseSentence(sentence, names);
  } catch (error) {
    if (error instanceof ParseError) return undefined;
    throw error;
  }
}
