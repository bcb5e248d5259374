import { expect, test } from 'vitest';
import { changeInput, replayChanged, withChangedBeat } from '../kit/fixtures/changed-beat.ts';
import { openBeat, playBeat } from '../kit/fixtures/play-beat.ts';
import type { BeatPlay } from '../kit/source/open/beat-play.ts';
import { doubling, fixed, jittered, retrying, type Retrying, tenthOfCalls } from './cast.ts';
import primer from './primer.ts';

const seeds = Array.from({ length: 50 }, (_, index) => index + 1);

const withoutRetries = changeInput(/\/retry$/, { totalCalls: 1 });

/** Takes the service down, and heals it up to 10 s after forty are retrying. */
function afterOutage(beat: string, seed: number, forMs = 40_000): BeatPlay {
  const play = openBeat(primer, beat, { seed, isDrawn: false });
  play.advance(seed * 37);
  play.press({ control: 'down' });
  while (play.progress.met === 0 && !play.isOver) play.advance(100);
  play.seek(play.nowMs + (seed % 11) * 970);
  play.press({ control: 'healthy' });
  play.advance(forMs);
  return play;
}

test('a slow call is served after its timeout, and a retry outlasts a short outage', () => {
  for (const seed of seeds) {
    expect(playBeat(primer, 'call', seed).progress.met).toBe(3);
    const play = playBeat(primer, 'retry', seed);
    expect(play.progress.reply?.tone).toBe('good');
    expect(play.number('attempt')).toBeGreaterThan(1);
  }
});

test('a reader who never heals the service runs out of tries', () => {
  const play = openBeat(primer, 'retry');
  play.press({ control: 'send' });
  play.advance(20_000);
  expect([play.progress.reply?.isMiss, play.number('calls')]).toEqual([true, 5]);
});

test('retries push the load far above the capacity of 8 calls a second, and without them it stays at 4', () => {
  for (const seed of seeds.slice(0, 10)) {
    const play = openBeat(primer, 'storm', { seed, isDrawn: false });
    play.press({ control: 'down' });
    while (play.progress.met === 0 && !play.isOver) play.advance(100);
    const [withRetries, without] = [play, replayChanged(play, withoutRetries)].map((run) => {
      const { nowMs } = run;
      const calls = Number(run.number('calls'));
      run.seek(nowMs + 3000);
      return (Number(run.number('calls')) - calls) / 3;
    });
    expect(withRetries, `seed ${seed}`).toBeGreaterThan(14);
    expect(without, `seed ${seed}`).toBeLessThan(5);
  }
});

test('with fixed waits, most clients are still retrying 15 s after an outage', () => {
  expect(seeds.filter((seed) => Number(afterOutage('storm', seed).number('retrying')) <= 25)).toEqual([]);
});

test('without retries, the short outage is an error', () => {
  for (const seed of seeds) {
    const play = playBeat(primer, 'retry', seed);
    expect([play.number('gaveUp'), replayChanged(play, withoutRetries).number('gaveUp')]).toEqual([0, 1]);
  }
});

test.each(['storm', 'limits'])('%s: without retries, no call fails once the outage is over', (beat) => {
  for (const seed of seeds.slice(0, 10)) {
    const play = replayChanged(afterOutage(beat, seed, 5000), withoutRetries);
    const errors = play.number('gaveUp');
    play.seek(play.nowMs + 10_000);
    expect(errors).toBeGreaterThan(30);
    expect(play.number('gaveUp'), `seed ${seed}`).toBe(errors);
  }
});

test('the storm ends if the queue is too short for calls to time out in it', () => {
  for (const seed of seeds.slice(0, 10)) {
    const play = afterOutage('storm', seed);
    const short = replayChanged(play, changeInput(/^service\/queue$/, { waitingRoom: 5 }));
    expect([play.holds('stuck'), short.holds('stuck')], `seed ${seed}`).toEqual([true, false]);
  }
});

