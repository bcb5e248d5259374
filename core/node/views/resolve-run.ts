import { isSet, namedBy } from '../../../lessons/extras/playground/set.ts';
import { ChoiceError, choose, editionOf, findLesson, readSeed, type RunRequest } from '../../../lessons/kit/choose.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { type Choices, draw, headerOf, scenarioOf } from '../../../lessons/kit/run.ts';
import { sequenceFor, stageFor } from '../../../lessons/kit/stage.ts';
import type { Sequence } from '../../frame/sequence/sequence.ts';
import type { Stage } from '../../frame/stage/stage.ts';
import { run, type Simulate, type TextRun } from '../../language/index.ts';
import { alteredTrace, reopenCalls } from '../../language/own-code/play-calls.ts';
import { simulate } from '../../sim/simulate.ts';
import { writeRecord } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import { asUsage, UsageError } from '../wire/usage-error.ts';
import { readDecisions } from './decisions.ts';
import { catalog } from './package-data.ts';
import { withShownPresses } from './primer-runs.ts';
import { type DrawableRun, textRun } from './text-run.ts';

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

export interface ResolvedRun extends DrawableRun {
  /** Absent for a text. */
  lesson?: { model: Model; choices: Choices };
}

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
  const model = findModel(id, { variant, knobs });
  const decisions = readDecisions(model, { variant, knobs }, decide);
  const choices = withShownPresses(model, choose(model, { variant, seed, knobs, decisions }));
  const header = headerOf(model, choices, { world: 'sim' });
  const trace = (options.simulate ?? simulate)({ header, scenario: scenarioOf(model, choices, header) });
  return lessonRun(model, choices, trace);
}

/** @returns the edition of a lesson or a playground set that has this variant and these knobs. */
export function findModel(id: string, { variant, knobs }: RunRequest): Model {
  const { allSets, lessons, primerModels } = catalog;
  return editionOf(findLesson<Model>(isSet({ id }) ? allSets : [...lessons, ...primerModels], id), variant, [
    ...new Map(knobs).keys(),
  ]);
}

/** @param rename is applied to all that the run shows. */
export function lessonRun(model: Model, choices: Choices, trace: Trace, rename = <T>(data: T): T => data): ResolvedRun {
  let stage: Stage | undefined;
  let sequence: Sequence | undefined;
  return {
    title: rename(`${model.title}: ${choices.variant.title}`),
    lead: rename(model.question),
    trace,
    lesson: { model, choices },
    figure: rename(draw(model, trace)),
    stage: () => (stage ??= rename(stageFor(model, trace))),
    sequence: () => (sequence ??= rename(sequenceFor(model, trace))),
  };
}

function playText(text: string | TextRun, { seed = '7', set = [], decide = [], simulate }: RunChanges): ResolvedRun {
  if (set.length + decide.length > 0)
    throw new UsageError('knobs and decisions apply only to lessons; in a text, write them as sentences');
  const played = typeof text === 'string' ? run(text, { seed: readSeed(seed), simulate }) : text;
  const [problem] = played.diagnostics;
  if (problem) throw new UsageError(`line ${problem.line} of the text: ${problem.message}`);
  return textRun(played);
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
    // Before 0.5.0, a leader that was to stop when expired stopped when disconnected.
    for (const text of new Set([header.text, header.text.replace(/\bwhen\s+expired\b/gi, 'when disconnected')])) {
      const again = playText(text, { seed: String(header.seed), simulate });
      if (again.trace.records.map(writeRecord).join('') === records.map(writeRecord).join('')) return again;
    }
    throw new UsageError('the text in this trace now gives a different run; draw the text itself');
  }
  const knobs = Object.entries(header.knobs).map(([id, value]) => [id, String(value)] as const);
  const request = { variant: header.variant, seed: String(header.seed), knobs, decisions: header.decisions };
  const model = findModel(header.lesson, request);
  return lessonRun(model, choose(model, request), trace);
}
