import { codeEffects } from '../../design/code-effects.ts';
import type { Design, DesignCase } from '../../design/design.ts';
import { designSequence } from '../../design/diagram/design-sequence.ts';
import { type DesignClaim, preludeMs } from '../../machines/program/design-protocol.ts';
import type { DesignReport } from './design-report.ts';

export function reportDesign(design: Design): DesignReport {
  const { cases, findings, warnings } = design;
  const sequence = designSequence(cases.map(({ asWritten }) => asWritten));
  return { claims: claimsOf(design), findings, warnings, logs: cases.flatMap(logsOf), sequence };
}

const keyOf = ({ line, kind, text }: DesignClaim): string => `${line} ${kind} ${text}`;

function claimsOf({ cases }: Design): DesignReport['claims'] {
  const made = cases.flatMap(({ plan }) => plan.claims);
  const judged = cases.flatMap(({ asWritten }) => asWritten.claims);
  const distinct = new Map(made.map((claim) => [keyOf(claim), claim]));
  return Array.from(distinct, ([key, claim]) => {
    const results = judged.filter((result) => keyOf(result.claim) === key);
    if (results.some(({ holds }) => !holds)) return { ...claim, holds: false };
    const isJudged = results.length === made.filter((other) => keyOf(other) === key).length;
    return { ...claim, holds: isJudged ? true : null };
  }).sort((a, b) => a.line - b.line);
}

function logsOf({ title, plan, asWritten }: DesignCase): DesignReport['logs'] {
  return asWritten.records.flatMap((record) => {
    if (record.kind !== 'step') return [];
    const who = plan.columns.find(({ id }) => record.actor === `${id}/code`)?.name;
    const atMs = Math.max(0, record.atMs - preludeMs);
    return codeEffects(record)
      .filter((effect) => effect.type === 'logged')
      .map(({ line, text }) => ({ line, atMs, who, case: title, text }));
  });
}
