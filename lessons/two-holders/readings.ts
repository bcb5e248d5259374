/** What the story's replies read from a run in which Ana freezes. */
import { expiriesOf, sessionRecordsOf } from '../../core/analysis/facts/sessions.ts';
import type { Step } from '../../core/analysis/facts/steps.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';

export function firstWrite(trace: Trace, writer: string): Step | undefined {
  return writesOf(trace).find(({ who }) => who === writer)?.step;
}

/** Ana's write, if it arrives after her session has expired. */
export function writeWithoutLock(trace: Trace): Step | undefined {
  const write = firstWrite(trace, 'ana');
  const expiry = expiriesOf(trace).find(({ who }) => who === 'ana');
  return write && expiry && expiry.record.seq < write.seq ? write : undefined;
}

/** Whether her write had left before she froze. */
export function wroteBeforeFreeze({ records, header }: Trace): boolean {
  const sent = records.find(({ kind, actor }) => kind === 'send' && actor === 'ana/caller');
  return sent !== undefined && sent.atMs <= header.knobs['silentFromMs']!;
}

/** Where a freeze is decided: as she wakes if her session survives it, and otherwise at her write. */
export function freezeDecided(trace: Trace): TraceRecord | undefined {
  const { silentFromMs = 0, silenceMs = 0 } = trace.header.knobs;
  if (silenceMs === 0 || expiriesOf(trace).length > 0 || wroteBeforeFreeze(trace)) return firstWrite(trace, 'ana');
  return trace.records.findLast(({ atMs }) => atMs <= silentFromMs + silenceMs);
}

/** What is left of her session timeout when she wakes. It can be negative before ZooKeeper notices. */
export function sessionLeftMs(trace: Trace): number {
  const { silentFromMs = 0, silenceMs = 0, sessionTimeoutMs = 0 } = trace.header.knobs;
  const wakesMs = silentFromMs + silenceMs;
  const heard = sessionRecordsOf(trace, 'ana').findLast(({ change, atMs }) => change === 'touched' && atMs <= wakesMs);
  return (heard?.atMs ?? 0) + sessionTimeoutMs - wakesMs;
}
