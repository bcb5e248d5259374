import { sessionRecordsOf } from '../../../analysis/facts/sessions.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { Setup } from '../build/setup.ts';
import type { FaultSentence } from '../parse/faults.ts';
import { tickOf } from '../parse/settings.ts';
import type { TimedFault } from './next-fault.ts';
import { nameInSentence } from './wording.ts';

const silences: readonly FaultSentence['type'][] = ['pause', 'partition', 'disconnect'];

/**
 * Limitation: only for ZooKeeper's sessions. The trace doesn't say when another service's lock would have run out.
 *
 * @returns a sentence if a session only just survives a fault, or only just doesn't.
 */
export function closeCall(injected: readonly TimedFault[], run: RunView, setup: Setup): string | undefined {
  for (const { fault, fromMs } of injected) {
    const { type, targets, forMs } = fault;
    if (!silences.includes(type) || forMs === undefined) continue;
    for (const who of targets.filter((name) => setup.names.includes(name))) {
      const says = marginOf(who, fromMs, fromMs + forMs, run, tickOf(setup));
      if (says !== undefined) return `It was close: ${nameInSentence(who, setup)} is back ${says}.`;
    }
  }
  return undefined;
}

/** Sessions end on a tick, and count from the last heartbeat. Within a tick, the same fault at another time can end the other way. */
function marginOf(who: string, fromMs: number, backMs: number, { trace }: RunView, tickMs: number): string | undefined {
  const records = sessionRecordsOf(trace, who);
  // What was on its way when the fault began still counts as a heartbeat.
  const at = records.findLastIndex(({ atMs, expiresMs }) => atMs < backMs && expiresMs !== undefined);
  const [heard, next] = [records[at], records[at + 1]];
  if (!heard || !next || next.atMs < fromMs) return undefined;
  const marginMs = heard.expiresMs! - backMs;
  if (Math.abs(marginMs) >= tickMs) return undefined;
  if (next.change !== 'expired')
    return marginMs > 0 ? `${formatDuration(marginMs)} before the session would expire` : undefined;
  return marginMs < 0 ? `${formatDuration(-marginMs)} after the session expires` : 'just too late for the session';
}
