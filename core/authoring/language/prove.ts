/** Judges a text in its own run, and looks for a counterexample in other runs. */
import { counted } from '../../text/count.ts';
import type { Verdict } from '../../text/verdict.ts';
import type { Setup } from './build/setup.ts';
import { parse, run, type Simulate, type TextRun } from './index.ts';
import { roleOf } from './judge/role.ts';
import { type Coverage, coverageOf, gapAt } from './judge/untested.ts';
import { expectationVerdicts, type TextHeadline, headlineOf } from './judge/verdict.ts';
import { enoughRuns, type OtherRun, otherSeeds, otherTicks, rerun, resultsOf } from './other-runs.ts';
import type { Assertion, LineWarning } from './parse/script.ts';

/** The result of an `expect` line, or of a lesson's claim. */
export interface LineResult {
  line: number;
  text: string;
  verdict: Verdict;
  /** What happens in the run, whether or not that tests the line. Empty if the line itself says it all. */
  says: string;
  /** Some run doesn't meet it, although that run may lack the evidence to refute it. */
  isUnmet: boolean;
  /** If only some runs refute it: which, as a clause. */
  failsIn?: string;
}

/** What is untested is that of the text's own run: a fault that hits there has been tested. */
export interface Proof extends Coverage {
  /** The text's own run, which is the one to be shown. */
  played: TextRun;
  /** For each `expect`, in order; empty for a text with diagnostics. */
  expected: readonly LineResult[];
  /** Absent if nothing ran. It has the verdict on the whole text. */
  headline?: TextHeadline | undefined;
  /** Answers that differ under other seeds without failing the text. */
  seedWarnings?: readonly LineWarning[];
}

export interface ProveOptions {
  seed?: number;
  /** How many runs, each with a different seed, must meet the expectations that rule harm out. */
  seeds?: number;
  /** Whether those must also be met wherever ZooKeeper's tick falls. */
  ticks?: boolean;
  /** Whether to report every answer that depends on the seed, also if it doesn't fail the text. It never changes a verdict. */
  findsSeedWarnings?: boolean;
  /** Makes the text's own run. */
  simulate?: Simulate;
  /** False to skip that run's figure. */
  draws?: boolean;
  /** Called before each run, with the number of seeds that are done. */
  onSeed?: (done: number) => void;
}

/** Limitation: seeds are samples, so a pass is evidence and not a proof. */
export function prove(text: string, options: ProveOptions = {}): Proof {
  const { seed = 7, seeds = 1, ticks, findsSeedWarnings, onSeed = () => undefined, ...own } = options;
  const { script, setup, diagnostics } = parse(text);
  if (!setup) return proofOf({ script, diagnostics });
  const required = script.expects.filter(({ claim }) => rulesHarmOut(claim, setup));
  const variations = otherSeeds(seed, seeds - 1);
  // The run that is kept comes last, so that only one trace is in memory at a time.
  const others = required.length > 0 ? rerun(script, variations, onSeed) : [];
  onSeed(others.length);
  const played = run(text, { ...own, seed });
  const recordsPerRun = played.run!.trace.records.length;
  const isOpen = required.length > 0 && played.judged!.every(({ holds }) => holds);
  const budget = { recordsPerRun, least: enoughRuns };
  const phases = ticks && isOpen ? rerun(script, otherTicks(played), () => onSeed(seeds - 1), budget) : [];
  const proof = proofOf(played, { seeds: others, phases });
  if (!findsSeedWarnings) return proof;
  const compared = required.length > 0 ? others : rerun(script, variations, onSeed, { recordsPerRun, least: 0 });
  return { ...proof, seedWarnings: seedWarnings(proof, compared) };
}

/** An expectation that shows harm needs only one run in which the harm is done. */
function rulesHarmOut(claim: Assertion, { permits }: Setup): boolean {
  const isBreakersDeadline = 'event' in claim && claim.event.does === 'open' && claim.bound?.is === 'before';
  return isBreakersDeadline || (roleOf(claim, permits) === 'requirement' && !namesInstant(claim));
}

/** `bo writes at 16.5 s` describes the run that is shown, and any other timing would move that event a little. */
function namesInstant(claim: Assertion): boolean {
  if (!('how' in claim) || claim.how !== 'ever' || claim.event.isState || claim.bound?.is !== 'at') return false;
  return 'atMs' in claim.bound.than && claim.bound.than.atMs < Infinity;
}

