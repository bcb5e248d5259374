import type { Box } from '../figure/shape.ts';
import type { LifeNow } from './statechart-life.ts';

/** The drawable form of a machine's definition, generated at build time. */
export interface Chart {
  id: string;
  /** The machine itself, then its states, parents before children. */
  states: readonly ChartState[];
  /** One for each available width. */
  layouts: { wide: ChartLayout; middle: ChartLayout; narrow: ChartLayout };
}

export interface ChartState {
  /** Dotted; empty for the machine itself. */
  path: string;
  name: string;
  /** It is its parent's initial state. */
  initial?: true;
  final?: true;
  parallel?: true;
  rows: readonly ChartRow[];
}

/** All transitions from a state to one target, or all events that it handles without changing state. */
export interface ChartRow {
  /** `expired, replied [refused | unknown]`. */
  says: string;
  /** State paths; empty if the state doesn't change. */
  targets: readonly string[];
  /** The innermost states that are entered. */
  enters: readonly string[];
  /** The timer that triggers it: `delay@path`. */
  timer?: string;
}

export interface ChartLayout {
  width: number;
  height: number;
  /** In the order of the states, without the machine itself. */
  boxes: readonly ChartBox[];
}

export interface ChartBox extends Box {
  path: string;
  /** It contains other boxes. */
  outer?: true;
}

export interface RowNow {
  row: ChartRow;
  /** The source state. */
  path: string;
  /** The elapsed fraction of its timer, from 0 to 1; null if no timer is running. */
  part: number | null;
  dueMs: number | null;
}

export interface ChartNow {
  /** Paths of all active states, and of the active leaf states. */
  within: ReadonlySet<string>;
  current: ReadonlySet<string>;
  /** Leaf states that the last event exited. */
  left: ReadonlySet<string>;
  /** The possible transitions, innermost first, which is their priority. */
  rows: RowNow[];
}

/** @returns the leaf states of a state as a trace spells it: `a.b + a.c` → `a.b`, `a.c`. */
export function leavesOf(state: string | null): string[] {
  return state === null || state === '' ? [] : state.split(' + ');
}

export function chartAt(chart: Chart, life: LifeNow): ChartNow {
  const current = new Set(leavesOf(life.state));
  const within = new Set([...current].flatMap(around));
  const open = chart.states.filter(({ path }) => life.state !== null && (path === '' || within.has(path)));
  const innermostFirst = [...open].sort((a, b) => depthOf(b.path) - depthOf(a.path));
  return {
    current,
    within,
    left: new Set(leavesOf(life.before).filter((path) => !current.has(path))),
    rows: innermostFirst.flatMap(({ path, rows }) => rows.map((row) => rowAt(row, path, life))),
  };
}

function rowAt(row: ChartRow, path: string, { waits }: LifeNow): RowNow {
  const wait = row.timer === undefined ? undefined : waits.find(({ timer }) => timer === row.timer);
  return { row, path, part: wait?.part ?? null, dueMs: wait?.dueMs ?? null };
}

/** @returns a state and its ancestors, without the machine itself. */
function around(path: string): string[] {
  const keys = path.split('.');
  return keys.map((_, i) => keys.slice(0, i + 1).join('.'));
}

function depthOf(path: string): number {
  return path === '' ? 0 : path.split('.').length;
}

/** @returns an event type for display: `after pingInterval`, `replied`. */
export function eventWord(event: string): string {
  if (event === 'start-of-run' || event === 'restart-of-process' || event === '') return '';
  const after = /^xstate\.after\.([^.]+)\./.exec(event);
  return after ? `after ${after[1]}` : event;
}
