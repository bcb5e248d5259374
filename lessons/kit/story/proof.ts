/**
 * A proof names the runs that bear out a beat's cause or rule. Readers don't see it; the lesson's test runs it.
 *
 *     - proof: CLAUSE; CLAUSE
 *     - proof of the blamed line: harm in RUN; not harm in RUN
 *
 * A clause is one of:
 *
 *     CONDITION in RUN
 *     CONDITION in 40 to 50 of fifty seeds of RUN
 *     CONDITION in 0 of the fifty runs of VARIANT       the runs that score a remedy
 *     {NUMBER} grows in RUN with KNOB 1 s, 2 s, 4 s     also `shrinks` and `stays`
 *
 * A run is `VARIANT`, or `VARIANT with SETTING and SETTING`, under the beat's own `set` and `fault`. A setting is
 * `KNOB VALUE`, `seed 3`, `no fault`, `fault at 2 s for 9 s` or `fault for 9 s`.
 */
import { memoize } from '../../../core/collections/memoize.ts';
import type { Decision } from '../../../core/simulator/scenario/decision.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import { type Choices, choicesOf, playForViews } from '../run.ts';
import { type PickedRun, pickedRun } from '../source/finished/picked-run.ts';
import { drawDanger, scoredRuns } from './fifty-runs.ts';
import { knownName } from './problems.ts';
import { valueIn } from './replies.ts';
import type { BeatScript, FaultTiming } from './story.ts';

export interface ProofRun {
  variant: string;
  knobs: Knobs;
  seed: number;
  /** Of the beat's timed fault, if this run has it. */
  timing: FaultTiming | undefined;
}

/** The condition holds in `least` to `most` of the runs. */
export interface CountClause {
  text: string;
  condition: string;
  runs: ProofRun[];
  least: number;
  most: number;
}

/** How a number changes from each run to the next. */
export interface TrendClause {
  text: string;
  number: string;
  trend: 'grows' | 'shrinks' | 'stays';
  runs: ProofRun[];
}

export type ProofClause = CountClause | TrendClause;

interface ProofScope {
  lesson: Lesson;
  script: BeatScript;
}

const seeds = Array.from({ length: scoredRuns }, (_, at) => at + 1);

/** @throws {RangeError} if a clause is malformed, names something unknown, or compares its run with nothing. */
export function proofIn(text: string, scope: ProofScope): ProofClause[] {
  const clauses = text.split('; ').map((clause) => trendIn(clause, scope) ?? countIn(clause, scope));
  if (clauses.flatMap(({ runs }) => runs).length < 2)
    throw new RangeError('a proof compares runs; add the one without the cause: "harm in RUN; not harm in RUN"');
  return clauses;
}

function trendIn(text: string, scope: ProofScope): TrendClause | undefined {
  const [, number, trend, run = ''] = /^(\{.+\}) (grows|shrinks|stays) in (.+)$/.exec(text) ?? [];
  if (number === undefined) return undefined;
  const [, start, values = ''] = /^(.+ (?:with|and) (?:fault for|\w+)) (.+, .+)$/.exec(run) ?? [];
  const runs = start === undefined ? [] : values.split(', ').map((value) => proofRunIn(`${start} ${value}`, scope));
  if (runs.length < (trend === 'stays' ? 2 : 3))
    throw new RangeError(`end "${text}" with three values or more: "with KNOB 1, 2, 4"`);
  return { text, number, trend: trend as TrendClause['trend'], runs };
}

function countIn(text: string, scope: ProofScope): CountClause {
  const [, condition, least, most = least, over, written = ''] =
    /^(.+?) in (?:(\d+)(?: to (\d+))? of (fifty seeds|the fifty runs) of )?(.+)$/.exec(text) ?? [];
  if (condition === undefined) throw new RangeError(`write "${text}" as in "harm in VARIANT with KNOB 2 s"`);
  if (over === undefined) return { text, condition, runs: [proofRunIn(written, scope)], least: 1, most: 1 };
  const run = over === 'fifty seeds' ? proofRunIn(written, scope) : undefined;
  const runs = seeds.map((seed) => (run ? { ...run, seed } : scoredRun(written, seed, scope.lesson)));
  return { text, condition, runs, least: Number(least), most: Number(most) };
}

