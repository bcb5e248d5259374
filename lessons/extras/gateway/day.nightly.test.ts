import { describe, expect, test } from 'vitest';
import { isAlive } from '../../../core/pictures/stage/paint/scene.ts';
import { instantAt, valueAt } from '../../../core/pictures/stage/track.ts';
import type { KnobTurn } from '../../../core/simulator/scenario/decision.ts';
import { dayFigure } from './day-figure.ts';
import { openDay } from './day.ts';
import {
  endMs,
  formatMoves,
  incidents,
  movesOf,
  parseMoves,
  roundEndMs,
  withOpeningMove,
  type GameSetting,
  type GameSettings,
} from './rules.ts';
import { scoreOf, type Tally, roundOf, winsRound, worstOf } from './tally.ts';

const tallies = new Map<string, Tally>();

/** Several claims look at the same day, which is simulated once. */
function played(moves: readonly KnobTurn[]): Tally {
  const key = JSON.stringify(moves);
  if (!tallies.has(key)) {
    const day = openDay();
    day.advanceTo(
      endMs,
      moves.toSorted((a, b) => a.atMs - b.atMs),
    );
    tallies.set(key, day.view);
  }
  return tallies.get(key)!;
}

const scored = (moves: readonly KnobTurn[]) => scoreOf(played(moves));
const move = (atMs: number, knob: GameSetting, value: number): KnobTurn => ({ type: 'turn', knob, value, atMs });
const setAt = (atMs: number, changed: Partial<GameSettings>) =>
  Object.entries(changed).map(([knob, value]) => move(atMs, knob as GameSetting, value));

describe('claims', () => {
  const nothing = scored([]);
  const fixed = [10, 20].flatMap((atOnce) =>
    [0, 10, 20, 40, 60, 80].flatMap((line) => [
      setAt(0, { atOnce, line }),
      setAt(0, { atOnce, line, hangUpMs: 5000, retries: 2 }),
    ]),
  );
  const scores = fixed.map(scored);
  const most = Math.max(...scores);
  const best = fixed[scores.indexOf(most)]!;

  test('word-for-word: the advice, taken word for word, serves fewer than doing nothing', () => {
    expect(scored(movesOf('advice'))).toBeLessThan(nothing);
  });

  test('can-be-won: what is said to help serves 85 %', () => {
    const { orders } = played(movesOf('remedy'));
    expect(scored(movesOf('remedy')) / orders.length).toBeGreaterThan(0.85);
  });

  test.each(incidents)(
    '“$title” is lost by a player who never touches anything, or stops just before it',
    (incident) => {
      const ours = movesOf('remedy');
      for (const earlier of [[], ours.filter(({ atMs }) => atMs < 1000 * incident.from)]) {
        const moves = incidents.reduce((made, { from }) => withOpeningMove(made, 1000 * from), earlier);
        expect(winsRound(roundOf(played(moves), incident), roundOf(played(ours), incident))).toBe(false);
      }
    },
  );

  test('no-one-setting: the best that never changes is beaten by one change at the right time', () => {
    const forTheFlashSale = move(380_000, 'line', 80);
    expect(scored([...best, forTheFlashSale])).toBeGreaterThan(most);
    expect(scored(movesOf('remedy'))).toBeGreaterThan(most);
  });

  test('longer-line: while the model is slow, each step beyond a line of 10 makes more people give up', () => {
    const lost = [10, 20, 30].map((value) => {
      const { orders } = played(movesOf('remedy').map((move) => (move.atMs === 130_000 ? { ...move, value } : move)));
      return orders.filter(({ cameMs, fate }) => cameMs >= 130_000 && cameMs < 180_000 && fate === 'lost').length;
    });
    expect(lost[1], lost.join()).toBeGreaterThan(lost[0]!);
    expect(lost[2], lost.join()).toBeGreaterThan(lost[1]!);
  });

  test('what-hurt-most: a player who ignores the flash sale is told about it, and one who does everything that helps is told nothing', () => {
    const [ours, ignoring] = [movesOf('remedy'), movesOf('remedy').filter(({ atMs }) => atMs !== 380_000)];
    expect(worstOf(played(ignoring), played(ours))?.incident.title).toBe('Flash sale.');
    expect(worstOf(played(ours), played(ours))).toBeUndefined();
  });
});

test('the model never has more calls than slots, and its queue holds the rest', () => {
  const { load } = played(setAt(0, { line: 80, atOnce: 20 }));
  const busyAt = (atMs: number) => load.jobs.filter((job) => isAlive(job, instantAt(atMs))).map(({ slot }) => slot);
  for (const atMs of [60_000, 150_000]) {
    expect(busyAt(atMs).sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect(valueAt(load.backlog, instantAt(atMs))).toBeGreaterThanOrEqual(10);
    expect(valueAt(load.line, instantAt(atMs))).toBeGreaterThan(0);
  }
  expect([valueAt(load.line, instantAt(endMs)), valueAt(load.backlog, instantAt(endMs))]).toEqual([0, 0]);
});

test('a round explains a line that is too long for a slow model, and no later move changes it', () => {
  const slow = incidents[1]!;
  const longLine = setAt(0, { line: 80 });
  const round = roundOf(played(longLine), slow);
  expect(round.wasted).toBeGreaterThan(10 * roundOf(played(movesOf('remedy')), slow).wasted);
  expect(roundOf(played([...longLine, move(roundEndMs(slow), 'line', 0)]), slow)).toEqual(round);
});

test('an order that is tried again without a key is charged again', () => {
  const tries = setAt(0, { line: 30, hangUpMs: 2000, retries: 1 });
  const withKey = setAt(0, { line: 30, hangUpMs: 2000, retries: 2 });
  expect(played(tries).chargedAgainMs.length).toBeGreaterThan(0);
  expect(played(withKey).chargedAgainMs).toEqual([]);
});

test('moves that are made as the day goes give the same day as their link', () => {
  const moves = [move(30_000, 'atOnce', 5), move(30_000, 'retries', 2), move(380_000, 'line', 0)];
  const day = openDay();
  moves.forEach(({ atMs }, made) => day.advanceTo(atMs - 1, moves.slice(0, made)));
  day.advanceTo(endMs, moves);
  expect(day.view).toEqual(played(parseMoves(formatMoves(moves))!));
});

test.each([
  ['played&line=10@30000', 3475],
  ['played&line=80@380000&retries=1@0&hangUpMs=2000@250000&line=0@380000', 2673],
])('the link %s keeps its score, and its orders just fill their lane', (link, score) => {
  const day = played(parseMoves(link)!);
  expect(scoreOf(day)).toBe(score);
  expect(Math.min(...dayFigure(day, []).lanes[0]!.spans.map(({ row }) => row!))).toBe(0);
});

test.each([
  '',
  'line=80@0',
  ...['line=80', 'line=-1@0', 'line=2.5@0', 'toString=1@0', 'retries=1@700000', 'drop:3'].map(
    (move) => `played&${move}`,
  ),
])('the link “%s” is rejected', (link) => expect(parseMoves(link)).toBeUndefined());
