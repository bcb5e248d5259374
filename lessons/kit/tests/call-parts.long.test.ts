import { expect, test } from 'vitest';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import { instantAt } from '../../../core/pictures/stage/track.ts';
import breakers from '../../how-breakers-work/primer.ts';
import retries from '../../how-retries-work/primer.ts';
import { openBeat, playBeat } from '../fixtures/play-beat.ts';
import type { BeatPlay } from '../source/open/beat-play.ts';

function labelsOf({ stage, nowMs }: BeatPlay): string[] {
  const { shapes } = pictureOf(stage, planStage(stage, { width: 752, height: 300 }), { atMs: nowMs });
  return shapes.flatMap((shape) => (shape.is === 'text' ? [shape.text] : []));
}

/** Presses controls, and waits. @returns what a screen reader then gets. */
function after(play: BeatPlay, waitMs: number, ...controls: string[]): string {
  for (const control of controls) play.press({ control });
  play.seek(play.nowMs + waitMs);
  return describeStage(play.stage, instantAt(play.nowMs)).join(' ');
}

test('a reply quotes the numbers that the picture shows', () => {
  const storm = playBeat(retries, 'storm', 1, { isDrawn: true });
  const hang = playBeat(breakers, 'hang', 1, { isDrawn: true });
  expect(labelsOf(storm)).toContain(`${storm.number('retrying')} retrying`);
  expect(labelsOf(hang)).toContain(`${hang.number('queued')} queued for a thread`);
  expect(labelsOf(hang)).toContain('is out of threads');
  expect(labelsOf(storm)).toContain('calls a second: over capacity');
});

test('the dial counts down to the timeout, then to the retry, while the service works for nobody', () => {
  const play = openBeat(retries, 'retry');
  after(play, 1000, 'slow', 'send');
  expect(labelsOf(play)).toEqual(expect.arrayContaining(['slow', '2.0 s', 'to timeout', 'try 1 of 5']));
  after(play, 2020);
  expect(labelsOf(play)).toEqual(expect.arrayContaining(['1.0 s', 'to retry', 'working for nobody']));
});

test('a burst fills the workers and the queue, and no more', () => {
  expect(after(openBeat(retries, 'waves', { decisions: [] }), 800, 'all')).toContain(
    '5 of 5 slots busy; 5 in the queue',
  );
});

test('the switch counts, opens for a time, refuses calls and goes half-open', () => {
  const play = openBeat(breakers, 'trial', { decisions: [] });
  expect(after(play, 2000, 'send', 'send')).toContain('the switch is closed, 2 of 3 failures');
  expect(after(play, 2400, 'send')).toContain('the switch is open, for 5.0 s');
  expect(after(play, 100, 'send')).toContain('refused at once; 0 of 12 threads busy');
  expect(after(play, 5000)).toContain('the switch is half-open');
});

test('the home page stops loading without a breaker, and comes back behind one', () => {
  expect(after(playBeat(breakers, 'hang', 1, { isDrawn: true }), 0)).toContain('the home page doesn’t load');
  const play = openBeat(breakers, 'trip');
  expect(after(play, 0)).toContain('the home page loads; the reviews page loads');
  expect(after(play, 12_000, 'hung')).toContain('the home page loads; the reviews page says sorry');
});

test('a hung service has a hollow dot for each call that it says is abandoned', () => {
  const play = playBeat(breakers, 'hang', 1, { isDrawn: true });
  play.seek(play.nowMs + 6000);
  const { shapes } = pictureOf(play.stage, planStage(play.stage, { width: 370, height: 400 }), { atMs: play.nowMs });
  const dots = shapes.flatMap((shape) =>
    shape.is === 'path' && shape.look === 'hollow harm' ? shape.d.match(/M/g)! : [],
  );
  expect(labelsOf(play)).toContain(`${dots.length} abandoned`);
});

test('a service says how it is', () => {
  const play = openBeat(breakers, 'half-broken');
  expect(after(play, 10, 'half')).toContain('The service: half-broken');
  expect(after(play, 10, 'flaky')).toContain('The service: flaky');
  expect(after(play, 10, 'healthy')).toContain('The service: healthy');
});
