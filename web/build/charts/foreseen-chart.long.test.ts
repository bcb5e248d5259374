import { expect, test } from 'vitest';
import type { ChartGraph } from '../../../core/pictures/statechart/chart.ts';
import { chartShapes, latestChange } from '../../../core/pictures/statechart/running/live.ts';
import type { Shape } from '../../../core/pictures/shapes/shape.ts';
import { instantAt } from '../../../core/pictures/stage/track.ts';
import breakers from '../../../lessons/how-breakers-work/primer.ts';
import locks from '../../../lessons/how-locks-work/primer.ts';
import retries from '../../../lessons/how-retries-work/primer.ts';
import { openBeat, playBeat } from '../../../lessons/kit/fixtures/play-beat.ts';
import type { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import { foreseenChart, withSharedLayouts } from './foreseen-chart.ts';

function chartOf({ scenario, stage }: BeatPlay, id: string): ChartGraph {
  const { machine } = Object.values(scenario.actors).find((actor) => actor.machine.id === id)!;
  return foreseenChart(machine, stage.machines!.find((other) => other.id === id)!.moves);
}

function draw(chart: ChartGraph, play: BeatPlay, atMs = play.nowMs, isStill = false): Shape[] {
  return chartShapes(chart, play.stage, instantAt(atMs), { width: 752, height: 130 }, { isStill });
}

const textsIn = (shapes: Shape[]) => shapes.filter((shape) => shape.is === 'text');
const wordsIn = (shapes: Shape[]) =>
  textsIn(shapes)
    .map(({ text }) => text)
    .join('\n');
const [tripped, recovered] = ['trip', 'recover'].map((beat) => playBeat(breakers, beat, 1, { isDrawn: true }));
const [small, full] = [chartOf(tripped, 'breaker'), chartOf(recovered, 'breaker')];
const breaker = recovered.stage.machines!.find(({ id }) => id === 'breaker')!;
const [openedMs] = breaker.actors[0].moves.find(([, , move]) => breaker.moves[move].to.startsWith('open'))!;

test('a chart has the foreseen arrows before any is taken, and gains those that were not foreseen', () => {
  const before = wordsIn(draw(small, openBeat(breakers, 'trip')));
  expect(before).toContain('bad calls reach the limit');
  expect(before).not.toContain('half-open');
  expect(wordsIn(draw(small, recovered))).toContain('the trial succeeds');
});

test('states stay in place from beat to beat', () => {
  const [first, second] = withSharedLayouts([{ chart: small }, { chart: full }]).map(({ chart }) =>
    textsIn(draw(chart, tripped, 0)).filter(({ text }) => ['closed', 'open', 'half-open'].includes(text)),
  );
  expect([first, second.length]).toEqual([second.slice(0, 2), 3]);
});

test('a timer drains the state that it ends', () => {
  const [start, half] = [1, 3000].map(
    (ageMs) =>
      draw(full, recovered, openedMs + ageMs)
        .filter((shape) => shape.is === 'rect')
        .find(({ look }) => look === 'waits solid')!.width,
  );
  expect(half / start).toBeCloseTo(0.5);
});

test('a transition flashes for a moment, unless motion is reduced, and has a sentence', () => {
  const flashes = (ageMs: number, isStill = false) =>
    draw(full, recovered, openedMs + ageMs, isStill).some(
      (shape) => shape.is === 'path' && shape.look.includes('thick'),
    );
  expect([flashes(-1), flashes(100), flashes(100, true), flashes(2000)]).toEqual([false, true, false, false]);
  expect(latestChange(full, recovered.stage, instantAt(openedMs + 100))).toEqual({
    atMs: openedMs,
    text: 'The breaker is open (refuses calls), because bad calls reach the limit.',
  });
});

test('a crowd is counted by state', () => {
  const play = openBeat(retries, 'waves');
  play.press({ control: 'all' });
  play.seek(play.nowMs + 100);
  const chart = chartOf(play, 'retry');
  expect(wordsIn(draw(chart, play))).toContain('calling\n50');
  expect(latestChange(chart, play.stage, instantAt(play.nowMs))?.text).toBe('50 calling.');
});

test('the lock’s chart doesn’t give away the recipe', () => {
  const play = playBeat(locks, 'line', 1, { isDrawn: true });
  const words = wordsIn(draw(chartOf(play, 'lock'), play));
  expect(words).toContain('waits for the lock');
  expect(words).not.toMatch(/znode|watch|ahead|check/);
});
