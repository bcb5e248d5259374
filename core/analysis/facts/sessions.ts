/** ZooKeeper sessions: who owns them, when they expire, and what they watch. */

import { oncePerTrace, recordsOfKind, type Step, stepsOf, stepsOn } from './steps.ts';
import { textOf, numberOf, fieldOf } from '../../trace/fields.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { Trace, RecordOf } from '../../trace/record.ts';

export interface Sessions {
  /** The participant, by session id. */
  owners: ReadonlyMap<string, string>;
  /** By participant: the timeout that ZooKeeper granted for its first session. */
  leaseMs: ReadonlyMap<string, number>;
}

/** Reads both the server's reply and the client's step: a tap has no steps, and checks get a trace without messages. */
export const sessionsOf = oncePerTrace(({ records }): Sessions => {
  const owners = new Map<string, string>();
  const leaseMs = new Map<string, number>();
  const add = (actor: string, message: unknown) => {
    const id = textOf(message, 'type') === 'connected' ? textOf(message, 'sessionId') : undefined;
    if (id === undefined || machineOf(actor) !== 'session') return;
    const who = participantOf(actor);
    owners.set(id, who);
    if (!leaseMs.has(who)) leaseMs.set(who, numberOf(message, 'timeoutMs') ?? 0);
  };
  for (const record of records) {
    if (record.kind === 'arrive') add(record.actor, record.message ?? fieldOf(records[record.cause ?? -1], 'message'));
    if (record.kind === 'step' && record.from !== record.to)
      for (const effect of record.effects) add(record.actor, effect);
  }
  return { owners, leaseMs };
});

/** @returns the ensemble's records of a participant's sessions. A client's trace has none. */
export function sessionRecordsOf(trace: Trace, who: string): RecordOf<'session'>[] {
  const { owners } = sessionsOf(trace);
  return recordsOfKind(trace, 'session').filter(({ session }) => owners.get(session) === who);
}

/** @returns when the ensemble expired whose session. The client may learn of it much later, or never. */
export const expiriesOf = oncePerTrace((trace): readonly { who: string; record: RecordOf<'session'> }[] =>
  recordsOfKind(trace, 'session').flatMap((record) => {
    if (record.change !== 'expired') return [];
    const who = sessionsOf(trace).owners.get(record.session);
    return who === undefined ? [] : [{ who, record }];
  }),
);

/** @returns the step at which a participant's work hangs. */
export function hangOf(trace: Trace, who: string): Step | undefined {
  return hangsOf(trace).find(({ actor }) => participantOf(actor) === who);
}

const hangsOf = oncePerTrace((trace) => stepsOn(trace, 'hang').filter(({ from, to }) => from !== to));

/** @returns the first heartbeat that ZooKeeper gets from a participant whose work has hung for a whole session timeout. */
export function heartbeatWhileHung(trace: Trace, who: string): RecordOf<'session'> | undefined {
  const hang = hangOf(trace, who);
  if (!hang) return undefined;
  const end = stepsOf(trace, hang.actor).find(({ seq, from, to }) => seq > hang.seq && from !== to);
  const dueMs = hang.atMs + (sessionsOf(trace).leaseMs.get(who) ?? Infinity);
  return sessionRecordsOf(trace, who).find(
    ({ change, atMs, seq }) => change === 'touched' && atMs > dueMs && seq < (end?.seq ?? Infinity),
  );
}

/** A watch on a path, from when it is set until it fires. */
export interface Watching {
  participant: string;
  path: string;
  setMs: number;
  firedMs: number;
}

export function watchesOf(trace: Trace): Watching[] {
  const changes = recordsOfKind(trace, 'watch').length > 0 ? seenByEnsemble(trace) : seenByClients(trace);
  const watches: Watching[] = [];
  const latest = new Map<string, Watching>();
  for (const { atMs, path, participant, isSet } of changes) {
    // After a reconnect, the client sets its watches again: the new one replaces the old.
    const before = latest.get(`${participant} ${path}`);
    if (before) before.firedMs = Math.min(before.firedMs, atMs);
    if (!isSet) continue;
    const watch = { participant, path, setMs: atMs, firedMs: Infinity };
    latest.set(`${participant} ${path}`, watch);
    watches.push(watch);
  }
  return watches;
}

interface WatchChange {
  atMs: number;
  path: string;
  participant: string;
  /** False when it fires. */
  isSet: boolean;
}

function seenByEnsemble(trace: Trace): WatchChange[] {
  const { owners } = sessionsOf(trace);
  return recordsOfKind(trace, 'watch').map(({ atMs, path, session, change }) => ({
    atMs,
    path,
    participant: owners.get(session) ?? '',
    isSet: change === 'set',
  }));
}

/** For a client, a watch is set once the reply has arrived. */
function seenByClients(trace: Trace): WatchChange[] {
  return sessionMessagesOf(trace).flatMap(({ atMs, participant, message, request }): WatchChange[] => {
    if (textOf(message, 'type') === 'notification')
      return [{ atMs, path: textOf(message, 'path') ?? '', participant, isSet: false }];
    if (fieldOf(request, 'watch') !== true) return [];
    return [{ atMs, path: textOf(request, 'path') ?? '', participant, isSet: true }];
  });
}

/** @returns the messages that clients got from ZooKeeper. A reply without an error comes with its `request`. */
export function sessionMessagesOf({ records }: Trace) {
  const requests = new Map<string, unknown>();
  return records.flatMap((record) => {
    if (machineOf(record.actor) !== 'session') return [];
    const participant = participantOf(record.actor);
    const keyOf = (message: unknown) => `${participant} ${numberOf(message, 'xid')}`;
    if (record.kind === 'send') requests.set(keyOf(record.message), record.message['request']);
    if (record.kind !== 'arrive') return [];
    const message = record.message ?? fieldOf(records[record.cause ?? -1], 'message');
    const isSuccess = textOf(message, 'type') === 'reply' && !fieldOf(message, 'error');
    return [
      {
        atMs: record.atMs,
        seq: record.seq,
        participant,
        message,
        request: isSuccess ? requests.get(keyOf(message)) : undefined,
      },
    ];
  });
}
