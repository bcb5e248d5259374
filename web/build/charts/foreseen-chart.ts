import type { AnyStateMachine } from 'xstate';
import { arrowKey, type ChartGraph, eventName, shownMoves } from '../../../core/pictures/statechart/chart.ts';
import { machineWords } from '../../../core/pictures/statechart/word-table.ts';
import type { MachineMove } from '../../../core/pictures/stage/stage.ts';
import { graphOf } from './graph.ts';

/**
 * @param moves those that a beat's controls caused in sample plays. An arrow is named after the first that takes it, timers last.
 * @returns the coarse chart of a primer's beat. It keeps the other arrows too, in case the reader finds one.
 */
export function foreseenChart(machine: AnyStateMachine, moves: readonly MachineMove[]): ChartGraph {
  const graph = graphOf(machine, machineWords[machine.id]?.coarse);
  const isTimer = ({ event }: MachineMove): number => Number(eventName(event) !== event);
  return { ...graph, foreseen: distinctMoves(graph, moves).sort((a, b) => isTimer(a) - isTimer(b)) };
}

/** Gives the beats that chart one machine the same layout. */
export function withSharedLayouts<Beat extends { chart?: ChartGraph | undefined }>(beats: readonly Beat[]): Beat[] {
  return beats.map((beat) => {
    const moves = beats.flatMap(({ chart }) => (chart?.id === beat.chart?.id ? (chart?.foreseen ?? []) : []));
    return { ...beat, chart: beat.chart && { ...beat.chart, reserved: distinctMoves(beat.chart, moves) } };
  });
}

/** @returns one move for each arrow and event. */
export function distinctMoves(graph: ChartGraph, moves: readonly MachineMove[]): MachineMove[] {
  const keys = shownMoves(graph, moves).map(({ arrow, event, to }) =>
    arrow ? `${arrowKey(arrow)} ${event}` : to?.path,
  );
  return moves.filter((_, i) => keys.indexOf(keys[i]) === i);
}
