/** A claim that is true has held only if the faults hit, the work ran, and the claim was at risk. */

import { preludeMs } from '../../../machines/program/design-protocol.ts';
import { formatDuration } from '../../../text/duration.ts';
import { capitalize, formatList } from '../../../text/sentence.ts';
import { unreachedCalls } from '../../sandbox/unrun-code.ts';
import type {
  CaseRun,
  ClaimDoubt,
  ClaimResult,
  DesignCase,
  DesignDiagnostic,
  DesignRun,
  Evidence,
  EvidenceGap,
} from '../design.ts';
import { fieldHistory } from '../field-history.ts';
import { inCase, nameOf, untestedLines } from '../findings.ts';
import type { InspectedCase } from '../inspect-case.ts';
import { lockServices } from '../lock-services.ts';
import { describeRisks, listFacts, riskOf, type ClaimRisk, type InspectedRun } from './claim-risk.ts';
import { lateTruths, unfinishedWork } from './unfinished-work.ts';
import { workloadsOf } from './workload.ts';
import { requestedFaults, writtenFaults, type WrittenFault } from './written-faults.ts';

interface CaseToWeigh extends CaseRun {
  /** Inspected after all cases have run. */
  inspected: InspectedCase | undefined;
  /** How it goes on without its `runUntil`, if that has cut it short. */
  sequel: DesignRun | undefined;
}

interface WeighedCase extends InspectedRun, Pick<CaseToWeigh, 'title' | 'sequel'> {
  faults: WrittenFault[];
  /** The faults that hit nothing, and the starts that come after the end. */
  misses: Miss[];
  /** Of the claims that are true. */
  risks: Map<ClaimResult, ClaimRisk>;
}

interface Miss extends DesignDiagnostic {
  /** Whether `findingsOf` or `warningsOf` has it. */
  isReported: boolean;
}

/** @param judged the simulated run of `source`, or a real one. */
export function toWeigh({ title, plan, asWritten }: CaseRun, source: DesignCase): CaseToWeigh {
  return { title, plan, asWritten, inspected: source.inspect(), sequel: source.sequel() };
}

/** Sets the `doubt` and the `reliance` of the claims in these runs, which their diagram reads. */
export function weighEvidence(given: readonly CaseToWeigh[]): Evidence & { warnings: DesignDiagnostic[] } {
  const cases = given.map(weighed);
  const unreached = cases[0]?.inspected ? unreachedCalls(cases[0].inspected) : [];
  const unreachedFaults = unreached
    .filter(({ name, line }) => name === 'fault' && !isInLateStart(cases, line))
    .map(({ line }): Miss => ({ line, message: 'The run never reaches this fault.', isReported: false }));
  // A fix may well remove what a fault is aimed at, so it is enough that the fault hits in one case.
  const missed = [...cases.flatMap(({ misses }) => misses), ...unreachedFaults].filter(
    (miss) => !cases.some((each) => isTestedIn(each, miss)),
  );
  const warnings = cases.flatMap((each) =>
    assess(each, cases, missed).map(({ line, message }) => ({ line, message: inCase(each, message) })),
  );
  const untested: EvidenceGap[] = [
    ...distinct(missed, ({ line }) => String(line)).flatMap(({ line, message, isReported }) =>
      isReported ? [] : { line, message, of: 'fault' as const },
    ),
    ...unreached.flatMap(({ name, line }) =>
      name === 'fault' ? [] : { line, message: `The run never reaches this ${name}.`, of: 'check' as const },
    ),
    ...untestedClaims(cases),
  ];
  return {
    untested: untested.sort((a, b) => a.line - b.line),
    evidence: cases.flatMap(describeEvidence),
    warnings: distinct(warnings, ({ line, message }) => `${line} ${message}`),
  };
}

function distinct<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return items.filter((item, index) => items.findIndex((other) => keyOf(other) === keyOf(item)) === index);
}

function weighed({ title, plan, asWritten: run, inspected, sequel }: CaseToWeigh): WeighedCase {
  const ids = plan.columns.map(({ id }) => id);
  const source = { run, inspected, history: fieldHistory(run.records), workloads: workloadsOf(run.records, ids) };
  const faults = writtenFaults(run, source.workloads);
  const reported = untestedLines(run).map((each): Miss => ({ ...each, isReported: true }));
  const hasLateStart = reported.some(({ line }) => !run.unusedFaults.includes(line));
  const late = (sequel && !hasLateStart ? requestedFaults(sequel) : []).flatMap(({ line = 1 }) =>
    faults.some((each) => each.line === line)
      ? []
      : { line, message: 'This fault comes after the end of the run. Give runUntil a later time.' },
  );
  const others = [...faults.flatMap(({ line, miss }) => (miss ? { line, message: miss } : [])), ...late];
  const misses = [...reported, ...others.map((each): Miss => ({ ...each, isReported: false }))];
  const risks = new Map(run.claims.filter(({ holds }) => holds).map((result) => [result, riskOf(source, result)]));
  return { ...source, title, sequel, faults, misses: distinct(misses, ({ line }) => String(line)), risks };
}

