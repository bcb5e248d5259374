import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { arrowKey } from '../../pictures/statechart/chart.ts';
import { statesIn } from '../../pictures/statechart/diagram.ts';
import { padding, sizeOfState } from '../../pictures/statechart/static/diagram-text.ts';
import { grown, passesThrough } from '../../pictures/statechart/running/labels.ts';
import { isInside, touch } from '../../pictures/shapes/shape.ts';
import { renderDiagram } from '../cli/render-diagram.ts';
import { withBreaker, withRetry } from '../machines/index.ts';
import { withLock } from '../machines/zookeeper.ts';
import { diagramOf } from './diagram.ts';
import { order } from './fixtures/order.ts';
import { placeDiagram } from './place-diagram.ts';
import { sourceLabels } from './source-labels.ts';

const diagram = diagramOf(order.root, order.id, sourceLabels());

test('Mermaid gets every state and transition, in the names of the source', async () => {
  await expect(await renderDiagram(diagram, 'mermaid')).toMatchFileSnapshot('fixtures/order.mmd');
});

test('arrows point at their targets, and nothing covers the text of a state', { tags: 'nightly' }, async () => {
  const { layout, texts } = await placeDiagram(diagram);
  for (const arrow of diagram.arrows) {
    const [x, y] = layout.arrows[arrowKey(arrow)]!.points.at(-1)!;
    expect(isInside({ x, y, width: 0, height: 0 }, grown(layout.states[arrow.to]!, 2))).toBe(true);
  }
  for (const state of statesIn(diagram.root).filter(({ kind }) => kind !== 'start')) {
    const box = layout.states[state.id]!;
    const text = grown({ ...box, ...sizeOfState(state, texts[state.id]!) }, -padding.x, -padding.y);
    const over = Object.values(layout.arrows).filter(
      ({ points, label }) => passesThrough(points, text) || touch(label, text),
    );
    expect([isInside(text, box), over], state.name).toEqual([true, []]);
  }
});

test('an invoked actor shows its wrappers, outermost first', () => {
  const send = withBreaker(() => 1);
  const pay = withLock('zk', '/a', withRetry(send));
  const { root } = createMachine({ invoke: [{ src: 'pay' }, { src: send }] }, { actors: { pay } });
  expect(diagramOf(root, 'job', sourceLabels()).root.details).toEqual([
    'invoke pay',
    'with lock, retry, breaker',
    'invoke (inline)',
    'with breaker',
  ]);
});

test.each([
  [0, '0 ms'],
  [1500, '1500 ms'],
  [90_000, '90 s'],
  [5_400_000, '90 min'],
  [86_400_000, '1 day'],
  [129_600_000, '36 h'],
  [604_800_000, '7 days'],
])('a delay of %i ms is exactly %s', (delayMs, text) => {
  const { root } = createMachine({ after: { [delayMs]: {} } });
  expect(diagramOf(root, 'job', sourceLabels()).root.details).toEqual([`after ${text}`]);
});

test('a machine that is too large to read is refused', async () => {
  const states = Object.fromEntries(Array.from({ length: 600 }, (_, at) => [`s${at}`, {}]));
  const { root } = createMachine({ initial: 's0', states });
  await expect(renderDiagram(diagramOf(root, 'large', sourceLabels()), 'svg')).rejects.toThrow('at most 500');
});

test.each<[object, string[], string]>([
  [{ on: { RESET: undefined } }, ['RESET (forbidden)'], 'RESET (except in locked)'],
  [{ on: { '*': {} } }, ['* (forbidden)'], 'RESET (except in locked)'],
  [{ on: { RESET: { guard: 'late' } } }, ['RESET [late] (forbidden)'], 'RESET (except in locked if late)'],
  [{ on: { RESET: { actions: () => {} } } }, ['RESET'], 'RESET (except in locked)'],
  [{ initial: 'a', states: { a: {}, b: { on: { RESET: {} } } } }, [], 'RESET (except in locked.b)'],
  [{ on: { PUSH: {} } }, ['PUSH (forbidden)'], 'RESET'],
])('the state %j shows %j, and the arrow from any state %j', (locked, details, label) => {
  const { root } = createMachine({ initial: 'shut', on: { RESET: '.shut' }, states: { shut: {}, locked } });
  const door = diagramOf(root, 'door', sourceLabels());
  expect(door.root.children.find(({ name }) => name === 'locked')!.details).toEqual(details);
  expect(door.arrows.at(-1)!.labels).toEqual([label]);
});
