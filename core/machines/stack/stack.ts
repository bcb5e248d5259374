/**
 * Policies on top of each other, written the way they read: `stack('ana', gate(retry(breaker(call))))`.
 *
 *     ana/gate ──call──▶ ana/retry ──call──▶ ana/breaker ──call──▶ ana/call ──post──▶ model
 *              ◀─settled─          ◀─settled─            ◀─settled─
 *
 * A layer is a value, and a stack turns layers into wired actors for a kernel. A caller of `ana/gate` puts its address
 * in `from` and receives `settled`.
 */

import type { AnyStateMachine } from 'xstate';
import { lanesMachine } from '../calls/lanes.ts';

/** A policy and what lies below it. Made by the factories in layers.ts. */
export interface Layer {
  /** Its part of an address: `ana/retry`. */
  name: string;
  machine: AnyStateMachine;
  /** All of its input but `name`, which is its address. */
  input: object;
  /** `shared`: one instance handles all calls. `perCall`: there is an instance for each concurrent call. */
  kind: 'perCall' | 'shared';
  clocked?: boolean;
  /** How many concurrent calls it makes for each incoming one; 1 by default. */
  spreads?: number;
  /** For the bottom layer: whether it reports `connected` before it sends a call. */
  connects?: boolean;
  /** Whether it is told when a call below it gets its connection, whatever lies between. */
  waitsForConnection?: boolean;
  /**
   * Its supporting actors, such as a lock and a session, and its wires to them. An actor that two layers ask for at the
   * same address is shared.
   */
  beside?: (owner: string, address: string) => { actors: StackActors; wires: Record<string, string[]> };
  /** Absent at the bottom. */
  below?: Layer;
  /**
   * For several layers below, keyed by the input field that gets each one's address. Its calls select one with `to`.
   */
  branches?: Readonly<Record<string, Layer>>;
}

interface StackActor {
  machine: AnyStateMachine;
  input: object;
  wires: Record<string, string[]>;
  clocked?: boolean;
}

export type StackActors = Record<string, StackActor>;

interface StackOptions {
  /** How many calls come in at once, at most; 1 by default. */
  callsAtOnce?: number;
  /** The callers, which receive `settled`. By default there are none, and it is only recorded. */
  callers?: readonly string[];
}

/** The layer, or the outside callers, above a layer. */
interface Above {
  /** The stack's name: `ana`. */
  owner: string;
  /** The recipients of `settled`. Only the top layer can have several. */
  callers: readonly string[];
  callsAtOnce: number;
  /** The branch through which it calls, if it has several. */
  branch?: string;
}

/** @returns the actors of one stack; the topmost is `name/` and the name of its layer. */
export function stack(name: string, top: Layer, options: StackOptions = {}): StackActors {
  return stacks({ [name]: top }, options);
}

/** Several stacks at once. A shared layer that is in more than one becomes one actor, whose address has no owner. */
export function stacks(tops: Record<string, Layer>, options: StackOptions = {}): StackActors {
  const actors: StackActors = {};
  const layerOf = new Map<string, Layer>();
  const waiting = new Map<Layer, Above[]>();
  const unused = numbering(actors);

  function place(layer: Layer, above: readonly Above[]): void {
    const owners = new Set(above.map(({ owner }) => owner));
    const owner = owners.size === 1 ? [...owners][0]! : '';
    const address = unused(owner === '' ? layer.name : `${owner}/${layer.name}`);
    const callsAtOnce = above.reduce((sum, above) => sum + above.callsAtOnce, 0);
    const callers = [...new Set(above.flatMap((parent) => parent.callers))];
    for (const other of above) connect(actors, other, address);
    if (layer.kind === 'shared' || callsAtOnce === 1) return add(layer, owner, address, callers, callsAtOnce);
    const lanes = Array.from({ length: callsAtOnce }, (_, index) => `${address}-${index + 1}`);
    const wires = { call: lanes, cancel: lanes, settled: callers.slice() };
    actors[address] = { machine: lanesMachine, input: { name: address, lanes }, wires };
    for (const lane of lanes) add(layer, owner, lane, [address], 1);
  }

  function add(layer: Layer, owner: string, address: string, callers: readonly string[], callsAtOnce: number): void {
    const { machine, input, clocked, below, branches = {}, spreads = 1 } = layer;
    layerOf.set(address, layer);
    const beside = layer.beside?.(owner, address);
    const wires = { settled: callers.slice(), ...beside?.wires };
    actors[address] = { machine, input: { ...input, name: address }, wires, ...(clocked && { clocked }) };
    for (const [at, actor] of Object.entries(beside?.actors ?? {})) actors[at] = mergeWires(actors[at], actor);
    const own = { owner, callers: [address], callsAtOnce: callsAtOnce * spreads };
    if (below) append(waiting, below, own);
    for (const [branch, branchLayer] of Object.entries(branches)) append(waiting, branchLayer, { ...own, branch });
  }

  for (const [owner, layer] of Object.entries(tops))
    append(waiting, layer, { owner, callers: options.callers ?? [], callsAtOnce: options.callsAtOnce ?? 1 });
  // Tallest first, so that every layer above it has been placed.
  for (let layer = tallest(waiting); layer; layer = tallest(waiting)) {
    const above = waiting.get(layer)!;
    waiting.delete(layer);
    if (layer.kind === 'shared') place(layer, above);
    else for (const other of above) place(layer, [other]);
  }
  tellOfConnections(actors, layerOf);
  return actors;
}

