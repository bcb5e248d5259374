/** What the trace of a run on a real ZooKeeper can't show. */
import { fieldOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { EndRecord, Trace } from '../../trace/record.ts';
import { deathOf } from './faults.ts';
import { sessionsOf } from './sessions.ts';
import { endMsOf, recordsOfKind } from './steps.ts';

/** Whether it is a real run with an observer's records. */
export function isObserved(trace: Trace): boolean {
  return trace.header.vantage === 'client' && recordsOfKind(trace, 'znode').length > 0;
}

export function unobservedIn(trace: Trace): EndRecord['unobserved'] {
  return recordsOfKind(trace, 'end').at(-1)?.unobserved;
}

/** @returns why the run had no observer, as a clause; undefined if it had one. */
export function whyNoObserver(trace: Trace): string | undefined {
  const { why, refusal } = unobservedIn(trace) ?? {};
  if (why !== 'unsupported') return undefined;
  if (refusal === undefined) return 'the server has no recursive watches, which came with ZooKeeper 3.6';
  const setting = refusal === 'MarshallingError' ? ', as it does if its watchManagerName is WatchManagerOptimized' : '';
  return `the server refused a recursive watch with ${refusal}${setting}`;
}

/** @returns the sessions that may have expired without a record: they were out of touch, and owned no znode that was observed. */
export function hiddenExpiriesOf(trace: Trace): { who: string; lastHeardMs: number }[] {
  const { owners, leaseMs } = sessionsOf(trace);
  const znodes = new Map(recordsOfKind(trace, 'znode').map((record) => [record.path, record]));
  const accountedFor = new Set([
    ...recordsOfKind(trace, 'session').map(({ session }) => session),
    ...[...znodes.values()].flatMap(({ change, owner }) => (change === 'deleted' ? [] : owner)),
  ]);
  const current = new Map<string, string | undefined>();
  const heardMs = new Map<string, number>();
  for (const { actor, atMs, message } of recordsOfKind(trace, 'arrive')) {
    if (message?.type === 'connected') current.set(participantOf(actor), textOf(message, 'sessionId'));
    const session = message && current.get(participantOf(actor));
    if (session === undefined) continue;
    heardMs.set(session, atMs);
    if (textOf(fieldOf(message, 'body'), 'op') === 'closeSession') accountedFor.add(session);
  }
  const isOver = recordsOfKind(trace, 'end')[0]?.why === 'quiet';
  return [...heardMs].flatMap(([session, lastHeardMs]) => {
    const who = owners.get(session);
    if (who === undefined || /^0x0*$/.test(session) || accountedFor.has(session)) return [];
    const isInUse = !isOver && current.get(who) === session && !deathOf(trace, who);
    return isInUse && endMsOf(trace) - lastHeardMs < leaseMs.get(who)! ? [] : { who, lastHeardMs };
  });
}
