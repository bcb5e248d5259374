/** The znodes of a run, with the record of each change. A client's trace has only what its replies and notifications prove. */

import { sessionMessagesOf, sessionsOf } from '../../facts/sessions.ts';
import { seesZnodes } from '../../facts/znodes.ts';
import { oncePerTrace, stepsOf } from '../../facts/steps.ts';
import type { Lifetime } from '../../frame/stage/stage.ts';
import { type Instant, instantOf } from '../../frame/stage/track.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import { fromBase64 } from '../../zk/base64.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import { decodeUtf8Loosely } from '../../zk/utf8.ts';

export interface ZnodeLife extends Lifetime {
  path: string;
  /** The participant whose session owns it, if it is ephemeral. */
  owner?: string;
  /** From its creation on. `data` is empty if there is none, or the trace doesn't have it. */
  versions: (Instant & { zxid: number; data: string })[];
}

type Change = Instant & Pick<RecordOf<'znode'>, 'change' | 'path' | 'zxid'> & { owner?: string; data?: string };

/** In order of creation. */
export const znodeLivesOf = oncePerTrace((trace): readonly ZnodeLife[] => {
  if (stepsOf(trace, 'session').length === 0) return [];
  const lives: ZnodeLife[] = [];
  const existing = new Map<string, ZnodeLife>();
  const changes = seesZnodes(trace) ? recordedChanges(trace) : provenChanges(trace);
  for (const { change, path, zxid, owner, data = '', ...at } of changes) {
    if (change === 'created' && !existing.has(path)) {
      existing.set(path, { path, from: instantOf(at), ...(owner !== undefined && { owner }), versions: [] });
      lives.push(existing.get(path)!);
    }
    const life = existing.get(path);
    if (!life) continue;
    if (change !== 'deleted') life.versions.push({ ...instantOf(at), zxid, data });
    else {
      life.to = instantOf(at);
      existing.delete(path);
    }
  }
  return lives;
});

/** Every server records a change when it applies it. The first record counts. */
function recordedChanges(trace: Trace): Change[] {
  const { owners } = sessionsOf(trace);
  const seen = new Set<string>();
  /** Before version 1.2, a record has no data, but its writer knows what it wrote. */
  const written = new Map(
    stepsOf(trace, 'writer').flatMap(({ effects }) => effects.map((e) => [e['zxid'], textOf(e, 'value')] as const)),
  );
  return trace.records.flatMap((record): Change[] => {
    if (record.kind !== 'znode') return [];
    const { atMs, seq, change, path, zxid } = record;
    const key = `${zxid} ${change} ${path}`;
    if (seen.has(key)) return [];
    seen.add(key);
    const owner = /^0x0*$/.test(record.owner) ? undefined : (owners.get(record.owner) ?? '');
    return [{ atMs, seq, change, path, zxid, owner, data: record.data ?? written.get(zxid) }];
  });
}

/** Limitation: a znode whose creation was never confirmed to its client is missing. */
function provenChanges(trace: Trace): Change[] {
  const changes: Change[] = [];
  const existing = new Map<string, Change>();
  const remove = (at: Instant, isGone: (created: Change) => boolean) => {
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
export function sessionEndsOf(trace: Trace): (Instant & { participant: string; isExpired: boolean })[] {
  return stepsOf(trace, 'session').flatMap((step) => {
    const end = step.effects.find(({ type }) => type === 'expired' || type === 'closed');
    return end
      ? [{ ...instantOf(step), participant: participantOf(step.actor), isExpired: end.type === 'expired' }]
      : [];
  });
}
