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

export function claimText({ kind, text }: DesignReport['claims'][number]): string {
  return oneLine(kind === 'bug' ? `Shows the bug: ${text}` : text);
}

/** @returns a line for each claim and finding. A false claim is among the findings. */
export function verdictLines({ claims, findings }: DesignReport, place: TextLocation, color: boolean): string[] {
  const others = claims
    .filter(({ holds }) => holds !== false)
    .map((claim) => {
      const mark = claim.holds ? markOf('holds', color) : `${markOf('untested', color)} Not tested.`;
      return { line: claim.line, message: `${mark} ${claimText(claim)}` };
    });
  const failures = findings.map(({ line, message }) => ({ line, message: `${markOf('fails', color)} ${message}` }));
  return [...others, ...failures].sort((a, b) => a.line - b.line).map((result) => located(result, place));
}

export const withoutClaim =
  'This design has no claim, so nothing was checked, except for hangs. Add one: claim.always(text, () => …)';

export function untestedIn({ claims, findings }: DesignReport): DesignDiagnostic[] {
  const unjudged = claims.filter(({ holds }) => holds === null).map(({ line, text }) => ({ line, message: text }));
  return [...unjudged, ...findings.filter(({ kind }) => kind === 'untested')];
}

/** @returns the `--json` report, which has a text's fields and `findings`. */
export function designJson(report: DesignReport, firstLine = 1) {
  const { mistake, claims, findings, warnings } = report;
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
  };
}
