/** Labels a user's machine with the names in its source. */
import { inspect } from 'node:util';
import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';
import type { DiagramLabels } from './diagram.ts';

const longestGuard = 80;
const unitsMs = { day: 86_400_000, h: 3_600_000, min: 60_000, s: 1000 };

type AsWritten = (source: string) => string;

/** @param asWritten undoes what a compiler did to the source of an inline guard. */
export function sourceLabels(asWritten: AsWritten = (source) => source): DiagramLabels {
  return {
    state: (node) => ({ details: detailsOf(node) }),
    transition: (transition, rivals) => labelOf(transition, rivals, asWritten),
  };
}

function detailsOf(node: AnyStateNode): string[] {
  const [entry, exit] = [actionsOf(node.entry), actionsOf(node.exit)];
  return [
    node.type === 'parallel' && 'parallel',
    node.type === 'history' && (node.history === 'deep' ? 'deep history' : 'history'),
    node.description,
    entry && `entry${entry}`,
    ...node.invoke.flatMap((invoked, at) => [`invoke ${actorName(invoked)}`, wrappersOf(node, at)]),
    exit && `exit${exit}`,
  ].flatMap((line) => line || []);
}

/** @returns `with lock, retry` for `withLock(…, withRetry(…))`. */
function wrappersOf({ config, machine }: AnyStateNode, at: number): string | undefined {
  const { src } = [config.invoke].flat()[at] as { src: unknown };
  const logic: unknown = typeof src === 'string' ? machine.implementations.actors[src] : src;
  const names = (logic as { zootropeWrappers?: string[] } | undefined)?.zootropeWrappers;
  return names && `with ${names.join(', ')}`;
}

/** XState makes up a `src` for inline logic, and an id such as `0.order.paying` if there is none. */
function actorName({ src, id }: AnyStateNode['invoke'][number]): string {
  const ownId = /^\d+\./.test(id) ? undefined : id;
  if (typeof src !== 'string' || src.startsWith('xstate.invoke.')) return ownId ?? '(inline)';
  return ownId === undefined || ownId === src ? src : `${src} as ${ownId}`;
}

/** @param rivals the state's transitions for the same event, which are tried in order. */
function labelOf(
  transition: AnyTransitionDefinition,
  rivals: readonly AnyTransitionDefinition[],
  asWritten: AsWritten,
): string {
  const place = rivals.indexOf(transition);
  const order = rivals.filter(({ guard }) => guard).length > 1 ? `${place + 1}. ` : '';
  const otherwise = place > 0 ? ' [else]' : '';
  const condition = transition.guard ? ` [${guardOf(transition.guard, asWritten)}]` : otherwise;
  const label = order + eventOf(transition) + condition + actionsOf(transition.actions);
  if (isForbidden(transition)) return `${label} (forbidden)`;
  const exceptions = exceptionsTo(transition, transition.source, asWritten);
  return exceptions.length > 0 ? `${label} (except ${exceptions.join(', ')})` : label;
}

/** As in `EVENT: undefined`: the state does nothing, and its ancestors don't get the event. */
function isForbidden({ source, eventType, target, actions }: AnyTransitionDefinition): boolean {
  return eventType in (source.config.on ?? {}) && !target?.length && actions.length === 0;
}

/** Whether a key of `on`, which may be `*` or `mouse.*`, matches every event that another one does. */
function covers(key: string, other: string): boolean {
  return key === other || key === '*' || (key.endsWith('.*') && `${other}.`.startsWith(key.slice(0, -1)));
}

/** @returns `in locked` for each state below `parent` that forbids the transition's event, or always handles it itself. */
function exceptionsTo(transition: AnyTransitionDefinition, parent: AnyStateNode, asWritten: AsWritten): string[] {
  const event = String(transition.eventType);
  if (event === '') return [];
  return Object.values(parent.states).flatMap((state: AnyStateNode) => {
    const place = `in ${state.path.slice(transition.source.path.length).join('.')}`;
    const own: AnyTransitionDefinition[] = [...state.transitions.values()].flat();
    if (own.some(({ eventType, guard }) => !guard && covers(String(eventType), event))) return [place];
    const partial = own.filter(isForbidden).flatMap(({ eventType, guard }) => {
      const key = String(eventType);
      const where = guard ? `${place} if ${guardOf(guard, asWritten)}` : place;
      if (covers(key, event)) return [where];
      return covers(event, key) ? [`${key} ${where}`] : [];
    });
    return [...partial, ...exceptionsTo(transition, state, asWritten)];
  });
}

function eventOf({ eventType, source }: AnyTransitionDefinition): string {
  const delay = source.after.find((timer) => timer.eventType === eventType)?.delay;
  if (typeof delay === 'number') return `after ${exactDelay(delay)}`;
  if (typeof delay === 'string') return `after ${delay}`;
  if (eventType === `xstate.done.state.${source.id}`) return 'onDone';
  const isAmbiguous = source.invoke.length > 1 || source.config.onDone !== undefined;
  for (const invoked of source.invoke)
    for (const [key, type] of Object.entries({ onDone: 'done.actor', onError: 'error.actor', onSnapshot: 'snapshot' }))
      if (eventType === `xstate.${type}.${invoked.id}`) return isAmbiguous ? `${key}: ${actorName(invoked)}` : key;
  return String(eventType) || 'always';
}

function exactDelay(ms: number): string {
  const [unit, each] = Object.entries(unitsMs).find(([, each]) => ms >= each && ms % each === 0) ?? ['ms', 1];
  return `${ms / each} ${unit === 'day' && ms > each ? 'days' : unit}`;
}

interface GuardOrAction {
  type?: string;
  params?: unknown;
  /** Of a function. An inline one is named after its property. */
  name?: string;
  /** Of `and`, `or`, `not` and `stateIn`. */
  guards?: unknown[];
  stateValue?: unknown;
}

function guardOf(guard: unknown, asWritten: AsWritten): string {
  if (typeof guard === 'string') return guard;
  const { type, params, name, guards, stateValue } = guard as GuardOrAction;
  if (guards) return `${name}(${guards.map((each) => guardOf(each, asWritten)).join(', ')})`;
  if (stateValue) return `stateIn(${inspect(stateValue)})`;
  if (type) return params === undefined || typeof params === 'function' ? type : `${type}(${inspect(params)})`;
  if (name && name !== 'guard' && name !== 'cond') return name;
  const body = asWritten(String(guard))
    .replace(/\s+/g, ' ')
    .replace(/^(\w+ ?=>|.*?\) ?(=>)?) ?/, '')
    .replace(/^\{ ?return (.*?);? ?\}$/, '$1');
  return body.length > longestGuard ? `${body.slice(0, longestGuard)}…` : body;
}

/** @returns ` / notify, log`. Actions without a name, such as an inline `assign`, are left out. */
function actionsOf(actions: readonly unknown[]): string {
  const names = actions
    .map((action) =>
      typeof action === 'string' ? action : ((action as GuardOrAction).type ?? (action as GuardOrAction).name),
    )
    .filter((name) => name && !/^(xstate\..*|actions|entry|exit|onEntry|onExit)$/.test(name));
  return names.length > 0 ? ` / ${names.join(', ')}` : '';
}
