import { verdictOf } from '../../language/judge/verdict.ts';
import type { Fence } from './fences.ts';
import type { Proof } from './prove.ts';

/** The quotation under a fence with its verdict, for sites such as GitHub that show the fence as plain text. */
export interface VerdictLine {
  /** From 0. */
  at: number;
  /** The current line, if it is a verdict. */
  stands?: string;
  /** The lines that should be there, including blank ones. */
  due: string[];
}

const plain = /^> (?:True|Not true)\. /;
const linked = /^> \[.*\]\((\S*)\/write\.html#text=\S*\)$/;

/**
 * @param lines of the page.
 * @param site the URL of a Zootrope site, to make the verdict a link. Without it, an existing link keeps its site.
 * @returns undefined for a text that expects nothing and has no link.
 */
export function verdictLine(
  lines: readonly string[],
  { text, lastLine, before }: Fence,
  { played }: Proof,
  site?: string,
): VerdictLine | undefined {
  const verdict = verdictOf(played);
  if (!verdict) return undefined;
  const indent = before.replace(/[^>\s]/g, ' ');
  const isApart = /^[>\s]*$/.test(lines[lastLine] ?? '');
  const at = isApart ? lastLine + 1 : lastLine;
  const stands = lines[at]?.startsWith(indent) ? lines[at].slice(indent.length) : '';
  const [, linkedTo] = linked.exec(stands) ?? [];
  const host = site?.replace(/\/$/, '') ?? linkedTo;
  const link = `${host}/write.html#${new URLSearchParams({ text }).toString()}`;
  const due = `${indent}> ${host === undefined ? verdict.says : `[${verdict.says}](${link})`}`;
  if (linkedTo !== undefined || plain.test(stands)) return { at, stands: lines[at]!, due: [due] };
  if (verdict.is === 'open' && host === undefined) return undefined;
  const empty = indent.trimEnd();
  return { at: lastLine, due: isApart ? [empty, due] : [empty, due, empty] };
}

/** @returns the lines of a page with every verdict as it should be. */
export function withVerdicts(lines: readonly string[], verdicts: readonly VerdictLine[]): string[] {
  const written = [...lines];
  for (const { at, stands, due } of verdicts.toReversed()) written.splice(at, stands === undefined ? 0 : 1, ...due);
  return written;
}
