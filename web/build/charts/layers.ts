import type { ChartArrow } from '../../../core/frame/chart/chart.ts';

type Link = Pick<ChartArrow, 'from' | 'to'>;

/** How many layers fit along a card, and how many states side by side in one. */
export interface LayerRoom {
  layers: number;
  abreast: number;
}

/** Relative costs. An arrow against the flow is cheaper than a layer that is too full, so a long chain turns back. */
const costs = { sameLayer: 30, backwards: 1.5, returning: 1, skippedLayer: 0.6, overfull: 5 };
/** A state takes a place in its layer. An arrow that passes a layer, or has its label between two, takes part of one. */
const places = { passing: 0.35, label: 0.8 };
const beamWidth = 50;

/**
 * ELK gives every step of a chain a layer of its own, however long the result. This beam search folds a chart into the room that a
 * card has, and ELK then follows its order.
 *
 * @param states the initial state first.
 * @returns the layer of each state.
 */
export function layersOf(states: readonly string[], links: readonly Link[], room: LayerRoom): Map<string, number> {
  const order = inFlowOrder(states, links);
  const ends = links.map(({ from, to }): [number, number] => [order.indexOf(from), order.indexOf(to)]);
  let beam = [[0]];
  while (beam[0]!.length < order.length) {
    const longer = beam.flatMap((layers) => Array.from({ length: room.layers }, (_, next) => [...layers, next]));
    const scored = longer.map((layers) => ({ layers, cost: costOf(layers, ends, room) }));
    beam = scored
      .sort((a, b) => a.cost - b.cost)
      .slice(0, beamWidth)
      .map(({ layers }) => layers);
  }
  return new Map(order.map((state, i) => [state, beam[0]![i]!]));
}

/** Breadth first from the initial state, then those that it doesn't reach. */
function inFlowOrder(states: readonly string[], links: readonly Link[]): string[] {
  const reached = new Set(states.slice(0, 1));
  for (const state of reached) for (const { from, to } of links) if (from === state) reached.add(to);
  return [...new Set([...reached, ...states])];
}

/** @param layers of the states that are placed so far. @param ends of each arrow, as indexes into `layers`. */
function costOf(layers: readonly number[], ends: readonly [number, number][], room: LayerRoom): number {
  // Even entries are layers, and odd ones the gaps between them.
  const loads = new Float64Array(2 * room.layers);
  for (const layer of layers) loads[2 * layer]! += 1;
  let cost = 0;
  for (const [source, target] of ends) {
    const [from, to] = [layers[source], layers[target]];
    if (from === undefined || to === undefined) continue;
    const [low, high] = [Math.min(from, to), Math.max(from, to)];
    cost += from === to ? costs.sameLayer : (high - low - 1) * costs.skippedLayer;
    if (to < from) cost += source < target ? costs.backwards : costs.returning;
    for (let at = 2 * low + 1; at < 2 * high; at++) loads[at]! += high - low === 1 ? places.label : places.passing;
  }
  return loads.reduce((sum, load) => sum + Math.max(0, load - room.abreast) * costs.overfull, cost);
}