test('backoff recovers within 20 s from an outage that leaves fixed waits stuck', () => {
  for (const seed of seeds) {
    const play = afterOutage('backoff', seed);
    expect(play.number('healedMs'), `seed ${seed}`).toBeLessThan(20_000);
    expect(
      Number(/(\d+)(?: clients)? would/.exec(play.progress.reply!.html)![1]),
      `seed ${seed}`,
    ).toBeGreaterThanOrEqual(20);
  }
});

test('backoff and jitter don’t recover while new users keep arriving, until the traffic drops', () => {
  const plays = seeds.map((seed) => afterOutage('limits', seed, 15_000 + seed * 40));
  expect(plays.filter((play) => !play.holds('stuck')).map(({ seed }) => seed)).toEqual([]);
  for (const play of plays) {
    play.press({ control: 'traffic', value: 1 });
    play.advance(30_000);
    expect(play.progress.reply?.html, `seed ${play.seed}`).toContain('of cutting traffic to 1 a second');
  }
});

test('a budget recovers at full traffic from an outage that leaves the same clients stuck without one', () => {
  for (const seed of seeds.slice(0, 10)) {
    const play = playBeat(primer, 'budget', seed);
    expect(play.number('healedMs'), `seed ${seed}`).toBeLessThan(25_000);
    expect(
      Number(/(\d+)(?: clients)? would/.exec(play.progress.reply!.html)![1]),
      `seed ${seed}`,
    ).toBeGreaterThanOrEqual(20);
  }
});

test('with a budget, more calls have given up before the outage ends, but a rare failure is retried', () => {
  for (const seed of seeds.slice(0, 10)) {
    const play = openBeat(primer, 'budget', { seed, isDrawn: false });
    expect(play.number('gaveUp'), `seed ${seed}`).toBeGreaterThan(Number(play.ghost!.number('gaveUp')));
    const budgeted = replayChanged(playBeat(primer, 'retry', seed), (_, knobs) =>
      retrying(
        { clients: 1, tries: 5, backoff: fixed, timeoutMs: 3000, budget: tenthOfCalls, workers: 1, queue: 1 },
        knobs,
      ),
    );
    expect([budgeted.holds('answered'), budgeted.number('gaveUp')], `seed ${seed}`).toEqual([true, 0]);
  }
});

test('after three waves, twenty clients sleep beside an idle service', () => {
  for (const seed of seeds) expect(playBeat(primer, 'waves', seed).number('retrying')).toBe(20);
});

function burstCost(seed: number, backoff: Retrying['backoff'], queue: number) {
  const scenario = () => retrying({ clients: 50, tries: 100, timeoutMs: 3000, workers: 5, backoff, queue }, {});
  const play = openBeat(withChangedBeat(primer, 'waves', scenario), 'waves', { seed, isDrawn: false });
  play.seek(200_000);
  return { tookMs: Number(play.number('tookMs')), calls: Number(play.number('calls')) };
}

test('jitter saves time and calls with a short queue, and is mostly slower with a long one', () => {
  const [short, long] = [5, 20].map((queue) => burstCost(1, doubling, queue));
  for (const seed of seeds) {
    const play = playBeat(primer, 'jitter', seed);
    expect(play.number('tookMs'), `seed ${seed}`).toBeLessThan(short!.tookMs);
    expect(play.number('calls'), `seed ${seed}`).toBeLessThan(short!.calls);
  }
  expect(seeds.filter((seed) => burstCost(seed, jittered, 20).tookMs > long!.tookMs).length).toBeGreaterThan(25);
});

test('a longer queue absorbs a burst only while its last call beats the timeout', () => {
  const [short, long, tooLong] = [5, 20, 45].map((queue) => burstCost(1, doubling, queue).tookMs);
  expect(long).toBeLessThan(short!);
  expect(tooLong).toBeGreaterThan(short!);
});
