import type { SearchKind } from '../../analysis/search/candidates.ts';
import { searchGaps } from './search-gaps.ts';
import { describeLockHelp, type LockHelp, lockHelpIn } from './judge/lock-help.ts';
import { coverageOf } from './judge/untested.ts';
import type { TextRun } from './run.ts';
import { apparentFailuresIn } from './search-goal.ts';

/** Collects what limits the worth of a search that finds no fault. */
export class SearchEvidence {
  /** About the text as it is written. */
  readonly #notes: readonly string[];
  readonly #help = new Set<LockHelp>();
  #unjudged = 0;

  constructor(original: TextRun) {
    const { untested, caveats } = coverageOf(original);
    this.#notes = [
      ...untested.map(({ line, says }) => `Line ${line} is not tested. ${says}`),
      ...caveats.filter(({ code }) => code === 'not-at-risk').map(({ line, says }) => `Line ${line}: ${says}`),
      ...(whyNothingCounts(original) ?? []),
    ];
  }

  /** @param played a run in which the search found nothing broken. */
  addPass(played: TextRun): void {
    if (!played.run || played.cut || apparentFailuresIn(played)?.length) this.#unjudged++;
    else for (const help of lockHelpIn(played.run.trace)) this.#help.add(help);
  }

  /** @param tried the kinds of fault that were run. */
  notes(tried: readonly SearchKind[]): string[] {
    return [
      ...this.#notes,
      ...searchGaps(tried, this.#unjudged),
      ...(this.#help.size > 0 ? [describeLockHelp([...this.#help], 'In some runs')] : []),
    ];
  }
}

/** Without an expectation, a false belief is no harm, and clients that write nothing can do no other. */
function whyNothingCounts(played: TextRun): [string] | undefined {
  const { holds, written, paths = [] } = played.setup!;
  if (apparentFailuresIn(played) || written || paths.length > 1) return undefined;
  if (holds !== 'lock' && holds !== 'election') return undefined;
  const claim = holds === 'lock' ? 'no false holder' : 'no false leader';
  return [`Not tested: nothing is written, so no fault can do harm. Add a line such as “expect ${claim}”.`];
}
