/**
 * Stops the actors that an attempt leaves behind. XState doesn't always stop the children of a machine that fails.
 * Snapshots don't list them all: an actor that was created in the failing step has already taken its `systemId`.
 */

import type { AnyActorRef, InspectionEvent, Snapshot } from 'xstate';
import { forceStop, parentOf } from '../../kernel/xstate-internals.ts';

/** For a tracked parent and each actor below it, the actors below that parent that haven't ended. */
const families = new WeakMap<object, Set<AnyActorRef>>();
const watchedSystems = new WeakSet<object>();

/** @returns a function that stops every actor created below `parent` from now on. */
export function trackDescendants(parent: AnyActorRef): () => void {
  if (!watchedSystems.has(parent.system)) parent.system.inspect(track);
  watchedSystems.add(parent.system);
  const family = new Set<AnyActorRef>();
  families.set(parent, family);
  return () => {
    for (const actor of family) forceStop(actor);
    family.clear();
  };
}

function track(event: InspectionEvent): void {
  const actor = event.actorRef as AnyActorRef;
  if (event.type === '@xstate.actor') {
    const parent = parentOf(actor);
    const family = parent && families.get(parent);
    if (family) families.set(actor, family.add(actor));
  } else if (event.type === '@xstate.snapshot' && ['done', 'stopped'].includes(event.snapshot.status)) {
    families.get(actor)?.delete(actor);
  } else if (event.type === '@xstate.event' && event.event.type.startsWith('xstate.error.actor.')) {
    // Long-running work may survive any number of failed actors, so they aren't kept until it ends.
    const source = event.sourceRef as AnyActorRef | undefined;
    if (source && hasFailed(source) && families.get(source)?.delete(source)) forceStop(source);
  }
}

function hasFailed(actor: AnyActorRef): boolean {
  return (actor.getSnapshot() as Snapshot<unknown>).status === 'error';
}