/** A start that comes too late is reported, so the faults in it needn't be. */
function isInLateStart(cases: readonly WeighedCase[], line: number): boolean {
  return cases.some(({ run, misses }) =>
    misses.some((miss) => miss.isReported && miss.line <= line && !run.unusedFaults.includes(miss.line)),
  );
}

function isTestedIn({ run, faults, misses }: WeighedCase, { line, isReported }: Miss): boolean {
  const written = isReported ? [...faults, ...run.plan.starts] : faults;
  return written.some((each) => each.line === line) && !misses.some((miss) => miss.line === line);
}

/** Annotates the claims of one case. @param missed what has missed in every case. @returns its warnings. */
function assess(each: WeighedCase, cases: readonly WeighedCase[], missed: readonly Miss[]): DesignDiagnostic[] {
  const services = each.risks.size > 0 ? lockServices(each.run) : [];
  const missedHere = each.misses.filter((miss) => !missed.includes(miss));
  const hasMissed = (miss: Miss): boolean =>
    each.misses.includes(miss) || cases.every(({ misses }) => !misses.includes(miss));
  const warnings = [
    ...lateTruths(each),
    ...services.map(({ line, warning }) => ({ line, message: warning })),
    ...missedHere.flatMap(({ line, message, isReported }) =>
      isReported ? [] : { line, message: `Not tested. ${message}` },
    ),
  ];
  for (const [result, risk] of each.risks) {
    const unfinished = unfinishedWork(each, result, risk);
    const doubts: (ClaimDoubt | undefined)[] =
      result.claim.kind === 'bug'
        ? [unfinished]
        : [doubtOfMiss(each, missed.find(hasMissed), true), doubtOfRisk(cases, result, risk), unfinished];
    const doubt =
      doubts.find((found) => found?.isUntested) ??
      unfinished ??
      (result.claim.kind === 'bug' ? undefined : doubtOfMiss(each, missedHere[0], false));
    if (doubt) result.doubt = { isUntested: doubt.isUntested, reason: doubt.reason };
    if (services[0]) result.reliance = services[0].remark;
    if (unfinished?.warning && doubt === unfinished && !doubt.isUntested) warnings.push(unfinished.warning);
  }
  return warnings;
}

function doubtOfMiss({ faults }: WeighedCase, miss: Miss | undefined, isUntested: boolean): ClaimDoubt | undefined {
  if (!miss) return undefined;
  const fault = faults.find(({ line }) => line === miss.line);
  const reason = fault ? `the ${fault.noun} in line ${miss.line} hits nothing` : `line ${miss.line} never runs`;
  return { isUntested, reason };
}

/** A fix may well keep a claim from any risk, so it is enough that one case puts it at risk. */
function doubtOfRisk(cases: readonly WeighedCase[], { claim }: ClaimResult, risk: ClaimRisk): ClaimDoubt | undefined {
  const isAtRisk = cases.some(({ run, risks }) =>
    run.claims.some((other) => other.claim.text === claim.text && risks.get(other)?.is !== 'none'),
  );
  return isAtRisk ? undefined : { isUntested: true, reason: `it is never at risk: ${listFacts(risk.facts)}` };
}

function untestedClaims(cases: readonly WeighedCase[]): EvidenceGap[] {
  const all = cases.flatMap((each) =>
    each.run.claims.flatMap(({ claim, doubt }) => (doubt?.isUntested ? { each, claim, doubt } : [])),
  );
  return distinct(all, ({ claim }) => `${claim.line} ${claim.text}`).map(({ each, claim, doubt }) => ({
    line: claim.line,
    message: inCase(each, `“${claim.text}” is true, but ${doubt.reason}.`),
    of: 'claim',
  }));
}

/** Only for a case in which nothing is false, and a claim has held. */
function describeEvidence(each: WeighedCase): string[] {
  const { run, faults, risks, workloads } = each;
  const held = [...risks].filter(([{ doubt }]) => !doubt?.isUntested);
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
