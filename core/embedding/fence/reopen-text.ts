import { parse, run, runParsed, type Simulate, type TextRun, withDirectHops } from '../../authoring/language/index.ts';
import { alteredTrace, reopenCalls } from '../../authoring/language/own-code/play-calls.ts';
import { judgeRealRun } from '../../authoring/language/real-run.ts';
import { UsageError } from '../../text/usage-error.ts';
import { writeRecord } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';

/** Judges and draws the trace of a text. @throws {UsageError} */
export function reopenText(trace: Trace, simulate?: Simulate): TextRun {
  const { text = '', seed, ownCode, world } = trace.header;
  if (ownCode) {
    const played = reopenCalls(trace);
    if (played) return played;
    throw new UsageError(alteredTrace);
  }
  const [problem] = parse(text).diagnostics;
  if (problem) throw new UsageError(`line ${problem.line} of the text: ${problem.message}`);
  if (world === 'live') return judgeRealRun(trace);
  // A simulated text's figure depends on more than its records, such as the faults that it planned.
  const written = ({ records }: Trace): string => records.map(writeRecord).join('');
  for (const again of readingsOf(text, seed, simulate))
    if (again.run && written(again.run.trace) === written(trace)) return again;
  throw new UsageError('the text in this trace now gives a different run; draw the text itself');
}

/** A text as it runs today, and then as earlier releases ran it. */
function* readingsOf(text: string, seed: number, simulate: Simulate | undefined): Generator<TextRun> {
  // Before 0.5.0, a leader that was to stop when expired stopped when disconnected.
  for (const reading of new Set([text, text.replace(/\bwhen\s+expired\b/gi, 'when disconnected')]))
    yield run(reading, { seed, simulate });
  yield runParsed(withDirectHops(parse(text).script), { seed, simulate });
}
