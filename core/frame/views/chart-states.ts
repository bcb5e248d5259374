import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';
import type { ChartRow, ChartState } from './statechart.ts';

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
  const byTarget = new Map<string, { row: Omit<ChartRow, 'says'>; events: Map<string, string[]> }>();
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
  const rows = [...byTarget.values()].map(({ row, events }) => ({ says: [...events].map(saidOf).join(', '), ...row }));
  return rows.sort((a, b) => Number(a.targets.length === 0) - Number(b.targets.length === 0));
}

function rowTo(targets: readonly AnyStateNode[]): Omit<ChartRow, 'says'> {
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

function saidOf([event, guards]: [string, string[]]): string {
  return guards.length === 0 ? event : `${event} [${guards.join(' | ')}]`;
}

function delayOf(eventType: string): string | undefined {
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
