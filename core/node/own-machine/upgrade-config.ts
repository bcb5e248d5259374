/** Rewrites the keys and targets of XState 4 in a machine's config. Version 5 would refuse them, or draw another machine. */
import { and, stateIn } from 'xstate';

type Config = Record<string, unknown>;

const isConfig = (value: unknown): value is Config => typeof value === 'object' && value !== null;
const listOf = (value: unknown): unknown[] => [value ?? []].flat();

/** @returns the config for version 5, and the forms of version 4 that it had. */
export function upgradeConfig(config: object): { config: Config; oldForms: string[] } {
  const found = new Set<string>();
  return { config: upgradeState(config as Config, found, true), oldForms: [...found] };
}

function upgradeState(old: Config, found: Set<string>, isRoot = false): Config {
  const { onEntry, onExit, activities, parallel, ...state } = old;
  noteKeys({ onEntry, onExit, activities, parallel }, found);
  state['entry'] ??= onEntry;
  state['exit'] ??= onExit;
  if (parallel) state['type'] ??= 'parallel';
  for (const key of ['on', 'after']) if (Array.isArray(state[key])) found.add(`"${key}" as an array`);
  const { '': eventless, ...on } = keyedBy('event', state['on']);
  if (eventless) found.add('the event ""');
  if (Object.values(on).includes(null)) found.add('null for a forbidden event');
  const upgrade = (transitions: unknown): unknown =>
    upgradeTransitions(isRoot ? withDottedTargets(transitions, found) : transitions, found);
  const actors = [...listOf(state['invoke']), ...listOf(activities).map((src) => ({ src }))];
  return {
    ...state,
    on: mapValues(on, (transitions) => upgrade(transitions ?? undefined)),
    after: mapValues(keyedBy('delay', state['after']), upgrade),
    always: upgrade([...listOf(eventless), ...listOf(state['always'])]),
    onDone: upgrade(state['onDone']),
    invoke: actors.map((actor) => upgradeInvoke(actor as Config, upgrade, found)),
    states: mapValues(state['states'] ?? {}, (child) => upgradeState(child as Config, found)),
  };
}

function upgradeInvoke(old: Config, upgrade: (transitions: unknown) => unknown, found: Set<string>): Config {
  const invoke = { ...old };
  for (const key of ['onDone', 'onError', 'onSnapshot']) invoke[key] = upgrade(old[key]);
  const { src } = old;
  if (isConfig(src) && typeof src['type'] === 'string' && !('transition' in src)) {
    found.add('"src" as an object');
    invoke['src'] = src['type'];
  }
  return invoke;
}

function upgradeTransitions(old: unknown, found: Set<string>): unknown {
  if (Array.isArray(old)) return old.map((transition) => upgradeTransitions(transition, found));
  if (!isConfig(old)) return old;
  const { cond, in: within, ...transition } = old;
  noteKeys({ cond, in: within }, found);
  const guards = [...new Set([transition['guard'], cond, within && stateIn(within as never)])].filter(Boolean);
  return { ...transition, guard: guards.length > 1 ? and(guards as never) : guards[0] };
}

/** The root has no siblings, so version 4 reads its target `idle` as the child `.idle`. @param old transitions or their targets. */
function withDottedTargets(old: unknown, found: Set<string>): unknown {
  if (Array.isArray(old)) return old.map((each) => withDottedTargets(each, found));
  if (isConfig(old) && 'target' in old) return { ...old, target: withDottedTargets(old['target'], found) };
  if (typeof old !== 'string' || !/^[^.#]/.test(old)) return old;
  found.add('a target without a dot at the root');
  return `.${old}`;
}

/** Version 4 also takes `on` and `after` as arrays, in which each transition names its event or delay. */
function keyedBy(key: 'event' | 'delay', transitions: unknown): Config {
  if (!Array.isArray(transitions)) return isConfig(transitions) ? transitions : {};
  const groups = new Map<string, Config[]>();
  for (const transition of transitions as Config[]) {
    const name = typeof transition[key] === 'function' ? '(computed)' : String(transition[key]);
    groups.set(name, [...(groups.get(name) ?? []), transition]);
  }
  return Object.fromEntries(groups);
}

function noteKeys(values: Config, found: Set<string>): void {
  for (const [key, value] of Object.entries(values)) if (value) found.add(`"${key}"`);
}

function mapValues(values: object, map: (value: unknown) => unknown): Config {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, map(value)]));
}
