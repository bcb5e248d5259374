/**
 * What we use of XState beyond its public API. Any minor version may change these, so look here first when a new one
 * fails xstate-range.live.nightly.test.ts.
 */
import { and, not, transition } from 'xstate';
import type {
  AnyActorLogic,
  AnyActorRef,
  AnyActorScope,
  AnyMachineSnapshot,
  AnyStateNode,
  AnyTransitionDefinition,
  EventObject,
  InspectedMicrostepEvent,
  Snapshot,
} from 'xstate';

type System = AnyActorRef['system'];

export function activeNodes(snapshot: AnyMachineSnapshot): AnyStateNode[] {
  return snapshot._nodes;
}

/** Includes the transitions that then lost a conflict. */
export function selectedTransitions(microstep: InspectedMicrostepEvent): AnyTransitionDefinition[] {
  return microstep._transitions;
}

/** The clock that was given to the root actor, or XState's default. */
export function clockOf(system: System): System['_clock'] {
  return system._clock;
}

export function parentOf(actor: AnyActorRef): AnyActorRef | undefined {
  return actor._parent;
}

interface ActorInternals {
  logic: AnyActorLogic;
  _actorScope: AnyActorScope;
  system: { _unregister(actor: AnyActorRef): void };
  _stop(): void;
}

/** Stops an actor that has a parent, and frees its `systemId`, even if it has failed or never started. */
export function forceStop(actor: AnyActorRef): void {
  const internals = actor as unknown as ActorInternals;
  const { logic } = internals;
  const snapshot = actor.getSnapshot() as Snapshot<unknown>;
  internals._stop();
  internals.system._unregister(actor);
  if (snapshot.status !== 'error' || typeof logic.config !== 'function' || !logic.start) return;
  try {
    // XState skips the cleanup of a `fromCallback` whose listener threw.
    logic.transition(snapshot, { type: 'xstate.stop' }, internals._actorScope);
  } catch {
    // The actor's first error is the one to report.
  }
}

/** Whether somebody has called `actor.on(type, …)`. */
export function hasListener(actor: AnyActorRef, type: string): boolean {
  const { eventListeners } = actor as { eventListeners?: Map<string, Set<unknown>> };
  return Boolean(eventListeners?.get(type)?.size);
}

/** @returns a view of the actor whose events, including those from its children, go to `receive` instead. */
export function withReceiver(actor: AnyActorRef, receive: (event: EventObject) => void): AnyActorRef {
  return Object.assign(Object.create(actor) as AnyActorRef, { send: receive, _send: receive });
}

/**
 * Whether the logic comes from `fromPromise`, in any copy or build of XState. It carries no tag, so this checks whether it
 * finishes when it is told that its promise has resolved. The function that it was made from is not called.
 */
export function isPromiseLogic(logic: AnyActorLogic): boolean {
  // `fromTransition` has no `start`, and would pass the event to the user's reducer.
  if (typeof logic.config !== 'function' || !logic.start) return false;
  const resolved = { type: 'xstate.promise.resolve', data: Symbol('probe') };
  try {
    const [next] = transition(logic, { status: 'active' }, resolved) as [Snapshot<unknown>, unknown];
    return next.output === resolved.data;
  } catch {
    // `fromCallback` throws at an event for an actor that hasn't started.
    return false;
  }
}

export function isVersion4Machine(value: unknown): boolean {
  return typeof value === 'object' && value !== null && '__xstatenode' in value && !('root' in value);
}

/** A guard made by `and`, `or` or `not`. `check` tells which. */
export interface Combined {
  check?: unknown;
  guards?: readonly unknown[];
}

/** Compared by identity, not by name, because bundlers rename functions. */
export const checkAnd = (and([]) as Combined).check;
export const checkNot = (not('') as Combined).check;

/** A built-in action: a function that keeps the arguments it was created with. */
export interface BuiltinAction<Args, Event> {
  type: string;
  /** Of `assign`. */
  assignment: object | ((args: Args) => object);
  /** Of `emit` and `raise`. */
  event: Event | ((args: Args) => Event);
  /** Of `raise`. */
  id: unknown;
  delay: unknown;
  /** Of `cancel`. */
  sendId: unknown;
}
