import { expect, test } from 'vitest';
import { runOf } from '../../lessons/kit/fixtures/means.ts';
import { callsFor } from '../../lessons/kit/story/calls-for.ts';
import lesson from '../../lessons/retry-storm/lesson.ts';
import { callTree, placed } from './call-tree.ts';

const calls = callsFor('ana/asker#1', runOf(lesson, 'as-written'));
const lanes = [
  { id: 'ana', name: 'Ana' },
  { id: 'app', name: 'The app' },
  { id: 'framework', name: 'The framework' },
  { id: 'library', name: 'The library' },
];

test('each call is centred over its children, and none overlap', () => {
  const root = placed(calls);
  for (const { x, children = [] } of root.descendants())
    if (children.length > 0) expect(x).toBeCloseTo((children[0]!.x + children.at(-1)!.x) / 2);
  const leaves = root.leaves();
  expect(leaves.map(({ data }) => data.id)).toEqual(calls.filter(({ from }) => from === 'library').map(({ id }) => id));
  const gaps = leaves.slice(1).map(({ x }, at) => x - leaves[at]!.x);
  expect(Math.min(...gaps)).toBeCloseTo(1);
});

test('the label gives screen readers the same facts', () => {
  const [, says] = /aria-label="([^"]+)"/.exec(callTree(calls, lanes)) ?? [];
  expect(says?.replaceAll('\u00a0', ' ')).toBe(
    'Ana: asks once, The app: 3 tries, The framework: 9 tries, The library: 27 tries. Of these, 5 for Ana, 22 for nobody.',
  );
});

test('it has a dot for every call, and a line to all but the first', () => {
  const html = callTree(calls, lanes);
  expect(html.match(/h0/g)).toHaveLength(40);
  expect(html.match(/\dc0 /g)).toHaveLength(39);
  expect(html.length).toBeLessThan(4500);
});
