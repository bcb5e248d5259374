/** Follows callers' signals. A signal may be shared by thousands of calls, and live as long as the process. */

import { inThisContext } from '../client/caller-context.ts';
import { inheritCheck } from '../client/checked-signal.ts';

/** All calls share one listener. Node scans a signal's listeners for each new one, and warns of many. */
const waiting = new WeakMap<AbortSignal, Set<() => void>>();

/** @returns a function that stops listening. */
export function onAbort(signal: AbortSignal, listener: () => void): () => void {
  const listeners = waiting.get(signal) ?? new Set();
  if (listeners.size === 0) {
    waiting.set(signal, listeners);
    signal.addEventListener('abort', notify);
  }
  listeners.add(listener);
  return () => {
    if (listeners.delete(listener) && listeners.size === 0) signal.removeEventListener('abort', notify);
  };
}

function notify(this: AbortSignal): void {
  for (const listener of waiting.get(this)!) listener();
}

/** We listen to a copy of each caller's signal, so that no listener of ours stays on the signal after the call. */
const copies = new WeakMap<AbortSignal, AbortSignal>();
const unusedSignals = new FinalizationRegistry((stopListening: () => void) => stopListening());

/** What has to live as long as a signal. Node 20 holds the sources of `AbortSignal.any` weakly, even a timeout. */
export const keptWith = new WeakMap<AbortSignal, unknown>();

/** Works like `AbortSignal.any`, which on Node 20 leaves something in a source for every signal that was ever made from it. */
export function following(sources: AbortSignal[]): AbortSignal {
  const controller = new AbortController();
  const { signal } = controller;
  const abort = inThisContext((reason: unknown) => controller.abort(reason));
  keptWith.set(signal, [abort, sources]);
  for (const source of sources) {
    if (!copies.has(source)) copies.set(source, AbortSignal.any([source]));
    if (source.aborted) abort(source.reason);
    else unusedSignals.register(signal, listenWeakly(copies.get(source)!, new WeakRef(abort)));
    inheritCheck(signal, source);
  }
  return signal;
}

/** A function of its own, because a closure keeps alive whatever any closure of the same function uses. */
function listenWeakly(source: AbortSignal, abort: WeakRef<(reason: unknown) => void>): () => void {
  return onAbort(source, () => abort.deref()?.(source.reason));
}
