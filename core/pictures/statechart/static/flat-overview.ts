import { apiName, type ChartGraph, type ChartState, wordsBeneathName } from '../chart.ts';
import { type Diagram, type DiagramArrow, flatDiagram } from '../diagram.ts';
import { machineTitle } from '../words.ts';

/** @returns these states and arrows of a chart as a diagram. A state is final if nothing in the whole chart leaves it. */
export function overviewOf(chart: ChartGraph, states: readonly ChartState[], arrows: readonly DiagramArrow[]): Diagram {
  const boxes = states.map((state) => ({
    path: state.path,
    tone: state.tone,
    name: apiName(state),
    details: wordsBeneathName(apiName(state), state.words),
    isFinal: !chart.arrows.some(({ from }) => from === state.path),
  }));
  // A chart gives a success an arrow of its own, but a diagram has one for each pair of states.
  const merged = new Map<string, DiagramArrow>();
  for (const { from, to, labels } of arrows) {
    const earlier = merged.get(`${from}>${to}`)?.labels ?? [];
    merged.set(`${from}>${to}`, { from, to, labels: [...new Set([...earlier, ...labels])] });
  }
  return flatDiagram(`The ${machineTitle(chart)} machine`, boxes, [...merged.values()], chart.states[0]!.path);
}
