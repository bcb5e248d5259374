/** What a search that found nothing says, so that nobody takes it for a proof. */

import { sum } from '../../../collections/sum.ts';
import type { CoverageGaps } from '../../../analysis/search/races/coverage.ts';
import type { RaceCounts } from '../../../analysis/search/races/race-search.ts';
import { counted, formatCount } from '../../../text/count.ts';
import { formatLongDuration } from '../../../text/duration.ts';
import { formatList } from '../../../text/sentence.ts';
import { describeImplied, describeStandIns, describeStated } from './assumptions-text.ts';
import type { CaseSubject } from './case-subject.ts';
import { describeDisturbances } from './heading.ts';
import { linesFor, type UnjudgedReason } from './judge-run.ts';
import { describeReach } from './reach.ts';
import { changeWords, describeUntried } from './untried.ts';

export interface SummaryParagraph {
  topic: 'result' | 'unjudged' | 'idleClaim' | 'untried' | 'reached' | 'standIn' | 'assumed' | 'outside' | 'tried';
  text: string;
  /** Code to show after the text. */
  lines?: string[];
  /** It says that something wasn't tested. A search with such a paragraph is neither a pass nor a failure. */
  isGap?: true;
}

export interface QuietSearch {
  subjects: readonly CaseSubject[];
  count: RaceCounts;
  runs: number;
  /** How many counterexamples were set aside, to find another. */
  known: number;
  /** What breaks if the assumptions are lifted. */
  outside: { heading: string; lines: string[] }[];
}

const unjudgedTexts: Record<UnjudgedReason, { why: string; remedy: string }> = {
  livelock: {
    why: 'the code was still going at the limit although nothing was lost, which may be a livelock',
    remedy: 'Limit the loop, or add runUntil and claim that the work gets done.',
  },
  stranded: {
    why: 'a claim was false, but somebody was left waiting for ever',
    remedy: 'Give the call a timeout, or use claim.always.',
  },
  uncaught: {
    why: 'a claim was false, but a call had failed and nothing caught the error',
    remedy: 'Catch or retry it, or use claim.always.',
  },
  skewed: {
    why: 'a claim that reads the true time was false while a participant’s clock was wrong',
    remedy: 'Claim something about what the participants do, not about their deadlines.',
  },
  stuck: {
    why: 'somebody waited for ever, because of either a deadlock or a fault that the design injects',
    remedy: 'Give the call a timeout, or search without that fault.',
  },
  blocked: {
    why: 'somebody waited for ever after a connection to ZooKeeper broke, although every claim held',
    remedy: 'Claim that the work gets done.',
  },
  skipped: {
    why: 'a claim was false, but an at() never ran because its participant was down',
    remedy: 'Claim something that holds without that work, or use claim.always.',
  },
  cutShort: {
    why: 'runUntil ended the run while a claim was false, and a longer one didn’t settle that',
    remedy: 'Claim something that holds however long the run is, or use claim.always.',
  },
  endless: {
    why: 'the code was still going at the limit, after a crash or a lost message',
    remedy: 'Limit the loop, or add runUntil and claim that the work gets done.',
  },
};

export function summaryOf(search: QuietSearch): SummaryParagraph[] {
  const { subjects, count, outside } = search;
  const reasons = Object.keys(unjudgedTexts) as UnjudgedReason[];
  const stated = describeStated(subjects.map(({ designCase }) => designCase));
  const { idleClaims, isEveryClaimIdle, unrunCode } = describeReach(subjects, search.runs);
  const { named, unnamed } = describeUntried(subjects);
  const isCalm = subjects.every(({ tried }) => tried.byKind.size === 0);
  const untried = [...(isCalm ? ['No fault was tried.'] : []), ...(named ? [named] : [])].join(' ');
  const paragraphs = (topic: SummaryParagraph['topic'], texts: string[]): SummaryParagraph[] =>
    texts.flatMap((text) => (text ? { topic, text } : []));
  return [
    { topic: 'result', text: `${isCalm || isEveryClaimIdle ? 'Not tested. ' : ''}${describeResult(search)}` },
    ...reasons.flatMap((reason) => describeUnjudged(subjects, reason) ?? []),
    ...paragraphs('idleClaim', idleClaims).map(asGap),
    ...paragraphs('untried', [untried]).map(asGap),
    ...paragraphs('reached', unrunCode),
    ...paragraphs('standIn', [describeStandIns(subjects).join(' ')]),
    { topic: 'assumed', text: [...stated, describeImplied(subjects)].join(' ') },
    ...outside.map(({ heading, lines }) => ({ topic: 'outside' as const, text: heading, lines })),
    { topic: 'tried', text: describeTried(count) + (unnamed ? ` ${unnamed}` : '') + describeGaps(count) },
  ];
}

