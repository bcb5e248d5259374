import { expect, test } from 'vitest';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import type { EmbeddedFigure } from './figure.ts';
import { renamed } from './renamed.ts';

const lane = (id: string, name: string): Timeline['lanes'][number] => {
  return { id, name, rows: 1, marks: [], wedges: [], stairs: [], spans: [] };
};
const figure: Timeline = {
  endMs: 1000,
  lanes: [lane('ana', 'Ana'), lane('worker-1', 'worker 1')],
  bands: [],
  arrows: [],
  told: [{ atMs: 0, text: 'Ana’s lock: Anabel asks worker 1.' }],
};
const turn = { knob: 'pauseMs', label: 'Ana sleeps', minMs: 0, maxMs: 1, stepMs: 1, knobs: {}, answers: [], value: 0 };
const attempt = () => Promise.resolve({ figure, html: '<em>Ana</em> wins' });
const shown: EmbeddedFigure = { title: 'Two', figure, stops: [], at: 0, href: '/Ana', turn: { ...turn, attempt } };

test('actors get the names that the page gives them, and nothing else changes', async () => {
  const { figure, turn, href } = renamed('ana=a&b-1, worker-1 = night job', shown);
  expect(figure.lanes.map(({ id, name }) => [id, name])).toEqual([
    ['ana', 'a&b-1'],
    ['worker-1', 'night job'],
  ]);
  expect(figure.told[0]!.text).toBe('a&b-1’s lock: Anabel asks night job.');
  expect([turn!.label, href]).toEqual(['a&b-1 sleeps', '/Ana']);
  expect((await turn!.attempt(1)).html).toBe('<em>a&amp;b-1</em> wins');
});

test.each([
  ['zed=x', 'this figure has no participant "Zed"'],
  ['ana', '"names" takes pairs of names, such as ana=scheduler-a, not "ana"'],
])('%s is answered in a sentence', (names, problem) => {
  expect(() => renamed(names, shown)).toThrow(problem);
});
