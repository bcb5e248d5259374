import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gapOf, verdictOfCalls } from '../../authoring/language/own-code/calls-verdict.ts';
import { retryAfterCaution, riskCautions } from '../../authoring/language/own-code/cautions.ts';
import { judgeCalls, withOwnCode } from '../../authoring/language/own-code/play-calls.ts';
import type { SeenRun } from '../../authoring/language/own-code/seen-steps.ts';
import { seenStory } from '../../authoring/language/own-code/seen-story.ts';
import { storyOf } from '../../authoring/language/own-code/story.ts';
import { notTested, wordsOf, type Gap, type Verdict } from '../../text/verdict.ts';
import { writeTrace } from '../../trace/ndjson.ts';
import { withVisibleControls } from '../wire/terminal.ts';
import { callsPage } from './calls-pictures.ts';
import type { ListedRequest, RequestList } from './request-log.ts';

/** The verdict on an HTTP client, from {@link tryCalls} or from a service's `verdict()`. */
export interface CallsResult extends RequestList {
  /** Whether everything was tested, and was as expected. */
  holds: boolean;
  /** `unknown` means not tested. */
  status: 'holds' | 'broken' | 'unknown';
  /** The reason in one line. If the run wasn't tested, it says what was missing and how to get it. */
  why: string;
  /** The requests, faults and harm, in a few lines. */
  story: string;
  /** What the search found, as lines to add to the scenario. */
  fault?: string;
  /**
   * The run as NDJSON, for `zootrope check` and `zootrope figure`. Like the story, it leaves out queries and bodies, which
   * may have credentials. It is empty if there was no run.
   */
  readonly trace: string;
  /** Returns a self-contained HTML page that steps through the run, or an empty string if there was no run. */
  figure(): string;
  /** Unless the run holds, saves the figure and the trace in `test-results/zootrope`, and throws with the reason and the story. */
  assert(): void;
}

export interface LoggedRun extends SeenRun {
  requests: readonly ListedRequest[];
  /** The status of an answer in which the code looked for a `Retry-After` that wasn't there. */
  lackedRetryAfter?: number | undefined;
}

interface Additions {
  /** Why the run can't be judged. It overrides any verdict. */
  spoiler?: Gap | undefined;
  fault?: string | undefined;
  remark?: string;
  /** What limits the worth of a run that holds. */
  cautions?: readonly string[];
  /** Whether a search has tried other faults, which makes up for a run that puts nothing at risk. */
  isInSearch?: boolean;
}

export function resultOf(
  given: LoggedRun,
  { spoiler, fault, remark = '', isInSearch, cautions = isInSearch ? [] : riskCautions(given) }: Additions = {},
): CallsResult {
  const played = spoiler ? judgeCalls(withOwnCode(given.run!.trace, { untested: [spoiler] })) : given;
  const { trace } = played.run!;
  const verdict = verdictOfCalls(played, { isInSearch });
  const cause = fault === undefined ? remark : `The search added “${fault.replace('\n', '” and “')}”. ${remark}`;
  const figure = () => callsPage(played);
  const header = verdict.status === 'unknown' ? undefined : retryAfterCaution(played, given.lackedRetryAfter);
  const remarks = [cause.trim(), ...(verdict.status === 'holds' ? cautions : []), header];
  const story = trace.header.ownCode!.onDemand ? seenStory(played) : storyOf(played);
  const facts = { story, ...(fault && { fault }), figure };
  return publish(verdict, remarks, facts, () => writeTrace(trace), given.requests);
}

/** For when there is no run to show. */
export function spoiledResult(reason: string): CallsResult {
  return publish(notTested(gapOf({ says: reason })), [], { story: '', figure: () => '' }, () => '', []);
}

function publish(
  verdict: Verdict,
  remarks: readonly (string | undefined)[],
  facts: Pick<CallsResult, 'story' | 'fault' | 'figure'>,
  traceOf: () => string,
  requests: readonly ListedRequest[],
): CallsResult {
  const { status } = verdict;
  const why = [wordsOf(verdict), ...remarks].filter(Boolean).join(' ');
  const holds = status === 'holds';
  function assert(): void {
    if (holds) return;
    const trace = traceOf();
    const parts = trace === '' ? [why] : [why, facts.story, save(trace, facts.figure())];
    const error = new Error(withVisibleControls(parts.join('\n\n')));
    Error.captureStackTrace(error, assert);
    throw error;
  }
  const result = { holds, status, why, ...facts, assert, requests: () => [...requests] };
  // Not enumerable, so that printing a result doesn't print megabytes.
  return Object.defineProperty(result, 'trace', { get: traceOf }) as CallsResult;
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
