import type { Trace, Typed } from '../trace/record.ts';
import { fieldOf, numberOf, textOf } from '../trace/fields.ts';
import { machineOf, participantOf } from '../trace/participant-of.ts';

export interface Sessions {
  /** Whose a session id is. */
  owners: ReadonlyMap<string, string>;
  /** By participant: for how long without a word from them ZooKeeper keeps the first session that they were given. */
  leaseMs: ReadonlyMap<string, number>;
}

export function sessionsOf({ records }: Trace): Sessions {
  const owners = new Map<string, string>();
  const leaseMs = new Map<string, number>();
  for (const record of records) {
    if (record.kind !== 'arrive' || machineOf(record.actor) !== 'session') continue;
    const message = record.message ?? fieldOf(records[record.cause ?? -1], 'message');
    const id = textOf(message, 'sessionId');
    if (textOf(message, 'type') !== 'connected' || id === undefined) continue;
    const who = participantOf(record.actor);
    owners.set(id, who);
    if (!leaseMs.has(who)) leaseMs.set(who, numberOf(message, 'timeoutMs') ?? 0);
  }
  return { owners, leaseMs };
}

/** Someone watches a path, until it fires or the watcher goes. */
export interface Watching {
  participant: string;
  path: string;
  setMs: number;
  firedMs: number;
}

export function watchesOf(trace: Trace, sessions: Sessions): Watching[] {
  const seen = trace.records.some(({ kind }) => kind === 'watch') ? byEnsemble(trace, sessions) : byClients(trace);
  const watches: Watching[] = [];
  const watching = new Map<string, Watching>();
  for (const { atMs, path, participant, isSet } of seen) {
    // A watch that is set again takes the place of the one that went with its server.
    const before = watching.get(`${participant} ${path}`);
    if (before) before.firedMs = Math.min(before.firedMs, atMs);
    if (!isSet) continue;
    const watch = { participant, path, setMs: atMs, firedMs: Infinity };
    watching.set(`${participant} ${path}`, watch);
    watches.push(watch);
  }
  return watches;
}

interface Watched {
  atMs: number;
  path: string;
  participant: string;
  /** Or else it has fired. */
  isSet: boolean;
}

function byEnsemble({ records }: Trace, { owners }: Sessions): Watched[] {
  return records.flatMap((record) => {
    if (record.kind !== 'watch') return [];
    const { atMs, path, session, change } = record;
    return [{ atMs, path, participant: owners.get(session) ?? '', isSet: change === 'set' }];
  });
}

/** What clients can know: a watch is armed once its reply is in. */
function byClients({ records }: Trace): Watched[] {
  const pending = new Map<string, Typed>();
  return records.flatMap((record): Watched[] => {
    if (machineOf(record.actor) !== 'session') return [];
    const participant = participantOf(record.actor);
    const keyOf = (message: unknown) => `${participant} ${numberOf(message, 'xid') ?? ''}`;
    if (record.kind === 'send' && record.message.type === 'request') pending.set(keyOf(record.message), record.message);
    if (record.kind !== 'arrive' || !record.message) return [];
    const { message, atMs } = record;
    if (message.type === 'notification')
      return [{ atMs, path: textOf(message, 'path') ?? '', participant, isSet: false }];
    const request = fieldOf(pending.get(keyOf(message)), 'request');
    if (message.type !== 'reply' || fieldOf(message, 'error') || fieldOf(request, 'watch') !== true) return [];
    return [{ atMs, path: textOf(request, 'path') ?? '', participant, isSet: true }];
  });
}
