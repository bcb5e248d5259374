import { parse, run, type Simulate, type TextRun } from './index.ts';
import { type Coverage, coverageOf } from './judge/untested.ts';
import type { LineWarning } from './parse/script.ts';

/** The result of an `expect` line, or of a fault that never triggers. */
interface LineResult {
  line: number;
  text: string;
  /** In every run that was tried. */
  holds: boolean;
  message: string;
  /** The seeds of the runs in which it fails. */
  failed: readonly number[];
}

/** What is untested is that of the first run: a fault that hits there has been tested. */
export interface Proof extends Coverage {
  /** The first run, which is the one to be shown. */
  played: TextRun;
  /** For each `expect`, in order; empty for a text with diagnostics. */
  expected: readonly LineResult[];
  /** Faults that wait for something that never happens. */
  idle: readonly LineResult[];
}

/** A seed decides when messages arrive, and the order of simultaneous events. */
export const otherSeeds = (count: number): number[] => Array.from({ length: count }, (_, at) => 100 + at);

export interface ProveOptions {
  seed?: number;
  /** How many runs must meet the expectations. */
  seeds?: number;
  simulate?: Simulate;
  /** False to skip the first run's figure. */
  draws?: boolean;
  /** Called before each seed's run, with the number of seeds that are done. */
  onSeed?: (done: number) => void;
}

/** Runs a text with one seed or several. Limitation: seeds are samples, so a pass is evidence and not a proof. */
export function prove(text: string, { seed = 7, seeds = 1, onSeed, ...options }: ProveOptions = {}): Proof {
  const { script, setup, diagnostics } = parse(text);
  if (!setup) return { played: { script, diagnostics }, expected: [], idle: [], ...coverageOf({ script }) };
  const runWith = (done: number, settings: { seed: number; draws?: boolean }): TextRun => {
    onSeed?.(done);
    return run(text, { ...options, ...settings });
  };
  const hasNothingToCheck = script.expects.length + script.faults.length === 0;
  // Only one trace is in memory at a time: the others leave just their results, and the run that is kept comes last.
  const others = otherSeeds(hasNothingToCheck ? 0 : seeds - 1).map((other, done) => {
    const played = runWith(done, { seed: other, draws: false });
    return { seed: other, judged: played.judged, idle: played.idle, caveats: coverageOf(played).caveats };
  });
  return proofOf(runWith(others.length, { seed }), seed, others);
}

type OtherRun = Pick<TextRun, 'judged' | 'idle'> & Pick<Coverage, 'caveats'> & { seed: number };

/** @param played the run of a valid text, simulated or real. */
export function proofOf(played: TextRun, seed: number, others: readonly OtherRun[] = []): Proof {
  const runs = [{ seed, ...played }, ...others];
  const expected = played.script.expects.map(({ line, text: claim }, at) => {
    const failed = runs.filter(({ judged }) => !judged![at]!.holds);
    // A failure is more informative than the first run's success.
    const message = (failed[0] ?? played).judged![at]!.says;
    return { line, text: claim, holds: failed.length === 0, message, failed: failed.map((result) => result.seed) };
  });
  const idle = played.script.faults.flatMap(({ line, text: fault }) => {
    const failed = runs.filter((run) => run.idle!.some((planned) => planned.line === line)).map((run) => run.seed);
    const message = 'What it waits for never happens.';
    return failed.length === 0 ? [] : [{ line, text: fault, holds: false, message, failed }];
  });
  const coverage = coverageOf(played);
  // What was at risk under one seed has been tested.
  const isCommon = ({ line, code }: LineWarning) =>
    code !== 'not-at-risk' ||
    others.every(({ caveats }) => caveats.some((own) => own.line === line && own.code === code));
  return { played, expected, idle, ...coverage, caveats: coverage.caveats.filter(isCommon) };
}
