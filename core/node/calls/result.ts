import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { untestedVerdict, verdictOfCalls } from '../../authoring/language/own-code/calls-verdict.ts';
import { retryAfterCaution, riskCautions } from '../../authoring/language/own-code/cautions.ts';
import { judgeCalls, withOwnCode } from '../../authoring/language/own-code/play-calls.ts';
import { storyOf } from '../../authoring/language/own-code/story.ts';
import type { TextRun } from '../../authoring/language/run.ts';
import { writeTrace } from '../../trace/ndjson.ts';
import { withVisibleControls } from '../wire/terminal.ts';
import { callsPage } from './calls-pictures.ts';
import type { RequestList, ServiceRequest } from './request-log.ts';

export interface CallsResult {
  /** True only if everything was tested, and is as expected. */
  holds: boolean;
  /** `unknown` means not tested. */
  status: 'holds' | 'broken' | 'unknown';
  /** The reason, in one line. */
  why: string;
  /** The requests, faults and harm, in a few lines. */
  story: string;
  /** What the search found, as lines to add to the text. */
  fault?: string;
  /** The run as NDJSON, for `zootrope check` and `zootrope figure`. Empty if there was no run. */
  readonly trace: string;
  /** A self-contained HTML page that steps through the run. Empty if there was no run. */
  figure(): string;
  /** Unless it holds, writes the figure and the trace to `test-results/zootrope`, and throws with the story. */
  assert(): void;
}

export interface LoggedRun extends TextRun {
  requests: readonly ServiceRequest[];
  /** The status of an answer in which the code looked for a `Retry-After` that wasn't there. */
  lackedRetryAfter?: number | undefined;
}

interface Additions {
  /** Overrides any verdict. */
  notTested?: string | undefined;
  fault?: string | undefined;
  remark?: string;
  /** What limits the worth of a run that holds. */
  cautions?: readonly string[];
}

export function resultOf(
  given: LoggedRun,
  { notTested: says, fault, remark = '', cautions = riskCautions(given) }: Additions = {},
): CallsResult & RequestList {
  const played = says === undefined ? given : judgeCalls(withOwnCode(given.run!.trace, { untested: [{ says }] }));
  const { trace } = played.run!;
  const { status, why } = verdictOfCalls(played);
  const cause = fault === undefined ? remark : `The search added “${fault.replace('\n', '” and “')}”. ${remark}`;
  const figure = () => callsPage(played);
  const header = status === 'unknown' ? undefined : retryAfterCaution(played, given.lackedRetryAfter);
  const sentences = [why, cause.trim(), ...(status === 'holds' ? cautions : []), header];
  const facts = {
    status,
    why: sentences.filter(Boolean).join(' '),
    story: storyOf(played),
    ...(fault && { fault }),
    figure,
  };
  return completed(facts, () => writeTrace(trace), given.requests);
}

/** For when there is no run to show. */
export function notTested(reason: string): CallsResult & RequestList {
  return completed({ ...untestedVerdict(reason), story: '', figure: () => '' }, () => '', []);
}

function completed(
  facts: Omit<CallsResult, 'holds' | 'trace' | 'assert'>,
  traceOf: () => string,
  requests: readonly ServiceRequest[],
): CallsResult & RequestList {
  const holds = facts.status === 'holds';
  function assert(): void {
    if (holds) return;
    const trace = traceOf();
    const parts = trace === '' ? [facts.why] : [facts.why, facts.story, save(trace, facts.figure())];
    const error = new Error(withVisibleControls(parts.join('\n\n')));
    Error.captureStackTrace(error, assert);
    throw error;
  }
  const result = { holds, ...facts, assert, requests: () => [...requests] };
  // Not enumerable, so that printing a result doesn't print megabytes.
  return Object.defineProperty(result, 'trace', { get: traceOf }) as CallsResult & RequestList;
}

/** Files are named by their content, so parallel tests don't collide and a rerun adds none. @returns where they are. */
function save(trace: string, figure: string): string {
  const folder = resolve('test-results', 'zootrope');
  const stem = resolve(folder, `calls-${createHash('sha256').update(trace).digest('hex').slice(0, 8)}`);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${stem}.html`, figure);
    writeFileSync(`${stem}.ndjson`, trace);
  } catch (error) {
    return `The figure could not be saved: ${(error as Error).message}`;
  }
  return `Figure: ${stem}.html\nTrace:  ${stem}.ndjson`;
}
