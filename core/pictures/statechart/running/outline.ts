import { type ChartArrow, type ChartGraph, type ChartState, type ShownMove } from '../chart.ts';
import { faultTriggers } from '../word-table.ts';
import { type ChartTrigger, triggerWords } from '../words.ts';

/** The part of a chart that is shown throughout a run, in the chart's order. */
export interface ChartOutline {
  states: ChartState[];
  arrows: OutlineArrow[];
  /** It counts who is in each state, instead of naming them. */
  isCounted: boolean;
}

export interface OutlineArrow extends Omit<ChartArrow, 'triggers'> {
  words: string;
}

/** Arrows that the run doesn't take are added only up to this size, beyond which they would crowd out those that it does. */
const roomy = { states: 6, arrows: 9 };

/**
 * @param moves those of the run, and those that are foreseen. Where none are foreseen, the definition says how else the run could have
 *   left its states: by a success, or by a fault.
 */
export function outlineOf(chart: ChartGraph, moves: readonly ShownMove[], isCounted = false): ChartOutline {
  const paths = new Set(moves.flatMap(({ from, to }) => [from ?? [], to ?? []].flat()).map(({ path }) => path));
  const words = new Map(moves.toReversed().flatMap((move) => (move.arrow ? [[move.arrow, move.words] as const] : [])));
  const untaken = chart.foreseen ? [] : chart.arrows.filter((arrow) => paths.has(arrow.from) && !words.has(arrow));
  const isHolding = ({ from }: ChartArrow) => chart.states.some(({ path, tone }) => path === from && tone === 'holds');
  for (const arrow of untaken.sort((a, b) => Number(isHolding(b)) - Number(isHolding(a)))) {
    const hasRoom = !isCounted && words.size < roomy.arrows && (paths.has(arrow.to) || paths.size < roomy.states);
    const trigger = arrow.isSuccess ? arrow.triggers[0] : hasRoom && faultOf(arrow, chart);
    if (!trigger) continue;
    words.set(arrow, triggerWords(chart.id, trigger, arrow.to).text);
    paths.add(arrow.to);
  }
  // A state that only a fault would reach must not look like a dead end.
  for (const arrow of chart.foreseen ? [] : chart.arrows)
    if (arrow.isSuccess && !words.has(arrow) && paths.has(arrow.from) && paths.has(arrow.to))
      words.set(arrow, triggerWords(chart.id, arrow.triggers[0]!, arrow.to).text);
  return {
    states: chart.states.filter(({ path }) => paths.has(path)),
    arrows: chart.arrows.filter((arrow) => words.has(arrow)).map((arrow) => worded(arrow, words.get(arrow)!)),
    isCounted,
  };
}

function worded({ from, to, isSuccess }: ChartArrow, words: string): OutlineArrow {
  return { from, to, isSuccess, words };
}

/** @returns a fault that leads along this arrow whatever the machine's settings, because no other arrow competes for it. */
function faultOf(arrow: ChartArrow, { arrows }: ChartGraph): ChartTrigger | undefined {
  const nameOf = ({ event, guard }: ChartTrigger): string => (guard === undefined ? event : `${event} [${guard}]`);
  const rivals = arrows
    .filter((other) => other.from === arrow.from && other !== arrow)
    .flatMap(({ triggers }) => triggers.map(nameOf));
  return arrow.triggers.find(
    (trigger) => faultTriggers.includes(nameOf(trigger)) && !rivals.some((name) => name.startsWith(nameOf(trigger))),
  );
}
