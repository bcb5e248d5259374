import type { Figure } from '../frame/figure/figure.ts';
import type { Setup } from './build/setup.ts';
import { inViewOfLoad } from './judge/excess-load.ts';
import { harmsOf } from './judge/harms.ts';
import { judge } from './judge/judge.ts';
import { nextFault } from './judge/next-fault.ts';
import type { JudgedScript } from './judge/untested.ts';
import type { Diagnostic } from './parse/diagnostic.ts';
import type { Script } from './parse/script.ts';
import { runUnjudged, type RunOptions, type UnjudgedRun } from './unjudged-run.ts';

export interface TextRun extends JudgedScript, Partial<Pick<UnjudgedRun, 'scenario'>> {
  figure?: Figure | undefined;
  diagnostics: readonly Diagnostic[];
}

/** Runs a script and judges its expectations. */
export function runScript(script: Script, setup: Setup, options?: RunOptions): TextRun {
  return judgeRun(runUnjudged(script, setup, nextFault, options));
}

export function judgeRun({ evidence, draw, ...result }: UnjudgedRun): TextRun {
  const judged = result.script.expects.map(({ line, text, claim }, at) => {
    const { run, setup, cut } = evidence[at]!;
    return { line, text, ...inViewOfLoad(judge({ claim }, run, setup), claim, result.script, run, setup), cut };
  });
  return { ...result, diagnostics: [], judged, figure: draw?.(harmsOf) };
}
