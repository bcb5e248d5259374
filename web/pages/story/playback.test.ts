import { afterAll, expect, test, vi } from 'vitest';
import type { BeatScript } from '../../../lessons/kit/story/story.ts';
import { takeOf } from '../../../lessons/kit/source/finished/take.ts';
import lesson from '../../../lessons/two-holders/lesson.ts';
import { BeatPlayer } from './beat-player.svelte.ts';
import { Playback } from './playback.svelte.ts';

// Without a page to update, Svelte's state is a plain value, as it is when prerendering.
const plain = (value: unknown) => value;
vi.stubGlobal('$state', Object.assign(plain, { raw: plain }));
afterAll(() => void vi.unstubAllGlobals());

const run = { variant: 'as-written', knobs: {} };
const stops = ['4 s', '8 s'].map((at) => ({ at, look: [], html: 'Look at this box first.' }));
const script: BeatScript = { ...run, fromMs: 500, speed: 4, options: [], stops, replies: [], shown: {} };
const take = takeOf(lesson, script, {});

/** @returns the instant at which it comes to rest. */
function playOn(playback: Playback): number {
  playback.play();
  while (playback.isPlaying) playback.tick(16);
  return Math.round(playback.atMs);
}

test('a sentence comes before anything moves', () => {
  const playback = new Playback(take, 4, 'waits');
  playback.play();
  playback.tick(100);
  expect([playback.begun, Math.round(playback.atMs)]).toEqual([1, 500]);
});

test('it waits at each stop, or plays through them', () => {
  const waiting = new Playback(take, 4, 'waits');
  expect([playOn(waiting), waiting.isFinished, playOn(waiting), waiting.isFinished]).toEqual([4000, false, 8000, true]);
  expect(playOn(new Playback(take, 4, 'pauses'))).toBe(8000);
});

test('seeking never passes the last stop, and sentences stay after a rewind', () => {
  const playback = new Playback(take, 4, 'waits');
  playback.seek(20_000);
  expect(playback.atMs).toBeCloseTo(8000);
  playback.seek(1000);
  expect([playback.segment, playback.begun]).toEqual([0, 2]);
});

/** @returns a player whose takes arrive when the test says so. */
function playerOf(controls: Partial<BeatScript>) {
  const arrivals: (() => void)[] = [];
  const player = new BeatPlayer(
    { kind: 'your-turn', number: 5, heading: '', html: '', show: 'code', script: { ...script, ...controls } },
    (asked, pick) => new Promise((resolve) => arrivals.push(() => resolve(takeOf(lesson, asked, pick)))),
  );
  async function arrive(): Promise<void> {
    arrivals.pop()!();
    await new Promise(setImmediate);
  }
  return { player, arrive };
}

test('a fault ends at the second press, and playback goes on from there', async () => {
  const hold = { knob: 'silenceMs', from: 'ana-freezes' };
  const freeze = { ...run, id: 'freeze', label: '', hold, knobs: { silenceMs: 5000 } };
  const { player, arrive } = playerOf({ knobs: { silenceMs: 0 }, until: '9 s', options: [freeze] });
  player.press(freeze);
  await arrive();
  player.playback!.seek(2990);
  player.press(freeze);
  await arrive();
  expect(player.playback!.take.knobs).toEqual({ silenceMs: 1000 });
  expect([Math.round(player.playback!.atMs), player.playback!.isPlaying]).toEqual([2990, true]);
});

test('a take that arrives after a later pick is dropped', async () => {
  const { player, arrive } = playerOf({ slider: { knob: 'silenceMs', label: '', steps: [] } });
  player.slide(1000);
  player.slide(2000);
  await arrive();
  await arrive();
  expect([player.playback!.take.knobs, player.isLoading]).toEqual([{ silenceMs: 2000 }, false]);
});
