/** What a search that found nothing says, so that nobody takes it for a proof. */

import { sum } from '../../../collections/sum.ts';
import type { RaceCounts } from '../../../analysis/search/races/race-search.ts';
import { counted, formatCount } from '../../../text/count.ts';
import { formatLongDuration } from '../../../text/duration.ts';
import { formatFirst, formatList } from '../../../text/sentence.ts';
import { linesOf } from '../lines-of.ts';
import type { CaseSubject } from './case-subject.ts';
import { describeDisturbances, exactDuration, nameIn } from './heading.ts';
import type { UnjudgedReason } from './judge-run.ts';

export interface SummaryParagraph {
  topic: 'result' | 'tried' | 'assumed' | 'unjudged';
  text: string;
  /** Code to show after the text. */
  lines?: string[];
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
  stuck: {
    why: 'somebody waited for ever, because of either a deadlock or a fault that the design injects',
    remedy: 'Give the call a timeout, or search without that fault.',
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

export function summaryOf(subjects: readonly CaseSubject[], count: RaceCounts, runs: number): SummaryParagraph[] {
  const reasons = Object.keys(unjudgedTexts) as UnjudgedReason[];
  return [
    { topic: 'result', text: describeResult(subjects, runs) },
    { topic: 'tried', text: describeTried(count) },
    { topic: 'assumed', text: describeAssumptions(subjects) + describeDurable(subjects) },
    ...reasons.flatMap((reason) => describeUnjudged(subjects, reason) ?? []),
  ];
}

function describeResult(subjects: readonly CaseSubject[], runs: number): string {
  const cases = subjects.map(({ designCase }) => designCase);
  const ofCases = cases.length > 1 ? ` of ${cases.length} cases` : '';
  const result = `No counterexample in ${counted(runs, 'runs')}${ofCases}. This is no proof.`;
  const unclaimed = cases.filter(({ plan }) => plan.claims.every(({ kind }) => kind === 'bug'));
  if (unclaimed.length === 0) return result;
  const where = unclaimed.length < cases.length ? ` in ${formatList(unclaimed.map(({ title }) => `“${title}”`))}` : '';
  const sought = unclaimed.some(({ plan }) => plan.claims.length > 0) ? 'mistakes' : 'hangs and mistakes';
  return `${result} There is no claim or claim.always to break${where}, so it could find only ${sought}.`;
}

function describeTried({ tried, longestMs, isCutShort, areSinglesCutShort }: RaceCounts): string {
  const kinds: [count: number, one: string, several: string][] = [
    [tried.start, 'moved start', 'moved starts'],
    [tried.delay, 'late message', 'late messages'],
    [tried.drop, 'lost message', 'lost messages'],
    [tried.pause, 'freeze', 'freezes'],
    [tried.partition, 'partition', 'partitions'],
    [tried.kill, 'crash', 'crashes'],
    [tried.pair, 'pair of these', 'pairs of these'],
  ];
  const counts = kinds.flatMap(([count, one, several]) =>
    count > 0 ? `${formatCount(count)} ${count > 1 ? several : one}` : [],
  );
  if (counts.length === 0) return 'Tried only the design as written.';
  const rest = areSinglesCutShort ? 'single disturbances and pairs' : 'pairs';
  const budget = isCutShort ? ` The budget ran out, so some ${rest} weren’t tried.` : '';
  const longest = longestMs > 0 ? ` The longest fault lasted ${formatLongDuration(longestMs)}.` : '';
  return `Tried ${formatList(counts)}.${longest}${budget}`;
}

function describeAssumptions(subjects: readonly CaseSubject[]): string {
  const unreachedMs = Math.min(...subjects.map((subject) => subject.unreachedMs));
  const assumptions = [
    'a run has at most two disturbances',
    'every fault ends',
    unreachedMs < Infinity && `nothing outlasts a TTL or timeout of ${exactDuration(unreachedMs)}`,
    'no message is duplicated',
    'code is atomic between awaits',
    subjects.some(({ readsClock }) => readsClock) && 'all clocks agree',
    subjects.some(({ usesRandom }) => usesRandom)
      ? 'the initial data and random numbers never vary'
      : 'the initial data never varies',
  ];
  return `Assumed that ${formatList(assumptions.filter((text) => text !== false))}.`;
}

function describeDurable(subjects: readonly CaseSubject[]): string {
  const names = subjects.flatMap(({ designCase: { plan }, durableFields }) =>
    [...durableFields].flatMap(([who, fields]) => {
      const isStore = plan.columns.some(({ id, kind }) => id === who && kind === 'store');
      return (isStore ? ['keys'] : [...fields]).map((field) => `${nameIn(plan, who)}’s ${field}`);
    }),
  );
  if (names.length === 0) return '';
  return ` Every crash kept ${formatFirst([...new Set(names)], 8)}; put what a crash would erase in memory: { … }.`;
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
  const text = `Couldn’t judge ${runs}: ${why}. ${remedy} For example${inCase}, if ${how}:`;
  return { topic: 'unjudged', text, lines: linesOf(designCase.plan, example.disturbances) };
}
