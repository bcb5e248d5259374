/** Plays what a reader can pick in a story, without a browser. */
import { expect } from 'vitest';
import { readFigureText } from '../../../core/node/views/package-data.ts';
import { earlyNumbers } from '../../../lessons/kit/fixtures/early-numbers.ts';
import { lessonFile } from '../../../lessons/kit/fixtures/lesson-files.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { sweepProblems } from '../../../lessons/kit/fixtures/sweep.ts';
import { timelineProblems } from '../../../lessons/kit/fixtures/timeline-problems.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { baseline } from '../../../lessons/kit/model.ts';
import { shownTries } from '../../../lessons/kit/source/finished/pick.ts';
import { beatsIn, type BeatText } from '../../../lessons/kit/story/markdown.ts';
import { scriptItemIn } from '../../../lessons/kit/story/script-items.ts';
import { momentIn, untilIn } from '../../../lessons/kit/story/numbers.ts';
import { isCalledFor } from '../../../lessons/kit/story/replies.ts';
import type { Beat, StagedBeat } from '../../../lessons/kit/story/story.ts';
import { pickedRun, type StorySimulator } from '../../../lessons/kit/source/finished/picked-run.ts';
import { takeWords } from '../../../lessons/kit/source/finished/take.ts';

const isStaged = (beat: Beat): beat is StagedBeat => 'script' in beat;

export function expectTrueTakes(runs: LessonRuns): void {
  const { lesson, simulate } = runs;
  const beats = runs.beats();
  for (const beat of beats.filter(isStaged)) {
    expectAnswers(lesson, beat, simulate);
    const problems = (beat.script.fault ?? beat.script.drag) ? sweepProblems(lesson, beat.script, simulate) : [];
    expect.soft(problems, `lessons/${lesson.id}/story.md, beat #${beat.id}`).toEqual([]);
  }
  expectNumbersOnScreen(lesson, beats, beatsIn(lessonFile(lesson, 'story.md')), simulate);
  for (const beat of beats) expectTrueTimeline(lesson, beat, simulate);
  for (const beat of fixesIn(beats)) expectGoodResult(lesson, beat, simulate);
  expectFigureEvents(lesson, simulate);
}

/** The sweep does this across a handle's range. Answers and an ending's notes are filled in by the build, so they are read from the source. */
function expectNumbersOnScreen(
  lesson: Lesson,
  beats: readonly Beat[],
  texts: readonly BeatText[],
  simulate: StorySimulator,
): void {
  const problems = beats.flatMap((beat, at) => {
    const own = texts[at]!.items.filter(({ key }) => !scriptItemIn(key, '') && !key.endsWith('/rest')).map(
      ({ text }) => text,
    );
    if (beat.kind === 'end')
      return beat.runs.flatMap(({ script }, run) =>
        earlyNumbers(lesson, { ...script, replies: [] }, {}, simulate, [own[run]!]),
      );
    if (!isStaged(beat)) return [];
    const { script } = beat;
    if (beat.kind === 'ask') return earlyNumbers(lesson, script, script.shown, simulate, own);
    const picks = [
      {},
      ...script.options.map(({ id }) => ({ ...script.shown, option: id })),
      ...shownTries(script).flat(),
    ];
    return picks.flatMap((pick) => earlyNumbers(lesson, script, pick, simulate));
  });
  expect.soft([...new Set(problems)]).toEqual([]);
}

/** The script of an ending's first run has both runs as its options. */
function expectTrueTimeline(lesson: Lesson, beat: Beat, simulate: StorySimulator): void {
  const script = beat.kind === 'end' ? beat.runs[0]?.script : isStaged(beat) && beat.script;
  if (script) expect.soft(timelineProblems(lesson, script, simulate), `the timeline of #${beat.id}`).toEqual([]);
}

/** The remedies that have a winner. */
function fixesIn(beats: readonly Beat[]): StagedBeat[] {
  return beats.filter(isStaged).filter((beat) => beat.kind === 'remedies' && beat.remedies.some(({ wins }) => wins));
}

/** Tries each option alone, and with the first and last value to choose. */
function expectAnswers(lesson: Lesson, { script, id }: StagedBeat, simulate: StorySimulator): void {
  const { options, values: choice, shown } = script;
  const values = choice ? [choice.steps[0]!.value, choice.steps.at(-1)!.value] : [];
  const picks =
    options.length > 0
      ? options.flatMap(({ id }) => [undefined, ...values].map((value) => ({ ...shown, option: id, value })))
      : values.map((value) => ({ ...shown, value }));
  for (const pick of picks) {
    const { stops, verdict, from, until } = takeWords(lesson, script, pick, simulate);
    const where = `#${id} ${JSON.stringify(pick)}`;
    expect.soft(verdict?.reply ?? stops[0], `${where} has a stop or a reply`).toBeDefined();
    expect.soft(until.atMs, `${where} plays forward`).toBeGreaterThanOrEqual(from.atMs);
  }
}

function expectGoodResult(lesson: Lesson, beat: StagedBeat, simulate: StorySimulator): void {
  const { script, id } = beat;
  const { verdict, stops, until } = takeWords(lesson, script, script.shown, simulate);
  const { find, fits } = pickedRun(lesson, script, script.shown, simulate);
  expect.soft(verdict?.grade, `#${id}: the fix (✓) must end well`).toBe('well');
  expect.soft(verdict?.reply ?? stops[0], `#${id}: the fix has a sentence or a reply`).toBeDefined();
  for (const { at } of script.stops.filter(fits).slice(-1))
    expect.soft(until.atMs, `#${id}: the fix plays to its last sentence`).toBeGreaterThanOrEqual(find(at).atMs);
  if (beat.kind === 'remedies')
    // The code that the others are compared with may be an option itself.
    for (const { id, diff } of beat.remedies.filter((remedy) => remedy.id !== script.ghost))
      expect.soft(diff, `the remedy ${id} must change the code that readers see`).not.toEqual([]);
}

/** Nothing else notices when an event is deleted that only a still or a reply of `figure.md` names. */
function expectFigureEvents(lesson: Lesson, simulate: StorySimulator): void {
  const { stops, stills, replies } = readFigureText(lesson);
  const trace = simulate(baseline, {});
  for (const { moment } of stops) expect.soft(() => momentIn(moment, lesson, trace), 'figure.md').not.toThrow();
  const names = [
    ...stills.filter(({ text }) => text !== 'the end').map(({ text }) => untilIn(text).event),
    ...replies.flatMap(({ key, text }) => [key, ...(text.match(/\w[\w-]*(?=\}| - [\w-]+\})/g) ?? [])]),
  ];
  for (const when of names.filter((name) => !(name in lesson.knobs)))
    expect.soft(() => isCalledFor({ when }, lesson, trace), 'figure.md').not.toThrow();
}
