import { describe, expect, test } from 'vitest';
import { crampedTexts, stageSizes } from '../../core/pictures/fixtures/picture-problems.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { momentOf, positionAt, type StagePosition } from '../../core/pictures/stage/paint/playback.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import { instantAt } from '../../core/pictures/stage/track.ts';
import { lessons } from '../index.ts';
import { variantOf } from './model.ts';
import { choicesOf, play } from './run.ts';
import { stageFor } from './stage.ts';
import { storyStage } from './story-stage.ts';

function staged(id: string, variant = 'as-written'): Stage {
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  return stageFor(lesson, play(lesson, choicesOf(lesson, variantOf(lesson, variant))));
}

function textsAt(stage: Stage, position: StagePosition): string[] {
  const { shapes } = pictureOf(stage, planStage(stage, stageSizes.desktop), position);
  return shapes.flatMap((shape) => (shape.is === 'text' ? [shape.text] : []));
}

describe.each(['lock-recipe', 'two-holders', 'lost-watch', 'did-it-happen', 'timing-not-load'])('%s', (id) => {
  const stage = staged(id);

  test.each(Object.entries(stageSizes))('no text lies on another or is cut off on a %s', (_name, size) => {
    expect(crampedTexts(stage, size)).toEqual([]);
  });

  test('time never runs backwards while a step plays, and ends at the step', () => {
    const times = stage.steps.flatMap((_, step) =>
      [0, 0.2, 0.4, 0.6, 0.8, 1].map((progress) => momentOf(stage, { step, progress }).now.atMs),
    );
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.filter((_, i) => i % 6 === 5)).toEqual(stage.steps.map(({ atMs }) => atMs));
  });
});

describe('the moment that breaks the homemade lock', () => {
  const stage = staged('lock-recipe');
  const [blame] = stage.boxes.flatMap((box) => (box.kind === 'card' ? (box.listing.blame ?? []) : []));
  const harm = stage.steps.findIndex(({ seq }) => seq >= blame!.from.seq);
  const note = expect.stringContaining('assumes I’m next');

  test('the line at fault is named when the message has arrived, and not before', () => {
    expect(textsAt(stage, { step: harm - 1 })).not.toContainEqual(note);
    expect(textsAt(stage, { step: harm, progress: 0.3 })).not.toContainEqual(note);
    expect(textsAt(stage, { step: harm })).toContainEqual(note);
    expect(describeStage(stage, stage.steps[harm]!)).toContainEqual(note);
  });

  test('where cards share their code, the note says who made the mistake', () => {
    const { shapes } = pictureOf(stage, planStage(stage, stageSizes.phone), { step: harm }, 'ana');
    expect(shapes).toContainEqual(expect.objectContaining({ text: '↑ Cleo: assumes I’m next' }));
  });

  test('the deleted znode stays until the news of it has arrived', () => {
    const shows = (step: number) => textsAt(stage, { step }).includes('deleted');
    expect([harm - 2, harm - 1, harm, harm + 1].map(shows)).toEqual([false, true, true, false]);
  });

  test('a time between two steps belongs to the earlier one', () => {
    const { atMs } = stage.steps[harm]!;
    expect(positionAt(stage, atMs)).toEqual({ step: harm });
    expect(positionAt(stage, atMs + 1)).toEqual({ step: harm, atMs: atMs + 1 });
    const { seq } = stage.steps[harm]!;
    expect(positionAt(stage, atMs, seq)).toEqual({ step: harm });
    expect(positionAt(stage, atMs, seq - 1)).toEqual({ step: harm - 1, atMs, seq: seq - 1 });
  });

  test('between two steps, the messages of the earlier one stay with its sentence', () => {
    const { atMs, messages } = stage.steps[harm]!;
    expect(textsAt(stage, { step: harm, atMs: atMs + 1 })).toContain(messages.at(-1)!.label);
  });
});

test('a lost watch is not pinned on the new session, in the picture or in its description', () => {
  const stage = staged('lost-watch');
  const step = stage.steps.findIndex(({ isHarm }) => isHarm);
  expect(textsAt(stage, { step })).toContain('Ana’s old watch is gone');
  expect(describeStage(stage, stage.steps[step]!)[0]).toContain('a new one has started, with no watch');
});

describe('two workers with the same code', () => {
  const stage = staged('two-holders');

  test('share one listing', () => {
    expect(textsAt(stage, { step: 0 }).filter((text) => text.trim() === 'await lock.release();')).toHaveLength(1);
  });

  test('have the chart beside it on a desktop, and on a phone only when it is asked for', () => {
    const { chart, listings } = planStage(stage, stageSizes.desktop, { chart: 'auto' });
    expect(chart!.x).toBeGreaterThan(listings[0]!.frame.x + listings[0]!.frame.width);
    expect(planStage(stage, stageSizes.phone, { chart: 'auto' }).chart).toBeUndefined();
    expect(planStage(stage, stageSizes.phone, { chart: true }).chart?.width).toBe(stageSizes.phone.width);
  });

  test('are seen to send heartbeats while a step plays, except for the one that is frozen', () => {
    const step = stage.steps.findIndex(({ text }) => /expire/.test(text));
    const senders = stage.steps[step]!.traffic!.map(([wire, kind]) => `${stage.wires[wire]!.between[0]} ${kind}`);
    const plan = planStage(stage, stageSizes.desktop);
    const hasDot = (progress: number) =>
      pictureOf(stage, plan, { step, progress }).shapes.some(
        (shape) => shape.is === 'path' && shape.look === 'fill o1 calls',
      );
    expect(senders).toEqual(['bo heartbeat']);
    expect([0.3, 1].map(hasDot)).toEqual([true, false]);
    expect(stage.flights).toBeUndefined();
  });
});

test('a dead client isn’t described as waiting for an answer', () => {
  const session = lessons.find(({ id }) => id === 'session')!;
  const stage = storyStage(session, play(session, choicesOf(session, variantOf(session, 'dead-and-listed'))), {
    speed: 2,
  });
  expect(describeStage(stage, instantAt(2000)).join()).toContain('more for an answer');
  expect(describeStage(stage, instantAt(29_000)).join()).not.toContain('more for an answer');
});
