/**
 * Policies on top of each other, written the way they read: `stack('ana', gate(retry(breaker(call))))`.
 *
 *     ana/gate ──call──▶ ana/retry ──call──▶ ana/breaker ──call──▶ ana/call ──post──▶ model
 *              ◀─settled─          ◀─settled─            ◀─settled─
 *
 * A layer is a value; what comes out are actors for a kernel, wired to each other. Who calls `ana/gate` names itself in
 * `from` and hears `settled`.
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
  /** Shared: one for all calls. Per call: handles one at a time, so that there are as many as there are calls at once. */
  kind: 'perCall' | 'shared';
  clocked?: boolean;
  /** How many concurrent calls it makes for each incoming one; 1 by default. */
  spreads?: number;
  /** At the bottom: whether it says `connected` of a call before that goes out. */
  connects?: boolean;
  /** Whether it is told when a call below it gets its connection, whatever lies between. */
  waitsForConnection?: boolean;
  /**
   * What else it needs, such as a lock and a session; and who of them hears what of it. What two ask for under one address
   * is there once, and answers both.
   */
  beside?: (owner: string, address: string) => { actors: StackActors; wires: Record<string, string[]> };
  /** Absent at the bottom. */
  below?: Layer;
  /**
   * Where more than one lies below: each by the name under which the input has its address. Its calls say in `to` which of
   * them is meant.
   */
  branches?: Readonly<Record<string, Layer>>;
}

/** An actor as the kernel takes it. */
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

/** A call made from there. */
interface Above {
  /** Whose it is: `ana`. */
  owner: string;
  /** Who hears how it ended: one actor but at the top. */
  hears: readonly string[];
  callsAtOnce: number;
  /** Under which name it knows what lies below, where it has to tell several apart. */
  branch?: string;
}

/** @returns the actors of one stack; the topmost is `name/` and the name of its layer. */
export function stack(name: string, top: Layer, options: StackOptions = {}): StackActors {
  return stacks({ [name]: top }, options);
}

/** The same for several at once. A shared layer that lies in more than one of them is one actor, with no owner's name before it. */
export function stacks(tops: Record<string, Layer>, options: StackOptions = {}): StackActors {
  const actors: StackActors = {};
  const layerOf = new Map<string, Layer>();
  const waiting = new Map<Layer, Above[]>();
  const unused = numbering(actors);

  function wait(layer: Layer, above: Above): void {
    const known = waiting.get(layer);
    if (known) known.push(above);
    else waiting.set(layer, [above]);
  }

  function place(layer: Layer, above: readonly Above[]): void {
    const owners = new Set(above.map(({ owner }) => owner));
    const owner = owners.size === 1 ? [...owners][0]! : '';
    const address = unused(owner === '' ? layer.name : `${owner}/${layer.name}`);
    const callsAtOnce = above.reduce((sum, above) => sum + above.callsAtOnce, 0);
    const hears = [...new Set(above.flatMap((parent) => parent.hears))];
    for (const other of above) connect(actors, other, address);
    if (layer.kind === 'shared') return add(layer, owner, address, hears, callsAtOnce);
    if (callsAtOnce === 1) return add(layer, owner, address, hears, 1);
    const lanes = Array.from({ length: callsAtOnce }, (_, index) => `${address}-${index + 1}`);
    const wires = { call: lanes, cancel: lanes, settled: hears.slice() };
    actors[address] = { machine: lanesMachine, input: { name: address, lanes }, wires };
    for (const lane of lanes) add(layer, owner, lane, [address], 1);
  }

  function add(layer: Layer, owner: string, address: string, hears: readonly string[], callsAtOnce: number): void {
    const { machine, input, clocked, below, branches = {}, spreads = 1 } = layer;
    layerOf.set(address, layer);
    const beside = layer.beside?.(owner, address);
    const wires = { settled: hears.slice(), ...beside?.wires };
    actors[address] = { machine, input: { ...input, name: address }, wires, ...(clocked && { clocked }) };
    for (const [at, actor] of Object.entries(beside?.actors ?? {})) actors[at] = both(actors[at], actor);
    const own = { owner, hears: [address], callsAtOnce: callsAtOnce * spreads };
    if (below) wait(below, own);
    for (const [branch, one] of Object.entries(branches)) wait(one, { ...own, branch });
  }

  for (const [owner, layer] of Object.entries(tops))
    wait(layer, { owner, hears: options.callers ?? [], callsAtOnce: options.callsAtOnce ?? 1 });
  // The tallest first: by then all who lie above it are placed.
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

/** Those who lie above call down; at the top they are somebody else's, and wire themselves. */
function connect(actors: StackActors, { hears, branch }: Above, address: string): void {
  for (const notice of hears) {
    const actor = actors[notice];
    if (!actor) continue;
    const below = [...new Set([...(actor.wires['call'] ?? []), address])];
    Object.assign(actor.wires, { call: below, cancel: below.slice() });
    if (branch !== undefined) Object.assign(actor.input, { [branch]: address });
  }
}

/** One actor, heard by those of either. */
function both(a: StackActor | undefined, b: StackActor): StackActor {
  if (!a) return b;
  const types = [...Object.keys(a.wires), ...Object.keys(b.wires)];
  const hears = (type: string) => [...new Set([...(a.wires[type] ?? []), ...(b.wires[type] ?? [])])];
  return { ...a, wires: Object.fromEntries(types.map((type) => [type, hears(type)])) };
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
 * Who hears that there is a connection for a call: every timeout that the call came through, whatever lies between. Each knows
 * its own calls by their names, so that no policy in between has to pass the news on.
 *
 * @param layerOf by the address of its actor.
 * @throws when one waits for a connection and somebody at the bottom of it says nothing of it: it would take what went out long
 * ago for what was never sent.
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
    const told = [...new Set(Object.values(tells).flat())];
    if (connects) Object.assign(actors[address]!.wires, { connected: told });
    if (connects) Object.assign(actors[address]!.input, { tells });
    else if (told.length > 0) throw new Error(`"${told[0]}" waits for connections, of which "${address}" says nothing`);
  }
}

function callersOf(actors: StackActors): ReadonlyMap<string, readonly string[]> {
  const callers = new Map<string, string[]>();
  for (const [caller, { wires }] of Object.entries(actors))
    for (const called of wires['call'] ?? []) {
      const known = callers.get(called);
      if (known) known.push(caller);
      else callers.set(called, [caller]);
    }
  return callers;
}