function tallest(waiting: ReadonlyMap<Layer, unknown>): Layer | undefined {
  return [...waiting.keys()].sort((a, b) => heightOf(b) - heightOf(a))[0];
}

function heightOf({ below, branches = {} }: Layer): number {
  return Math.max(0, ...[...(below ? [below] : []), ...Object.values(branches)].map((layer) => 1 + heightOf(layer)));
}

/** Wires the layers above to this address. Outside callers aren't among `actors`, and wire themselves. */
function connect(actors: StackActors, { callers, branch }: Above, address: string): void {
  for (const caller of callers) {
    const actor = actors[caller];
    if (!actor) continue;
    const below = [...new Set([...(actor.wires['call'] ?? []), address])];
    Object.assign(actor.wires, { call: below, cancel: below.slice() });
    if (branch !== undefined) Object.assign(actor.input, { [branch]: address });
  }
}

/** Merges the wires of two declarations of one actor. */
function mergeWires(a: StackActor | undefined, b: StackActor): StackActor {
  if (!a) return b;
  const types = [...Object.keys(a.wires), ...Object.keys(b.wires)];
  const subscribers = (type: string) => [...new Set([...(a.wires[type] ?? []), ...(b.wires[type] ?? [])])];
  return { ...a, wires: Object.fromEntries(types.map((type) => [type, subscribers(type)])) };
}

/** `ana/retry`, and for a second one in the same stack `ana/retry-2`. */
function numbering(actors: StackActors): (address: string) => string {
  // A stack may have thousands of one name, so counting resumes where it stopped.
  const counts = new Map<string, number>();
  return (address) => {
    for (let count = counts.get(address) ?? 1; ; count++) {
      const numbered = count === 1 ? address : `${address}-${count}`;
      if (Object.hasOwn(actors, numbered)) continue;
      counts.set(address, count);
      return numbered;
    }
  };
}

/**
 * Wires `connected` to every timeout that a call came through. Each recognises its calls by their ids, so the policies
 * in between needn't forward it.
 *
 * @param layerOf by the address of its actor.
 * @throws if a timeout waits for a connection that the bottom layer never reports. It would treat calls that were sent
 * as unsent.
 */
export function tellOfConnections(actors: StackActors, layerOf: ReadonlyMap<string, Layer>): void {
  const above = callersOf(actors);
  // Hundreds of lanes share the layers above them, so each address is worked out once.
  const known = new Map<string, readonly string[]>();
  const waiting = (address: string): readonly string[] => {
    const found = known.get(address);
    if (found) return found;
    const own = layerOf.get(address)?.waitsForConnection ? [address] : [];
    const all = [...new Set([...own, ...(above.get(address) ?? []).flatMap(waiting)])];
    known.set(address, all);
    return all;
  };
  for (const [address, { connects, below, branches }] of layerOf) {
    if (below || branches) continue;
    const tells = Object.fromEntries((above.get(address) ?? []).map((caller) => [caller, waiting(caller)]));
    const subscribers = [...new Set(Object.values(tells).flat())];
    if (connects) Object.assign(actors[address]!.wires, { connected: subscribers });
    if (connects) Object.assign(actors[address]!.input, { tells });
    else if (subscribers.length > 0)
      throw new Error(`"${subscribers[0]}" waits for connections, of which "${address}" says nothing`);
  }
}

function callersOf(actors: StackActors): ReadonlyMap<string, readonly string[]> {
  const callers = new Map<string, string[]>();
  for (const [caller, { wires }] of Object.entries(actors))
    for (const called of wires['call'] ?? []) append(callers, called, caller);
  return callers;
}

function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
