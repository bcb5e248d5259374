/** A client's trace has no records of the ensemble. This is what its replies and notifications prove, and what an observer saw. */

import { isObserved } from '../../../../analysis/facts/observed.ts';
import { sessionHistoryOf } from '../../../../analysis/facts/session-history.ts';
import { sessionMessagesOf, sessionsOf } from '../../../../analysis/facts/sessions.ts';
import { recordsOfKind, stepsOf } from '../../../../analysis/facts/steps.ts';
import type { StageSession } from '../../stage.ts';
import { type Instant, instantOf } from '../../track.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { Trace } from '../../../../trace/record.ts';
import { fromBase64 } from '../../../../zk/base64.ts';
import { noSession } from '../../../../zk/messages.ts';
import { joinPath, parentOf } from '../../../../zk/paths.ts';
import { decodeUtf8Loosely } from '../../../../zk/utf8.ts';
import { applyRecord } from '../boxes/ensemble/sessions.ts';
import type { TreeEvent, WatchEvent } from '../cast.ts';

export function provenChanges(trace: Trace): TreeEvent[] {
  if (!isObserved(trace)) return confirmedChanges(trace);
  const { owners } = sessionsOf(trace);
  return recordsOfKind(trace, 'znode').map((record) => ({
    ...record,
    owner: record.owner === noSession ? undefined : owners.get(record.owner),
  }));
}

/** Limitation: a znode whose creation was never confirmed to its client is missing. */
function confirmedChanges(trace: Trace): TreeEvent[] {
  const changes: TreeEvent[] = [];
  const existing = new Map<string, TreeEvent>();
  const remove = (at: Instant, isGone: (created: TreeEvent) => boolean) => {
    for (const created of [...existing.values()].filter(isGone)) {
      existing.delete(created.path);
      changes.push({ ...created, ...instantOf(at), change: 'deleted' });
    }
  };
  const news = [...sessionMessagesOf(trace), ...sessionEndsOf(trace)].sort((a, b) => a.seq - b.seq);
  for (const event of news) {
    if (!('message' in event)) {
      remove(event, ({ owner }) => owner === event.participant);
      continue;
    }
    const { message, request, participant } = event;
    const [op = '', path = ''] = [textOf(request, 'op'), textOf(request, 'path')];
    const [body, zxid] = [fieldOf(message, 'body'), numberOf(message, 'zxid') ?? 0];
    const children = fieldOf(body, 'children');
    const write = { ...instantOf(event), path, zxid };
    if (op.startsWith('create')) {
      const owner = /ephemeral/i.test(textOf(request, 'mode') ?? '') ? participant : undefined;
      changes.push({ ...write, change: 'created', path: textOf(body, 'path') ?? path, owner, data: dataOf(request) });
      existing.set(changes.at(-1)!.path, changes.at(-1)!);
    } else if (op === 'setData') changes.push({ ...write, change: 'changed', data: dataOf(request) });
    else if (op === 'delete') remove(event, (created) => created.path === path && created.zxid <= zxid);
    else if (textOf(message, 'event') === 'NodeDeleted') remove(event, (own) => own.path === textOf(message, 'path'));
    else if (request && Array.isArray(children)) {
      const listed = new Set(children.map((name) => joinPath(path, String(name))));
      remove(event, (own) => parentOf(own.path) === path && own.zxid <= zxid && !listed.has(own.path));
    }
  }
  return changes;
}

function dataOf(request: unknown): string {
  try {
    return decodeUtf8Loosely(fromBase64(textOf(request, 'data') ?? '')).slice(0, 40);
  } catch {
    // A trace from a file may have anything in this field.
    return '';
  }
}

/** @returns when clients learn that their sessions are over. */
function sessionEndsOf(trace: Trace): (Instant & { participant: string; isExpired: boolean })[] {
  return stepsOf(trace, 'session').flatMap((step) => {
    const end = step.effects.find(({ type }) => type === 'expired' || type === 'closed');
    return end
      ? [{ ...instantOf(step), participant: participantOf(step.actor), isExpired: end.type === 'expired' }]
      : [];
  });
}

export function provenEvents(trace: Trace): WatchEvent[] {
  const changes = sessionMessagesOf(trace).flatMap(({ message, request, ...at }): WatchEvent[] => {
    const base = { ...at, session: at.participant };
    if (textOf(message, 'type') === 'notification')
      return [{ ...base, change: 'fired', path: textOf(message, 'path') }];
    const isSet = fieldOf(request, 'watch') === true || textOf(request, 'op') === 'addWatch';
    return isSet ? [{ ...base, change: 'set', path: textOf(request, 'path') }] : [];
  });
  const ends = sessionEndsOf(trace).map((end): WatchEvent => ({ ...end, session: end.participant, change: 'lost' }));
  return [...changes, ...ends].sort((a, b) => a.seq - b.seq);
}

/** In a client's trace, a session lasts until the observer or its client hears of its end. */
export function provenSessions(trace: Trace, owner: string): StageSession[] {
  const ends = sessionEndsOf(trace).filter(({ participant }) => participant === owner);
  const sessions = new Map<string, StageSession>();
  for (const step of stepsOf(trace, `${owner}/session`)) {
    const id = textOf(
      step.effects.find(({ type }) => type === 'connected'),
      'sessionId',
    );
    if (id !== undefined && !sessions.has(id))
      sessions.set(id, { owner, from: instantOf(step), expiresMs: [], isLow: [] });
  }
  return [...sessions].map(([id, session], index, all) => {
    if (isObserved(trace)) followHistory(trace, id, session);
    if (session.to) return session;
    const next = all[index + 1]?.[1].from;
    const end = ends.find(({ seq }) => seq > session.from.seq && seq <= (next?.seq ?? Infinity));
    // The session of a killed process ends unseen. It is shown until the restarted process has a new one.
    const to = end ?? next;
    return { ...session, ...(to && { to: instantOf(to) }), ...(end?.isExpired && { isExpired: true }) };
  });
}

function followHistory(trace: Trace, id: string, session: StageSession): void {
  const timeoutMs = sessionsOf(trace).leaseMs.get(session.owner)!;
  for (const change of sessionHistoryOf(trace, session.owner))
    if (change.session === id) applyRecord(session, change, timeoutMs);
}
