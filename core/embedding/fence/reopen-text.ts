import { parse, runParsed, type TextRun } from '../../authoring/language/index.ts';
import { CallsTextError } from '../../authoring/language/own-code/parse-calls.ts';
import { judgeCalls, reopenCalls } from '../../authoring/language/own-code/play-calls.ts';
import { judgeRealRun, realSetupOf } from '../../authoring/language/real-run.ts';
import type { RunOptions } from '../../authoring/language/unjudged-run.ts';
import { firstMismatch } from '../../kernel/first-mismatch.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import { isSameJson } from '../../trace/ndjson.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';
import { AlteredTraceError, replayWarning } from '../../trace/replay-rule.ts';

export interface ReopenedText extends TextRun {
  /** Present if the trace is from another version, and doesn't replay. */
  replayWarning?: string | undefined;
}

/** Judges and draws the complete trace of a text. @throws {UsageError} */
export function reopenText(trace: Trace, options: Omit<RunOptions, 'seed'> = {}): ReopenedText {
  return asUsage('', () => reopen(trace, options), AlteredTraceError);
}

function reopen(trace: Trace, options: Omit<RunOptions, 'seed'>): ReopenedText {
  const { header, records } = trace;
  if (header.ownCode) return reopenOwnCode(trace, options.draws ?? true);
  const { script, setup, diagnostics } = parse(header.text ?? '');
  if (!setup) throw new UsageError(`line ${diagnostics[0]!.line} of the scenario: ${diagnostics[0]!.message}`);
  if (header.world === 'live') {
    const warning = replayWarning(header, firstMismatch(realSetupOf(script, setup).actors, records));
    return { ...judgeRealRun(trace, options), replayWarning: warning };
  }
  const { seed } = header;
  const again = runParsed(script, { ...options, seed });
  const warning = replayWarning(header, firstDifference(records, again.run!.trace.records));
  if (warning === undefined) return again;
  // The recording stands in for the simulator, so that its records are judged and drawn.
  return { ...runParsed(script, { ...options, seed, simulate: () => trace }), replayWarning: warning };
}

function reopenOwnCode(trace: Trace, draws: boolean): ReopenedText {
  const replayed = reopenCalls(trace, draws);
  if (replayed) return replayed;
  const warning = replayWarning(trace.header, 'its requests give a different run');
  return { ...asUsage('', () => judgeCalls(trace, draws), CallsTextError), replayWarning: warning };
}

function firstDifference(recorded: readonly TraceRecord[], simulated: readonly TraceRecord[]): number | undefined {
  return recorded.find((record, at) => !isSameJson(record, simulated[at]))?.seq;
}
