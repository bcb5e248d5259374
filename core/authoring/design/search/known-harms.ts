/** For `--another`: tells the counterexamples that were reported from those that break in a different way. */

import type { TraceRecord } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';
import { falseClaim } from '../findings.ts';
import type { BrokenRun } from './judge-run.ts';
import { isCrash } from './read-run.ts';

export class KnownHarms {
  readonly #causes = new Set<string>();

  get size(): number {
    return this.#causes.size;
  }

  add(broken: BrokenRun): void {
    this.#causes.add(causeOf(broken));
  }

  /** @returns the run, blamed on a failure that isn't known; undefined if it has none. */
  newIn(broken: BrokenRun): BrokenRun | undefined {
    if (this.size === 0) return broken;
    const { run } = broken;
    const others = run.claims.slice(1).map((claim): BrokenRun => ({
      ...broken,
      run: { ...run, claims: [claim] },
      failure: { ...falseClaim(claim), kind: 'claim' },
    }));
    return [broken, ...others].find((each) => !this.#causes.has(causeOf(each)));
  }
}

/** Two runs break in the same way if the same line fails after the same things were done, by whomever and in whatever order. */
function causeOf({ run: { records, claims }, failure }: BrokenRun): string {
  const acts = records.slice(0, (claims[0]?.seq ?? records.length) + 1).flatMap(actsOf);
  return [failure.kind, failure.line, ...[...new Set(acts)].sort()].join();
}

function actsOf(record: TraceRecord): string[] {
  if (isCrash(record)) return ['crash'];
  if (record.kind === 'session' && record.change === 'expired') return ['expiry'];
  return codeEffects(record).flatMap((effect) => {
    if (effect.type === 'post') return `${effect.line} ${effect.message.type}`;
    if (effect.type !== 'marked') return [];
    return `${effect.line} ${effect.mark.is === 'key' ? effect.mark.change : effect.mark.is}`;
  });
}
