import { expect, test } from 'vitest';
import { paceOf } from '../../core/frame/time/pace.ts';
import { advance, leap, stopsAfter, type Playback } from './player.svelte.ts';

const course: Playback = { endMs: 10_000, idle: [], pace: paceOf([200, 5000], 10_000), stopsMs: [200, 5000] };

test('a run halts exactly at the next decisive moment, and goes on from there', () => {
  let now = { atMs: 0, playing: true };
  for (let i = 0; i < 1000 && now.playing; i++) now = advance(now, 16, course);
  expect(now).toEqual({ atMs: 200, playing: false });
  expect(advance(now, 16, course)).toMatchObject({ playing: true });
});

test('it does not halt at a fault that begins where it was started', () => {
  expect(stopsAfter([200, 2790.001, 5000], 2790, 10_000)).toEqual([5000]);
});

test('without motion it goes from moment to moment, and halts at the decisive ones', () => {
  const from = (atMs: number) => leap({ atMs, playing: true }, 500, course, [0, 200, 700, 900, 5000, 7000]);
  expect(from(0)).toEqual({ atMs: 200, playing: false });
  expect(from(200)).toEqual({ atMs: 700, playing: true });
  expect(from(900)).toEqual({ atMs: 5000, playing: false });
  expect(from(7000)).toEqual({ atMs: 10_000, playing: false });
});

test('an idle stretch is over in less than a second on screen, and what follows is not rushed through', () => {
  const idle = [{ fromMs: 1000, toMs: 4000 }];
  let now = { atMs: 1000, playing: true };
  let frames = 0;
  for (; now.atMs < 4000; frames++) now = advance(now, 16, { ...course, idle });
  expect(now.atMs).toBe(4000);
  expect(frames * 16).toBeLessThan(1000);
});
