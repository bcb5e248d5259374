import { describe, expect, test } from 'vitest';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { instantAt } from '../../core/pictures/stage/track.ts';
import { streams } from '../../core/simulator/sim/server/streams.ts';
import { choose } from '../kit/choose.ts';
import { changeInput, changeSession, replayChanged, withChangedBeat } from '../kit/fixtures/changed-beat.ts';
import { beatsOf, openBeat, playBeat } from '../kit/fixtures/play-beat.ts';
import type { BeatPlay } from '../kit/source/open/beat-play.ts';
import { playAtRandom } from '../kit/source/open/show-me.ts';
import { play as run } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import { primerModels } from '../primer-models.ts';
import primer from './primer.ts';

const seeds = Array.from({ length: 50 }, (_, index) => index + 1);
const holdersOf = ({ stage }: BeatPlay) => stage.lock!.holder.flatMap(([, , holder]) => holder ?? []);
const shapesAt = ({ stage }: BeatPlay, atMs: number) =>
  pictureOf(stage, planStage(stage, { width: 752, height: 300 }), { atMs }).shapes;

/** Presses each control after a delay of up to 5 s, during which the clock waits wherever the page's would. */
function runInTurn(beat: string, seed: number, controls: readonly string[]): BeatPlay {
  const play = openBeat(primer, beat, { seed, decisions: [] });
  for (const control of controls) {
    play.press({ control });
    for (let tick = 0; tick < seed && !play.isAtRest; tick++) play.advance(100);
  }
  play.seek(play.nowMs + 20_000);
  return play;
}

describe('in fifty timings and seeds', () => {
  test.each([
    ['two-workers', 1, 'bad'],
    ['save-only', 1, 'bad'],
    ['lock', 2, 'good'],
  ])('%s: two saves leave %i line(s), however slow the reader is', (beat, lines, tone) => {
    for (const seed of seeds) {
      const play = runInTurn(beat, seed, seed % 2 ? ['ana', 'bo'] : ['bo', 'ana']);
      expect([play.number('saves'), play.number('lines'), play.progress.reply!.tone]).toEqual([2, lines, tone]);
      expect(describeStage(play.stage, instantAt(play.nowMs)).join().includes('an old copy')).toBe(tone === 'bad');
    }
  });

  test('the lock goes round in the order of asking', () => {
    for (const seed of seeds) {
      const order = (seed % 2 ? ['ana', 'bo'] : ['bo', 'ana']).toSpliced(seed % 3, 0, 'cleo');
      const play = runInTurn('line', seed, order);
      expect(holdersOf(play)).toEqual(order);
      expect(String(play.number('order')).toLowerCase()).toBe(order.join(', '));
    }
  });

  test('a dead holder keeps the lock until her session ends, and nothing is erased', () => {
    for (const play of seeds.map((seed) => playBeat(primer, 'dead-holder', seed, { isDrawn: true }))) {
      const [movedMs] = play.stage.lock!.holder.find(([, , holder]) => holder === 'bo')!;
      expect(play.number('sinceKillMs')).toBe(movedMs - play.pressesOf('killHolder')[0]!);
      expect(play.number('sinceKillMs')).toBeGreaterThan(4000);
      play.seek(play.nowMs + 15_000);
      expect([play.number('order'), play.holds('lost')]).toEqual(['Bo, Cleo', false]);
    }
  });

  test('two workers believe that they hold the lock, and neither has saved yet', () => {
    for (const play of seeds.map((seed) => playBeat(primer, 'both-believe', seed, { isDrawn: true }))) {
      expect([play.holds('bothInside'), play.number('lines')]).toEqual([true, 0]);
      expect(holdersOf(play)).toEqual(['ana', 'bo']);
    }
  });

  test('a frozen holder has a ghost and erases Bo’s line, unless the report checks versions', () => {
    for (const seed of seeds) {
      const play = playBeat(primer, 'frozen-holder', seed, { isDrawn: true });
      const hasGhost = (atMs: number) =>
        shapesAt(play, atMs - 1).some((shape) => shape.is === 'rect' && shape.look.includes('ghostly'));
      expect(play.pressesOf('freezeHolder').map(hasGhost)).toEqual([false, true]);
      expect(describeStage(play.stage, instantAt(play.nowMs)).join()).toContain('Bo’s line was erased');
      const checked = openBeat(primer, 'free-play', { seed, decisions: play.decisions });
      checked.seek(play.nowMs);
      expect(describeStage(checked.stage, instantAt(play.nowMs)).join()).toContain(
        'version 1, 1 line, the last by Bo, and Ana’s save of version 0 was refused',
      );
      expect(shapesAt(checked, play.nowMs + 1)).toContainEqual(expect.objectContaining({ text: 'old v0' }));
    }
  });

  test('no presses erase a line once the report checks versions', () => {
    const plays = seeds.map((seed) => openBeat(primer, 'free-play', { seed, isDrawn: false }));
    for (const play of plays) playAtRandom(play, 60_000, streams(play.seed)('reader'));
    expect(plays.filter((play) => play.holds('lost'))).toEqual([]);
    expect(plays.filter((play) => Number(play.number('lines')) > 2).length).toBeGreaterThan(25);
  });
});

