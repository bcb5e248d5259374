/**
 * Extends a lock to the actors of a machine that is its work. They see a loss at once, even right after a freeze. The lock
 * also waits for their promises, which XState forgets when it stops an actor.
 */

import { fromPromise, type AnyActorLogic, type AnyActorRef, type EventObject, type InspectionEvent } from 'xstate';
import { isPromiseLogic, parentOf } from '../../kernel/xstate-internals.ts';
import { abortDueSignals, inheritCheck } from '../client/checked-signal.ts';
import type { GuardedWork } from '../client/guarded-work.ts';
import { whenAborted } from '../client/when-aborted.ts';

interface Guard {
  work: GuardedWork;
  /** The lock's signal. When it aborts, the machine stops. */
  signal: AbortSignal;
}

const guards = new WeakMap<object, Guard>();
const watchedSystems = new WeakSet<object>();

/** Counts every promise actor that is created below `self`, or below a view of it, as a part of this work. */
export function guardActorsBelow(self: AnyActorRef, guard: Guard): void {
  if (!watchedSystems.has(self.system)) self.system.inspect(guardActor);
  watchedSystems.add(self.system);
  guards.set(self, guard);
}

/** XState reports an actor before the actor has used its logic to start, and an event before it is delivered. */
function guardActor({ type, actorRef }: InspectionEvent): void {
  if (type !== '@xstate.actor' && type !== '@xstate.event') return;
  const actor = actorRef as AnyActorRef & { logic: AnyActorLogic };
  const guard = guardAround(parentOf(actor));
  if (guard && type === '@xstate.event') abortDueSignals();
  else if (guard && isPromiseLogic(actor.logic)) actor.logic = guarded(actor.logic, guard);
}

function guardAround(actor: AnyActorRef | undefined): Guard | undefined {
  for (let view: object | null | undefined = actor; view; view = Object.getPrototypeOf(view) as object | null)
    if (guards.has(view)) return guards.get(view);
  return actor && guardAround(parentOf(actor));
}

function guarded(logic: AnyActorLogic, { work, signal }: Guard): AnyActorLogic {
  const create = logic.config as (args: object) => Promise<unknown>;
  const observed: AnyActorLogic = fromPromise((args) => {
    // A machine that is in the middle of a step can't stop its actors, so the lock aborts this signal directly.
    const own = new AbortController();
    inheritCheck(own.signal, signal);
    const stops = [args.signal, signal].map((source) => whenAborted(source, () => own.abort(source.reason)));
    if (signal.aborted) own.abort(signal.reason);
    const output = new Promise((resolve) => resolve(work.run(() => create({ ...args, signal: own.signal }))));
    return output.finally(() => stops.forEach((stop) => stop()));
  });
  return {
    ...logic,
    start: observed.start!,
    transition(snapshot, event: EventObject, scope): unknown {
      // Only the copy of XState that made the signal can abort it, and the program may have another copy than we do.
      if (event.type === 'xstate.stop') observed.transition(snapshot, event, scope);
      return logic.transition(snapshot, event, scope);
    },
  };
}
