import type { TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';
import type { ClaimResult } from './design.ts';

/** A false `console.assert` counts as a false `claim.always`. @returns the first failure of each line. */
export function failedAssertions(records: readonly TraceRecord[]): ClaimResult[] {
  const results: ClaimResult[] = [];
  for (const record of records)
    for (const effect of codeEffects(record)) {
      if (effect.type !== 'marked' || effect.mark.is !== 'failedAssertion') continue;
      const { line } = effect;
      if (results.some(({ claim }) => claim.line === line)) continue;
      const text = effect.mark.text || `console.assert in line ${line}`;
      results.push({
        claim: { text, kind: 'always', line, isAssertion: true },
        holds: false,
        read: '',
        seq: record.seq,
      });
    }
  return results;
}
