import type { Tone } from '../timeline/timeline.ts';
import type { MachineMove } from '../stage/stage.ts';
import type { Diagram, PlacedDiagram } from './diagram.ts';
import { type ChartTrigger, triggerWords } from './words.ts';

/**
 * The drawable form of a machine, made from its definition at build time. A card shows a flat chart of the states that have words
 * of their own; a state without words counts as the one around it.
 */
export interface ChartGraph {
  id: string;
  /** The initial state is first. */
  states: ChartState[];
  arrows: ChartArrow[];
  /** For a live run: the moves that its controls are known to cause. */
  foreseen?: MachineMove[];
  /** Moves that the layout keeps room for, so that states stay in place while a primer's chart grows. */
  reserved?: MachineMove[];
}

/** For the site. */
export interface Chart extends ChartGraph {
  /** Every state as it is nested in the definition, and every transition between two of them. */
  whole: PlacedDiagram;
}

/** For fences, the element and the command line. */
export interface StaticChart extends ChartGraph {
  /** Only Mermaid shows it, so it has no layout, and the element doesn't load it. */
  whole?: Diagram;
  /** What a figure without a run shows. */
  overview: PlacedDiagram;
}

export interface ChartState {
  /** Dotted. An outcome follows a colon: `idle:failed`. */
  path: string;
  /** Follows a name: `holds the lock`. */
  words: string;
  /** For a small room: `holding`. */
  short: string;
  tone: Tone;
  /** In a coarse chart: the paths of other states that count as this one. */
  includes?: readonly string[];
}

/** All transitions from one state to another, by their paths. Those that mean success have an arrow of their own. */
export interface ChartArrow {
  from: string;
  to: string;
  isSuccess?: true | undefined;
  /** `source` is the path of the state that defines the transition; empty for the machine itself. */
  triggers: (ChartTrigger & { source: string })[];
}

/** @returns a state's name as `snapshot.matches` takes it, or an outcome's as the `settled` event has it. */
export function apiName({ path }: Pick<ChartState, 'path'>): string {
  return path.split(':').at(-1)!;
}

/** @returns what a state's words add to its name: nothing for `is idle` or `connects`, and `calls pass` for `is closed (calls pass)`. */
export function wordsBeneathName(name: string, words: string): string[] {
  const [, said = '', remark] = /^(?:is |has )?([\w -]+?)(?: \((.*)\))?$/.exec(words) ?? [];
  if (stemOf(said) !== stemOf(name)) return [words];
  return remark === undefined ? [] : [remark];
}

function stemOf(words: string): string {
  return words.toLowerCase().replace(/[ -]|(ing|e?s)$/g, '');
}

export function arrowKey({ from, to, isSuccess }: Omit<ChartArrow, 'triggers'>): string {
  return `${from}>${to}${isSuccess ? '>success' : ''}`;
}

/** @returns the leaf states of a state as a trace spells it: `a.b + a.c` → `a.b`, `a.c`. */
function leavesOf(state: string | null): string[] {
  return state === null || state === '' ? [] : state.split(' + ');
}

/** Whether a state, as a trace spells it, is `path` or lies within it. */
export function isWithin(state: string | null, path: string): boolean {
  return leavesOf(state).some((leaf) => path === '' || leaf === path || leaf.startsWith(`${path}.`));
}

/** @returns the innermost of these states around a trace's state; undefined if an old trace names one that no longer exists. */
export function shownState(states: readonly ChartState[], state: string | null): ChartState | undefined {
  const around = states.filter(({ path, includes = [] }) => [path, ...includes].some((one) => isWithin(state, one)));
  return around.sort((a, b) => b.path.length - a.path.length)[0];
}

/** A move as the flat chart shows it. */
export interface ShownMove {
  from: ChartState | undefined;
  to: ChartState | undefined;
  /** Absent if the move stays in one state, or if the definition has no such arrow. */
  arrow?: ChartArrow;
  /** Follows “when”. */
  words: string;
  event: string;
}

/** A live run asks for the same moves in every frame. */
const shownByChart = new WeakMap<ChartGraph, WeakMap<MachineMove, ShownMove>>();

export function shownMoves(chart: ChartGraph, moves: readonly MachineMove[]): ShownMove[] {
  const known = shownByChart.get(chart) ?? new WeakMap<MachineMove, ShownMove>();
  shownByChart.set(chart, known);
  for (const move of moves) if (!known.has(move)) known.set(move, shownMove(chart, move));
  return moves.map((move) => known.get(move)!);
}

function shownMove(chart: ChartGraph, move: MachineMove): ShownMove {
  const [from, entered] = [shownState(chart.states, move.from), shownState(chart.states, move.to)];
  const between = chart.arrows.filter((other) => other.from === from?.path && other.to.split(':')[0] === entered?.path);
  const triggers = triggersOf(between, move);
  // A move counts as a success, or has an outcome, only if it can't have been anything else.
  const arrow =
    between.find((other) => isAmong(triggers, other)) ??
    between.find((other) => !other.isSuccess && other.to === entered?.path);
  const to = chart.states.find(({ path }) => path === arrow?.to) ?? entered;
  const wordsOf = (trigger: ChartTrigger): string => triggerWords(chart.id, trigger, to?.path).text;
  const fitting = new Set(triggers.map(wordsOf));
  // Where two guards fit and the trace doesn't say which held, the event alone is still true.
  const [words = ''] = fitting.size === 1 ? fitting : [wordsOf({ event: eventName(move.event) })];
  return { from, to, arrow, words, event: move.event };
}

function isAmong(triggers: ChartArrow['triggers'], arrow: ChartArrow): boolean {
  return triggers.length > 0 && triggers.every((trigger) => arrow.triggers.includes(trigger));
}

function triggersOf(arrows: readonly ChartArrow[], move: MachineMove): ChartArrow['triggers'] {
  const possible = arrows.flatMap(({ triggers }) => triggers).filter(({ source }) => isWithin(move.from, source));
  const onEvent = possible.filter(({ event }) => event === eventName(move.event));
  if (onEvent.length === 0) return possible.filter(({ event }) => event === '');
  const recorded = onEvent.filter(({ guard }) => guard !== undefined && `${move.guard}, `.startsWith(`${guard}, `));
  return recorded.length > 0 ? recorded : onEvent;
}

/** @returns `after pingInterval` for a timer's event, and the type of any other. */
export function eventName(eventType: string): string {
  const delay = /^xstate\.after\.([^.]+)\./.exec(eventType)?.[1];
  return delay === undefined ? eventType : `after ${delay}`;
}
