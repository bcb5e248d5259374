import { describe, expect, test } from 'vitest';
import { pacingOf } from '../../core/pictures/stage/paint/pacing.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { momentOf } from '../../core/pictures/stage/paint/playback.ts';
import type { Knobs } from '../../core/trace/record.ts';
import circuitBreaker from '../circuit-breaker/lesson.ts';
import twoHolders from '../two-holders/lesson.ts';
import type { Lesson } from './lesson.ts';
import { variantOf } from './model.ts';
import { choicesOf, play } from './run.ts';
import { storyStage } from './story-stage.ts';

function take(lesson: Lesson, variant: string, knobs: Knobs = {}, speed?: number) {
  const trace = play(lesson, choicesOf(lesson, variantOf(lesson, variant), knobs));
  const stage = storyStage(lesson, trace, { speed });
  return { trace, stage, pacing: pacingOf(stage, speed) };
}

const size = { width: 760, height: 480 };

describe('message by message', () => {
  const healthy = take(twoHolders, 'as-written', { silenceMs: 0 });
  const [broken, fixed] = [take(twoHolders, 'as-written'), take(twoHolders, 'corrected')];
  const { stage, pacing } = broken;

  test('a record leads to the rest of its step, with that step’s sentence', () => {
    for (const [step, told] of stage.steps.entries()) {
      const screenMs = pacing.screenMsAt(told);
      expect([pacing.positionAt(screenMs), momentOf(stage, pacing.positionAt(screenMs)).step.text]).toEqual([
        { step },
        told.text,
      ]);
    }
  });

  test('a time leads to that very instant, and a wait gives nothing away', () => {
    const screenMs = pacing.screenMsAt({ atMs: 1900 });
    expect(pacing.atMs(screenMs)).toBeCloseTo(1900);
    expect(momentOf(stage, pacing.positionAt(screenMs)).step.text).toBe('');
  });

  test('a freeze of no length is neither told nor drawn', () => {
    expect(healthy.stage.steps.filter(({ isFault }) => isFault)).toEqual([]);
    expect(healthy.stage.boxes.flatMap(({ condition }) => condition.flat())).not.toContain('frozen');
  });

  test.each([true, false])('the healthy, broken and fixed runs have the same frames (code: %s)', (code) => {
    for (const other of [healthy, fixed])
      expect(planStage(other.stage, size, { code }).frames).toEqual(planStage(stage, size, { code }).frames);
  });

  test('looking at one box fades the others, but no words', () => {
    const { shapes } = pictureOf(stage, planStage(stage, size), { step: 5 }, undefined, { look: ['ana'] });
    const faded = shapes.filter((shape) => shape.look.endsWith(' dim'));
    expect(new Set(faded.map(({ is }) => is))).toEqual(new Set(['rect', 'path']));
  });
});

test('in a quiet run, the clock slows down for a write, which leaves no earlier than it is sent', () => {
  const { stage, pacing } = take(twoHolders, 'as-written', {}, 3);
  const { from, to, onScreenMs } = stage.flights!.findLast(({ kind }) => kind === 'write')!;
  expect(onScreenMs[0]).toBeGreaterThanOrEqual(pacing.screenMsAt(from));
  expect(pacing.screenMsAt(to) - pacing.screenMsAt(from)).toBeGreaterThan(500);
});

describe('in continuous time', () => {
  const knobs = { perSecond: 20, failing: 0, outage: 1, outageFromMs: 5000, forMs: 10_000 };
  const { trace, stage, pacing } = take(circuitBreaker, 'as-written', knobs, 8);
  const wire = stage.wires.findIndex(({ between }) => between[1] === 'service');
  const flightsOf = (kind: string) => stage.flights.filter((flight) => flight.wire === wire && flight.kind === kind);
  const sendsOf = (type: string) =>
    trace.records.filter(({ kind, message }) => kind === 'send' && message.type === type);

  test('a stop reaches the very time of its record', () => {
    for (const record of trace.records) expect(pacing.atMs(pacing.screenMsAt(record))).toBe(record.atMs);
  });

  test('a dense stream loses answers, but no error', () => {
    expect(flightsOf('answer').length).toBeLessThan(sendsOf('answered').length / 2);
    expect(flightsOf('error')).toHaveLength(sendsOf('refused').length);
  });

  test('an error leaves after the outage and its call, and arrives as it is counted', () => {
    expect(flightsOf('error')).not.toEqual([]);
    for (const { onScreenMs, call, to } of flightsOf('error')) {
      const request = flightsOf('call').find((flight) => flight.call === call);
      expect(onScreenMs[0]).toBeGreaterThanOrEqual(Math.floor(pacing.screenMsAt({ atMs: knobs.outageFromMs })));
      expect(onScreenMs[0]).toBeGreaterThanOrEqual(request.onScreenMs[1]);
      expect(onScreenMs[1]).toBeCloseTo(pacing.screenMsAt(to), -1);
    }
  });
});
