import type { CodeLine } from '../../stage.ts';

/** @returns the lines, with the words that differ from the baseline marked. An added line is marked as a whole. */
export function markChanges(lines: readonly string[], baseline: readonly string[]): CodeLine[] {
  const marked: CodeLine[] = [];
  let next = 0;
  for (const [at, baseAt] of [...commonLines(lines, baseline), [lines.length, baseline.length] as const]) {
    const replaced = baseline.slice(next, baseAt);
    for (const text of lines.slice(marked.length, at)) {
      const indent = /^ */.exec(text)![0];
      const changed = changedRange(text, indent + takeClosest(text, replaced).trimStart());
      marked.push(changed ? { text, changed } : { text });
    }
    if (at < lines.length) marked.push({ text: lines[at]! });
    next = baseAt + 1;
  }
  return marked;
}

export interface ListedLine extends CodeLine {
  sign?: '+' | '-';
  /** In the new code. A removed line has none. */
  index?: number;
}

/** @returns all of the new code, with the removed lines in their places. Indentation alone is no change. */
export function wholeDiffOf(before: readonly string[], after: readonly string[]): ListedLine[] {
  const marked = markChanges(after, before);
  const listed: ListedLine[] = [];
  let [from, beforeFrom] = [0, 0];
  for (const [at, beforeAt] of [...commonLines(after, before), [after.length, before.length] as const]) {
    for (const text of before.slice(beforeFrom, beforeAt)) listed.push({ sign: '-', text });
    for (let index = from; index < at; index++) listed.push({ sign: '+', index, ...marked[index]! });
    if (at < after.length) listed.push({ index: at, text: after[at]! });
    [from, beforeFrom] = [at + 1, beforeAt + 1];
  }
  return listed;
}

export interface DiffLine extends ListedLine {
  /** Whose line it is, in a diff that changes several programs. */
  owner?: string;
}

/** @returns the lines that were removed and added, without the blank ones. An ellipsis stands for the code between them. */
export function diffOf(before: readonly string[], after: readonly string[]): DiffLine[] {
  const lines = wholeDiffOf(before, after).filter(({ text }) => text.trim() !== '');
  return lines.slice(0, lines.findLastIndex(({ sign }) => sign) + 1).flatMap((line, at) => {
    if (line.sign) return line;
    return lines[at - 1]?.sign ? { text: `${' '.repeat(indentOf(line.text))}…` } : [];
  });
}

type Pair = readonly [number, number];

const indentOf = (text: string): number => text.search(/\S/);
const hasWords = (text: string): boolean => /[\p{L}\d]/u.test(text);

/** @returns for a line of closing brackets, the line that opens them. */
function openerOf(lines: readonly string[], at: number): string | undefined {
  const indent = indentOf(lines[at]!);
  return lines.findLast((text, index) => index < at && indentOf(text) === indent)?.trim();
}

/**
 * What it is worth to take two lines for the same one. Indentation alone is no change. Blank lines and closing brackets are
 * everywhere, so they never outweigh a statement, and a bracket goes with the line that opens it.
 */
function likeness(a: readonly string[], i: number, b: readonly string[], j: number): number {
  if (a[i]!.trim() !== b[j]!.trim()) return 0;
  if (hasWords(a[i]!)) return 100;
  return Number(a[i] === b[j]) + (a[i]!.trim() !== '' && openerOf(a, i) === openerOf(b, j) ? 5 : 0);
}

/** @returns the indexes of the common subsequence that is worth the most. */
function commonLines(a: readonly string[], b: readonly string[]): Pair[] {
  const none = { worth: 0, pairs: [] as Pair[] };
  // For each line of `b`, the result from there on and from line `i + 1` of `a`.
  let below: (typeof none)[] = [];
  for (let i = a.length - 1; i >= 0; i--) {
    const row: typeof below = [];
    for (let j = b.length - 1; j >= 0; j--) {
      const [withoutA = none, withoutB = none, withoutBoth = none] = [below[j], row[j + 1], below[j + 1]];
      const best = withoutA.worth >= withoutB.worth ? withoutA : withoutB;
      const worth = withoutBoth.worth + likeness(a, i, b, j);
      const isPair = worth > withoutBoth.worth && worth >= best.worth;
      row[j] = isPair ? { worth, pairs: [[i, j], ...withoutBoth.pairs] } : best;
    }
    below = row;
  }
  return below[0]?.pairs ?? [];
}

/** Two lines are unrelated if their shared ends are less than this part of the shorter one. */
const minShared = 0.6;

/** Removes the candidate that `text` is an edit of. @returns it, or an empty line if there is none. */
function takeClosest(text: string, candidates: string[]): string {
  const scores = candidates.map((candidate) => {
    if (!hasWords(text) || !hasWords(candidate)) return 0;
    const [head, tail] = sharedEnds(text.trim(), candidate.trim());
    return (head + tail) / Math.min(text.trim().length, candidate.trim().length);
  });
  const best = Math.max(...scores);
  return best < minShared ? '' : candidates.splice(scores.indexOf(best), 1)[0]!;
}

/** @returns how many characters two texts share at the start, and how many of the rest at the end. */
function sharedEnds(a: string, b: string): Pair {
  const most = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < most && a[head] === b[head]) head++;
  while (head + tail < most && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  return [head, tail];
}

/** @returns undefined if the line has only lost characters, which leaves nothing to mark. */
function changedRange(text: string, before: string): CodeLine['changed'] {
  const [head, tail] = sharedEnds(text, before);
  let [from, to] = [head, text.length - tail];
  const beforeTo = before.length - tail;
  if (splitsWord(text, from) || splitsWord(before, from)) while (isInWord(text, from - 1)) from--;
  if (splitsWord(text, to) || splitsWord(before, beforeTo)) while (isInWord(text, to)) to++;
  while (from < to && /[ ,]/.test(text[from]!)) from++;
  while (from < to && text[to - 1] === ' ') to--;
  if (text[to] === ')' && /\([^)]*$/.test(text.slice(from, to))) to++;
  return /\w/.test(text.slice(from, to)) ? [from, to] : undefined;
}

function splitsWord(text: string, at: number): boolean {
  return isInWord(text, at - 1) && isInWord(text, at);
}

/** A decimal point is part of its number. */
function isInWord(text: string, at: number): boolean {
  return /\w/.test(text[at] ?? '') || (text[at] === '.' && /^\d\.\d$/.test(text.slice(at - 1, at + 2)));
}
