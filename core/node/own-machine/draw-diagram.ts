import { arrowKey } from '../../frame/chart/chart.ts';
import { drawArrow, drawLabel } from '../../frame/chart/draw-chart.ts';
import { viewOf } from '../../frame/chart/draw-whole.ts';
import { grown } from '../../frame/chart/labels.ts';
import { chartText } from '../../frame/chart/text.ts';
import type { PageDrawing } from '../../frame/figure/in-page.ts';
import { styleRules } from '../../frame/figure/looks.ts';
import type { Box } from '../../frame/figure/shape.ts';
import { stageRules } from '../../frame/stage/looks.ts';
import { Pen } from '../../frame/stage/pen.ts';
import { statesIn, type Diagram, type DiagramState } from './diagram.ts';
import { layOutDiagram, padding } from './lay-out-diagram.ts';

const looks: Record<DiagramState['kind'], { look: string; radius: number }> = {
  start: { look: 'ink solid', radius: 6 },
  any: { look: 'plate', radius: 16 },
  history: { look: 'waits ground', radius: 24 },
  atomic: { look: 'calls ground', radius: 8 },
  final: { look: 'ground', radius: 8 },
  compound: { look: 'hollow', radius: 10 },
  parallel: { look: 'hollow', radius: 10 },
};

export async function drawDiagram(diagram: Diagram): Promise<PageDrawing & { initial: Box }> {
  const { layout, texts } = await layOutDiagram(diagram);
  const states = statesIn(diagram.root);
  const regions = states.flatMap(({ kind, children }) => (kind === 'parallel' ? children : []));
  const pen = new Pen();
  for (const state of states) {
    const [box, { look, radius }] = [layout.states[state.id]!, looks[state.kind]];
    const groupLook = state === diagram.root ? 'plate' : regions.includes(state) ? 'dashed' : look;
    pen.rect(state.children.length > 0 ? groupLook : look, box, radius);
    if (state.kind === 'final') pen.rect('line thinly', grown(box, -3), radius - 3);
    if (state.kind !== 'start') writeState(pen, state, texts[state.id]!, box);
  }
  for (const { points } of Object.values(layout.arrows)) drawArrow(pen, 'ink thinly o3', points);
  for (const key of diagram.arrows.map(arrowKey))
    drawLabel(pen, 'ink', { ...layout.arrows[key]!.label, lines: texts[key]!, isOnLine: true });

  const names = new Map(states.map(({ id, name }) => [id, name]));
  const description = diagram.arrows
    .map(({ from, to, labels }) => `${[`From ${names.get(from)} to ${names.get(to)}`, ...labels].join(', ')}.`)
    .join(' ');
  const initial = layout.states[diagram.initial]!;
  return { view: viewOf(layout), shapes: pen.shapes, rules: [...styleRules, ...stageRules], description, initial };
}

function writeState(pen: Pen, { kind, children }: DiagramState, lines: readonly string[], box: Box): void {
  const isGroup = children.length > 0;
  const x = box.x + (isGroup ? padding.x : box.width / 2);
  for (const [row, line] of lines.entries()) {
    const look = row === 0 && kind !== 'any' ? 'ink strong' : '';
    const y = box.y + padding.y + (row + 0.5) * chartText.line;
    pen.text(look, [x, y], line, chartText.size, isGroup ? 'start' : 'middle');
  }
}
