import { verdictOfCalls } from '../../../core/language/own-code/calls-verdict.ts';
import { alteredTrace, reopenCalls } from '../../../core/language/own-code/play-calls.ts';
import { annotateSteps, stagedRunOfText } from '../../../core/language/stage.ts';
import { type DebuggedRun, debuggedRun } from '../../../core/stage/debugged-run.ts';
import { readTrace } from '../../../core/trace/ndjson.ts';

/** More than the longest run writes. */
const mostBytes = 100_000_000;

/** @throws with a clause that says what is wrong with the file. */
export async function stageTrace(file: Blob): Promise<DebuggedRun & { verdict: string }> {
  const trace = file.size <= mostBytes ? readTrace(await file.text()) : undefined;
  if (!trace?.header.ownCode) throw new Error('it isn’t a trace from tryCalls or startService');
  const played = reopenCalls(trace);
  if (!played) throw new Error(alteredTrace);
  const debugged = debuggedRun(stagedRunOfText({ run: played.run!, setup: played.setup! }), played.figure!);
  annotateSteps(debugged.stage, played);
  return { ...debugged, verdict: verdictOfCalls(played).why };
}