const asGap = (paragraph: SummaryParagraph): SummaryParagraph => ({ ...paragraph, isGap: true });

export function countUnjudged(subjects: readonly CaseSubject[]): number {
  return sum(subjects.flatMap(({ unjudged }) => [...unjudged.values()].map(({ count }) => count)));
}

function describeResult({ subjects, runs, known }: QuietSearch): string {
  const cases = subjects.map(({ designCase }) => designCase);
  const all = `${counted(runs, 'runs')}${cases.length > 1 ? ` of ${cases.length} cases` : ''}`;
  const counterexample = known > 0 ? 'other kind of counterexample' : 'counterexample';
  const unjudged = countUnjudged(subjects);
  const caveat = 'This is no proof, and no run had more than two disturbances.';
  const result =
    unjudged > 0
      ? `Couldn’t judge ${formatCount(unjudged)} of ${all}, and found no ${counterexample} in the rest. ${caveat}`
      : `No ${counterexample} in ${all}. ${caveat}`;
  const unclaimed = cases.filter(({ plan }) => plan.claims.every(({ kind }) => kind === 'bug'));
  if (unclaimed.length === 0) return result;
  const where = unclaimed.length < cases.length ? ` in ${formatList(unclaimed.map(({ title }) => `“${title}”`))}` : '';
  const sought = unclaimed.some(({ plan }) => plan.claims.length > 0) ? 'mistakes' : 'hangs and mistakes';
  return `${result} There is no claim or claim.always to break${where}, so it could find only ${sought}.`;
}

const changeNames = { ...changeWords, pair: { one: 'pair of these', several: 'pairs of these' } };

function describeTried({ tried, longestMs }: RaceCounts): string {
  const counts = Object.entries(changeNames).flatMap(([kind, { one, several }]) => {
    const count = tried[kind as keyof typeof changeNames] ?? 0;
    return count > 0 ? `${formatCount(count)} ${count > 1 ? several : one}` : [];
  });
  if (counts.length === 0) return 'Tried only the design as written.';
  const longest = longestMs > 0 ? ` The longest fault lasted ${formatLongDuration(longestMs)}.` : '';
  return `Tried ${formatList(counts)}.${longest}`;
}

function describeGaps({ gaps, isCutShort }: RaceCounts): string {
  if (!gaps || !isCutShort) return '';
  const describe = ({ untried, unfinished }: CoverageGaps, subject: string): string => {
    const shares = [
      ...(untried > 0 ? [`${formatShare(untried)} weren’t tried`] : []),
      ...(unfinished > 0 ? [`${formatShare(unfinished)} were tried at only some times`] : []),
    ];
    return shares.length === 0 ? '' : ` Of the ${subject}, ${shares.join(', and ')}.`;
  };
  return ` The budget ran out.${describe(gaps.singles, 'single disturbances')}${describe(gaps.pairs, 'pairs')}`;
}

function formatShare(share: number): string {
  if (share < 0.01) return 'under 1%';
  return share > 0.99 ? 'over 99%' : `about ${Math.round(share * 100)}%`;
}

function describeUnjudged(subjects: readonly CaseSubject[], reason: UnjudgedReason): SummaryParagraph | undefined {
  const affected = subjects.filter(({ unjudged }) => unjudged.has(reason));
  if (affected.length === 0) return undefined;
  const runs = counted(sum(affected.map(({ unjudged }) => unjudged.get(reason)!.count)), 'runs');
  const { designCase, unjudged } = affected[0]!;
  const { example } = unjudged.get(reason)!;
  const { why, remedy } = unjudgedTexts[reason];
  const inCase = designCase.title === undefined ? '' : ` in “${designCase.title}”`;
  const how = describeDisturbances(example.run, example.disturbances);
  const text = `In ${runs}, ${why}. ${remedy} For example${inCase}, if ${how}:`;
  return { topic: 'unjudged', text, lines: linesFor(example), isGap: true };
}
