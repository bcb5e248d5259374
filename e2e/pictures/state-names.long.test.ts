/** Stages, timelines and sentences are swept beside their pinned pictures. This sweeps the statecharts. */
import { expect, test } from 'vitest';
import { describeDiagram } from '../../core/pictures/statechart/diagram.ts';
import { layOut } from '../../core/pictures/statechart/running/layout.ts';
import { chartOf } from '../../web/build/charts/chart-of.ts';
import { allMachines } from '../../web/build/charts/charts.ts';
import { elkIn } from '../../web/build/charts/elk.ts';
import { stateNamesIn } from './state-names.ts';

const room = { x: 0, y: 0, width: 750, height: 270 };

test('the sweep finds a nested name and a name in camel case, and passes plain words', () => {
  const texts = ['is in queued.waiting.', 'halfOpen', 'is half-open'].map((text) => ({ text }));
  expect(stateNamesIn(texts)).toHaveLength(2);
});

test.each([...allMachines()])('the statecharts of %s name its states in words', async (_id, { machine }) => {
  const { states, whole } = await chartOf(machine, elkIn(process.cwd()));
  // Alone, a state has room for its longest wording.
  const wordings = states.map(
    (state) => layOut({ outline: { states: [state], arrows: [], isCounted: false }, room }).wording,
  );
  const texts = [
    ...wordings.flatMap(({ texts }) => Object.values(texts).flatMap(({ lines }) => lines)),
    ...states.flatMap(({ words, short }) => [words, short]),
    ...describeDiagram(whole.diagram),
  ];
  expect(stateNamesIn(texts.map((text) => ({ text })))).toEqual([]);
});
