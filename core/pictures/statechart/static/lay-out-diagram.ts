/** Lays out any diagram with ELK. */
import type { ElkExtendedEdge, ElkNode, ElkShape } from 'elkjs';
import { type Box, textWidth } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { arrowKey } from '../chart.ts';
import {
  type ArrowRoute,
  type Diagram,
  type DiagramArrow,
  type DiagramLayout,
  type DiagramState,
  type PlacedDiagram,
  statesIn,
} from '../diagram.ts';
import { diagramText, padding, sizeOfState, sizeOfText, startDot, wrapLabels, wrapTexts } from './diagram-text.ts';
import { passesThrough } from '../running/labels.ts';

/** ELK's `layout`. It is 1.6 MB of code, so the caller loads it, and no page does. */
export type Elk = (graph: ElkNode) => Promise<ElkNode>;

const wrapWidths = { state: 220, arrow: 150, prose: 130 };
const mostPasses = 5;

const graphOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.hierarchyHandling': 'INCLUDE_CHILDREN',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.layered.edgeLabels.sideSelection': 'ALWAYS_UP',
  'elk.spacing.edgeLabel': '2',
};
const onItsLine = { 'elk.edgeLabels.inline': 'true' };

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

export async function layOutDiagram(diagram: Diagram, elk: Elk): Promise<PlacedDiagram> {
  const states = statesIn(diagram.root);
  const texts = textsOf(diagram);
  const upward = new Set(states.flatMap((group) => upwardIn(group, diagram.arrows)));
  // ELK routes arrows through a group's title, so groups are widened on the left until their titles are clear.
  const indents: Record<string, number> = {};
  for (let pass = 1; ; pass++) {
    const placed = { diagram, texts, layout: layoutFrom(await elk(graphOf(diagram, texts, indents, upward))) };
    for (const arrow of upward) placed.layout.arrows[arrowKey(arrow)]!.points.reverse();
    const cramped = states.filter((state) => state.children.length > 0 && missingWidth(state, placed) > 0);
    if (cramped.length === 0 || pass === mostPasses) return placed;
    for (const group of cramped) indents[group.id] = (indents[group.id] ?? 0) + missingWidth(group, placed) + 2;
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

function textsOf({ root, arrows, isProse }: Diagram): PlacedDiagram['texts'] {
  const texts: PlacedDiagram['texts'] = {};
  for (const { id, details } of statesIn(root))
    texts[id] = isProse
      ? wrapTexts(details, wrapWidths.prose)
      : details.flatMap((line) => wrappedSource(line, wrapWidths.state));
  for (const arrow of arrows)
    texts[arrowKey(arrow)] = isProse ? wrapLabels(arrow, wrapWidths.prose) : sourceLabelLines(arrow);
  return texts;
}

function sourceLabelLines({ labels }: DiagramArrow): string[] {
  const width = labels.length > 1 ? wrapWidths.state : wrapWidths.arrow;
  return labels.flatMap((label, at) => wrappedSource(at < labels.length - 1 ? `${label},` : label, width));
}

/** Breaks before a guard or an action first. */
function wrappedSource(text: string, width: number): string[] {
  const line = text.replace(/\s+/g, ' ');
  if (textWidth(line, diagramText.size) <= width) return [line];
  return wrapTexts(line.split(/ (?=\[|\/ )/), wrapWidths.state);
}

function missingWidth(state: DiagramState, { layout, texts }: PlacedDiagram): number {
  const group = layout.states[state.id]!;
  const title = { ...group, ...sizeOfState(state, texts[state.id]!) };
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
  texts: PlacedDiagram['texts'],
  indents: Record<string, number>,
  upward: ReadonlySet<DiagramArrow>,
): ElkNode {
  const options = { ...spacing, ...(arrows.length <= mostCarefulArrows ? careful : quick) };
  function nodeOf(state: DiagramState): ElkNode {
    const { id, kind, children } = state;
    if (kind === 'start') return { id, width: startDot, height: startDot };
    const { width, height } = sizeOfState(state, texts[id]!);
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
    const { width, height } = sizeOfText(texts[id]!, arrow);
    const label = { text: id, width: width + 4, height: height + 4, layoutOptions: from === to ? {} : onItsLine };
    return { id, sources: [from], targets: [to], labels: height > 0 ? [label] : [] };
  });
  return { id: '', layoutOptions: { ...graphOptions, ...options }, children: [nodeOf(root)], edges };
}

function layoutFrom(root: ElkNode): DiagramLayout {
  const within = (node: ElkNode): ElkNode[] => (node.children ?? []).flatMap((child) => [child, ...within(child)]);
  return {
    states: Object.fromEntries(within(root).map((node) => [node.id, boxOf(node)])),
    arrows: Object.fromEntries((root.edges ?? []).map((edge) => [edge.id, routeOf(edge)])),
  };
}

function boxOf({ x = 0, y = 0, width = 0, height = 0 }: ElkShape): Box {
  return { x: Math.round(x), y: Math.round(y), width: Math.round(width), height: Math.round(height) };
}

function routeOf({ sections = [], labels = [] }: ElkExtendedEdge): ArrowRoute {
  const points = sections
    .flatMap(({ startPoint, bendPoints = [], endPoint }) => [startPoint, ...bendPoints, endPoint])
    .map(({ x, y }): Point => [Math.round(x), Math.round(y)]);
  return { points, label: boxOf(labels[0] ?? sections[0]?.startPoint ?? {}) };
}
