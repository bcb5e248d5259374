import { namedBy } from '../../../lessons/extras/playground/set.ts';
import { ChoiceError, choose, readSeed, type RunRequest } from '../../../lessons/kit/choose.ts';
import { headerOf, scenarioOf } from '../../../lessons/kit/run.ts';
import { findModel } from '../../fence/catalog.ts';
import { lessonRun } from '../../fence/lesson-run.ts';
import { withShownPresses } from '../../fence/primer-runs.ts';
import type { ResolvedRun } from '../../fence/resolved-run.ts';
import { textRun } from '../../fence/text-run.ts';
import { parse, run, runParsed, withDirectHops, type Simulate, type TextRun } from '../../language/index.ts';
import { alteredTrace, reopenCalls } from '../../language/own-code/play-calls.ts';
import { simulate } from '../../sim/simulate.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import { writeRecord } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import { readDecisions } from './decisions.ts';
import { catalog } from './package-data.ts';

interface RunChanges {
  seed?: string | undefined;
  /** Pairs of a knob and its value. */
  set?: RunRequest['knobs'];
  /** In link form, or as sentences. */
  decide?: readonly string[] | undefined;
  simulate?: Simulate;
}

/** A lesson is `two-holders`, `two-holders/corrected` or `playground/locks/lock`. A text may have been run already. */
export type RunOrigin = ({ lesson: string } | { text: string | TextRun } | { trace: Trace }) & RunChanges;

/** @throws {UsageError} */
export function resolveRun(source: RunOrigin): ResolvedRun {
  const resolve = (): ResolvedRun => {
    if ('lesson' in source) return playLesson(source.lesson, source);
    return 'text' in source ? playText(source.text, source) : openTrace(source.trace, source);
  };
  return asUsage('', resolve, ChoiceError);
}

function playLesson(name: string, { seed, set: knobs = [], decide = [], ...options }: RunChanges): ResolvedRun {
  const [id, variant] = namedBy(name);
  const model = findModel(catalog, id, { variant, knobs });
  const decisions = readDecisions(model, { variant, knobs }, decide);
  const choices = withShownPresses(catalog, model, choose(model, { variant, seed, knobs, decisions }));
  const header = headerOf(model, choices, { world: 'sim' });
  const trace = (options.simulate ?? simulate)({ header, scenario: scenarioOf(model, choices, header) });
  return lessonRun(catalog, model, choices, trace);
}

function playText(text: string | TextRun, { seed = '7', set = [], decide = [], simulate }: RunChanges): ResolvedRun {
  if (set.length + decide.length > 0)
    throw new UsageError('knobs and decisions apply only to lessons; in a text, write them as sentences');
  const played = typeof text === 'string' ? run(text, { seed: readSeed(seed), simulate }) : text;
  const [problem] = played.diagnostics;
  if (problem) throw new UsageError(`line ${problem.line} of the text: ${problem.message}`);
  return textRun(played);
}

/** A text as it runs today, and then as earlier releases ran it. */
function* readingsOf(text: string, seed: number, simulate: Simulate | undefined): Generator<string | TextRun> {
  // Before 0.5.0, a leader that was to stop when expired stopped when disconnected.
  yield* new Set([text, text.replace(/\bwhen\s+expired\b/gi, 'when disconnected')]);
  yield runParsed(withDirectHops(parse(text).script), { seed, simulate });
}

function openTrace(trace: Trace, { seed, set = [], decide = [], simulate }: RunChanges): ResolvedRun {
  const { header, records } = trace;
  if (seed !== undefined || set.length + decide.length > 0)
    throw new UsageError('a trace is a finished run, so it takes no seed, knobs or decisions');
  if (header.lesson === '') throw new UsageError("this is a client's trace of its locks; zootrope open draws it");
  if (header.program) throw new UsageError("an exercise's trace has no figure; zootrope check replays it");
  if (records.at(-1)?.kind !== 'end')
    throw new UsageError('the trace was cut short; a complete one ends with a record of kind "end"');
  if (header.ownCode) {
    const played = reopenCalls(trace);
    if (played) return textRun(played);
    throw new UsageError(alteredTrace);
  }
  if (header.text !== undefined) {
    // A text's figure depends on more than its records, such as the faults that it planned.
    for (const text of readingsOf(header.text, header.seed, simulate)) {
      const again = playText(text, { seed: String(header.seed), simulate });
      if (again.trace.records.map(writeRecord).join('') === records.map(writeRecord).join('')) return again;
    }
    throw new UsageError('the text in this trace now gives a different run; draw the text itself');
  }
  const knobs = Object.entries(header.knobs).map(([id, value]) => [id, String(value)] as const);
  const request = { variant: header.variant, seed: String(header.seed), knobs, decisions: header.decisions };
  const model = findModel(catalog, header.lesson, request);
  return lessonRun(catalog, model, choose(model, request), trace);
}
