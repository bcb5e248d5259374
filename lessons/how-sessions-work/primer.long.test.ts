import { describe, expect, test } from 'vitest';
import { submit } from '../../core/machines/session/events.ts';
import { createEmpty } from '../../core/machines/session/replies.ts';
import { boxesOfKind, isAlive } from '../../core/pictures/stage/paint/scene.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import { changeSession, replayChanged, withChangedBeat } from '../kit/fixtures/changed-beat.ts';
import { openBeat, playBeat } from '../kit/fixtures/play-beat.ts';
import type { BeatPlay } from '../kit/source/open/beat-play.ts';
import { oneClient } from './cast.ts';
import primer from './primer.ts';

const seeds = Array.from({ length: 50 }, (_, index) => index + 1);
/** The presses fall anywhere between two heartbeats. */
const plays = (beat: string) =>
  seeds.map((seed) => playBeat(primer, beat, seed, { reactionMs: [0, 4000], isDrawn: true }));

const zookeeperOf = ({ stage }: BeatPlay) => boxesOfKind(stage, 'zookeeper')[0]!;
const hasNote = (play: BeatPlay) => zookeeperOf(play).znodes.some((znode) => isAlive(znode, instantAt(play.nowMs)));
const beliefOf = ({ stage, nowMs }: BeatPlay) => valueAt(boxesOfKind(stage, 'card')[0]!.status, instantAt(nowMs))!;

function pressed(beat: string, seed: number, control: string, ...waitsMs: number[]): BeatPlay {
  const play = openBeat(primer, beat, { seed });
  play.seek(play.nowMs + seed * 80);
  for (const waitMs of waitsMs) {
    play.press({ control });
    play.seek(play.nowMs + waitMs);
  }
  return play;
}

describe('in fifty timings and seeds', () => {
  test.each(['countdown', 'reconnect'])(
    '%s: the session survives, with the time to spare that its dial showed',
    (beat) => {
      for (const play of plays(beat)) {
        expect(play.progress.reply).toMatchObject({ tone: 'good' });
        const { sessions } = zookeeperOf(play);
        const { expiresMs } = sessions[0]!;
        for (const [atMs, , dueMs] of expiresMs) expect(dueMs).toBe(atMs + 12_000);
        const lows = expiresMs.slice(1).map(([atMs], index) => expiresMs[index]![2] - atMs);
        expect(play.number('spareMs')).toBe(Math.min(...lows));
        play.seek(play.nowMs + 20_000);
        expect(sessions.map(({ to }) => to)).toEqual([undefined]);
      }
    },
  );

  test('the note of a dead client goes 12 s after her last heartbeat', () => {
    for (const play of plays('ephemeral')) {
      const { sessions, znodes } = zookeeperOf(play);
      expect(znodes[0]!.to!.atMs - sessions[0]!.expiresMs.at(-1)![0]).toBeCloseTo(12_000, -2);
      expect(play.number('sinceKillMs')).toBeGreaterThan(8000);
    }
  });

  test('a client that is cut off hears of the expiry only after the wire is mended', () => {
    for (const play of plays('expiry')) {
      expect(play.progress.reply!.atMs).toBeGreaterThan(play.pressesOf('cut')[1]!);
      expect(hasNote(play)).toBe(false);
    }
  });

  test.each([
    ['freeze', true],
    ['cut', false],
  ])('after a %s that outlasts the session, “she believes she’s connected” is %s', (control, isFooled) => {
    for (const play of seeds.map((seed) => pressed('frozen', seed, control, 13_000))) {
      expect([hasNote(play), beliefOf(play).isFalse === true]).toEqual([false, isFooled]);
      expect(play.progress.reply!.isMiss).toBe(!isFooled);
    }
  });

  test.each([
    ['frozen', 'cut', 15_000, false],
    ['free-play', 'cut', 15_000, true],
    ['free-play', 'freeze', 15_000, true],
    ['free-play', 'restart', 1000, true],
  ])('%s: after a %s of %i ms, “the note is back” is %s', (beat, control, forMs, isBack) => {
    for (const seed of seeds) expect(hasNote(pressed(beat, seed, control, forMs, 20_000))).toBe(isBack);
  });
});

describe('without its cause, in fifty timings and seeds', () => {
  test.each(['ephemeral', 'expiry', 'frozen'])(
    '%s: the session survives if the server counts down from 60 s',
    (beat) => {
      for (const seed of seeds) {
        const play = playBeat(primer, beat, seed);
        expect([play.holds('expired'), replayChanged(play, changeSession(60_000)).holds('expired')]).toEqual([
          true,
          false,
        ]);
      }
    },
  );

  test('an ordinary znode outlives the session that made it', () => {
    const create = { atMs: 0, to: 'ana/session', event: { ...submit('note', createEmpty('/ana', 'persistent')) } };
    const ordinary = withChangedBeat(primer, 'ephemeral', () => ({ ...oneClient('never'), script: [create] }));
    for (const seed of seeds) {
      const play = playBeat(ordinary, 'ephemeral', seed, { isDrawn: true });
      expect([play.holds('expired'), hasNote(play)]).toEqual([true, true]);
    }
  });

  test('a client that can be reached hears of the expiry, and one that is cut off doesn’t', () => {
    for (const seed of seeds) {
      const [cut, mended] = [[30_000], [15_000, 15_000]].map((waitsMs) => pressed('expiry', seed, 'cut', ...waitsMs));
      expect([cut!.holds('expired'), cut!.holds('told'), mended!.holds('told')]).toEqual([true, false, true]);
    }
  });
});

test.each([
  ['reconnect', 'pauseBilling', 'resumeBilling'],
  ['expiry', 'startBilling', 'stopBilling'],
  ['frozen', 'startBilling', 'startBilling'],
])('in %s, Ana is at %s just before the reply, and then at %s', (beat, before, after) => {
  const play = playBeat(primer, beat, 1, { isDrawn: true });
  const pointed = () => play.beat.code.flatMap(({ text }, line) => (play.pointers[line] ? text : []));
  expect(pointed()).toEqual([expect.stringContaining(after)]);
  play.seek(play.progress.reply!.atMs - 500);
  expect(pointed()).toEqual([expect.stringContaining(before)]);
});

test('a session that is saved within its last tick has no time to spare', () => {
  const play = pressed('reconnect', 0, 'cut', 10_000, 4000);
  expect([play.progress.reply?.tone, play.number('spareMs')]).toEqual(['good', 0]);
});
