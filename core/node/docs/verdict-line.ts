import type { Verdict } from '../../text/verdict.ts';
import type { CheckedFigure } from './check-figure.ts';
import type { DesignReport } from '../design/design-report.ts';
import { claimText, designStatus } from './design-verdict.ts';
import { printable } from '../../text/printable.ts';
import { earlierWordings } from './earlier-wordings.ts';
import type { Fence } from './fences.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { decodeEntities } from './markdown.ts';
import type { LineEdit } from './page-lines.ts';
import { asMarkdownText, indentOf, isBlank, paragraphAt } from './under-fence.ts';
import { unsupportedWords } from './unsupported-words.ts';

/** The quotation under a fence with its verdict, for sites such as GitHub that show the fence as plain text. */
export interface VerdictLine {
  /** From 0. */
  at: number;
  /** The current lines that `due` replaces. There are none if the fence has no verdict yet. */
  stands: string[];
  /** The lines that should be there, including blank ones. */
  due: string[];
  /** Why the current verdict fails. Without this, it differs from ours at most in its wording. */
  failure?: string | undefined;
}

/** How a verdict begins on a page, and what that claims. Pages keep these words, so none may be removed. */
const leads: Readonly<Record<string, Verdict['status']>> = {
  true: 'holds',
  'only by luck': 'holds',
  'only technically': 'holds',
  'not true': 'broken',
  'not quite': 'broken',
  'not tested': 'unknown',
};
const lead = new RegExp(`^(${Object.keys(leads).join('|')})(?:[.:!]| [-–—]|$) *`, 'i');
const linked = /^> \[.*\]\(((\S*)\/write\.html#text=\S*)\)$/;

const outOfDate = 'this verdict is out of date; --write updates it';

/**
 * @param lines of the page.
 * @param site the URL of a Zootrope site, to make a text's verdict a link. Without it, an existing link keeps its site.
 * @returns undefined for a text that expects nothing and has no link.
 */
export function verdictLine(
  lines: readonly string[],
  fence: Fence,
  proof: CheckedFigure,
  site?: string,
): VerdictLine | undefined {
  const { text } = fence;
  const { lesson, headline } = proof;
  // A false expectation is for the author to correct, and not for readers.
  if (!headline || headline.verdict?.status === 'broken') return undefined;
  const { written, inserted, replaced } = placeUnder(lines, fence);
  const [, writtenLink, linkedTo] = linked.exec(written ?? '') ?? [];
  const host = lesson ? undefined : (site?.replace(/\/$/, '') ?? linkedTo);
  // The page that opens knows no settings.
  const spec = readFence(text);
  const sentences = spec.text === text ? text : spec.text.trim();
  const link = `${host}/write.html#${new URLSearchParams({ text: sentences }).toString()}`;
  const says = asMarkdownText(headline.says);
  const due = `> ${host === undefined ? says : `[${says}](${link})`}`;
  const status = statusIn(headline.says);
  if (written === undefined) return status === undefined && host === undefined ? undefined : inserted(due);
  const words = asPlainText(written);
  if (statusIn(words) !== status || (status === undefined && writtenLink !== link)) return replaced(due, outOfDate);
  const facts = factsOf(proof).map((fact) => asPlainText(`> ${asMarkdownText(fact.replace(lead, ''))}`));
  const wrong = unsupportedWords(words.replace(lead, ''), facts);
  const problem = wrong?.isNumber
    ? 'doesn’t match the run; --write updates it'
    : 'isn’t what Zootrope says of this run; put your own words in another paragraph, and run --write';
  return replaced(due, wrong && `“${wrong.text}” in this verdict ${problem}`);
}

/** A release may have chosen another expectation to speak of, or other words for a lesson's run. */
function factsOf({ headline, expected, lesson }: CheckedFigure): string[] {
  const outcomes = lesson?.descriptions ?? [];
  return [
    headline!.says,
    ...expected.map(({ says }) => says),
    ...outcomes.flatMap((outcome) => [outcome, ...earlierWordings(outcome)]),
    ...(lesson && !lesson.isHarmed ? ['No harm done.'] : []),
  ];
}

/** A design's verdict lists its claims. It has no link, which would have to hold all the code. */
export function designVerdictLine(
  lines: readonly string[],
  fence: Fence,
  design: DesignReport,
): VerdictLine | undefined {
  if (designStatus(design) !== 0) return undefined;
  const { written, inserted, replaced } = placeUnder(lines, fence);
  const claims = design.claims.map((claim) => claimText(claim).replace(/[^.?!…]$/, '$&.')).join(' ');
  const due = `> ${claims === '' ? 'Not tested. This design has no claim.' : `True. ${asMarkdownText(printable(claims))}`}`;
  if (written === undefined) return claims === '' ? undefined : inserted(due);
  // The words are the author's own, so no release changes them: any others weren't checked.
  return replaced(due, asPlainText(due) === asPlainText(written) ? undefined : outOfDate);
}

/** @returns the verdict under a fence as one line, if it has one, and functions that put another there. */
function placeUnder(lines: readonly string[], fence: Fence) {
  const { lastLine } = fence;
  const indent = indentOf(fence);
  let at = lastLine;
  while (at < lines.length && isBlank(lines[at])) at++;
  const paragraph = quotedParagraph(lines, at, indent);
  const written = `> ${paragraph.join(' ')}`;
  function replaced(due: string, failure: string | undefined): VerdictLine {
    // A formatter may have wrapped a sentence. The lines after it may be the author's, so they become another paragraph.
    const length = (failure && paragraph.findIndex((line) => /[.?!…)]$/.test(line)) + 1) || paragraph.length;
    const stands = lines.slice(at, at + length);
    if (written === due) return { at, stands, due: stands };
    return { at, stands, due: [indent + due, ...(length < paragraph.length ? [`${indent}>`] : [])], failure };
  }
  return {
    written: isVerdict(written) ? written : undefined,
    replaced,
    inserted: (due: string): VerdictLine => ({
      at: lastLine,
      stands: [],
      due: paragraphAt(lines, lastLine, fence, indent + due),
    }),
  };
}

/** @returns the first paragraph of the quotation that begins at a line, without its marks. Its later lines may lack them. */
function quotedParagraph(lines: readonly string[], from: number, indent: string): string[] {
  const paragraph: string[] = [];
  for (let at = from; lines[at]?.startsWith(indent) && !isBlank(lines[at]); at++) {
    const line = lines[at]!.slice(indent.length).trim();
    if (!(at === from ? /^>/ : /^(>|\p{L}|\d+\b(?![.)] ))/u).test(line) || /^> *(```|~~~|!\[)/.test(line)) break;
    paragraph.push(line.replace(/^>\s*/, ''));
  }
  return paragraph;
}

/** @param line without its indent. */
export function isVerdict(line: string): boolean {
  return linked.test(line) || (line.startsWith('>') && lead.test(asPlainText(line)));
}

/** @returns the edits that bring these verdicts up to date. */
export function verdictEdits(verdicts: readonly VerdictLine[]): LineEdit[] {
  return verdicts
    .filter(({ stands, due }) => stands.join('\n') !== due.join('\n'))
    .map(({ at, stands, due }) => ({ from: at, to: at + stands.length, lines: due }));
}

/** @returns what a reader sees of a written verdict. */
function asPlainText(quotation: string): string {
  const markup = /^>|\\(.)|\]\(\S*\)|<[^<>]*>|[*_`[]/g;
  return decodeEntities(quotation.replace(markup, '$1')).replace(/\s+/g, ' ').trim();
}

/** @returns what a verdict's first words claim, or undefined if it only describes the run. */
function statusIn(words: string): Verdict['status'] | undefined {
  return leads[lead.exec(words)?.[1]?.toLowerCase() ?? ''];
}
