import { GuestDOMException } from './error-classes.ts';
import { runCallback } from './errors.ts';
import { startTimer } from './timers.ts';
import { current } from './turn.ts';

type Handler = (this: GuestAbortSignal, event: object) => unknown;
type Listener = Handler | { handleEvent(event: object): unknown };

export class GuestAbortSignal {
  aborted = false;
  reason: unknown;
  onabort: Listener | null = null;
  readonly listeners = new Set<Listener>();

  static abort(reason?: unknown): GuestAbortSignal {
    const controller = new GuestAbortController();
    controller.abort(reason);
    return controller.signal;
  }

  static timeout(delayMs: number): GuestAbortSignal {
    const controller = new GuestAbortController();
    startTimer(
      () => controller.abort(new GuestDOMException('The operation was aborted due to timeout', 'TimeoutError')),
      delayMs,
    );
    return controller.signal;
  }

  static any(signals: readonly GuestAbortSignal[]): GuestAbortSignal {
    const controller = new GuestAbortController();
    for (const signal of signals) {
      if (signal.aborted) controller.abort(signal.reason);
      signal.addEventListener('abort', () => controller.abort(signal.reason));
    }
    return controller.signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  addEventListener(_type: 'abort', listener: Listener, options?: { signal?: GuestAbortSignal }): void {
    if (!options?.signal?.aborted) this.listeners.add(listener);
    options?.signal?.listeners.add(() => this.listeners.delete(listener));
  }

  removeEventListener(_type: 'abort', listener: Listener): void {
    this.listeners.delete(listener);
  }
}

export class GuestAbortController {
  readonly signal = new GuestAbortSignal();

  abort(reason: unknown = new GuestDOMException('This operation was aborted', 'AbortError')): void {
    const { signal } = this;
    if (signal.aborted) return;
    Object.assign(signal, { aborted: true, reason });
    const event = { type: 'abort', target: signal, currentTarget: signal, timeStamp: current.nowMs };
    for (const listener of [signal.onabort, ...signal.listeners])
      runCallback(() => (typeof listener === 'function' ? listener.call(signal, event) : listener?.handleEvent(event)));
  }
}
