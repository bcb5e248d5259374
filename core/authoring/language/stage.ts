/** No other file of the language imports this one, so a page loads the stage's code only when it shows one. */
import { noteSentence, hasLongNames } from './unjudged-run.ts';
import { timelineOf } from '../../pictures/timeline/timeline-of.ts';
import type { Sequence } from '../../pictures/sequence/sequence.ts';
import type { Stage } from '../../pictures/stage/stage.ts';
import type { Run } from '../../pictures/stage/read/run.ts';
import { type AuthorsWords, sequenceOf } from '../../pictures/sequence/rows/sequence-of.ts';
import { stageOf } from '../../pictures/stage/read/stage-of.ts';
import { formatTimeOfDay } from '../../text/duration.ts';
import { notTested, summaryOf } from '../../text/verdict.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { participantsOf } from './build/participants.ts';
import { limitsOf } from './build/picture/lane-settings.ts';
import { clauseListings } from './clause-listings.ts';
import { harmsOf } from './judge/harms.ts';
import { occurrences } from './judge/occurrences.ts';
import { coverageOf } from './judge/untested.ts';
import { headlineOf } from './judge/verdict.ts';
import { countsCharges, verdictOfCalls } from './own-code/calls-verdict.ts';
import { topicsOf } from './own-code/cautions.ts';
import type { Harm } from '../../analysis/check/harm.ts';
import type { TextRun } from './run.ts';

/** @returns the stage of a text's run; undefined for a text with diagnostics, which has no run. */
export function stageOfText(played: TextRun): Stage | undefined {
  const { run, setup } = played;
  const stage = run && setup && stageOf(stagedRunOfText(played));
  if (stage) annotateSteps(stage, played);
  return stage;
}

/** @param played a valid text's run. */
export function sequenceOfText(played: TextRun, notes: AuthorsWords['notes'] = played.script.notes): Sequence {
  const { setup, script, judged = [] } = played;
  const verdict = judged.map(({ says }) => says).join(' ') || undefined;
  const { settings } = script;
  const participants = participantsOf(script);
  // The customer of a shop that pays only starts the run.
  const unnamed = Object.keys(setup!.actors)
    .filter((address) => address.endsWith('/asker'))
    .map(participantOf)
    .filter((who) => !setup!.names.includes(who));
  return sequenceOf(stagedRunOfText(played), {
    notes,
    verdict,
    doubt: doubtAbout(played),
    clockMs: settings.clockMs,
    untilMs: settings.showMs,
    unnamed,
    isElection: setup!.holds === 'election',
    settingsOf: (column) => limitsOf(column, participants, setup!),
    lockPath: setup!.paths?.length === 1 ? setup!.paths[0] : undefined,
  });
}

/** @returns the verdict, unless it is an all-clear that the run has earned. */
function doubtAbout(played: TextRun): string | undefined {
  if (played.run!.trace.header.ownCode) {
    const verdict = verdictOfCalls(played);
    return verdict.status === 'unknown' ? summaryOf(verdict) : undefined;
  }
  const coverage = coverageOf(played);
  const { verdict, says } = headlineOf(played, coverage)!;
  return verdict?.status === 'broken' || coverage.untested.length + coverage.caveats.length > 0 ? says : undefined;
}

/** Over HTTP, which requests belong to one call or order is a guess, so only harm that the verdict rests on is shown. */
function seenHarms(played: TextRun, harms: readonly Harm[]): Harm[] {
  if (verdictOfCalls(played).status !== 'broken') return [];
  const wrong = played.script.expects.find((_, at) => !played.judged![at]!.holds && !played.judged![at]!.isVacuous);
  const charges = harms.filter(({ kind }) => kind !== 'failed-call');
  if (!wrong) return charges.length > 0 ? charges : [...harms];
  if (countsCharges(wrong)) return charges;
  return topicsOf(wrong).every((topic) => topic === 'call') ? [] : [...harms];
}

