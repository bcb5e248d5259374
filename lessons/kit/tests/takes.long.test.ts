/** Plays what a reader can pick in every story, without a browser. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFigureText } from '../../../core/node/views/package-data.ts';
import { memoize } from '../../../core/search/memoize.ts';
import { lessons } from '../../index.ts';
import { meansFor } from '../fixtures/means.ts';
import type { Lesson } from '../lesson.ts';
import { baseline } from '../model.ts';
import { storyStage } from '../stage.ts';
import { momentIn, untilIn } from '../story/numbers.ts';
import { isCalledFor } from '../story/replies.ts';
import { storyOf } from '../story/story-of.ts';
import type { Beat, StagedBeat } from '../story/story.ts';
import { pickedRun, type StorySimulator, takeWords } from '../source/finished/take.ts';

const isStaged = (beat: Beat): beat is StagedBeat => 'script' in beat;

test.each(lessons.map((lesson) => [lesson.id, lesson] as const))(
  '%s: every pick is answered, stops name real boxes, and the fix ends on its good result',
  (id, lesson) => {
    const markdown = readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8');
    const simulate = memoize(meansFor(lesson).simulate);
    const { beats } = storyOf(lesson, markdown, { ...meansFor(lesson), simulate });
    for (const beat of beats.filter(isStaged)) {
      expectAnswers(lesson, beat, simulate);
      expectBoxes(lesson, beat, simulate);
    }
    expect(beats.some(({ kind }) => kind === 'remedies' || kind === 'fix-it')).toBe(true);
    for (const beat of fixesIn(beats)) expectGoodResult(lesson, beat, simulate);
    expectFigureEvents(lesson, simulate);
  },
);

/** The remedies, and the beat that plays the last exercise's solution. */
function fixesIn(beats: readonly Beat[]): StagedBeat[] {
  const exercise = beats.findLast(({ kind }) => kind === 'fix-it');
  const solution = exercise && beats[beats.indexOf(exercise) + 1];
  return beats.filter(isStaged).filter((beat) => beat.kind === 'remedies' || beat === solution);
}

/** Tries each option alone, and with the slider at both ends. */
function expectAnswers(lesson: Lesson, { script, number }: StagedBeat, simulate: StorySimulator): void {
  const { options, slider } = script;
  const values = slider ? [slider.steps[0]!.value, slider.steps.at(-1)!.value] : [];
  const picks =
    options.length > 0
      ? options.flatMap(({ id }) => [undefined, ...values].map((value) => ({ option: id, value })))
      : values.map((value) => ({ value }));
  for (const pick of picks) {
    const { stops, reply, from, until } = takeWords(lesson, script, pick, simulate);
    const where = `#${number} ${JSON.stringify(pick)}`;
    expect.soft(reply ?? stops[0], `${where} has a stop or a reply`).toBeDefined();
    expect.soft(until.atMs, `${where} plays forward`).toBeGreaterThanOrEqual(from.atMs);
  }
}

function expectBoxes(lesson: Lesson, { script, number }: StagedBeat, simulate: StorySimulator): void {
  for (const option of script.options.length > 0 ? script.options : [undefined]) {
    const pick = { ...script.shown, option: option?.id };
    const looks = takeWords(lesson, script, pick, simulate).stops.flatMap(({ look }) => look);
    const named = [option?.box, ...looks].filter((id) => id && id !== 'code');
    if (named.length === 0) continue;
    const boxes = storyStage(lesson, pickedRun(lesson, script, pick, simulate).trace).boxes.map(({ id }) => id);
    for (const id of new Set(named)) expect.soft(boxes, `#${number} has the boxes ${boxes.join(' ')}`).toContain(id);
  }
}

function expectGoodResult(lesson: Lesson, beat: StagedBeat, simulate: StorySimulator): void {
  const { script, number } = beat;
  const { grade, stops, until } = takeWords(lesson, script, script.shown, simulate);
  const { find, isMeant } = pickedRun(lesson, script, script.shown, simulate);
  expect.soft(grade, `#${number}: the fix`).toBe('well');
  expect(stops, `#${number}: the fix has stops`).not.toEqual([]);
  const result = find(script.stops.findLast(isMeant)!.at);
  expect.soft(until.atMs, `#${number}: the fix plays to its last stop`).toBeGreaterThanOrEqual(result.atMs);
  if (beat.kind === 'remedies')
    for (const { id, diff } of beat.remedies) expect.soft(diff, `the diff of ${id}`).not.toEqual([]);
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
    expect.soft(() => isCalledFor({ when, html: '' }, lesson, trace), 'figure.md').not.toThrow();
}
