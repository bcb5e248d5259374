import { isObserved } from '../../../analysis/facts/observed.ts';
import { sessionHistoryOf } from '../../../analysis/facts/session-history.ts';
import { sessionsOf } from '../../../analysis/facts/sessions.ts';
import { recordsOfKind } from '../../../analysis/facts/steps.ts';
import { textOf } from '../../../trace/fields.ts';
import type { Trace, TraceRecord } from '../../../trace/record.ts';
import { parentOf } from '../../../zk/paths.ts';

/** A real server records no causes. @returns the `seq` of the last renewal before an expiry, or of the change behind a notification. */
export function observedCause(trace: Trace, record: TraceRecord): number | undefined {
  if (!isObserved(trace)) return undefined;
  if (record.kind === 'session' && record.change === 'expired') {
    const history = sessionHistoryOf(trace, sessionsOf(trace).owners.get(record.session) ?? '');
    return history.findLast(({ session, seq }) => session === record.session && seq < record.seq)?.seq;
  }
  if (record.kind !== 'arrive' || record.message?.type !== 'notification') return undefined;
  const watched = textOf(record.message, 'path');
  const isOfChildren = textOf(record.message, 'event') === 'NodeChildrenChanged';
  return recordsOfKind(trace, 'znode').findLast(
    ({ seq, path }) => seq < record.seq && (isOfChildren ? parentOf(path) : path) === watched,
  )?.seq;
}
