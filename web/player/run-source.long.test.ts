import { describe, expect, test } from 'vitest';
import sessions from '../../lessons/how-sessions-work/primer.ts';
import { openBeat } from '../../lessons/kit/fixtures/play-beat.ts';
import { variantOf } from '../../lessons/kit/model.ts';
import { choicesOf, draw, play } from '../../lessons/kit/run.ts';
import twoHolders from '../../lessons/two-holders/lesson.ts';
import { storyStage } from '../../lessons/kit/story-stage.ts';
import { SteppedRun } from '../debugger/stepped-run.ts';
import { FinishedRun } from './finished-run.ts';
import { OpenRunSource } from './open-run.ts';
import type { RunSource } from './run-source.ts';

const trace = play(twoHolders, choicesOf(twoHolders, variantOf(twoHolders, 'as-written'), {}));
const stage = storyStage(twoHolders, trace);
const figure = draw(twoHolders, trace);
const sources: Record<string, () => RunSource> = {
  'an open run': () => new OpenRunSource(openBeat(sessions, 'reconnect')),
  'a finished run': () => new FinishedRun({ stage, figure }),
  'a finished run in continuous time': () =>
    new FinishedRun({ stage: storyStage(twoHolders, trace, { speed: 1 }), figure }),
};

const timeOf = (source: RunSource): number => source.frame(true)!.atMs;

function step(source: RunSource, by: 1 | -1): number {
  if (source.step(by).type === 'stepBegan') source.settle();
  return timeOf(source);
}

describe.each(Object.entries(sources))('%s', (_name, create) => {
  function played() {
    const source = create();
    void source.open();
    const startMs = timeOf(source);
    const timesMs = Array.from({ length: 100 }, () => {
      source.advance(100);
      return timeOf(source);
    });
    return { source, startMs, timesMs, nowMs: timeOf(source) };
  }

  test('plays forwards, and starts again where it began', () => {
    const { source, startMs, timesMs, nowMs } = played();
    expect(nowMs).toBeGreaterThan(startMs);
    expect(timesMs).toEqual(timesMs.toSorted((a, b) => a - b));
    void source.restart();
    expect(timeOf(source)).toBe(startMs);
  });

  test('a step forward undoes a step back', () => {
    const { source } = played();
    const atMs = step(source, 1);
    expect(step(source, -1)).toBeLessThan(atMs);
    expect(step(source, 1)).toBe(atMs);
  });

  test('going back moves the strip’s cursor, and keeps what has been seen', () => {
    const { source, nowMs } = played();
    const earlierMs = Math.round(nowMs) - 500;
    source.seek(earlierMs);
    expect(source.frame(true)!.strip()).toMatchObject({ nowMs: expect.closeTo(earlierMs), strip: { seenMs: nowMs } });
  });

  test('the infinities lead to either end', () => {
    const { source, startMs, nowMs } = played();
    source.seek(-Infinity);
    expect(timeOf(source)).toBeLessThanOrEqual(startMs);
    source.seek(Infinity);
    expect(timeOf(source)).toSatisfy((atMs: number) => atMs >= nowMs && atMs < Infinity);
  });

  test('the strip skips a move too small to see, but is exact at rest', () => {
    const { source } = played();
    const before = source.frame(false)!.strip();
    source.advance(1);
    expect(source.frame(false)!.strip()).toBe(before);
    expect(source.frame(true)!.strip()!.nowMs).toBe(timeOf(source));
  });
});

test.each([true, false])('at its proof frame, the strip shows what follows only if asked to (%s)', (showsAftermath) => {
  const until = stage.steps.find(({ isHarm }) => isHarm)!;
  const run = new FinishedRun({ stage, figure, until, showsAftermath });
  const seenMs = () => run.frame(true).strip()!.strip.seenMs;
  expect(seenMs()).toBe(run.atMs);
  run.settle();
  expect(seenMs()).toBe(showsAftermath ? figure.endMs : until.atMs);
});

describe('in the debugger', () => {
  test('playback rests on every step', () => {
    const run = new SteppedRun(stage);
    const rests = [0];
    while (run.advance(Infinity)?.type === 'sentenceReached') rests.push(run.currentStep);
    expect([...rests, run.currentStep]).toEqual([...stage.steps.keys()]);
  });

  test('the cursor keeps a record between two steps, and steps to either', () => {
    const run = new SteppedRun(stage);
    const place = { atMs: stage.steps[3]!.atMs, seq: stage.steps[3]!.seq - 1 };
    const reached = ([-1, 1] as const).map((by) => {
      run.seek(place.atMs, place.seq);
      expect(run.frame(true).position).toEqual({ step: 2, ...place });
      run.step(by);
      return run.frame(true).position;
    });
    expect(reached).toEqual([{ step: 2 }, { step: 3 }]);
  });

  test('the cursor keeps a time after the last step', () => {
    const run = new SteppedRun(stage);
    run.seek(900_000);
    expect(run.frame(true)).toMatchObject({ atMs: 900_000, position: { step: stage.steps.length - 1 } });
  });
});
