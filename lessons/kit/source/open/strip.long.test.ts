import { expect, test } from 'vitest';
import { stripShapes } from '../../../../core/pictures/strip/draw-strip.ts';
import { liveStrip } from '../../../../core/pictures/strip/live-strip.ts';
import { planStrip } from '../../../../core/pictures/strip/plan-strip.ts';
import breakers from '../../../how-breakers-work/primer.ts';
import locks from '../../../how-locks-work/primer.ts';
import retries from '../../../how-retries-work/primer.ts';
import sessions from '../../../how-sessions-work/primer.ts';
import { openBeat, playBeat } from '../../fixtures/play-beat.ts';
import type { BeatPlay } from './beat-play.ts';

const bandsOf = ({ strip }: BeatPlay, row: string) => strip.rows.find(({ name }) => name === row)!.bands;
const wordsOf = (play: BeatPlay, row: string) => bandsOf(play, row).flatMap(([, , band]) => band?.text ?? []);

test('calls that a breaker refuses are no load on the service', () => {
  const play = openBeat(breakers, 'trip');
  play.press({ control: 'hung' });
  play.seek(30_000);
  expect([wordsOf(play, 'Service'), wordsOf(play, 'Breaker')]).toEqual([
    ['healthy', 'hung'],
    ['closed', 'open'],
  ]);
  const { seconds, refused } = play.strip.calls!;
  const timeoutMs = 5000;
  const lastEndMs = bandsOf(play, 'Breaker').at(-1)![0] + timeoutMs;
  expect(seconds.length).toBeLessThanOrEqual(Math.ceil(lastEndMs / 1000));
  expect(seconds.at(-1)).toMatchObject({ answered: 0, pending: 0 });
  expect(refused.reduce((sum = 0, count = 0) => sum + count)).toBe(play.number('refused'));
});

test('no failure stands before the hang, and a queue that is refused at once doesn’t set the scale', () => {
  const play = playBeat(breakers, 'trip', 1, { isDrawn: true });
  const [hangsMs] = bandsOf(play, 'Service').find(([, , band]) => band?.text === 'hung')!;
  const { seconds, refused } = play.strip.calls!;
  expect(1000 * seconds.findIndex((counts) => Boolean(counts?.failed))).toBeGreaterThan(hangsMs);
  const strip = liveStrip(play.strip, { nowMs: play.nowMs, headMs: play.headMs, pressesMs: [] });
  const shapes = stripShapes(planStrip(strip, { width: 736, height: 178 }));
  expect(shapes).toContainEqual(expect.objectContaining({ text: `${refused.find(Boolean)} refused at once` }));
});

test('each failed call of a burst has a retry that is due, and is then sent', () => {
  const play = openBeat(retries, 'waves', { decisions: [] });
  play.press({ control: 'all' });
  const sentMs = play.nowMs;
  play.seek(sentMs + 1500);
  const { calls, retriesMs } = play.strip;
  const due = [...retriesMs.values()];
  expect(due).toHaveLength(calls!.seconds[Math.floor(sentMs / 1000)]!.failed);
  play.seek(due[0]! + 1);
  expect([retriesMs.size, calls!.seconds[Math.floor(due[0]! / 1000)]!.pending]).toEqual([0, due.length]);
});

test('the lock moves on while its frozen holder still believes', () => {
  const play = playBeat(locks, 'frozen-holder', 1, { isDrawn: true });
  expect(wordsOf(play, 'Lock').slice(0, 2)).toEqual(['Ana', 'Bo']);
  expect(wordsOf(play, 'Ana').slice(0, 4)).toEqual(['waits', 'holds', 'frozen', 'believes']);
});

test('a lost update shows as two reads before either save', () => {
  const play = playBeat(locks, 'two-workers', 1, { isDrawn: true, reactionMs: [0, 0] });
  const { arrows } = liveStrip(play.strip, { nowMs: play.nowMs, headMs: play.headMs, pressesMs: [] });
  expect(arrows!.map(({ from, to, tone }) => `${from} → ${to}: ${tone}`)).toEqual([
    'report → ana: calls',
    'report → bo: calls',
    'ana → report: calls',
    'bo → report: harm',
  ]);
});

test('a cut wire gets a row, in words', () => {
  const play = openBeat(sessions, 'reconnect');
  const texts = () =>
    stripShapes(
      planStrip(liveStrip(play.strip, { nowMs: play.nowMs, headMs: play.headMs, pressesMs: [] }), {
        width: 328,
        height: 76,
      }),
    ).flatMap((shape) => (shape.is === 'text' ? shape.text : []));
  expect(texts()).not.toContain('Wire');
  play.press({ control: 'cut' });
  play.seek(play.nowMs + 6000);
  expect(texts()).toEqual(expect.arrayContaining(['Wire', 'cut', 'Session']));
});

test('the window keeps a press in view for 50 s, and holds still under a drag', () => {
  const { strip } = openBeat(breakers, 'trip');
  const at = (nowMs: number) => liveStrip(strip, { nowMs, headMs: 70_000, pressesMs: [20_000] }).period;
  expect(at(70_000).fromMs).toBeLessThan(20_000);
  expect(at(30_000)).toEqual(at(70_000));
  expect(at(5000).fromMs).toBe(5000);
});
