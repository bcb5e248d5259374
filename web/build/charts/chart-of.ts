import type { AnyStateMachine } from 'xstate';
import { apiName, type Chart, type ChartGraph, type StaticChart } from '../../../core/pictures/statechart/chart.ts';
import { columnLayout } from '../../../core/pictures/statechart/static/column-layout.ts';
import type { Diagram, DiagramState, PlacedDiagram } from '../../../core/pictures/statechart/diagram.ts';
import { overviewOf } from '../../../core/pictures/statechart/static/flat-overview.ts';
import { type Elk, layOutDiagram } from '../../../core/pictures/statechart/static/lay-out-diagram.ts';
import { machineTitle, shortWords, triggerWords } from '../../../core/pictures/statechart/words.ts';
import { fits } from '../../../core/pictures/views/machine.ts';
import { diagramOf } from '../../../core/node/own-machine/diagram.ts';
import { formatList } from '../../../core/text/sentence.ts';
import { childrenOf, descendantsOf, graphOf, pathOf } from './graph.ts';
import { guidedDiagram } from './guides/guide.ts';
import { guides } from './guides/guides.ts';
import { rowLayout } from './guides/row-layout.ts';
import { plainLabels } from './plain-labels.ts';

const wideColumn = 560;

export async function chartOf(machine: AnyStateMachine, elk: Elk): Promise<Chart> {
  const whole = wholeDiagram(machine);
  return { ...graphOf(machine), whole: await layOutDiagram({ ...whole, root: inWords(machine.id, whole.root) }, elk) };
}

/** The site's readers see states in words. Static charts keep the names that a program passes to `matches`. */
function inWords(machine: string, state: DiagramState): DiagramState {
  const name = state.path ? shortWords(machine, state.path) : state.name;
  return { ...state, name, children: state.children.map((child) => inWords(machine, child)) };
}

export async function staticChartOf(machine: AnyStateMachine, elk: Elk): Promise<StaticChart> {
  return { ...graphOf(machine), whole: wholeDiagram(machine), overview: await placedOverview(machine, elk) };
}

function wholeDiagram({ root, id }: AnyStateMachine): Diagram {
  return { ...diagramOf(root, `The ${machineTitle({ id })} machine`, plainLabels), isProse: true };
}

/** @returns a machine's guide if it has one, or else all of it if that can be read on a phone, or else its main states. */
async function placedOverview(machine: AnyStateMachine, elk: Elk): Promise<PlacedDiagram> {
  const guide = guides[machine.id];
  if (guide) return rowLayout(guidedDiagram(machine, guide), guide);
  const whole = await layOutDiagram(wholeDiagram(machine), elk);
  if (fits(whole, 'narrow')) return whole;
  const main = await layOutDiagram(mainStates(machine, graphOf(machine, {})), elk);
  return fits(main, 'wide') ? main : columnLayout(main.diagram, wideColumn);
}

/** @returns the states that have words of their own, and every transition between them. */
function mainStates({ root }: AnyStateMachine, graph: ChartGraph): Diagram {
  const arrows = graph.arrows.map(({ from, to, triggers }) => {
    const labels = triggers.map((trigger) => triggerWords(graph.id, trigger, to).text);
    return { from, to, labels };
  });
  const shown = graph.states.map(apiName);
  const hidden = descendantsOf(root).filter((node) => childrenOf(node).length === 0 && !shown.includes(pathOf(node)));
  const groups = [...new Set(hidden.flatMap(({ path }) => (path.length > 1 ? path[0]! : [])))];
  const transient = hidden.flatMap(({ path }) => (path.length === 1 ? path : []));
  const omitted = [
    ...(groups.length > 0 ? [`the steps within ${formatList(groups, 'and')}`] : []),
    ...(transient.length > 0 ? [`${formatList(transient, 'and')}, which it leaves at once`] : []),
  ];
  const note = omitted.length > 0 ? `Not shown: ${omitted.join('; ')}.` : undefined;
  return { ...overviewOf(graph, graph.states, arrows), note };
}
