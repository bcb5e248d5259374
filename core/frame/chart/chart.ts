import type { Tone } from '../figure/figure.ts';
import type { Box } from '../figure/shape.ts';
import type { MachineMove } from '../stage/stage.ts';
import { type ChartTrigger, triggerWords } from './words.ts';

/**
 * The drawable form of a machine, made from its definition at build time. A card shows a flat chart of the states that have words
 * of their own; a state without words counts as the one around it.
 */
export interface Chart {
  id: string;
  /** The initial state is first. */
  states: ChartState[];
  arrows: ChartArrow[];
  /** Layouts of what runs are known to use, smallest first. The last has every state and arrow. */
  parts: ChartPart[];
  whole: WholeChart;
}

/** A chart without its layouts. */
export type ChartGraph = Pick<Chart, 'id' | 'states' | 'arrows'>;

export interface ChartState {
  /** Dotted. An outcome follows a colon: `idle:failed`. */
  path: string;
  /** Follows a name: `holds the lock`. */
  words: string;
  tone: Tone;
}

/** All transitions from one state to another, by their paths. Those that mean success have an arrow of their own. */
export interface ChartArrow {
  from: string;
  to: string;
  isSuccess?: true | undefined;
  /** `source` is the path of the state that defines the transition; empty for the machine itself. */
  triggers: (ChartTrigger & { source: string })[];
}

export interface ChartPart {
  wide: ChartLayout;
  /** Absent where `wide` serves for both. */
  narrow?: ChartLayout;
}

export interface ChartLayout {
  /** By path, outer states first. */
  states: Record<string, Box>;
  /** By `arrowKey`. */
  arrows: Record<string, ArrowRoute>;
}

export interface ArrowRoute {
  points: [x: number, y: number][];
  label: Box;
}

/** Every state as it is nested in the definition, and every transition between two of them. */
export interface WholeChart {
  layout: ChartLayout;
  /** The lines of text for each state and arrow of the layout. A state's first line is its name in the source. */
  texts: Record<string, string[]>;
}

/** Precedes the name of an initial state in a whole chart. */
export const initialMark = '● ';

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
  const around = states.filter(({ path }) => isWithin(state, path));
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
}

export function shownMoves(chart: ChartGraph, moves: readonly MachineMove[]): ShownMove[] {
  return moves.map((move) => shownMove(chart, move));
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
  return { from, to, arrow, words };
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

/** The states and arrows that a run uses: paths and `arrowKey`s. */
export interface ChartUse {
  states: string[];
  arrows: string[];
}

/** @returns them in the chart's order, with the successes that the run could have had. */
export function useOf(chart: ChartGraph, moves: readonly ShownMove[]): ChartUse {
  const visited = moves.flatMap(({ from, to }) => [from?.path, to?.path]);
  const successes = chart.arrows.filter(({ from, isSuccess }) => isSuccess && visited.includes(from));
  const states = new Set([...visited, ...successes.map(({ to }) => to)]);
  const arrows = new Set([...moves.map(({ arrow }) => arrow), ...successes]);
  return {
    states: chart.states.map(({ path }) => path).filter((path) => states.has(path)),
    arrows: chart.arrows.filter((arrow) => arrows.has(arrow)).map(arrowKey),
  };
}

export function fullUseOf({ states, arrows }: ChartGraph): ChartUse {
  return { states: states.map(({ path }) => path), arrows: arrows.map(arrowKey) };
}

export function useIn({ states, arrows }: ChartLayout): ChartUse {
  return { states: Object.keys(states), arrows: Object.keys(arrows) };
}

export function covers(larger: ChartUse, { states, arrows }: ChartUse): boolean {
  return states.every((path) => larger.states.includes(path)) && arrows.every((key) => larger.arrows.includes(key));
}

/** @returns the smallest layouts that have all that a run uses. */
export function partFor({ parts }: Chart, use: ChartUse): ChartPart {
  return parts.find(({ wide }) => covers(useIn(wide), use))!;
}
