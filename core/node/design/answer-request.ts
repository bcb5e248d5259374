import type { Design } from '../../design/design.ts';
import { designSequence } from '../../design/diagram/design-sequence.ts';
import { loadDesign } from '../../design/load-design.ts';
import { searchDesign } from '../../design/search/search-design.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import { openDesignSandbox } from '../sandbox.ts';
import { startComputeClock, watchedStep } from '../wire/blocking-thread.ts';
import { type DesignReport, type DesignRequest, mistakeReport, type SearchSlice } from './design-report.ts';
import { reportDesign } from './report-design.ts';

/** For code that is slow at every step. It applies to all runs as written together, and to each run of a search. */
const computeLimitMs = 60_000;
const sliceMs = 100;

let computedMs = startComputeClock();
/** Of the design that ran last. It does nothing until a slice is asked for. */
let search: ReturnType<typeof searchDesign> | undefined;

export async function answerRequest(request: DesignRequest): Promise<DesignReport | SearchSlice> {
  computedMs = startComputeClock();
  try {
    if (request.type === 'search') return nextSlice(search!);
    const design = await openDesign(request.code);
    search = searchDesign(design);
    return reportDesign(design);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    return mistakeReport(error);
  }
}

async function openDesign(code: string): Promise<Design> {
  const sandbox = await openDesignSandbox();
  sandbox.aroundTurn = (turn) => {
    if (computedMs() < computeLimitMs) return watchedStep(turn);
    throw new ProgramError(
      `The code was stopped after computing for ${computeLimitMs / 1000} s. Shorten its loops or its run.`,
      'code',
    );
  };
  return loadDesign(sandbox, code);
}

function nextSlice(runs: ReturnType<typeof searchDesign>): SearchSlice {
  const endsAt = performance.now() + sliceMs;
  let next = runs.next();
  while (!next.done && performance.now() < endsAt) next = runs.next();
  const { counterexample, ...progress } = next.value;
  if (!counterexample) return { ...progress, hasEnded: next.done === true };
  const { run, ...found } = counterexample;
  return { ...progress, hasEnded: true, found: { ...found, sequence: designSequence([run], found.heading) } };
}
