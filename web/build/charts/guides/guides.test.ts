import { describe, expect, test } from 'vitest';
import { statesIn } from '../../../../core/pictures/statechart/diagram.ts';
import { allMachines } from '../charts.ts';
import { descendantsOf, pathOf } from '../graph.ts';
import { guidedDiagram, type GuideMove, movesOf } from './guide.ts';
import { guides } from './guides.ts';

const machines = allMachines();

describe.each(Object.entries(guides))('the guide to %s', (id, guide) => {
  const { machine } = machines.get(id)!;
  const moves = movesOf(machine, guide);

  test('draws only transitions that the machine has', () => {
    const real = moves.map(({ from, to, trigger }) => `${from} → ${to}: ${trigger}`);
    const drawn = guide.arrows.flatMap(({ from, to, on }) => on.map((trigger) => `${from} → ${to}: ${trigger}`));
    expect(drawn.filter((arrow) => !real.includes(arrow))).toEqual([]);
    expect(guide.arrows.filter(({ on }) => on.length === 0)).toEqual([]);
  });

  test('draws only states that the machine has', () => {
    const real = descendantsOf(machine.root).map(pathOf);
    const named = guide.states.flatMap(({ path, includes = [] }) => [path.split(':')[0]!, ...includes]);
    expect(named.filter((path) => !real.includes(path))).toEqual([]);
  });

  test('has every other transition in its footnote', () => {
    const isDrawn = (move: GuideMove) => guide.arrows.some(({ from, to }) => from === move.from && to === move.to);
    const isNoted = (move: GuideMove) =>
      guide.omissions.some(
        ({ states = [], arrows = [], events = [] }) =>
          states.includes(move.from) ||
          states.includes(move.to) ||
          events.includes(move.event) ||
          arrows.some(([from, to]) => from === move.from && to === move.to),
      );
    expect(moves.filter((move) => !isDrawn(move) && !isNoted(move))).toEqual([]);
  });
});

test.each([
  ['session', 'connecting', ['closed']],
  ['lock', 'idle', []],
  ['retry', 'idle', ['succeeded', 'failed']],
  ['breaker', 'closed', []],
])('the %s starts in %s, and ends in %j', (id, first, last) => {
  const { root, initial } = guidedDiagram(machines.get(id)!.machine, guides[id]!);
  const states = statesIn(root);
  expect(states.find((state) => state.id === initial)!.name).toBe(first);
  expect(states.filter(({ kind }) => kind === 'final').map(({ name }) => name)).toEqual(last);
});
