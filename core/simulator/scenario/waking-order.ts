import type { Batch, Kernel } from '../../kernel/kernel.ts';

/** An event that a frozen process has missed. */
export interface MissedEvent {
  /** The actor that it is for. */
  to: string;
  /** Only a timer has one. */
  dueMs?: number | undefined;
  handle: () => void;
}

/**
 * Wakes a thawed process as Node does: its overdue timers fire in the order in which they came due, and only then does it read
 * its sockets. An actor that `wakesLast` does both after all the others.
 *
 * @param missed in the order of their times.
 */
export function wakeTimersFirst(
  process: string,
  missed: readonly MissedEvent[],
  { kernel, now, apply }: { kernel: Kernel; now: () => number; apply: (batch: Batch) => void },
): void {
  const last = kernel.holdBack(process);
  const news = missed.filter(({ dueMs }) => dueMs === undefined);
  for (const { dueMs, handle } of missed) {
    if (dueMs === undefined) continue;
    apply(kernel.wake(now(), dueMs));
    handle();
  }
  apply(kernel.wake(now()));
  for (const { to, handle } of news) if (!last.includes(to)) handle();
  for (const address of last) {
    kernel.letGo(address);
    apply(kernel.wake(now()));
    for (const { to, handle } of news) if (to === address) handle();
  }
}
