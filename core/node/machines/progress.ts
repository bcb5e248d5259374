/** Puts the progress of invoked work in its actor's snapshot, where `onSnapshot` and inspectors see it. */

import type { AnyActorRef, PromiseActorLogic, Snapshot } from 'xstate';
import type { Call } from '../../machines/calls/layer.ts';
import type { Layer } from '../../machines/stack/stack.ts';
import type { CallStep } from './machine-pool.ts';

/** Each field is present while the work is inside that wrapper. Of two wrappers of one kind, the inner one is shown. */
export interface WorkProgress {
  readonly lock?: { readonly state: 'waiting' | 'held' };
  /** While it is `waiting` to try again, `attempt` is the one that failed. */
  readonly retry?: { readonly state: 'trying' | 'waiting'; readonly attempt: number; readonly totalCalls: number };
}

const progressed = 'zootrope.progressed';
const noProgress: WorkProgress = Object.freeze({});

/**
 * Reads the progress from a snapshot of a {@link withRetry}, {@link withBreaker} or {@link withLock} actor. The result
 * has a field for each wrapper that the work is inside:
 *
 * - `lock` has a `state`, which is `waiting` or `held`.
 * - `retry` has `totalCalls`, the number of the latest `attempt`, and a `state`, which is `trying` or `waiting`.
 *
 * Of two nested retries or locks, you see the inner one. If the work is a machine, the progress of the actors that it
 * invokes goes to that machine instead. The result is empty once the actor has ended, and for any other actor. Progress
 * isn't saved in a persisted snapshot.
 *
 * @see docs/machines/xstate.md#show-progress
 */
export function progressOf(snapshot: Snapshot<unknown> | undefined): WorkProgress {
  return (snapshot as { context?: { progress?: WorkProgress } } | undefined)?.context?.progress ?? noProgress;
}

/** Keeps the type of a promise actor, so that `machine.provide` can swap one for the other. */
export function withProgress<Output, Input>(
  logic: PromiseActorLogic<Output, Input>,
  initial: WorkProgress,
): PromiseActorLogic<Output, Input> {
  return {
    ...logic,
    getInitialSnapshot: (scope, input) => showing(logic.getInitialSnapshot(scope, input), initial),
    transition(snapshot, event, scope) {
      if (event.type === progressed) return showing(snapshot, event['progress'] as WorkProgress);
      const next = logic.transition(snapshot, event, scope);
      return next.status === 'active' ? next : withoutProgress(next);
    },
    // Restored work starts again from the beginning.
    getPersistedSnapshot: withoutProgress,
    restoreSnapshot: (snapshot, scope) => showing(logic.restoreSnapshot!(snapshot, scope), initial),
  };
}

function showing<S extends Snapshot<unknown>>(snapshot: S, progress: WorkProgress): S {
  return snapshot.status === 'active' ? { ...snapshot, context: { progress } } : snapshot;
}

function withoutProgress<S extends Snapshot<unknown>>(snapshot: S): S {
  const { context: _, ...rest } = snapshot as S & { context?: unknown };
  return rest as S;
}

/** @returns a function that updates the actor's snapshot, unless nothing has changed or the actor has ended. */
export function progressReporter(self: AnyActorRef, initial: WorkProgress): (progress: WorkProgress) => void {
  let shown = JSON.stringify(initial);
  return (progress) => {
    const next = JSON.stringify(progress);
    if (next === shown || (self.getSnapshot() as Snapshot<unknown>).status !== 'active') return;
    shown = next;
    self.send({ type: progressed, progress });
  };
}

export function retryProgress({ name, input }: Layer, state: 'trying' | 'waiting', attempt: number): WorkProgress {
  return name === 'retry' ? { retry: { state, attempt, totalCalls: Number(Reflect.get(input, 'totalCalls')) } } : {};
}

/** @returns a listener for the steps of one call, which reports each attempt and each backoff. */
export function followRetries(
  report: (progress: WorkProgress) => void,
): (layer: Layer, step: CallStep['record']) => void {
  const attempts = new Map<string, number>();
  return (layer, { actor, from, to, effects }) => {
    if (from === to || (to !== 'trying' && to !== 'waiting')) return;
    const made = effects.find(({ type }) => type === 'call') as Call | undefined;
    if (made) attempts.set(actor, made.attempt!);
    report(retryProgress(layer, to, attempts.get(actor)!));
  };
}