function scoredRun(variant: string, seed: number, lesson: Lesson): ProofRun {
  const knobs = drawDanger(lesson.story.danger, seed);
  return { variant: knownVariant(variant, lesson), knobs, seed, timing: undefined };
}

/** @throws {RangeError} if the text names no run. */
export function proofRunIn(text: string, scope: ProofScope): ProofRun {
  const { lesson, script } = scope;
  const [, variant = text, settings] = /^(\S+) with (.+)$/.exec(text) ?? [];
  const pressed = script.options.find(({ id }) => id === script.shown.option);
  const run: ProofRun = {
    variant: knownVariant(variant, lesson),
    knobs: { ...script.knobs, ...pressed?.knobs },
    seed: lesson.seed,
    timing: script.fault?.timing,
  };
  // The name of a knob's choice may contain “and” too.
  const nextSetting = new RegExp(` and (?=(?:${['no', 'fault', 'seed', ...Object.keys(lesson.knobs)].join('|')}) )`);
  const changed = (settings?.split(nextSetting) ?? []).reduce((so, setting) => withSetting(so, setting, scope), run);
  checkNotOverridden(changed, run, scope);
  return changed;
}

function withSetting(run: ProofRun, setting: string, { lesson, script }: ProofScope): ProofRun {
  if (/^seed \d+$/.test(setting)) return { ...run, seed: Number(setting.slice('seed '.length)) };
  if (!/^(no fault$|fault )/.test(setting)) return { ...run, knobs: { ...run.knobs, ...valueIn(setting, lesson) } };
  if (!script.fault) throw new RangeError(`"${setting}" needs a fault in this beat: "fault: NAME at 2 s for 20 s"`);
  if (setting === 'no fault') return { ...run, timing: undefined };
  const [found, from, length] = /^fault(?: at (.+?))?(?: for (.+))?$/.exec(setting) ?? [];
  const fromMs = from === undefined ? script.fault.timing.fromMs : timeIn(from);
  const forMs = length === undefined ? script.fault.timing.forMs : timeIn(length);
  if (found === undefined || fromMs === undefined || forMs === undefined)
    throw new RangeError(`write "${setting}" as in "fault at 2 s for 20 s"`);
  return { ...run, timing: { fromMs, forMs } };
}

/** A timed fault sets knobs of its own, and a proof that turned one of those would silently test something else. */
function checkNotOverridden({ knobs, timing }: ProofRun, original: ProofRun, { lesson, script }: ProofScope): void {
  const ofFault = timing && lesson.story.timedFaults[script.fault!.id]!.apply(timing).knobs;
  const lost = Object.keys(ofFault ?? {}).find((id) => knobs[id] !== original.knobs[id]);
  if (lost) throw new RangeError(`this beat's fault sets "${lost}"; write "fault at 2 s for 9 s", or add "no fault"`);
}

function knownVariant(name: string, { variants }: Lesson): string {
  const ids = variants.map(({ id }) => id);
  return knownName('variant', name, ids);
}

/** @param play for a caller that already has some of the lesson's runs. */
export function playProofRun(
  { variant, knobs, seed, timing }: ProofRun,
  { lesson, script }: ProofScope,
  play = (choices: Choices) => playForViews(lesson, choices),
): PickedRun {
  const simulate = memoize((id: string, turned: Knobs, decisions: readonly Decision[] = []) =>
    play({ ...choicesOf(lesson, variantOf(lesson, id), turned, seed), decisions }),
  );
  const fault = timing && { ...script.fault!, timing };
  const plain = { ...script, variant, knobs, fault, options: [], values: undefined, switch: undefined };
  return pickedRun(lesson, plain, {}, simulate);
}
