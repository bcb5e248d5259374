import { expect, test } from 'vitest';
import { breakerCorrected } from '../../core/machines/breaker/rules.ts';
import { healths } from '../../core/simulator/cast/visible-calls.ts';
import { changeInput, replayChanged } from '../kit/fixtures/changed-beat.ts';
import { openBeat, playBeat } from '../kit/fixtures/play-beat.ts';
import type { BeatPlay } from '../kit/source/open/beat-play.ts';
import { threadedApp } from './cast.ts';
import primer from './primer.ts';

/** @returns fifty plays, each with its own seed and timing, that have met all goals. */
function fiftyPlays(beat: string): BeatPlay[] {
  return Array.from({ length: 50 }, (_, seed) => {
    const play = playBeat(primer, beat, seed + 1, { reactionMs: [200, 7000] });
    expect(play.progress.met, `seed ${play.seed}`).toBe(play.beat.goals.length);
    return play;
  });
}

test('a hung service takes every thread, and the same hang behind a breaker leaves them free', () => {
  for (const play of fiftyPlays('hang')) {
    const guarded = openBeat(primer, 'trip', { seed: play.seed, decisions: play.decisions, isDrawn: false });
    guarded.seek(play.nowMs + 8000);
    expect([play.number('busy'), guarded.number('busy')]).toEqual([12, 0]);
  }
});

test('a service that is down takes fewer threads than one that hangs, and nobody queues', () => {
  const play = openBeat(primer, 'hang', { isDrawn: false });
  const down = replayChanged(play, (_, knobs) => threadedApp({ ...knobs, service: healths.indexOf('down') }));
  down.seek(20_000);
  expect(down.number('busy')).toBeLessThan(12);
  expect(down.number('queued')).toBe(0);
});

test('one answer clears the count', () => {
  for (const play of fiftyPlays('count')) expect([play.number('cleared'), play.holds('closed')]).toEqual([1, true]);
});

test('without a trial, it keeps refusing calls to a healthy service', () => {
  for (const play of fiftyPlays('trip')) {
    expect(play.holds('open')).toBe(true);
    expect(play.number('refused')).toBeGreaterThan(10);
  }
});

test('a failed trial opens it again', () => {
  for (const play of fiftyPlays('trial')) expect([play.holds('open'), play.number('busy')]).toEqual([true, 0]);
});

test('it closes within 10 s of the healing, and refuses calls until then', () => {
  for (const play of fiftyPlays('recover')) {
    expect(play.number('healedMs')).toBeLessThan(10_000);
    expect(play.number('refused')).toBeGreaterThan(1);
  }
});

test('the same healing goes unnoticed by a breaker that never risks a trial', () => {
  for (const play of fiftyPlays('recover')) {
    const untried = replayChanged(play, (_, knobs) => threadedApp(knobs, Infinity));
    untried.seek(untried.nowMs + 20_000);
    expect([play.holds('closed'), untried.holds('open')]).toEqual([true, true]);
  }
});

test('while it waits for a hung service, a trial takes one thread, and no breaker takes all twelve', () => {
  const play = afterPresses('play', ['hung', 12_000]);
  const busy = Array.from({ length: 120 }, () => {
    play.seek(play.nowMs + 250);
    return Number(play.number('busy'));
  });
  expect(Math.max(...busy)).toBe(1);
  expect(replayChanged(play, (_, knobs) => threadedApp(knobs)).number('busy')).toBe(12);
});

test('a breaker that watches the rate opens when every other call fails', () => {
  const play = afterPresses('half-broken', ['half', 12_000]);
  const byRate = changeInput(/^app\/breaker$/, { rules: breakerCorrected({ failureShare: 40, slowMs: 5000 }) });
  expect(play.number('refused')).toBe(0);
  expect(replayChanged(play, byRate).number('refused')).toBeGreaterThan(0);
});

test('the same slow service trips it if the timeout is 3 s', () => {
  const play = afterPresses('play', ['slow', 8000]);
  const impatient = replayChanged(play, changeInput(/^app\/timeout/, { totalMs: 3000 }));
  expect([play.holds('closed'), impatient.holds('open')]).toEqual([true, true]);
});

test('a count in a row misses every other call failing, and trips if half fail at random', () => {
  for (const play of fiftyPlays('half-broken')) expect(play.number('missed')).toBeGreaterThanOrEqual(12);
});

test('a slow service doesn’t trip it, and a cut wire to a healthy one does', () => {
  for (const play of fiftyPlays('play')) {
    const slow = openBeat(primer, 'play', { seed: play.seed, decisions: play.decisions.slice(0, 1), isDrawn: false });
    slow.seek(play.pressesOf('healthy')[0]!);
    expect([slow.holds('closed'), slow.number('refused'), play.holds('open')]).toEqual([true, 0, true]);
  }
});

/** Presses each control in turn, and waits after it. */
function afterPresses(beat: string, ...presses: [control: string, waitMs: number][]): BeatPlay {
  const play = openBeat(primer, beat, { isDrawn: false });
  for (const [control, waitMs] of presses) {
    play.press({ control });
    play.seek(play.nowMs + waitMs);
  }
  return play;
}

test('a wire that is cut after an outage has opened it counts only once a trial fails', () => {
  const play = afterPresses('play', ['slow', 11_000], ['down', 2000], ['healthy', 500], ['cut', 500]);
  expect([play.holds('open'), play.progress.met]).toEqual([true, 1]);
  play.seek(play.nowMs + 12_000);
  expect(play.progress.met).toBe(2);
});

test('a second half-broken spell keeps the count of ignored failures', () => {
  const play = afterPresses('half-broken', ['half', 8000], ['healthy', 1000], ['half', 1000]);
  expect(play.number('missed')).toBeGreaterThanOrEqual(12);
});
