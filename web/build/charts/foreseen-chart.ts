import type { AnyStateMachine } from 'xstate';
import { arrowKey, type ChartGraph, shownMoves } from '../../../core/frame/chart/chart.ts';
import { machineWords } from '../../../core/frame/chart/word-table.ts';
import type { MachineMove } from '../../../core/frame/stage/stage.ts';
import { graphOf } from './graph.ts';

/**
 * @param moves those that a beat's controls caused in sample plays. An arrow is named after the first that takes it.
 * @returns the coarse chart of a primer's beat. It keeps the other arrows too, in case the reader finds one.
 */
export function foreseenChart(machine: AnyStateMachine, moves: readonly MachineMove[]): ChartGraph {
  const graph = graphOf(machine, machineWords[machine.id]?.coarse);
  const keys = shownMoves(graph, moves).map(({ arrow, event, to }) =>
    arrow ? `${arrowKey(arrow)} ${event}` : to?.path,
  );
  return { ...graph, foreseen: moves.filter((_, i) => keys.indexOf(keys[i]) === i) };
}