/** @param played a valid text's run. One of somebody's own code must have been judged. */
export function stagedRunOfText(played: Pick<TextRun, 'script' | 'run' | 'setup'> | TextRun): Run {
  const [run, setup] = [played.run!, played.setup!];
  const isOverHttp = 'judged' in played && run.trace.header.ownCode?.onDemand === true;
  const harms = isOverHttp ? seenHarms(played, harmsOf(run, setup)) : harmsOf(run, setup);
  // The text's own figure may end before the run does, and a figure leaves out what happens at its very end.
  const spec = { lanes: setup.lanes, bands: setup.bands, words: run.words, harms, naming: run, endMs: run.endMs + 1 };
  const code = clauseListings(played.script, harms);
  return { ...run, harms, code, actors: setup.actors, figure: timelineOf(run.trace, spec) };
}

/** Adds what only the text knows: its times of day, its notes and its expectations. */
export function annotateSteps(stage: Stage, played: TextRun): void {
  const { settings, notes = [] } = played.script;
  const { steps } = stage;
  if (hasLongNames(played.setup!)) stage.keepsNames = true;
  if (settings.clockMs !== undefined)
    for (const step of steps) step.clock = formatTimeOfDay(settings.clockMs + step.atMs, 2);
  for (const note of notes) {
    const fault = steps.find(({ atMs, isFault }) => isFault && Math.abs(atMs - note.atMs) <= 0.5);
    const step = fault ?? steps[stepOfEvent(stage, note.atMs)]!;
    const sentence = noteSentence(note, settings);
    step.text += ` ${sentence}`;
    (step.notes ??= []).push(sentence);
  }
  noteExpectations(stage, played);
}

/** With more occurrences than this, only the verdict is noted, which counts them. */
const mostNoted = 5;

/** Adds each verdict's sentence to the step that decides it. One that only the whole run can confirm goes to the last. */
function noteExpectations(stage: Stage, played: TextRun): void {
  const { script, judged = [], run, setup } = played;
  const { untested, undecided } = coverageOf(played);
  for (const [at, { holds, says, atMs = Infinity, failsAtMs = atMs }] of judged.entries()) {
    const { line, claim } = script.expects[at]!;
    if (undecided.includes(line)) continue;
    const needsWholeRun = 'how' in claim ? claim.how !== 'ever' : claim.least === 0;
    const decidedMs = !holds ? failsAtMs : needsWholeRun ? Infinity : atMs;
    note(stage, decidedMs, says);
    const counted = 'counter' in claim ? occurrences(claim.counter, run!, setup!) : [];
    if (counted.length > mostNoted) continue;
    for (const later of counted.filter((occurrence) => occurrence.atMs > decidedMs))
      note(stage, later.atMs, run!.capitalize(`${later.says}, at ${run!.instant(later.atMs)}.`));
  }
  if (untested[0]) note(stage, Infinity, summaryOf(notTested(untested[0])));
}

function note(stage: Stage, atMs: number, sentence: string): void {
  const index = stepOfEvent(stage, atMs);
  const next = stage.steps[index]!;
  const beginsMs = Math.min(next.atMs, ...next.messages.map(({ sent }) => sent.atMs));
  const step = beginsMs > atMs + 0.5 ? (stage.steps[index - 1] ?? next) : next;
  step.expected = step.expected ? `${step.expected} ${sentence}` : sentence;
}

/** @returns the first step that shows what happens at a time; of several in one millisecond, the one that does harm. */
export function stepOfEvent({ steps }: Stage, atMs: number): number {
  // Some verdicts round their times.
  const harm = steps.findIndex((step) => step.isHarm && Math.abs(step.atMs - atMs) <= 0.5);
  const first = harm >= 0 ? harm : steps.findIndex((step) => step.atMs >= atMs - 0.5);
  return first >= 0 ? first : steps.length - 1;
}
