import type { Design } from '../../authoring/design/design.ts';
import { designSequence } from '../../authoring/design/diagram/design-sequence.ts';
import { loadDesign } from '../../authoring/design/load-design.ts';
import { oneCase } from '../../authoring/design/one-case.ts';
import { openRealDesign } from '../../authoring/design/real/open-real-design.ts';
import { realPlanOf } from '../../authoring/design/real/real-plan.ts';
import { searchDesign } from '../../authoring/design/search/search-design.ts';
import type { ProcessHistory, ProgramEffect } from '../../machines/program/protocol.ts';
import { designJavaScript } from '../../authoring/sandbox/design-javascript.ts';
import type { Sandbox } from '../../authoring/sandbox/sandbox.ts';
import { ProgramError } from '../../authoring/sandbox/program-error.ts';
import { openDesignSandbox } from '../sandbox.ts';
import { startComputeClock, watchedStep } from '../wire/blocking-thread.ts';
import { type DesignRequest, mistakeReport, type SearchSlice } from './design-report.ts';
import { reportDesign } from './report-design.ts';

/** For code that is slow at every step. It applies to all runs as written together, and to each run of a search. */
const computeLimitMs = 60_000;
const sliceMs = 100;

let computedMs = startComputeClock();
/** The design that ran last. Its search begins when the first slice is asked for. */
let last: { design: Design; search?: ReturnType<typeof searchDesign> };
/** Of that design. */
let sandbox: Sandbox;
/** By the number of a real run's turn. */
const histories: ProcessHistory[] = [];

export async function answerRequest(request: DesignRequest): Promise<object> {
  computedMs = startComputeClock();
  try {
    if (request.type === 'search') return nextSlice((last.search ??= searchDesign(last.design, request.options)));
    if (request.type === 'turn') return takeTurn(request);
    if (request.type === 'judge') {
      const opened = await openRealDesign((isLenient) => openDesign(request.code, isLenient), request.trace);
      return 'altered' in opened ? opened : { ...reportDesign(opened.real), comparison: opened.real.comparison };
    }
    const design = await openDesign(request.code);
    if (request.type === 'plan') return design.cases.map(({ asWritten }) => realPlanOf(asWritten));
    last = { design };
    const shown = request.caseTitle === undefined ? design : oneCase(design, request.caseTitle);
    if (shown) return reportDesign(shown);
    const knownCases = design.cases.flatMap(({ title }) => title ?? []);
    return { ...mistakeReport({ message: 'There is no such case.' }), knownCases };
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    return mistakeReport(error);
  }
}

async function openDesign(code: string, isLenient = false): Promise<Design> {
  sandbox = await openDesignSandbox();
  sandbox.aroundTurn = (turn) => {
    if (computedMs() < computeLimitMs) return watchedStep(turn);
    throw new ProgramError(
      `The code was stopped after computing for ${computeLimitMs / 1000} s. Shorten its loops or its run.`,
      'code',
    );
  };
  return loadDesign(sandbox, await designJavaScript(code), isLenient);
}

function takeTurn({ number, earlier, setup, event }: DesignRequest & { type: 'turn' }): ProgramEffect[] {
  if (number === 0) sandbox.reset();
  histories[number] = { event, earlier: earlier === null ? null : histories[earlier]! };
  return sandbox.runTurn(setup, histories[number]);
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
