/** All that is said about a design's real run comes from its trace: by `run`, `check`, `figure` and the site alike. */

import { inSimulation, type Comparison } from '../../../analysis/check/comparison.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { Trace } from '../../../trace/record.ts';
import type { Design, DesignDiagnostic, DesignFinding, DesignGap, DesignJudgement } from '../design.ts';
import { toWeigh, weighEvidence } from '../evidence/weigh-evidence.ts';
import { falseClaim, findingsOf, inCase, nameOf, warningsOf } from '../findings.ts';
import { judgeDesign } from '../judge-design.ts';
import { compareCase, joinComparisons } from './compare-cases.ts';
import { splitCases, withOneServer } from './design-trace.ts';
import { judgeRealCase, realGap, type RealCase } from './judge-real-case.ts';

export interface RealDesign extends Design<RealCase> {
  comparison: Comparison;
}

/**
 * @param design loaded from the code in the trace's header.
 * @param replays whether it produces the trace's records. If not, its simulation says nothing about that run.
 * @throws {ProgramError}
 */
export function judgeRealDesign(design: Design, trace: Trace, replays: boolean): RealDesign {
  const { header } = trace;
  const parts = splitCases(trace.records);
  const cases = design.cases.map((each, index) => judgeRealCase(each, (parts[index] ?? []).map(withOneServer)));
  const finished = cases.filter(({ isStopped }) => !isStopped);
  // Whatever concerns the server is reported at its declaration.
  const line =
    1 +
    Math.max(
      0,
      header.design!.code.split('\n').findIndex((text) => text.includes('zookeeper(')),
    );
  const weighed = weighEvidence(
    cases.flatMap((each, index) => (each.isStopped || each.gaps.length > 0 ? [] : toWeigh(each, design.cases[index]!))),
  );
  const judgement = judgeDesign(cases, {
    findings: [...findingsOf(finished), ...cases.flatMap(realFindings)],
    gaps: [...weighed.gaps, ...cases.flatMap((each) => realGaps(each, line))],
    warnings: [...timeoutWarnings(cases, line), ...finished.flatMap(warningsOf), ...weighed.warnings],
    evidence: weighed.evidence,
  });
  return {
    cases,
    ...(replays && finished.length === cases.length ? withSimulation(judgement, design) : judgement),
    comparison: joinComparisons(cases.map((each, index) => compareCase(each, { header, records: parts[index] ?? [] }))),
  };
}

/** Adds what only the simulation broke. */
function withSimulation(real: DesignJudgement, simulated: DesignJudgement): DesignJudgement {
  const added = simulated.findings
    .filter(({ kind, line }) => !real.findings.some((each) => each.kind === kind && each.line === line))
    .map((finding) => ({ ...finding, message: inSimulation(finding.message) }));
  const [first] = added;
  if (!first) return real;
  const claims = real.claims.map((claim, at) => {
    const { verdict } = simulated.claims[at]!;
    const isAdded = verdict.status === 'broken' && claim.verdict.status !== 'broken';
    return isAdded ? { ...claim, verdict: { ...verdict, says: inSimulation(verdict.says) } } : claim;
  });
  return {
    ...real,
    claims,
    findings: [...real.findings, ...added],
    verdict: real.findings.length > 0 ? real.verdict : { status: 'broken', says: first.message, line: first.line },
  };
}

function realFindings(each: RealCase): DesignFinding[] {
  const { error, claims } = each.asWritten;
  const findings: DesignFinding[] = error ? [{ kind: 'mistake', line: error.line, message: error.message }] : [];
  if (each.isStopped) findings.push(...claims.map(falseClaim));
  return findings.map((finding) => ({ ...finding, message: inCase(each, finding.message) }));
}

function realGaps(each: RealCase, serverLine: number): DesignGap[] {
  const waits = each.unexplained.map(({ who, line }) =>
    realGap(
      line,
      `${nameOf(each.plan, who)} still waits at the end. That may be a hang, but the run couldn’t observe the znodes.`,
      'If the wait is meant to last, wrap it in timeout(Infinity, () => …).',
    ),
  );
  const stop = each.isStopped ? [realGap(serverLine, 'The run was stopped before its end.', 'Run it again.')] : [];
  return [...each.gaps, ...waits, ...stop].map((gap) => ({ ...gap, says: inCase(each, gap.says) }));
}

function timeoutWarnings(cases: readonly RealCase[], line: number): DesignDiagnostic[] {
  const messages = cases.flatMap(({ grantedMs, plan: { sessionMs = grantedMs } }) =>
    grantedMs === sessionMs
      ? []
      : `Sessions last ${formatDuration(grantedMs)} on this server, not ${formatDuration(sessionMs)}.`,
  );
  return Array.from(new Set(messages), (message) => ({ line, message }));
}
