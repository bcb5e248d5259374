import type { RunWithDecisions } from './attempts.ts';

/** @returns a run that goes wrong only if it does so in another way than those known. */
export function besides(known: readonly string[], run: RunWithDecisions): RunWithDecisions {
  return (decisions) => {
    const ending = run(decisions);
    return ending.verdict === 'broken' && isAmong(known, ending.why ?? '')
      ? { verdict: 'holds', records: ending.records }
      : ending;
  };
}

/** More of the same is no other harm, nor is the same at another time: three charges instead of two. */
export function isAmong(known: readonly string[], harm: string): boolean {
  return known.some((knownHarm) => withoutAmounts(knownHarm) === withoutAmounts(harm));
}

/** Plurals go with the numbers: `1 call`, `3 calls`. */
const withoutAmounts = (harm: string) => harm.replace(/\d+(?:[.,]\d+)*(?: (?:ms|s|min)\b)?|s\b/g, '');
