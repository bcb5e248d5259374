import { untrack } from 'svelte';
import type { TraceIndex } from '../../../core/pictures/debugger/trace-index.ts';
import { besideOf, type RunAddress, runKey } from '../../address/address.ts';
import { describeDecisions } from '../../branches/decisions.ts';
import type { RunResult } from '../../run/job.ts';
import { readRecorded, runOnce } from '../../run/runner.ts';
import { failureMessage } from '../../worker.ts';
import { variantTitle } from '../../../lessons/kit/run-title.ts';

/** Loads the run that this one is compared with, if any: another variant, another branch, or a recording. */
export function createComparison(runOf: () => RunAddress, foundOf: () => RunResult | null, onLoad: () => void) {
  let other = $state.raw<RunResult | null>(null);
  let problem = $state('');
  const key = $derived(keyOf(runOf()));

  $effect(() => {
    [other, problem] = [null, ''];
    if (key === '') return;
    const controller = new AbortController();
    const run = untrack(runOf);
    const beside = besideOf(run);
    untrack(() => (beside ? runOnce(beside, controller.signal) : readRecorded(run, controller.signal))).then(
      (loaded) => {
        other = loaded;
        onLoad();
      },
      (error: unknown) => (problem = failureMessage(error)),
    );
    return () => controller.abort();
  });

  return {
    /** Identifies the other run; empty if there is none. */
    get key() {
      return key;
    },
    get other() {
      return other;
    },
    get problem() {
      return problem;
    },
    /** Of this run and of the other. */
    get titles() {
      const found = foundOf();
      return found ? titlesOf(runOf(), found, other) : ['', ''];
    },
  };
}

function keyOf(run: RunAddress): string {
  if (run.beside === 'recorded') return `recorded ${run.variant.id}`;
  const beside = besideOf(run);
  return beside ? runKey(beside) : '';
}

function titlesOf(run: RunAddress, found: RunResult, other: RunResult | null): string[] {
  if (run.beside === 'recorded') return ['Simulated', `On ${other?.index.header.ensemble ?? 'a real ensemble'}`];
  if (run.beside !== run.variant)
    return [run, besideOf(run)].map((shown) => (shown ? variantTitle(run.lesson, shown) : ''));
  const shared = run.sharedCount ?? run.decisions.length - 1;
  const describe = (decisions: RunAddress['decisions'], { flights }: TraceIndex): string =>
    describeDecisions(decisions, { lesson: run.lesson, flights }) || 'Without that';
  return [describe(run.decisions.slice(shared), found.index), describe(run.instead ?? [], (other ?? found).index)];
}