describe('without its cause, in fifty timings and seeds', () => {
  test('no line is lost if Bo copies the report after Ana has saved', () => {
    for (const seed of seeds) {
      const play = openBeat(primer, 'two-workers', { seed, decisions: [], isDrawn: false });
      for (const control of ['ana', 'bo']) {
        play.press({ control });
        play.seek(play.nowMs + 4000 + seed * 20);
      }
      expect([play.number('saves'), play.number('lines')]).toEqual([2, 2]);
    }
  });

  test.each([
    ['dead-holder', 'a dead holder keeps the lock', ''],
    ['both-believe', 'nobody else starts work', ''],
    ['frozen-holder', 'a frozen holder keeps the lock, and erases nothing', 'Ana'],
  ])('%s: if her session doesn’t run out, %s', (beat, _moral, writers) => {
    for (const seed of seeds) {
      const play = replayChanged(playBeat(primer, beat, seed), changeSession(60_000));
      expect([play.holds('movedOn'), play.holds('lost'), play.number('order')]).toEqual([false, false, writers]);
    }
  });

  test('the presses that the report refuses erase a line if it checks no versions', () => {
    for (const seed of seeds) {
      const play = playBeat(primer, 'free-play', seed);
      const unchecked = replayChanged(play, changeInput(/^report$/, { checksVersions: false }));
      expect([play.holds('refused'), play.holds('lost'), unchecked.holds('lost')]).toEqual([true, false, true]);
    }
  });

  test('the check alone makes a conflict harmless, and the lock prevents that conflict', () => {
    const checks = changeInput(/^report$/, { checksVersions: true });
    for (const seed of seeds) {
      const outcomes = ['two-workers', 'lock'].map((beat) => {
        const play = openBeat(withChangedBeat(primer, beat, checks), beat, { seed, decisions: [], isDrawn: false });
        play.press({ control: 'ana' });
        play.seek(play.nowMs + seed * 40);
        play.press({ control: 'bo' });
        play.seek(play.nowMs + 20_000);
        return [play.holds('refused'), play.holds('lost')];
      });
      expect(outcomes).toEqual([
        [true, false],
        [false, false],
      ]);
    }
  });
});

test('neither the words nor the picture give away how the lock is built', () => {
  const play = playBeat(primer, 'dead-holder', 1, { isDrawn: true });
  const times = seeds.map((nth) => (play.nowMs * nth) / seeds.length);
  const shown = times.flatMap((atMs) => [
    ...shapesAt(play, atMs).map((shape) => (shape.is === 'text' ? shape.text : '')),
    ...describeStage(play.stage, instantAt(atMs)),
  ]);
  expect(shown).toContain('acquire');
  expect(shown.join()).not.toMatch(/znode|watch|create|list|lock-\d/);
  expect(JSON.stringify(beatsOf(primer))).not.toMatch(/ephemeral|sequential|a watch|predecessor/i);
});

test('a run starts only the workers that its beat has', () => {
  const model = primerModels.find(({ id }) => id === primer.id)!;
  const chosen = (decision: string) => choose(model, { variant: 'two-workers', decisions: [decision] });
  expect(() => chosen('run=3@1000')).toThrow('which "two-workers" doesn’t have');
  const { records } = run(model, chosen('run=0@1000'));
  expect(records.filter((record) => record.kind === 'step' && record.event.type === 'run')).toHaveLength(2);
});

test('the code shows who is at each line, and nobody who is dead', () => {
  const play = playBeat(primer, 'dead-holder', 1, { isDrawn: true });
  expect(play.pointers).toEqual(['Cleo', '', 'Bo', '', '', '', '', '']);
  play.seek(play.pressesOf('killHolder')[0]! - 1);
  expect(play.pointers).toEqual(['Bo, Cleo', '', '', 'Ana', '', '', '', '']);
});

test('in Explore, a znode whose deletion is only crossing the slow wire isn’t left behind', () => {
  const model = primerModels.find(({ id }) => id === primer.id)!;
  const boxesAfter = (...decisions: string[]) =>
    JSON.stringify(stageFor(model, run(model, choose(model, { variant: 'line', decisions }))).boxes);
  expect(boxesAfter('run=0@4000')).not.toContain('left behind');
  expect(boxesAfter('run=0@4000', 'kill:ana@7000')).toContain('left behind');
});
