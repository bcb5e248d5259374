import type { Timeline } from '../../pictures/timeline/timeline.ts';
import type { Setup } from './build/setup.ts';
import { inViewOfLoad, mayYetRecover } from './judge/excess-load.ts';
import { harmsOf } from './judge/harms.ts';
import { judge, type Judgement } from './judge/judge.ts';
import { nextFault } from './judge/next-fault.ts';
import type { JudgedScript } from './judge/untested.ts';
import type { Diagnostic } from './parse/diagnostic.ts';
import type { Assertion, Script } from './parse/script.ts';
import { runUnjudged, type RunOptions, type UnjudgedRun } from './unjudged-run.ts';

export interface TextRun extends JudgedScript, Partial<Pick<UnjudgedRun, 'scenario'>> {
  figure?: Timeline | undefined;
  diagnostics: readonly Diagnostic[];
}

type Judged = NonNullable<JudgedScript['judged']>;

/** Runs a script and judges its expectations. */
export function runScript(script: Script, setup: Setup, options?: RunOptions): TextRun {
  return judgeRun(runUnjudged(script, setup, nextFault, options));
}

export function judgeRun(unjudged: UnjudgedRun): TextRun {
  const { evidence: _, extended: __, draw, ...result } = withRecoverySeen(unjudged);
  return { ...result, diagnostics: [], figure: draw?.(harmsOf) };
}

/** A recovery shows only in the calls that follow it. A longer run replaces this one only if it gives another answer. */
function withRecoverySeen(first: UnjudgedRun): UnjudgedRun & { judged: Judged } {
  const judged = judgeAll(first);
  const differs = ({ holds, isVacuous }: Judgement, at: number) =>
    holds !== judged[at]!.holds || isVacuous !== judged[at]!.isVacuous;
  const isOpen = (played: UnjudgedRun) =>
    played.script.expects.some(({ claim }, at) =>
      mayYetRecover(claim, played.script, played.evidence[at]!, played !== first),
    );
  let last = first;
  while (isOpen(last)) {
    const longer = last.extended();
    if (!longer) break;
    last = longer;
  }
  const again = last === first ? judged : judgeAll(last);
  return again.some(differs) ? { ...last, judged: again } : { ...first, judged };
}

/** Each expectation has its own run, but none can deny what happens in the longest. */
function judgeAll({ script, evidence, run: longest, setup: longestSetup }: UnjudgedRun): Judged {
  return script.expects.map(({ line, text, claim }, at) => {
    const { run, setup, cut } = evidence[at]!;
    const own = inViewOfLoad(judge({ claim }, run, setup), claim, script, run, setup);
    const later =
      run !== longest && !own.isWitnessed && asksIfEver(claim) ? judge({ claim }, longest!, longestSetup!) : own;
    return { line, text, ...(later.isWitnessed && later.holds !== own.holds ? later : own), cut };
  });
}

/** Whether one occurrence decides it, however late. Other counts are those of the expectation's own run. */
function asksIfEver(claim: Assertion): boolean {
  if (claim.bound && claim.bound.is !== 'after') return false;
  return 'how' in claim || claim.most === 0 || (claim.least === 1 && claim.most === Infinity);
}
