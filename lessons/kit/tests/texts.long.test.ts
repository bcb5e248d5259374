/** A lesson and its text describe the same run twice, so they are compared at many settings. */
import { describe, expect, test } from 'vitest';
import { timelineOf } from '../../../core/pictures/timeline/timeline-of.ts';
import type { Timeline, Span } from '../../../core/pictures/timeline/timeline.ts';
import { run } from '../../../core/authoring/language/index.ts';
import { stagedRunOfText } from '../../../core/authoring/language/stage.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { sampledSeeds } from '../../../e2e/suite/sampled.ts';
import { lessons } from '../../index.ts';
import { findLesson } from '../choose.ts';
import { runOf } from '../fixtures/means.ts';
import { randomKnobs, testSameCalls } from '../fixtures/same-calls.ts';
import { defaultKnobs } from '../knobs.ts';
import { textForKnobs, type Lesson } from '../lesson.ts';
import { baseline } from '../model.ts';
import { draw } from '../run.ts';

/** The two runs draw different network delays. */
const toleranceMs = 50;

function barsOf({ lanes }: Timeline, id: string, endMs: number): Span[] {
  const { spans } = lanes.find((lane) => lane.id === id)!;
  const visible = spans.filter(({ look, fromMs }) => look !== 'none' && fromMs < endMs);
  return visible.map((span) => ({ ...span, toMs: Math.min(span.toMs, endMs) }));
}

/** A lesson's own lane may highlight part of a bar, such as the time left in a session. It's still one bar. */
function joined(bars: readonly Span[]): Span[] {
  const whole: Span[] = [];
  for (const bar of bars) {
    const last = whole.at(-1);
    if (last?.toMs === bar.fromMs && last.look === bar.look && last.says === bar.says) last.toMs = bar.toMs;
    else whole.push({ ...bar });
  }
  return whole;
}

/** A text's picture rewords its bars and may add some. It keeps every change, and shows the same false beliefs. */
function expectKeptInPicture(bars: readonly Span[], pictured: readonly Span[], message: string): void {
  const edgesOf = (spans: readonly Span[]) => spans.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const falseBeliefs = (spans: readonly Span[]) => edgesOf(spans.filter(({ wrong }) => wrong));
  expect(edgesOf(pictured), message).toEqual(expect.arrayContaining(edgesOf(bars)));
  expect(falseBeliefs(pictured), message).toEqual(falseBeliefs(bars));
}

function expectSameLanes(lesson: Lesson, knobs: Knobs): void {
  const text = lesson.text!.write(knobs);
  const played = run(text);
  expect(played.diagnostics, text).toEqual([]);
  const { endMs } = played.figure!;
  const { trace, words, harms } = stagedRunOfText(played);
  const ofText = timelineOf(trace, { lanes: played.setup!.lanes, words, harms, endMs });
  const ofLesson = draw(lesson, runOf(lesson, baseline, lesson.seed, knobs), endMs);
  for (const lane of lesson.text!.lanes!) {
    const [id = '', idInText = id] = lane.split('=');
    const [expected, found] = [barsOf(ofLesson, id, endMs), barsOf(ofText, idInText, endMs)];
    const bars = lane.includes('=') ? joined(expected) : expected;
    // Lanes with different ids also differ in tone.
    const style = ({ look, tone, wrong = false }: Span) => (id === idInText ? [look, tone, wrong] : [look]);
    expect(found.map(style), `${lane}\n${text}`).toEqual(bars.map(style));
    const gapsMs = bars.flatMap(({ fromMs, toMs }, at) => [fromMs - found[at]!.fromMs, toMs - found[at]!.toMs]);
    expect(Math.max(0, ...gapsMs.map(Math.abs)), `${lane}\n${text}`).toBeLessThanOrEqual(toleranceMs);
    expectKeptInPicture(found, barsOf(played.figure!, idInText, endMs), `${lane}\n${text}`);
  }
}

describe.each(lessons.filter(({ text }) => text))('$id', (lesson) => {
  test('its text expects what happens', () => {
    const { judged = [] } = run(textForKnobs(lesson)!, { draws: false });
    expect(judged.map(({ holds }) => holds)).toEqual([true]);
  });

  if (!lesson.text!.lanes) return;

  test('its text draws the same lanes at random settings, and at the defaults', () => {
    for (let seed = 1; seed <= 8; seed++) expectSameLanes(lesson, randomKnobs(lesson, seed));
    const defaults = Object.entries(defaultKnobs(lesson)).map(([id, value]) => {
      const [, max = value] = lesson.text!.ranges?.[id] ?? [];
      return [id, Math.min(value, max)] as const;
    });
    expectSameLanes(lesson, Object.fromEntries(defaults));
  });
});

testSameCalls(sampledSeeds(50, 6));

test('orphan-lock draws Bo’s empty place in ZooKeeper’s lane, and its text draws it in his own', () => {
  const lesson = findLesson(lessons, 'orphan-lock');
  const ghostSeconds = (figure: Timeline, id: string) =>
    barsOf(figure, id, 30_000)
      .filter(({ look }) => look === 'ghost')
      .flatMap(({ fromMs, toMs }) => [Math.round(fromMs / 1000), Math.round(toMs / 1000)]);
  expect(ghostSeconds(draw(lesson, runOf(lesson, baseline)), 'place')).toEqual([6, 30]);
  expect(ghostSeconds(run(textForKnobs(lesson)!).figure!, 'bo')).toEqual([6, 30]);
});

describe('the text for a reader’s knobs', () => {
  const textOf = (id: string, changed?: Knobs) => textForKnobs(findLesson(lessons, id), changed);

  test('has their numbers', () => {
    expect(textOf('two-holders', { silenceMs: 14_900 })).toContain('pause ana for 14.9 s');
    expect(textOf('did-it-happen', { network: 0, serviceMs: 1500 })).toContain('the bank takes 1.5 s');
  });

  test('expects what happens with their numbers', () => {
    expect(textOf('did-it-happen', { serviceMs: 1900 })).toContain('expect 1 charge\n');
    expect(textOf('did-it-happen', { serviceMs: 2000 })).toContain('expect 3 charges');
  });

  test('is the story’s if it can’t express one of their changes', () => {
    expect(textOf('did-it-happen', { network: 2, serviceMs: 1000 })).toBe(textOf('did-it-happen'));
  });

  test('is undefined for a lesson without a text', () => {
    expect(textOf('clocks')).toBeUndefined();
  });
});
