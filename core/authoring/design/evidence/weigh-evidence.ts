/** A claim that is true has held only if the faults hit, the work ran, and the claim was at risk. */

import { preludeMs } from '../../../machines/program/design-protocol.ts';
import { formatDuration } from '../../../text/duration.ts';
import { capitalize, formatList } from '../../../text/sentence.ts';
import { holdsUnless, type Verdict } from '../../../text/verdict.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { handlesFaults, hasAssertion, uncalledFunction, unreachedCalls } from '../../sandbox/unrun-code.ts';
import type {
  CaseRun,
  ClaimResult,
  DesignCase,
  DesignDiagnostic,
  DesignGap,
  DesignJudgement,
  DesignRun,
} from '../design.ts';
import { fieldHistory } from '../field-history.ts';
import { idleLines, inCase, nameOf, uncaughtErrors } from '../findings.ts';
import type { InspectedCase } from '../inspect-case.ts';
import { lockServices } from '../lock-services.ts';
import { describeRisks, listFacts, riskOf, workSeenIn, type ClaimRisk, type InspectedRun } from './claim-risk.ts';
import { lateTruths, unfinishedWork, type Shortfall } from './unfinished-work.ts';
import { workloadsOf } from './workload.ts';
import { requestedFaults, writtenFaults, type WrittenFault } from './written-faults.ts';

interface CaseToWeigh extends CaseRun {
  /** Inspected after all cases have run. */
  inspected: InspectedCase | undefined;
  /** How it goes on without its `runUntil`, if that has cut it short. */
  sequel: DesignRun | undefined;
  withoutFaults: readonly TraceRecord[];
}

interface WeighedCase extends InspectedRun, Pick<CaseToWeigh, 'title' | 'sequel' | 'withoutFaults'> {
  faults: WrittenFault[];
  /** The faults that hit nothing, and the starts that come after the end. */
  misses: Miss[];
  /** Of the claims that are true. */
  risks: Map<ClaimResult, ClaimRisk>;
}

interface Miss extends DesignGap {
  /** The line takes no effect at all, which is the author's slip even in a design without claims. */
  isIdle: boolean;
}

/** What the cases of a design have in common. */
interface AllCases {
  cases: readonly WeighedCase[];
  /** What has missed in every case. */
  missed: readonly Miss[];
  hasFaults: boolean;
}

/** @param judged the simulated run of `source`, or a real one. */
export function toWeigh({ title, plan, asWritten }: CaseRun, source: DesignCase): CaseToWeigh {
  const inspected = source.inspect();
  const hasErrors = asWritten.claims.length > 0 && uncaughtErrors(asWritten.records).length > 0;
  const withoutFaults = hasErrors ? source.withoutFaults() : [];
  return { title, plan, asWritten, inspected, sequel: source.sequel(), withoutFaults };
}

/**
 * Sets what the diagram reads in these runs: their `missedFaults`, and the `verdict` and the `reliance` of their true claims.
 *
 * @returns the gaps of faults and assertions. Those of a claim are in its verdict.
 */
export function weighEvidence(given: readonly CaseToWeigh[]): Pick<DesignJudgement, 'gaps' | 'warnings' | 'evidence'> {
  const cases = given.map(weighed);
  const inspected = cases[0]?.inspected;
  const unreached = inspected ? unreachedCalls(inspected) : [];
  const unreachedFaults = unreached
    .filter(({ name, line }) => name === 'fault' && !isInLateStart(cases, line))
    .map(({ line }): Miss => ({ ...neverReached('fault', line), code: 'fault-hits-nothing', isIdle: false }));
  const missed = [...cases.flatMap(({ misses }) => misses), ...unreachedFaults].filter(
    (miss) => !cases.some((each) => isTestedIn(each, miss)),
  );
  const all = { cases, missed, hasFaults: missed.length > 0 || cases.some(({ faults }) => faults.length > 0) };
  const warnings = cases.flatMap((each) =>
    assess(each, all).map(({ line, message }) => ({ line, message: inCase(each, message) })),
  );
  const hasAssertions = inspected !== undefined && hasAssertion(inspected.program);
  const isJudged = ({ run }: WeighedCase): boolean => hasAssertions || run.plan.claims.length > 0;
  const hasClaims = cases.some(isJudged);
  const gaps: DesignGap[] = [];
  for (const { isIdle, ...gap } of distinct(missed, ({ line }) => String(line))) {
    if (hasClaims || isIdle) gaps.push(gap);
    else warnings.push(asWarning(gap));
  }
  for (const each of cases)
    for (const { isIdle: _, ...miss } of each.misses.filter((own) => !missed.includes(own))) {
      const gap = { ...miss, says: inCase(each, miss.says) };
      if (isJudged(each)) gaps.push(gap);
      else warnings.push(asWarning(gap));
    }
  for (const { name, line } of unreached.filter(({ name }) => name !== 'fault')) {
    const { program } = inspected!;
    const awaitsFault = !all.hasFaults && handlesFaults(program) && uncalledFunction(program) === undefined;
    if (awaitsFault) warnings.push(asWarning(neverReached(name, line)));
    else gaps.push(neverReached(name, line));
  }
  return {
    gaps,
    evidence: cases.flatMap(describeEvidence),
    warnings: distinct(warnings, ({ line, message }) => `${line} ${message}`),
  };
}

