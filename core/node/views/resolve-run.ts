import { namedBy } from '../../../lessons/extras/playground/set.ts';
import { ChoiceError, choose, readSeed, type RunRequest } from '../../../lessons/kit/choose.ts';
import { headerOf, scenarioOf } from '../../../lessons/kit/run.ts';
import { findModel } from '../../embedding/fence/catalog.ts';
import { lessonRun } from '../../embedding/fence/lesson-run.ts';
import { withShownPresses } from '../../embedding/fence/primer-runs.ts';
import type { ResolvedRun } from '../../embedding/fence/resolved-run.ts';
import { textRun } from '../../embedding/fence/text-run.ts';
import { traceRun } from '../../embedding/fence/trace-run.ts';
import { run, type Simulate, type TextRun } from '../../authoring/language/index.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import type { Trace } from '../../trace/record.ts';
import { writeErr } from '../wire/terminal.ts';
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
    throw new UsageError('knobs and decisions apply only to lessons; in a scenario, write them as sentences');
  const played = typeof text === 'string' ? run(text, { seed: readSeed(seed), simulate }) : text;
  const [problem] = played.diagnostics;
  if (problem) throw new UsageError(`line ${problem.line} of the scenario: ${problem.message}`);
  return textRun(played);
}

function openTrace(trace: Trace, { seed, set = [], decide = [], simulate }: RunChanges): ResolvedRun {
  if (seed !== undefined || set.length + decide.length > 0)
    throw new UsageError('a trace is a finished run, so it takes no seed, knobs or decisions');
  const { run: recorded, warning } = traceRun(catalog, trace, simulate);
  if (warning !== undefined) writeErr(`zootrope: warning: ${warning}.\n`);
  return recorded;
}
