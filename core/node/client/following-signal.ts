/** Derives a request's signal from its caller's, which may be shared by all requests and live as long as the process. */

import { inThisContext } from './caller-context.ts';
import { inheritCheck } from './checked-signal.ts';
import { whenAborted } from './when-aborted.ts';

/** We listen to a copy of each caller's signal, so that no listener of ours stays on the signal after the call. */
const copies = new WeakMap<AbortSignal, AbortSignal>();
const unusedSignals = new FinalizationRegistry((stopListening: () => void) => stopListening());

/** What has to live as long as a signal. Node 20 holds the sources of `AbortSignal.any` weakly, even a timeout. */
const keptWith = new WeakMap<AbortSignal, unknown>();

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

/** The caller's signal also covers the reading of the body, after the attempt has ended. A Request has to last as long. */
export function eitherSignal(ofAttempt: AbortSignal, ofCaller: AbortSignal, input: unknown): AbortSignal {
  const signal = AbortSignal.any([ofAttempt, ofCaller]);
  keptWith.set(signal, [ofAttempt, ofCaller, input]);
  inheritCheck(signal, ofCaller);
  return signal;
}

/** A function of its own, because a closure keeps alive whatever any closure of the same function uses. */
function listenWeakly(source: AbortSignal, abort: WeakRef<(reason: unknown) => void>): () => void {
  return whenAborted(source, () => abort.deref()?.(source.reason));
}