function neverReached(name: string, line: number): DesignGap {
  const advice = 'Make the run get to this line, or remove it.';
  return { code: 'never-reached', line, says: `The run never reaches this ${name}.`, advice };
}

const asWarning = ({ line, says, advice }: DesignGap): DesignDiagnostic => ({ line, message: `${says} ${advice}` });

function distinct<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return items.filter((item, index) => items.findIndex((other) => keyOf(other) === keyOf(item)) === index);
}

function weighed({ title, plan, asWritten: run, inspected, sequel, withoutFaults }: CaseToWeigh): WeighedCase {
  const ids = plan.columns.map(({ id }) => id);
  const source = { run, inspected, history: fieldHistory(run.records), workloads: workloadsOf(run.records, ids) };
  const faults = writtenFaults(run, source.workloads);
  const idle = idleLines(run).map((each): Miss => ({ ...each, isIdle: true }));
  const hasLateStart = idle.some(({ line }) => !run.unusedFaults.includes(line));
  const late = (sequel && !hasLateStart ? requestedFaults(sequel) : [])
    .filter(({ line = 1 }) => !faults.some((each) => each.line === line))
    .map(({ line = 1 }): DesignGap => ({
      code: 'after-the-end',
      line,
      says: 'This fault comes after the end of the run.',
      advice: 'Give runUntil a later time.',
    }));
  const others = [...faults.flatMap(({ miss }) => miss ?? []), ...late];
  const misses = [...idle, ...others.map((each): Miss => ({ ...each, isIdle: false }))];
  const risks = new Map(run.claims.filter(({ holds }) => holds).map((result) => [result, riskOf(source, result)]));
  return {
    ...source,
    title,
    sequel,
    withoutFaults,
    faults,
    misses: distinct(misses, ({ line }) => String(line)),
    risks,
  };
}

/** A start that comes too late is reported, so the faults in it needn't be. */
function isInLateStart(cases: readonly WeighedCase[], line: number): boolean {
  return cases.some(({ run, misses }) =>
    misses.some((miss) => miss.isIdle && miss.line <= line && !run.unusedFaults.includes(miss.line)),
  );
}

function isTestedIn({ run, faults, misses }: WeighedCase, { line, isIdle }: Miss): boolean {
  const written = isIdle ? [...faults, ...run.plan.starts] : faults;
  return written.some((each) => each.line === line) && !misses.some((miss) => miss.line === line);
}

/** Annotates the run of one case. @returns its warnings. */
function assess(each: WeighedCase, all: AllCases): DesignDiagnostic[] {
  const { cases, missed } = all;
  const services = each.risks.size > 0 ? lockServices(each.run) : [];
  // A fault that no case reaches is missing from all of them.
  const ownMisses = [...each.misses, ...missed.filter((miss) => cases.every(({ misses }) => !misses.includes(miss)))];
  const warnings = [...lateTruths(each), ...services.map(({ line, warning }) => ({ line, message: warning }))];
  for (const [result, risk] of each.risks) {
    const unfinished = unfinishedWork(each, result, risk);
    const shortfalls =
      result.claim.kind === 'bug'
        ? [unfinished]
        : [
            shortfallOfMiss(each, ownMisses[0], 'Correct that line, or remove it.'),
            shortfallOfRisk(each, all, result),
            unfinished,
            shortfallOfCalm(all, result),
          ];
    const shortfall = shortfalls.find((found) => found?.advice) ?? unfinished ?? shortfalls.find(Boolean);
    result.verdict = verdictOfTrueClaim(result, shortfall);
    if (services[0]) result.reliance = services[0].remark;
    if (shortfall?.warning && !shortfall.advice) warnings.push(shortfall.warning);
  }
  if (ownMisses.length > 0 && each.run.claims.every(({ claim }) => claim.kind === 'bug'))
    each.run.missedFaults = ownMisses.map((miss) => `Not tested: ${shortfallOfMiss(each, miss)!.reason}.`);
  return warnings;
}

