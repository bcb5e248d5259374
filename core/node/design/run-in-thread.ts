/**
 * Designs run in a thread, which the first one starts. Opening QuickJS is asynchronous while markdown-it isn't, and QuickJS can't
 * interrupt a loop inside one of its built-in functions.
 */
import type { DesignDiagnostic } from '../../design/design.ts';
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

export function runInThread(code: string): DesignReport {
  const answer = ask({ type: 'run', code }) as DesignReport | Refusal;
  return 'claims' in answer ? answer : mistakeReport(answer.mistake);
}

/** Searches the design that ran last. It yields whenever the caller may stop. */
export function* searchInThread(): Generator<SearchSlice, SearchSlice | Refusal> {
  for (;;) {
    const slice = ask({ type: 'search' }) as SearchSlice | Refusal;
    if ('mistake' in slice || slice.hasEnded) return slice;
    yield slice;
  }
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
