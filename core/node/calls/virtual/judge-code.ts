/** Runs code as often as a verdict needs. */
import timers from 'node:timers/promises';
import { isSpoiled, verdictOfCalls } from '../../../authoring/language/own-code/calls-verdict.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import { defaultSeed } from '../../../analysis/search/opponent.ts';
import { resultOf, spoiledResult, type CallsResult, type LoggedRun } from '../result.ts';
import { searchCalls } from '../search.ts';
import { CodeRunner, SpoiledRun } from './code-runner.ts';
import type { CreateCaller, TryCallsOptions } from './options.ts';

/** A large run meets a random fault many times, so it needs fewer seeds. */
const seedBudget = { least: 3, most: 20, records: 20_000 };

export async function judgeCode(text: string, create: CreateCaller, options: TryCallsOptions): Promise<CallsResult> {
  await nextMillisecond();
  const runner = new CodeRunner(text, create, options);
  try {
    const first = await runner.runTwice(text, options.seed ?? defaultSeed);
    const { played, remark: aboutSeeds } =
      options.seed === undefined && hasRandomFault(first)
        ? await trySeeds(first, runner)
        : { played: first, remark: '' };
    const remark = [aboutSeeds, runner.assumption].filter(Boolean).join(' ');
    if (!options.search) return resultOf(played, { remark });
    const { seed } = played.run!.trace.header;
    const result = await searchCalls(
      { ...played, text },
      remark,
      (changed, { isFinal, lostAs }) =>
        isFinal ? runner.runTwice(changed, seed, lostAs) : runner.run(changed, seed, lostAs),
      { variesLoss: options.lostAs === undefined, assumption: runner.assumption },
    );
    // A fault may have left state behind, and so misled the rest of the search.
    await runner.run(text, seed);
    return result;
  } catch (error) {
    if (error instanceof SpoiledRun) return spoiledResult(error.message);
    throw error;
  }
}

/** A date that the test made just now must not look like a reading of the real clock during a run. */
async function nextMillisecond(): Promise<void> {
  const nowMs = Date.now();
  // Bounded, since the test may have stubbed `Date.now`.
  for (let waits = 0; waits < 3 && Date.now() === nowMs; waits++) await timers.setTimeout(1);
}

function hasRandomFault({ script }: TextRun): boolean {
  const actions = script.declarations.flatMap((declaration) => declaration.actions);
  return actions.some((action) => action.does === 'fail' && action.calls > 0 && action.calls < action.of);
}

/** @returns the first run that is broken or doesn't finish; or else one that holds, since in the others the fault hit nothing. */
async function trySeeds(first: LoggedRun, runner: CodeRunner): Promise<{ played: LoggedRun; remark: string }> {
  const { least, most, records } = seedBudget;
  const count = Math.max(least, Math.min(most, Math.floor(records / first.run!.trace.records.length)));
  const passes: LoggedRun[] = [];
  for (let seed = defaultSeed; seed < defaultSeed + count; seed++) {
    const played = seed === defaultSeed ? first : await runner.run(runner.text, seed);
    const { status } = verdictOfCalls(played);
    if (status === 'holds') passes.push(played);
    else if (status === 'broken' || isUnfinished(played))
      return { played: await runner.run(runner.text, seed), remark: `The fault is random; this run has seed ${seed}.` };
  }
  const [played] = passes;
  if (!played) return { played: first, remark: `None of ${count} seeds tests it.` };
  const tested = passes.length === count ? `all ${count} seeds` : `the ${passes.length} of ${count} seeds that test it`;
  return {
    played,
    remark: `The fault is random; this run has seed ${played.run!.trace.header.seed}, and the scenario holds under ${tested}.`,
  };
}

const isUnfinished = ({ cut, run }: TextRun): boolean => cut !== undefined || isSpoiled(run!.trace);