function verdictOfTrueClaim({ claim: { line, text } }: ClaimResult, shortfall: Shortfall | undefined): Verdict {
  if (!shortfall) return holdsUnless([], text);
  const { reason, advice } = shortfall;
  const says = `It is true, but ${reason}.`;
  return holdsUnless(advice === undefined ? [] : [{ code: 'claim-untested', line, says, advice }], text, [says]);
}

function shortfallOfMiss({ faults }: WeighedCase, miss: Miss | undefined, advice?: string): Shortfall | undefined {
  if (!miss) return undefined;
  const fault = faults.find(({ line }) => line === miss.line);
  const reason = fault ? `the ${fault.noun} in line ${miss.line} hits nothing` : `line ${miss.line} never runs`;
  return { reason, advice };
}

/** A case without a fault only sets the scene for those with one, unless one of them makes the same claim. */
function shortfallOfCalm({ cases }: AllCases, { claim }: ClaimResult): Shortfall | undefined {
  const faulted = cases.filter(({ faults }) => faults.length > 0);
  const isShared = faulted.some(({ run }) => run.plan.claims.some(({ text }) => text === claim.text));
  if (faulted.length === 0 || isShared) return undefined;
  return {
    reason: `no fault happens in this case, as one does in “${faulted[0]!.title}”`,
    advice: 'Give this case a fault too, or remove its claim.',
  };
}

/** A fix may well keep a claim from any risk, so it is enough that one case puts it at risk. */
function shortfallOfRisk(each: WeighedCase, all: AllCases, result: ClaimResult): Shortfall | undefined {
  const isAtRisk = all.cases.some(({ run, risks }) =>
    run.claims.some((other) => other.claim.text === result.claim.text && risks.get(other)?.is !== 'none'),
  );
  if (isAtRisk) return undefined;
  const risk = each.risks.get(result)!;
  return { reason: `it is never at risk: ${listFacts(risk.facts)}`, advice: adviceOnRisk(each, risk, all.hasFaults) };
}

/** @returns undefined if a run without faults has done its work, because the claim may be about what only a fault brings about. */
function adviceOnRisk(
  { run, inspected, workloads }: WeighedCase,
  risk: ClaimRisk,
  hasFaults: boolean,
): string | undefined {
  if (risk.isMisspelt) return 'Correct the spelling.';
  // A claim that couldn't be inspected counts as at risk.
  const { program } = inspected!;
  const uncalled = uncalledFunction(program);
  if (uncalled !== undefined) return `Nothing calls ${uncalled}. Start it with at(), or correct the claim.`;
  const { active, hasAnybodyWorked } = workSeenIn(run.plan, workloads);
  const hasWorkRun = hasAnybodyWorked && risk.fields.some(({ who }) => active.has(who) || handlesFaults(program));
  if (hasWorkRun && !hasFaults) return undefined;
  return 'Add the work or the fault that could make it false, or else correct or remove the claim.';
}

/** Only for a case in which nothing is false, and a claim has held. */
function describeEvidence(each: WeighedCase): string[] {
  const { run, faults, risks, workloads } = each;
  const held = [...risks].filter(([{ verdict }]) => verdict?.status === 'holds');
  if (held.length === 0 || risks.size < run.claims.length || run.ending === 'hang') return [];
  const hits = faults.flatMap(({ noun, line, miss }) => (miss ? [] : `the ${noun} in line ${line}`));
  const workers = workloads.filter(({ turns }) => turns.length > 0);
  const lastMs = Math.max(preludeMs, ...workers.map(({ turns }) => turns.at(-1)!.atMs)) - preludeMs;
  const until =
    run.ending === 'cutShort'
      ? `until runUntil ends the run at ${formatDuration(run.endMs)}`
      : `until ${formatDuration(Math.round(lastMs))}`;
  const sentences = [
    hits.length === 0 ? 'no fault is injected' : `${formatList(hits)} hit${hits.length === 1 ? 's' : ''}`,
    workers.length === 0
      ? ''
      : `${listFacts(workers.map(({ who }) => nameOf(run.plan, who)))} work${workers.length === 1 ? 's' : ''} ${until}`,
    ...describeRisks(held.map(([, risk]) => risk)),
  ];
  return [inCase(each, sentences.flatMap((text) => (text ? `${capitalize(text)}.` : [])).join(' '))];
}
