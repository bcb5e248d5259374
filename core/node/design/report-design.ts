import type { CaseRun, Design } from '../../authoring/design/design.ts';
import { designSequence } from '../../authoring/design/diagram/design-sequence.ts';
import { logsOf } from '../../authoring/design/logs-of.ts';
import type { DesignClaim } from '../../machines/program/design-protocol.ts';
import type { DesignReport } from './design-report.ts';

export function reportDesign(design: Design<CaseRun>): DesignReport {
  const { cases, findings, warnings, untested, evidence } = design;
  const sequence = designSequence(cases.map(({ asWritten }) => asWritten));
  const logs = cases.flatMap(({ asWritten, title }) => logsOf(asWritten, title));
  return { claims: claimsOf(design), findings, warnings, untested, evidence, logs, sequence };
}

const keyOf = ({ line, kind, text }: DesignClaim): string => `${line} ${kind} ${text}`;

function claimsOf({ cases }: Design<CaseRun>): DesignReport['claims'] {
  const made = cases.flatMap(({ plan }) => plan.claims);
  const judged = cases.flatMap(({ asWritten }) => asWritten.claims);
  const distinct = new Map(made.map((claim) => [keyOf(claim), claim]));
  return Array.from(distinct, ([key, claim]) => {
    const results = judged.filter((result) => keyOf(result.claim) === key);
    if (results.some(({ holds }) => !holds)) return { ...claim, holds: false };
    const isJudged = results.length === made.filter((other) => keyOf(other) === key).length;
    const doubts = results.flatMap(({ doubt }) => doubt ?? []);
    const doubt = doubts.find(({ isUntested }) => isUntested) ?? doubts[0];
    return { ...claim, holds: isJudged ? true : null, ...(doubt && { doubt }) };
  }).sort((a, b) => a.line - b.line);
}
