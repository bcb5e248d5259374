import type { Box } from '../figure/shape.ts';
import type { LifeNow } from './statechart-life.ts';
import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';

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
  label: string;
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
  const within = new Set([...current].flatMap(withAncestors));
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
function withAncestors(path: string): string[] {
  const keys = path.split('.');
  return keys.map((_, i) => keys.slice(0, i + 1).join('.'));
}

function depthOf(path: string): number {
  return path === '' ? 0 : path.split('.').length;
}

/** @returns an event type for display: `after pingInterval`, `replied`. */
export function eventWord(event: string): string {
  return ['start-of-run', 'restart-of-process', ''].includes(event) ? '' : eventName(event);
}

/** Extracts the statechart from a machine's definition: the machine first, then its states, parents before children. */
export function chartStates(node: AnyStateNode): ChartState[] {
  const parent = node.parent;
  const own: ChartState = {
    path: node.path.join('.'),
    name: parent ? node.key : node.machine.id,
    ...(parent && parent.type !== 'parallel' && parent.initial.target[0] === node && { initial: true as const }),
    ...(node.type === 'final' && { final: true as const }),
    ...(node.type === 'parallel' && { parallel: true as const }),
    rows: rowsOf(node),
  };
  return [own, ...Object.values(node.states).flatMap(chartStates)];
}

function rowsOf(node: AnyStateNode): ChartRow[] {
  const byTarget = new Map<string, { row: Omit<ChartRow, 'label'>; events: Map<string, string[]> }>();
  for (const { transition, guard } of transitionsOf(node)) {
    const targets = (transition.target ?? []).filter((other) => transition.reenter || other !== node);
    const key = targets.map((target) => target.id).join(' ');
    const found = byTarget.get(key) ?? { row: rowTo(targets), events: new Map<string, string[]>() };
    byTarget.set(key, found);
    const delay = delayOf(String(transition.eventType));
    if (delay !== undefined) found.row.timer = `${delay}@${node.path.join('.')}`;
    const event = eventName(String(transition.eventType));
    found.events.set(event, [...(found.events.get(event) ?? []), ...(guard === undefined ? [] : [guard])]);
  }
  const rows = [...byTarget.values()].map(({ row, events }) => ({
    label: [...events].map(eventLabel).join(', '),
    ...row,
  }));
  return rows.sort((a, b) => Number(a.targets.length === 0) - Number(b.targets.length === 0));
}

function rowTo(targets: readonly AnyStateNode[]): Omit<ChartRow, 'label'> {
  return { targets: targets.map((target) => target.path.join('.')), enters: targets.flatMap(innermost) };
}

/** In the order in which the machine evaluates their guards. */
function transitionsOf(node: AnyStateNode): { transition: AnyTransitionDefinition; guard: string | undefined }[] {
  return [...node.transitions.values(), node.always ?? []].flatMap((sameEvent) =>
    sameEvent.map((transition, index) => {
      const unguarded = index > 0 ? 'else' : undefined;
      return { transition, guard: transition.guard === undefined ? unguarded : guardName(transition.guard) };
    }),
  );
}

function eventLabel([event, guards]: [string, string[]]): string {
  return guards.length === 0 ? event : `${event} [${guards.join(' | ')}]`;
}

/** @returns the name of the delay, if the event comes from a timer. */
export function delayOf(eventType: string): string | undefined {
  return /^xstate\.after\.([^.]+)\./.exec(eventType)?.[1];
}

/** The leaf states that are active after entering a state. */
function innermost(node: AnyStateNode): string[] {
  const inner = Object.values(node.states);
  if (inner.length === 0) return [node.path.join('.')];
  return node.type === 'parallel' ? inner.flatMap(innermost) : node.initial.target.flatMap(innermost);
}

/** A timer is named after its delay, and an eventless transition is `at once`. */
function eventName(eventType: string): string {
  const delay = delayOf(eventType);
  if (eventType === '') return 'at once';
  return delay === undefined ? eventType : `after ${delay}`;
}

/** `hasToken`, `done(enter)`, `isOurs & not hasLock`. */
function guardName(guard: unknown): string {
  if (typeof guard === 'string') return guard;
  const { type, params, name, guards } = guard as { type: string; params: object; name?: string; guards?: unknown[] };
  if (guards) return name === 'not' ? `not ${guardName(guards[0])}` : guards.map(guardName).join(' & ');
  return `${type}(${Object.values(params).map(String).join(', ')})`;
}
