import type { SearchReport } from '../../analysis/search/search.ts';
import { counted } from '../../text/count.ts';
import type { Gap } from '../../text/verdict.ts';
import { whyNotAtRisk } from './judge/at-risk.ts';
import { describeLockHelp, type LockHelp, lockHelpIn } from './judge/lock-help.ts';
import { roleOf } from './judge/role.ts';
import { coverageOf } from './judge/untested.ts';
import type { Expectation } from './parse/script.ts';
import type { TextRun } from './run.ts';
import { describeUntriedKinds, searchGaps } from './search-gaps.ts';
import { apparentFailuresIn } from './search-goal.ts';

/** Collects what limits the worth of a search that finds no fault. */
export class SearchEvidence {
  readonly #writtenGaps: readonly Gap[];
  /** The requirements that no run has put at risk so far. */
  #safe: { expectation: Expectation; gap: Gap }[];
  readonly #help = new Set<LockHelp>();
  #unjudged = 0;

  constructor(original: TextRun) {
    const { script, run, setup } = original;
    this.#writtenGaps = [
      // The search says for itself which expectations it has put at risk.
      ...coverageOf(original).untested.flatMap((gap) => (gap.code === 'not-at-risk' ? [] : atLine(gap))),
      ...whyNothingCounts(original),
    ];
    this.#safe = script.expects.flatMap((expectation) => {
      const { line, claim } = expectation;
      // A fault can also break “1 charge” by preventing the charge.
      const isLimit = roleOf(claim, setup!.permits) === 'requirement' && !('least' in claim && claim.least > 0);
      const safety = isLimit && whyNotAtRisk(claim, script, run!, setup!);
      if (!safety) return [];
      const says = `This expectation was never at risk: ${safety.why}.`;
      const advice = `${safety.advice}, or expect something else.`;
      return { expectation, gap: atLine({ code: 'not-at-risk', line, says, advice }) };
    });
  }

  /** @param played a run in which the search found nothing broken. */
  addPass(played: TextRun): void {
    const { script, run, setup, cut } = played;
    if (!run || cut || apparentFailuresIn(played)?.length) {
      this.#unjudged++;
      return;
    }
    for (const help of lockHelpIn(run.trace)) this.#help.add(help);
    this.#safe = this.#safe.filter(({ expectation }) => whyNotAtRisk(expectation.claim, script, run, setup!));
  }

  gaps(report: SearchReport): Gap[] {
    const unjudged = {
      code: 'unjudged',
      says: `The search couldn’t judge ${counted(this.#unjudged, 'runs')}, which were cut short or left an expectation undecided.`,
      advice: 'Use shorter times or fewer calls, and tie the scenario’s own faults to events.',
    };
    return [
      ...searchGaps(report),
      ...this.#writtenGaps,
      ...this.#safe.map(({ gap }) => gap),
      ...(this.#unjudged > 0 ? [unjudged] : []),
    ];
  }

  /** @returns sentences on the limits that fail nothing. */
  caveats({ kinds }: SearchReport): string[] {
    return [
      ...describeUntriedKinds(kinds),
      ...(this.#help.size > 0 ? [describeLockHelp([...this.#help], 'In some runs')] : []),
    ];
  }
}

const atLine = (gap: Gap): Gap => ({ ...gap, says: `Line ${gap.line}: ${gap.says}` });

/** Without an expectation, a false belief is no harm, and clients that write nothing can do no other. */
function whyNothingCounts(played: TextRun): Gap[] {
  const { holds, written, served, paths = [] } = played.setup!;
  if (apparentFailuresIn(played) || written || served || paths.length > 1) return [];
  if (holds !== 'lock' && holds !== 'election') return [];
  const claim = holds === 'lock' ? 'no false holder' : 'no false leader';
  const says = 'Nothing is written, so no fault can do harm.';
  return [{ code: 'not-at-risk', says, advice: `Add a line such as “expect ${claim}”.` }];
}
