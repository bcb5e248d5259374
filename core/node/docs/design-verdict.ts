/** What report.ts does for a text, for a design. */
import type { DesignDiagnostic } from '../../authoring/design/design.ts';
import type { DesignReport } from '../design/design-report.ts';
import { markOf, printWarnings, type TextLocation } from './report.ts';

export function designStatus({ mistake, findings }: DesignReport): 0 | 1 | 2 {
  if (mistake) return 2;
  return findings.length > 0 ? 1 : 0;
}

/** A label may have line breaks, and must not pass for a line of our own. */
export const oneLine = (text: string): string => text.replace(/[\r\n\u2028\u2029]+/g, ' ');

export function located({ line, message }: DesignDiagnostic, { file, firstLine }: TextLocation): string {
  return `${file}:${line + firstLine - 1}: ${oneLine(message)}`;
}

export function printDesignWarnings({ warnings }: Pick<DesignReport, 'warnings'>, place: TextLocation): void {
  printWarnings({ warnings: warnings.map(({ line, message }) => ({ line, says: oneLine(message) })) }, place);
}

/** For commands that only draw, and so print no verdict. */
export function printDesignDoubts(
  { warnings, untested }: Pick<DesignReport, 'warnings' | 'untested'>,
  place: TextLocation,
): void {
  const gaps = untested.map(({ line, message }) => ({ line, message: `Not tested. ${message}` }));
  printDesignWarnings({ warnings: [...warnings, ...gaps] }, place);
}

export function claimText({ kind, text }: DesignReport['claims'][number]): string {
  return oneLine(kind === 'bug' ? `Shows the bug: ${text}` : text);
}

/** @returns a line for each claim and finding. A false claim is among the findings. */
export function verdictLines(report: DesignReport, place: TextLocation, color: boolean): string[] {
  const { claims, findings } = report;
  const held = claims
    .filter(({ holds, doubt }) => holds && !doubt?.isUntested)
    .map((claim) => ({
      line: claim.line,
      message: claim.doubt
        ? `${markOf('warns', color)} “${claimText(claim)}” is true, but ${claim.doubt.reason}.`
        : `${markOf('holds', color)} ${claimText(claim)}`,
    }));
  const unjudged = claims
    .filter(({ holds }) => holds === null)
    .map((claim) => ({ ...claim, message: claimText(claim) }));
  const untested = [...unjudged, ...report.untested].map(({ line, message }) => ({
    line,
    message: `${markOf('untested', color)} Not tested. ${message}`,
  }));
  const failures = findings.map(({ line, message }) => ({ line, message: `${markOf('fails', color)} ${message}` }));
  return [...held, ...untested, ...failures].sort((a, b) => a.line - b.line).map((result) => located(result, place));
}

export const withoutClaim =
  'This design has no claim, so nothing was checked, except for hangs. Add one: claim.always(text, () => …)';

export function untestedIn({ claims, findings, untested }: DesignReport): DesignDiagnostic[] {
  const unjudged = claims.filter(({ holds }) => holds === null).map(({ line, text }) => ({ line, message: text }));
  return [...unjudged, ...findings.filter(({ kind }) => kind === 'untested'), ...untested];
}

/** @returns the `--json` report, which has a text's fields and `findings`. */
export function designJson(report: DesignReport, firstLine = 1) {
  const { mistake, claims, findings, warnings, evidence } = report;
  const toJson = ({ line, message }: DesignDiagnostic, code = 'design') => ({
    line: line + firstLine - 1,
    code,
    says: message,
  });
  return {
    expect: claims.map(({ holds }) => holds),
    mistakes: mistake ? [toJson(mistake)] : [],
    untested: untestedIn(report).map((untested) => toJson(untested)),
    ...(warnings.length > 0 && { warnings: warnings.map((warning) => toJson(warning)) }),
    findings: findings.map((finding) => toJson(finding, finding.kind)),
    ...(evidence.length > 0 && { evidence }),
  };
}
