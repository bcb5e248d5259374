/** What report.ts does for a text, for a design. */
import type { DesignDiagnostic, DesignJudgement } from '../../authoring/design/design.ts';
import { exitStatusOf, notTested, wordsOf, type Verdict } from '../../text/verdict.ts';
import type { DesignReport } from '../design/design-report.ts';
import { fileAndLine, paintedMark, printWarnings, type TextLocation } from './report.ts';

export const withoutClaim =
  'This design has no claim, so nothing was checked, except for hangs. Add one: claim.always(text, () => …)';

export function designStatus({ mistake, verdict }: DesignReport): 0 | 1 | 2 {
  return mistake ? 2 : exitStatusOf(verdict);
}

/** A label may have line breaks, and must not pass for a line of our own. */
export const oneLine = (text: string): string => text.replace(/[\r\n\u2028\u2029]+/g, ' ');

export function located({ line, message }: DesignDiagnostic, place: TextLocation): string {
  return `${fileAndLine(place, line)}: ${oneLine(message)}`;
}

export function printDesignWarnings({ warnings }: Pick<DesignReport, 'warnings'>, place: TextLocation): void {
  printWarnings({ warnings: warnings.map(({ line, message }) => ({ line, says: oneLine(message) })) }, place);
}

/** For commands that only draw, and so print no verdict. */
export function printDesignDoubts(report: DesignJudgement, place: TextLocation): void {
  const failures = failuresIn(report).map(({ line, verdict }) => ({ line, message: wordsOf(verdict) }));
  printDesignWarnings({ warnings: [...report.warnings, ...failures] }, place);
}

export const claimText = ({ statement }: DesignJudgement['claims'][number]): string => oneLine(statement);

interface VerdictAtLine {
  line: number;
  verdict: Verdict;
}

function failuresIn({ findings, gaps }: DesignJudgement): VerdictAtLine[] {
  return [
    ...gaps.map((gap) => ({ line: gap.line, verdict: notTested(gap) })),
    ...findings.map(({ line, message }): VerdictAtLine => ({ line, verdict: { status: 'broken', says: message } })),
  ];
}

function markedLines(verdicts: readonly VerdictAtLine[], place: TextLocation, color: boolean): string[] {
  return verdicts
    .toSorted((a, b) => a.line - b.line)
    .map(({ line, verdict }) =>
      located({ line, message: `${paintedMark(verdict, color)} ${wordsOf(verdict)}` }, place),
    );
}

/** @returns a line for each claim, finding and gap. */
export function verdictLines(report: DesignJudgement, place: TextLocation, color: boolean): string[] {
  const held = report.claims.filter(({ verdict }) => verdict.status === 'holds');
  return markedLines([...held, ...failuresIn(report)], place, color);
}

/** @returns why the design doesn't pass. It is empty exactly if `designStatus` is 0. */
export function failureLines(report: DesignReport, place: TextLocation): string[] {
  return report.mistake ? [located(report.mistake, place)] : markedLines(failuresIn(report), place, false);
}

/** @returns the `--json` report, which has a text's fields and `findings`. A claim that wasn't tested is null in `expect`. */
export function designJson(report: DesignReport, firstLine = 1) {
  const { mistake, verdict, claims, findings, gaps, warnings, evidence } = report;
  const toJson = ({ line, message }: DesignDiagnostic, code = 'design') => ({
    line: line + firstLine - 1,
    code,
    says: message,
  });
  return {
    status: verdict.status,
    expect: claims.map(({ verdict: { status } }) => (status === 'unknown' ? null : status === 'holds')),
    mistakes: mistake ? [toJson(mistake)] : [],
    untested: gaps.map(({ line, code, says, advice }) => ({ line: line + firstLine - 1, code, says, advice })),
    ...(warnings.length > 0 && { warnings: warnings.map((warning) => toJson(warning)) }),
    findings: findings.map((finding) => toJson(finding, finding.kind)),
    ...(evidence.length > 0 && { evidence }),
  };
}
