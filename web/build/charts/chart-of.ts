import type { AnyStateMachine } from 'xstate';
import { arrowKey, type Chart, type ChartUse, shownMove, useOf } from '../../../core/frame/chart/chart.ts';
import type { MachineMove } from '../../../core/frame/stage/stage.ts';
import type { LayOut } from './elk.ts';
import { type ChartGraph, graphOf } from './graph.ts';
import { partGraph } from './part-layout.ts';
import { wholeChart } from './whole-layout.ts';

/** @param runs the machine's moves in each run that gets a layout of its own. */
export async function chartOf(machine: AnyStateMachine, runs: MachineMove[][], layOut: LayOut): Promise<Chart> {
  const graph = graphOf(machine);
  const parts = usesOf(graph, runs).map(async (use) => ({
    wide: await layOut(partGraph(graph, use, 'wide')),
    narrow: await layOut(partGraph(graph, use, 'narrow')),
  }));
  return { ...graph, parts: await Promise.all(parts), whole: await wholeChart(machine.root, layOut) };
}

/** What each run uses, what they use together, and everything; smallest first. */
function usesOf(graph: ChartGraph, runs: MachineMove[][]): ChartUse[] {
  const used = [...runs, runs.flat()].map((moves) =>
    useOf(
      graph,
      moves.map((move) => shownMove(graph, move)),
    ),
  );
  const everything = { states: graph.states.map(({ path }) => path), arrows: graph.arrows.map(arrowKey) };
  const distinct = new Map(
    [...used.filter(({ arrows }) => arrows.length > 0), everything].map((use) => [JSON.stringify(use), use]),
  );
  const sizeOf = ({ states, arrows }: ChartUse): number => states.length + arrows.length;
  return [...distinct.values()].sort((a, b) => sizeOf(a) - sizeOf(b));
}
