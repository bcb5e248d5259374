import { describe, expect, test } from 'vitest';
import { arrowKey } from '../../../core/pictures/statechart/chart.ts';
import { grown, passesThrough } from '../../../core/pictures/statechart/running/labels.ts';
import { type Box, isInside, type Shape, textWidth, touch } from '../../../core/pictures/shapes/shape.ts';
import { machineDrawing } from '../../../core/pictures/views/machine.ts';
import { mermaidDiagram } from '../../../core/pictures/statechart/static/mermaid-diagram.ts';
import { staticChartOf } from './chart-of.ts';
import { allMachines } from './charts.ts';
import { elkIn } from './elk.ts';
import { guides } from './guides/guides.ts';

const machines = allMachines();
const overviewOf = async (id: string) =>
  (await staticChartOf(machines.get(id)!.machine, elkIn(process.cwd()))).overview;

function textBoxes(shapes: readonly Shape[]): (Box & { text: string })[] {
  return shapes.flatMap((shape) => {
    if (shape.is !== 'text') return [];
    const { text, size, anchor, width = textWidth(text, size) } = shape;
    return {
      text,
      x: shape.x - width * { start: 0, middle: 0.5, end: 1 }[anchor],
      y: shape.y - 0.75 * size,
      width,
      height: size,
    };
  });
}

test.each([...machines.keys()])('no text of %s is clipped or covers another, wide or narrow', async (id) => {
  const overview = await overviewOf(id);
  for (const size of ['wide', 'narrow'] as const) {
    const { view, shapes } = machineDrawing(overview, size);
    const texts = textBoxes(shapes);
    const bad = texts.filter(
      (box) => !isInside(box, view) || texts.some((other) => other !== box && touch(box, other)),
    );
    expect(bad, size).toEqual([]);
  }
});

describe.each(Object.keys(guides))('the chart of the %s', (id) => {
  test.each([
    ['wide', 700],
    ['narrow', 343],
  ] as const)('has text of 13 px or more in its %s form, in a column of %i px', async (size, column) => {
    const { view, shapes } = machineDrawing(await overviewOf(id), size);
    const sizes = shapes.flatMap((shape) => (shape.is === 'text' ? shape.size : []));
    const margins = 20;
    expect((Math.min(...sizes) * column) / (view.width + margins)).toBeGreaterThanOrEqual(13);
  });

  test('has no arrow through a state or a label, and no label on a state', async () => {
    const { diagram, layout } = await overviewOf(id);
    const states = diagram.root.children.map((state) => grown(layout.states[state.id]!, -1));
    const labels = Object.values(layout.arrows).map(({ label }) => label);
    for (const arrow of diagram.arrows) {
      const { points, label } = layout.arrows[arrowKey(arrow)]!;
      expect(
        [...states, ...labels].filter((box) => passesThrough(points, box)),
        arrow.heading,
      ).toEqual([]);
      expect(
        states.filter((box) => touch(box, label)),
        arrow.heading,
      ).toEqual([]);
    }
  });
});

test('Mermaid gets the names in bold, the colours, and the start and the end', async () => {
  const text = mermaidDiagram((await overviewOf('session')).diagram);
  expect(text).toMatch(/"<b>connecting<\/b><br\/>No session.*" as s1\n/);
  expect(text).toMatch(/\[\*\] --> s1\n.*"<b>closed<.* as (s\d)\n *\1 --> \[\*\].*class s2 holds/s);
});
