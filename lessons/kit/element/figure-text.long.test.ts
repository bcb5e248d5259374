import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { readFigureText } from '../../../core/node/views/package-data.ts';
import { lessons } from '../../index.ts';
import { primers } from '../../primers.ts';
import lesson from '../../two-holders/lesson.ts';
import { findLesson } from '../choose.ts';
import { lessonFile } from '../fixtures/lesson-files.ts';
import { runOf } from '../fixtures/means.ts';
import { momentOf } from '../story/numbers.ts';
import { figureTextOf, stillOf } from './figure-text.ts';

const root = join(import.meta.dirname, '../../..');
const story = ['#0', '#1', '#20 #4', '#21'].map((numbers) => `::: A beat. {${numbers}}\n:::\n`).join('');
const figure = '## Stops\n- 1 [ana-freezes]: Who?\n- 3 4 [late-write]: Ana.\n\n## Stills\n- 4: write-refused\n';

test('a number that only the story has opens with the beat that it replaced, or else with the one before it', () => {
  expect(figureTextOf(lesson, story, figure).stops).toMatchObject([
    { beat: 1, was: [0] },
    { beat: 3, was: [4, 20, 21] },
  ]);
});

test('without a figure.md, a figure stops at the question and at the end', () => {
  expect(figureTextOf(lesson, story, undefined).stops).toMatchObject([
    { beat: 1, was: [0], moment: '0 s', text: lesson.question },
    { beat: 20, was: [4, 21], moment: 'the end' },
  ]);
});

test('a still shows its own moment, or the end of a run without it', () => {
  const text = figureTextOf(lesson, story, figure);
  const [broken, fixed] = [runOf(lesson, 'as-written'), runOf(lesson, 'corrected')];
  expect(stillOf(lesson, text, broken, 3)).toBe(momentOf('late-write', lesson, broken));
  expect(stillOf(lesson, text, fixed, 4)).toBe(momentOf('write-refused', lesson, fixed));
  expect(stillOf(lesson, text, broken, 4)).toBe(lesson.figure.endMs);
});

test('a malformed stop is reported with its line', () => {
  expect(() => figureTextOf(lesson, story, '## Stops\n- 1: Who?')).toThrow('two-holders/figure.md:2: a stop is');
});

test.each(globSync('e2e/fixtures/kept/*/beats.json', { cwd: root }))('every beat in %s has one stop', (file) => {
  const beats = JSON.parse(readFileSync(join(root, file), 'utf8')) as Record<string, (number | string)[]>;
  for (const [id, ids] of Object.entries(beats)) {
    // An embedded primer runs live, and has no stops.
    if (primers.some((primer) => primer.id === id)) continue;
    // A lesson's embedded figure takes only numbers. A screen's name is for links, which e2e/kept follows.
    const released = ids.filter((beat) => typeof beat === 'number');
    const opened = readFigureText(findLesson(lessons, id)).stops.flatMap(({ beat, was }) => [beat, ...was]);
    expect(opened.filter((beat) => released.includes(beat)).sort(), id).toEqual(released.toSorted());
  }
});

// A column orders and groups its numbers differently from the slides that it replaced, so its figure.md has to list them all.
const releasedStops = JSON.parse(
  readFileSync(join(root, 'lessons/kit/fixtures/released-stops.json'), 'utf8'),
) as Record<string, string[]>;

test.each(Object.entries(releasedStops))('%s: every number shows what it showed in 0.8.0', (id, released) => {
  const told = findLesson(lessons, id);
  const { stops, stills } = figureTextOf(told, '', lessonFile(told, 'figure.md'));
  expect([
    ...stops.map(({ beat, was, moment, isTurn }) => `${[beat, ...was].join(' ')} [${isTurn ? 'your turn' : moment}]`),
    ...stills.map(({ key, text }) => `${key}: ${text}`),
  ]).toEqual(released);
});
