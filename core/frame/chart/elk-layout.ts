/** What we ask of ELK, the layout engine for nested charts, and how we read its answer. */
import type { ElkExtendedEdge, ElkNode, ElkShape } from 'elkjs';
import type { Box } from '../figure/shape.ts';
import type { ArrowRoute, ChartLayout } from './chart.ts';

export const commonOptions = {
  'elk.algorithm': 'layered',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.layered.edgeLabels.sideSelection': 'ALWAYS_UP',
  'elk.spacing.edgeLabel': '2',
};

/** The options of a label that its arrow runs through. */
export const onItsLine = { 'elk.edgeLabels.inline': 'true' };

export function layoutFrom(root: ElkNode): ChartLayout {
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
    .map(({ x, y }): [number, number] => [Math.round(x), Math.round(y)]);
  return { points, label: boxOf(labels[0] ?? sections[0]?.startPoint ?? {}) };
}
