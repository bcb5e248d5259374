import type { ELK, ElkNode } from 'elkjs';
import { arrowKey, type WholeChart } from '../../frame/chart/chart.ts';
import { commonOptions, layoutFrom, onItsLine } from '../../frame/chart/elk-layout.ts';
import { passesThrough } from '../../frame/chart/labels.ts';
import { chartText, sizeOfLines } from '../../frame/chart/text.ts';
import { fillLines } from '../../frame/figure/shape.ts';
import { UsageError } from '../wire/usage-error.ts';
import { statesIn, type Diagram, type DiagramArrow, type DiagramState } from './diagram.ts';

export const padding = { x: 14, y: 9 };
const wrapWidths = { state: 220, arrow: 150 };
/** Beyond this, a layout takes many seconds, and nobody could read it. */
const mostParts = 500;
const mostPasses = 5;

const spacing = {
  'elk.layered.spacing.nodeNodeBetweenLayers': '16',
  'elk.layered.spacing.edgeNodeBetweenLayers': '14',
  'elk.spacing.nodeNode': '24',
  'elk.spacing.edgeNode': '16',
  'elk.spacing.edgeEdge': '18',
  'elk.spacing.portPort': '16',
  'elk.spacing.nodeSelfLoop': '18',
};

/** Gives shorter arrows, but takes minutes for a large chart. */
const careful = { 'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX' };
const quick = { 'elk.layered.thoroughness': '2' };
const mostCarefulArrows = 60;

/** @throws {UsageError} for a diagram that is too large. */
export async function layOutDiagram(diagram: Diagram): Promise<WholeChart> {
  const states = statesIn(diagram.root);
  if (states.length + diagram.arrows.length > mostParts)
    throw new UsageError(`a figure can have at most ${mostParts} states and arrows; try --format mermaid`);
  const texts = Object.fromEntries([
    ...states.map(
      ({ id, name, details }) => [id, [name, ...details.flatMap((line) => wrapped(line, wrapWidths.state))]] as const,
    ),
    ...diagram.arrows.map((arrow) => [arrowKey(arrow), labelLines(arrow)] as const),
  ]) as WholeChart['texts'];
  const elk = await loadElk();
  const upward = new Set(states.flatMap((group) => upwardIn(group, diagram.arrows)));
  // ELK routes arrows through a group's title, so groups are widened on the left until their titles are clear.
  const indents: Record<string, number> = {};
  for (let pass = 1; ; pass++) {
    const chart = { texts, layout: layoutFrom(await elk.layout(graphOf(diagram, texts, indents, upward))) };
    for (const arrow of upward) chart.layout.arrows[arrowKey(arrow)]!.points.reverse();
    const cramped = states.filter(({ id, children }) => children.length > 0 && missingWidth(id, chart) > 0);
    if (cramped.length === 0 || pass === mostPasses) return chart;
    for (const { id } of cramped) indents[id] = (indents[id] ?? 0) + missingWidth(id, chart) + 2;
  }
}

/**
 * The arrows that close a cycle among a group's children, depth first from its start. They are laid out reversed, since ELK
 * enters a group only at the top, and would lead them all the way around it.
 */
function upwardIn({ children }: DiagramState, arrows: readonly DiagramArrow[]): DiagramArrow[] {
  const childAround = new Map(children.flatMap((child) => statesIn(child).map(({ id }) => [id, child] as const)));
  const seen = new Set<DiagramState>();
  function visit(child: DiagramState | undefined, above: readonly unknown[]): DiagramArrow[] {
    if (!child || seen.has(child)) return [];
    seen.add(child);
    return arrows
      .filter(({ from }) => childAround.get(from) === child)
      .flatMap((arrow) => {
        const next = childAround.get(arrow.to);
        return above.includes(next) ? [arrow] : visit(next, [...above, child]);
      });
  }
  return children.flatMap((child) => visit(child, []));
}

function labelLines({ labels }: DiagramArrow): string[] {
  const width = labels.length > 1 ? wrapWidths.state : wrapWidths.arrow;
  return labels.flatMap((label, at) => wrapped(at < labels.length - 1 ? `${label},` : label, width));
}

/** Breaks before a guard or an action first. */
function wrapped(text: string, width: number): string[] {
  const line = text.replace(/\s+/g, ' ');
  if (sizeOfLines([line]).width <= width) return [line];
  return line.split(/ (?=\[|\/ )/).flatMap((part) => fillLines(part, wrapWidths.state, chartText.size));
}

function paddedSize(lines: readonly string[]): { width: number; height: number } {
  const { width, height } = sizeOfLines(lines);
  // A fallback face, such as DejaVu Sans, can be this much wider in bold.
  const nameWidth = Math.ceil(1.15 * sizeOfLines(lines.slice(0, 1)).width);
  return { width: Math.max(width, nameWidth) + 2 * padding.x, height: height + 2 * padding.y };
}

function missingWidth(id: string, { layout, texts }: WholeChart): number {
  const group = layout.states[id]!;
  const title = { ...group, ...paddedSize(texts[id]!) };
  const isCrossed = (width: number) =>
    Object.values(layout.arrows).some(({ points }) =>
      passesThrough(points, { x: title.x + padding.x, y: title.y + 4, width: width - 20, height: title.height - 8 }),
    );
  let free = Math.min(title.width, group.width);
  while (free > 0 && isCrossed(free)) free -= 4;
  return title.width - free;
}

function graphOf(
  { root, arrows }: Diagram,
  texts: WholeChart['texts'],
  indents: Record<string, number>,
  upward: ReadonlySet<DiagramArrow>,
): ElkNode {
  const options = { ...spacing, ...(arrows.length <= mostCarefulArrows ? careful : quick) };
  function nodeOf({ id, kind, children }: DiagramState): ElkNode {
    if (kind === 'start') return { id, width: 12, height: 12 };
    const { width, height } = paddedSize(texts[id]!);
    const ends = arrows.filter(({ from, to }) => from === id || to === id).length;
    if (children.length === 0) return { id, width: Math.max(width, 72, 16 * ends), height };
    const inset = `[top=${height},left=${16 + (indents[id] ?? 0)},bottom=16,right=16]`;
    return {
      id,
      children: children.map(nodeOf),
      layoutOptions: { ...options, 'elk.padding': inset, 'elk.alignment': 'TOP' },
    };
  }
  const edges = arrows.map((arrow) => {
    const id = arrowKey(arrow);
    const [from, to] = upward.has(arrow) ? [arrow.to, arrow.from] : [arrow.from, arrow.to];
    const { width, height } = sizeOfLines(texts[id]!);
    const label = { text: id, width: width + 4, height: height + 4, layoutOptions: from === to ? {} : onItsLine };
    return { id, sources: [from], targets: [to], labels: height > 0 ? [label] : [] };
  });
  const nested = { 'elk.direction': 'DOWN', 'elk.hierarchyHandling': 'INCLUDE_CHILDREN' };
  return { id: '', layoutOptions: { ...commonOptions, ...options, ...nested }, children: [nodeOf(root)], edges };
}

/** ELK is large, and Mermaid output doesn't need it. */
async function loadElk(): Promise<ELK> {
  // Its types describe an ES module, but it is CommonJS.
  const module: { default: unknown } = await import('elkjs/lib/elk.bundled.js');
  return new (module.default as new () => ELK)();
}
