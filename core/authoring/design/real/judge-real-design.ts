/** All that is said about a design's real run comes from its trace: by `run`, `check`, `figure` and the site alike. */

import type { Comparison } from '../../../analysis/check/comparison.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { Trace } from '../../../trace/record.ts';
import type { Design, DesignDiagnostic, DesignFinding, EvidenceGap } from '../design.ts';
import { toWeigh, weighEvidence } from '../evidence/weigh-evidence.ts';
import { falseClaim, findingsOf, inCase, nameOf, warningsOf } from '../findings.ts';
import { compareCase, joinComparisons } from './compare-cases.ts';
import { splitCases, withOneServer } from './design-trace.ts';
import { judgeRealCase, type RealCase } from './judge-real-case.ts';

export interface RealDesign extends Design<RealCase> {
  comparison: Comparison;
}

/** @param design loaded from the code in the trace's header. It must produce the trace's records. @throws {ProgramError} */
export function judgeRealDesign(design: Design, trace: Trace): RealDesign {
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
  const { warnings, untested, evidence } = weighEvidence(
    cases.flatMap((each, index) =>
      each.isStopped || each.untested.length > 0 ? [] : toWeigh(each, design.cases[index]!),
    ),
  );
  return {
    cases,
    untested: [...untested, ...cases.flatMap(unexplainedWaits)],
    evidence,
    findings: [
      ...(finished.length > 0 ? findingsOf(finished) : []),
      ...cases.flatMap((each) => realFindings(each, line)),
    ],
    warnings: [...timeoutWarnings(cases, line), ...finished.flatMap(warningsOf), ...warnings],
    comparison: joinComparisons(cases.map((each, index) => compareCase(each, { header, records: parts[index] ?? [] }))),
  };
}

function realFindings(each: RealCase, line: number): DesignFinding[] {
  const { error, claims } = each.asWritten;
  const findings = each.untested.map((untested): DesignFinding => ({ ...untested, kind: 'untested' }));
  if (error) findings.push({ kind: 'mistake', line: error.line, message: error.message });
  if (each.isStopped)
    findings.push(...claims.map(falseClaim), {
      kind: 'untested',
      line,
      message: 'Not tested: the run was stopped before its end.',
    });
  return findings.map((finding) => ({ ...finding, message: inCase(each, finding.message) }));
}

function unexplainedWaits(each: RealCase): EvidenceGap[] {
  return each.unexplained.map(({ who, line }) => {
    const message = `${nameOf(each.plan, who)} still waits at the end. That may be a hang, but the run couldn’t observe the znodes.`;
    return { line, message: inCase(each, message), of: 'check' };
  });
}

function timeoutWarnings(cases: readonly RealCase[], line: number): DesignDiagnostic[] {
  const messages = cases.flatMap(({ grantedMs, plan: { sessionMs = grantedMs } }) =>
    grantedMs === sessionMs
      ? []
      : `Sessions last ${formatDuration(grantedMs)} on this server, not ${formatDuration(sessionMs)}.`,
  );
  return Array.from(new Set(messages), (message) => ({ line, message }));
}
