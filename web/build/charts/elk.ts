import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { ELK, ElkExtendedEdge, ElkNode, ElkShape } from 'elkjs';
import type { ChartLayout, ArrowRoute } from '../../../core/frame/chart/chart.ts';
import type { Box } from '../../../core/frame/figure/shape.ts';
import { hashOf, writeWhole } from '../generator/cache.ts';

/** Lays out a graph whose nodes are named by their paths, and its edges by `arrowKey`. */
export type LayOut = (graph: ElkNode) => Promise<ChartLayout>;

const commonOptions = {
  'elk.algorithm': 'layered',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.layered.edgeLabels.sideSelection': 'ALWAYS_UP',
  'elk.spacing.edgeLabel': '2',
};

/** The options of a label that its arrow runs through. */
export const onItsLine = { 'elk.edgeLabels.inline': 'true' };

let elk: ELK | undefined;

/**
 * ELK is 1.6 MB of code, and takes some 50 ms for a layout. It stays out of the generator's bundle, and is loaded for the first
 * layout that isn't on disk. A layout depends on none of our code, so it is kept beside the generator's cache and outlives it.
 *
 * @param root the repository.
 */
export function elkIn(root: string): LayOut {
  const require = createRequire(join(root, 'package.json'));
  return async (graph) => {
    const { version } = require('elkjs/package.json') as { version: string };
    const input = JSON.stringify({ ...graph, layoutOptions: { ...commonOptions, ...graph.layoutOptions } });
    const file = join(root, 'node_modules/.cache/zootrope/layouts', hashOf(version + input));
    if (!existsSync(file)) {
      elk ??= new (require('elkjs') as new () => ELK)();
      writeWhole(file, JSON.stringify(await elk.layout(JSON.parse(input) as ElkNode)));
    }
    return layoutFrom(JSON.parse(readFileSync(file, 'utf8')) as ElkNode);
  };
}

function layoutFrom(root: ElkNode): ChartLayout {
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
  return { points, label: boxOf(labels[0] ?? {}) };
}
