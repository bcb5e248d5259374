import { expect, test } from 'vitest';
import lesson from '../../lock-recipe/lesson.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { meansFor } from '../fixtures/means.ts';
import { storyOf } from './story-of.ts';

const means = meansFor(lesson);

const text = `## ask: When does Cleo start?
show: stage
until: just before bo-leaves
open: cleo
Three are in line.
- At once ✓: Right.

## She reads {value of cleo-reads}.
show: stage
until: cleo-reads
chart: folded
So did Ana.

## She reads {corrected/value of cleo-reads}.
show: stage
run: corrected
until: cleo-reads
Ana is done.

## end: Look again.
`;

const { beats, stages } = storyOf(lesson, text, means);
const [question, harm, fix] = beats.map(({ cue }) => cue!);
const sentencesOf = (variant: string) => stages![variant]!.steps.map((step) => step.text);

test('a beat rests on the step of its event, or just before it, and the next plays on from there', () => {
  const sentences = sentencesOf('as-written');
  expect(question!.open).toBe('cleo');
  expect(sentences[question!.step + 1]).toMatch(/^Bo gives up/);
  expect(harm!.from).toBe(question!.step);
  expect(sentences[harm!.step]).toMatch(/^Cleo reads/);
});

test('a beat can fold the chart away', () => {
  expect([harm!.foldsChart, fix!.foldsChart]).toEqual([true, undefined]);
  expect(() => storyOf(lesson, text.replace('folded', 'no'), means)).toThrow('"chart" takes "folded"');
});

test('a stage ends with its last beat', () => {
  expect(sentencesOf('as-written')).toHaveLength(harm!.step + 1);
});

test('a fix starts at the last step that it shares with the story’s run', () => {
  const [original, fixed] = [sentencesOf('as-written'), sentencesOf('corrected')];
  expect(fixed[fix!.from]).toBe(original[fix!.from]);
  expect(fixed[fix!.from + 1]).not.toBe(original[fix!.from + 1]);
});

test('“from:” skips to the step of its event', () => {
  const story = storyOf(lesson, text.replace('run: corrected', 'run: corrected\nfrom: cleo-reads'), means);
  const { from, step } = story.beats[2]!.cue!;
  expect(from).toBe(step - 1);
  expect(from).toBeGreaterThan(fix!.from);
});

test('a replay starts at the fault, even if an earlier beat has shown it', () => {
  const frozen = `## ask: Who writes?
show: stage
until: bo-takes-the-lock
Ana is frozen.
- Both ✓: Right.

## Bo writes.
show: stage
until: bo-writes
He holds the lock.

## end: Check a token.
`;
  const story = storyOf(twoHolders, frozen, meansFor(twoHolders));
  const { from, replayFrom } = story.beats[1]!.cue!;
  expect(replayFrom).toBeLessThan(from);
  expect(story.stages!['as-written']!.steps[replayFrom]!.text).toMatch(/^Ana freezes/);
});

test('a value comes from the message of its run', () => {
  expect(beats.slice(1, 3).map(({ heading }) => heading)).toEqual(['She reads 10.', 'She reads 9.']);
});

test.each([
  ['show: stage', 'show: film', /story\.md:2: "show" takes "stage" or "timeline"/],
  ['show: stage', 'show: timeline', /:4: "open:" is only for a beat that shows the stage/],
  ['open: cleo', 'open: dan', /:4: "open" takes a card: ana, bo, cleo/],
  ['open: cleo', 'axis: 2 s', /:4: "axis:" is only for a beat that shows the timeline/],
  ['just before', '1 s before', /:3: the stage rests on a step/],
  ['bo-leaves', 'bo-freezes', /:3: "bo-freezes" never happens in lock-recipe\/as-written$/],
  ['value of cleo-reads', 'value of bo-leaves', /:8: "bo-leaves" carries no number/],
])('%s changed to %s is named with its line', (right, wrong, problem) => {
  expect(() => storyOf(lesson, text.replace(right, wrong), means)).toThrow(problem);
});
