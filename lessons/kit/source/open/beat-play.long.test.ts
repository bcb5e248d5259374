import { expect, test } from 'vitest';
import retries from '../../../how-retries-work/primer.ts';
import { openBeat } from '../../fixtures/play-beat.ts';
import { playGoals } from './show-me.ts';
import { statusOf } from './status.ts';

function shown(id: string) {
  const play = openBeat(retries, id, { isDrawn: false });
  playGoals(play);
  return play;
}

test.each([7, 16, 333, 30_000])('frames of %i ms give the same reply at the same instant', (frameMs) => {
  const play = openBeat(retries, 'retry');
  play.showMe();
  while (play.nowMs < 30_000) play.advance(frameMs);
  expect(play.progress).toEqual(shown('retry').progress);
  expect(play.progress.reply).toMatchObject({ tone: 'good', html: expect.not.stringContaining('{') });
});

test('rewinding undoes a goal, and a press there can end in a miss, from which “Show me” starts again', () => {
  const play = shown('retry');
  play.seek(play.pressesOf('healthy').at(-1));
  expect(play.progress).toMatchObject({ met: 1, reply: undefined });
  play.press({ control: 'down' });
  play.seek(30_000);
  expect(play.progress).toMatchObject({ met: 1, reply: { isMiss: true } });
  play.showMe();
  play.seek(30_000);
  expect(play.progress.reply?.tone).toBe('good');
});

test('after a rewind, pressing the choice that is already on drops the presses that came later', () => {
  const play = shown('retry');
  play.seek(play.pressesOf('healthy').at(-1)! - 100);
  play.press({ control: 'down' });
  play.seek(30_000);
  expect(play.pressesOf('healthy')).toEqual(openBeat(retries, 'retry').pressesOf('healthy'));
});

test('the needed control is pointed at, and presses that would change nothing are ignored', () => {
  const play = openBeat(retries, 'retry', { decisions: [] });
  expect(statusOf(play).needed).toBe('send');
  play.press({ control: 'send' });
  play.seek(500);
  expect(statusOf(play)).toMatchObject({ needed: undefined, controls: { send: { isDisabled: true } } });
  for (const control of ['send', 'down']) play.press({ control });
  expect(play.decisions).toHaveLength(1);
  play.seek(2500);
  expect(statusOf(play).needed).toBe('healthy');
});

test('stepping back visits the instants that stepping forward did', () => {
  const play = openBeat(retries, 'retry');
  play.press({ control: 'send' });
  const walk = (by: 1 | -1, length: number) => Array.from({ length }, () => (play.step(by), play.nowMs));
  const forward = walk(1, 6);
  expect(new Set(forward).size).toBe(6);
  expect(walk(-1, 5)).toEqual(forward.toReversed().slice(1));
});

test('the clock stops for a question, and at a reply that quotes the picture', () => {
  const play = openBeat(retries, 'storm', { isDrawn: false });
  play.showMe();
  play.advance(100_000);
  expect(play.progress).toMatchObject({ met: play.beat.ask?.after, sinceMs: play.nowMs });
  play.advance(100_000);
  expect(play.progress.reply?.atMs).toBe(play.nowMs);
  expect(play.progress.reply?.html).toContain(String(play.number('retrying')));
});

test('a play begins with its opening, which is no press of the reader’s, and starts again from there', () => {
  const play = openBeat(retries, 'retry');
  const opened = [play.nowMs, play.decisions, statusOf(play)];
  expect([play.holds('answered'), statusOf(play).isTouched]).toEqual([true, false]);
  play.press({ control: 'send' });
  expect(statusOf(play).isTouched).toBe(true);
  play.restart();
  expect([play.nowMs, play.decisions, statusOf(play)]).toEqual(opened);
  expect(openBeat(retries, 'retry', { decisions: [] }).nowMs).toBe(0);
});

test('a ghost that leads is there before the press, and then follows that press', () => {
  const play = openBeat(retries, 'jitter');
  const waves = () => play.ghost!.strip.calls!.seconds.flatMap((counts, second) => (counts ? second : []));
  const before = waves();
  expect(before).toHaveLength(5);
  play.seek(2000);
  play.press({ control: 'all' });
  expect(waves()).toEqual(before.map((second) => second + 2));
});

test('a ghost is the other beat under the same presses, also after a rewind', () => {
  const play = openBeat(retries, 'backoff', { isDrawn: false });
  const { ghost } = play;
  play.press({ control: 'down' });
  play.seek(12_000);
  play.press({ control: 'healthy' });
  play.seek(10_000);
  play.press({ control: 'healthy' });
  play.seek(14_000);
  const other = openBeat(retries, 'storm', { decisions: play.decisions, isDrawn: false });
  other.seek(play.nowMs);
  expect(ghost?.decisions).toEqual(play.decisions);
  expect(play.number('ghost/calls')).toBe(other.number('calls'));
  expect(play.number('ghost/calls')).not.toBe(play.number('calls'));
});
