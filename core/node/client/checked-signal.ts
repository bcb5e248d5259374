/**
 * Signals that check the clock when they are read. A process that wakes from a freeze runs on before any timer fires, so
 * a timer alone would abort them too late. They stay native signals, which `fetch` and Node's own functions require.
 */

const checks = new WeakMap<AbortSignal, () => void>();

/** One for each connected session. It aborts the signals of that session's locks if they are due. */
export const sessionChecks = new Set<() => void>();

/**
 * Aborts every signal that is due, and with it those that were derived from it. A derived signal can't check the clock
 * itself, and nothing tells which lock it came from.
 */
export function abortDueSignals(): void {
  for (const check of sessionChecks) check();
}

/** @param check aborts the signal if that is due. */
export function checkedController(check: (() => void) | undefined): AbortController {
  const controller = new AbortController();
  if (check) checkOnRead(controller.signal, check);
  return controller;
}

function checkOnRead(signal: AbortSignal, check: () => void): void {
  checks.set(signal, check);
  Object.defineProperties(signal, checkedMembers);
}

/** For a signal that aborts when its parent does. */
export function inheritCheck(signal: AbortSignal, parent: AbortSignal): void {
  if (signal === parent || !checks.has(parent)) return;
  const own = checks.get(signal);
  checkOnRead(signal, () => {
    if (!parent.aborted) own?.();
  });
}

/** Reads `aborted` without the check. */
export function wasAborted(signal: AbortSignal): boolean {
  return checks.has(signal) ? Reflect.get(AbortSignal.prototype, 'aborted', signal) : signal.aborted;
}

function read(signal: AbortSignal, name: 'aborted' | 'reason'): unknown {
  if (checks.has(signal) && !wasAborted(signal)) checks.get(signal)!();
  return Reflect.get(AbortSignal.prototype, name, signal);
}

const checkedMembers: PropertyDescriptorMap = {
  aborted: {
    configurable: true,
    get(this: AbortSignal): unknown {
      return read(this, 'aborted');
    },
  },
  reason: {
    configurable: true,
    get(this: AbortSignal): unknown {
      return read(this, 'reason');
    },
  },
  throwIfAborted: {
    configurable: true,
    writable: true,
    value(this: AbortSignal): void {
      if (this.aborted) throw this.reason;
    },
  },
};