/** @param played the text's own run, simulated or real. */
export function proofOf(
  played: TextRun,
  { seeds = [], phases = [] }: Partial<Record<'seeds' | 'phases', OtherRun[]>> = {},
): Proof {
  const coverage = coverageOfAll(played, seeds);
  const verdicts = expectationVerdicts(played, coverage);
  const expected = (played.judged ?? []).map(({ line, text, holds, says }, at): LineResult => {
    const own = { line, text, verdict: verdicts[at]!, says, isUnmet: !holds };
    const { claim } = played.script.expects[at]!;
    if (own.verdict.status === 'broken' || !rulesHarmOut(claim, played.setup!)) return own;
    return { ...own, ...(counterexample(at, seeds) ?? counterexample(at, phases)) };
  });
  const headline = headlineOf(played, coverage);
  const refuted = headline?.verdict?.status === 'broken' ? undefined : expected.find(({ failsIn }) => failsIn);
  return { played, expected, ...coverage, headline: refuted ? notAlwaysTrue(refuted) : headline };
}

function notAlwaysTrue({ verdict, failsIn, says }: LineResult): TextHeadline {
  const lead = 'Not always true.';
  const detail = `The expectation ${failsIn}: ${says}`;
  return { verdict, lead, detail, says: `${lead} ${detail}` };
}

/** @param at the index of an expectation. */
function counterexample(at: number, others: readonly OtherRun[]): Omit<LineResult, 'line' | 'text'> | undefined {
  const failed = others.filter(({ answers }) => answers[at]!.isRefuted);
  const [first] = failed;
  if (!first) return undefined;
  const { line, says: seen } = first.answers[at]!;
  const share = `fails in ${failed.length} of ${others.length + 1}`;
  const isSeed = first.tickPhaseMs === undefined;
  const failsIn = isSeed
    ? `${share} runs, one of them with seed ${first.seed}`
    : `${share} timings of ZooKeeper’s tick`;
  const says = isSeed
    ? seen
    : `${seen} A real server’s tick can fall anywhere, so leave a tick of room around an expiry.`;
  return { verdict: { status: 'broken', says, line }, says, isUnmet: true, failsIn };
}

/** What was at risk under one seed has been tested. A random failure that spares every call under many seeds has hit nothing. */
function coverageOfAll(played: TextRun, others: readonly OtherRun[]): Coverage {
  const { untested, undecided, caveats } = coverageOf(played);
  const { expects } = played.script;
  const isCommon = ({ line, code }: { line: number; code: string }): boolean =>
    code !== 'not-at-risk' || others.every(({ safeLines }) => safeLines.includes(line));
  const isOfFault = ({ line, code }: LineWarning): boolean =>
    code === 'not-at-risk' && !expects.some((expectation) => expectation.line === line);
  const common = caveats.filter(isCommon);
  const spared = expects.length > 0 && others.length + 1 >= enoughRuns ? common.filter(isOfFault) : [];
  const says = `The fault hits nothing: in ${others.length + 1} runs, it fails no call.`;
  const advice = 'Let a larger share of the calls fail, or make more calls.';
  return {
    untested: [
      ...spared.map(({ line }) => gapAt(line, 'fault-hits-nothing', says, advice)),
      ...untested.filter(isCommon),
    ],
    undecided,
    caveats: common.filter((caveat) => !spared.includes(caveat)),
  };
}

/** @returns a warning for each line whose answer differs under another seed. */
function seedWarnings({ played, expected }: Proof, others: readonly OtherRun[]): LineWarning[] {
  const tried = counted(others.length + 1, 'seeds');
  return resultsOf(played).answers.flatMap(({ line, isMet }, at): LineWarning[] => {
    const differing = others.filter(({ answers }) => answers[at]!.isMet !== isMet);
    const [first] = differing;
    if (!first || expected[at]?.failsIn !== undefined) return [];
    const says = `The answer is different for ${differing.length} of ${tried}. With --seed ${first.seed}: ${first.answers[at]!.says}`;
    return [{ line, code: 'depends-on-seed', says }];
  });
}
