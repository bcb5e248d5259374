/**
 * Designs run in a thread, which the first one starts. Opening QuickJS is asynchronous while markdown-it isn't, and QuickJS can't
 * interrupt a loop inside one of its built-in functions.
 */
import type { DesignDiagnostic } from '../../authoring/design/design.ts';
import type { AlteredTrace } from '../../authoring/design/real/open-real-design.ts';
import type { RealPlan } from '../../authoring/design/real/real-plan.ts';
import type { DesignSearchOptions } from '../../authoring/design/search/search-design.ts';
import type { ParticipantEffect, RunDesignTurn } from '../../machines/program/design-protocol.ts';
import type { ProcessHistory } from '../../machines/program/protocol.ts';
import { ProgramError } from '../../authoring/sandbox/program-error.ts';
import type { Trace } from '../../trace/record.ts';
import { blockingThread } from '../wire/blocking-thread.ts';
import { startThread } from '../wire/chunks.ts';
import { type DesignReport, type DesignRequest, mistakeReport, type SearchSlice } from './design-report.ts';

interface Refusal {
  mistake: DesignDiagnostic;
}

const turnLimitMs = 4000;
/** Without any turn. It has to cover the thread's start on a busy machine. */
const silenceLimitMs = 60_000;

const callThread = blockingThread(() => startThread('design-thread'), turnLimitMs);

/** @param caseTitle the only case to judge and draw. */
export function runInThread(code: string, caseTitle?: string): DesignReport {
  const answer = ask({ type: 'run', code, caseTitle }) as DesignReport | Refusal;
  return 'claims' in answer ? answer : mistakeReport(answer.mistake);
}

/** Searches the design that ran last. It yields whenever the caller may stop. */
export function* searchInThread(options: DesignSearchOptions): Generator<SearchSlice, SearchSlice | Refusal> {
  for (;;) {
    const slice = ask({ type: 'search', options }) as SearchSlice | Refusal;
    if ('mistake' in slice || slice.hasEnded) return slice;
    yield slice;
  }
}

/** Simulates a design, to prepare a real run of each case. @throws {ProgramError} */
export function planInThread(code: string): RealPlan[] {
  return askOrThrow({ type: 'plan', code }) as RealPlan[];
}

/** @returns what runs the code of the design that was planned last, for one run. It throws a ProgramError at a limit. */
export function turnsInThread(): RunDesignTurn {
  const numbers = new Map<ProcessHistory, number>();
  return (setup, history) => {
    const number = numbers.size;
    const earlier = history.earlier && numbers.get(history.earlier)!;
    numbers.set(history, number);
    return askOrThrow({ type: 'turn', number, earlier, setup, event: history.event }) as ParticipantEffect[];
  };
}

/** @throws {ProgramError} */
export function judgeInThread(trace: Trace): DesignReport | AlteredTrace {
  return askOrThrow({ type: 'judge', code: trace.header.design!.code, trace }) as DesignReport | AlteredTrace;
}

function askOrThrow(request: DesignRequest): unknown {
  const answer = ask(request) as Partial<Refusal>;
  if (answer.mistake) throw new ProgramError(answer.mistake.message, 'code', answer.mistake.line);
  return answer;
}

function ask(request: DesignRequest): unknown {
  const answer = callThread(JSON.stringify(request), silenceLimitMs);
  if (answer) return JSON.parse(answer);
  const stuck =
    'One step of this design takes too long to compute. Look for a huge array or string, or a slow regular expression.';
  return {
    mistake: { line: 1, message: answer === undefined ? stuck : 'internal error (the design’s thread exited)' },
  };
}
