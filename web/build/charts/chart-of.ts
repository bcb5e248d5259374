import type { AnyStateMachine } from 'xstate';
import { type Chart, type ChartArrow, shownMoves } from '../../../core/frame/chart/chart.ts';
import { type ChartTrigger, triggerWords } from '../../../core/frame/chart/words.ts';
import type { MachineMove } from '../../../core/frame/stage/stage.ts';
import type { LayOut } from './elk.ts';
import { graphOf } from './graph.ts';
import { wholeChart } from './whole-layout.ts';

export async function chartOf(machine: AnyStateMachine, layOut: LayOut): Promise<Chart> {
  return { ...graphOf(machine), whole: await wholeChart(machine.root, layOut) };
}

/**
 * A chart without a run shows its first arrows, each with its first trigger. Those should be the ones that lessons use most, and
 * every arrow should leave a state that an earlier one has reached.
 */
export function withUsualFirst(chart: Chart, lessonMoves: readonly MachineMove[]): Chart {
  const moves = shownMoves(chart, lessonMoves);
  const usesOf = (arrow: ChartArrow) => moves.filter((move) => move.arrow === arrow);
  const left = chart.arrows.toSorted((a, b) => usesOf(b).length - usesOf(a).length);
  const reached = new Set([chart.states[0]!.path]);
  const arrows = chart.arrows.map(() => {
    const onward = left.filter(({ from }) => reached.has(from));
    const arrow = onward.find((one) => usesOf(one).length > 0 || !reached.has(one.to)) ?? onward[0] ?? left[0]!;
    left.splice(left.indexOf(arrow), 1);
    reached.add(arrow.to);
    const countOf = (trigger: ChartTrigger) => {
      const { text } = triggerWords(chart.id, trigger, arrow.to);
      return usesOf(arrow).filter(({ words }) => words === text).length;
    };
    return { ...arrow, triggers: arrow.triggers.toSorted((a, b) => countOf(b) - countOf(a)) };
  });
  return { ...chart, arrows, usualArrows: chart.arrows.filter((arrow) => usesOf(arrow).length > 0).length };
}
