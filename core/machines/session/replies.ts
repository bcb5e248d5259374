/** What machines that use a session share: how they make a request, and how they read replies and watch events. */

import { fromBase64, toBase64 } from '../../zk/base64.ts';
import type { ErrorName } from '../../zk/errors.ts';
import type { CreateMode, Stat, WatchEventType } from '../../zk/messages.ts';
import type { Names } from '../../zk/name-list.ts';
import { decodeUtf8Loosely, encodeUtf8 } from '../../zk/utf8.ts';
import type { Replied, WatchNotice } from './events.ts';

type AnyEvent = { type: string };

/** A state that makes a request on entry, and then takes the first of these transitions that fits a reply. */
export function requesting<const Entry, const Transitions>(entry: Entry, replied: Transitions) {
  return { entry, on: { replied } };
}

/**
 * @returns the error in the reply to request `id`, or null for success; undefined for any other event. For a multi, it is
 * the error of the first part that failed.
 */
export function outcomeOf(event: AnyEvent, id: string): ErrorName | null | undefined {
  const reply = event as Replied;
  if (event.type !== 'replied' || reply.id !== id) return undefined;
  if (reply.body?.op !== 'multi') return reply.error;
  for (const result of reply.body.results)
    if (result.op === 'error' && result.error !== null && result.error !== 'RuntimeInconsistency') return result.error;
  return null;
}

/** The guards for `when('done', 'claim')`. @param idOf the id of the request for a purpose; by default the purpose itself. */
export function replyGuards<Purpose extends string, Context = unknown>(
  idOf: (purpose: Purpose, context: Context) => string = (purpose) => purpose,
) {
  const guard =
    (fits: (outcome: ErrorName | null | undefined) => boolean) =>
    ({ context, event }: { context: Context; event: AnyEvent }, { of }: { of: Purpose }) =>
      fits(outcomeOf(event, idOf(of, context)));
  return {
    answered: guard((outcome) => outcome !== undefined),
    done: guard((outcome) => outcome === null),
    exists: guard((outcome) => outcome === 'NodeExists'),
    noNode: guard((outcome) => outcome === 'NoNode'),
    /** The request may or may not have taken effect. */
    unknown: guard((outcome) => outcome === 'ConnectionLoss'),
  };
}

export function isNotified(event: AnyEvent, change: WatchEventType, path: string): boolean {
  const notice = event as WatchNotice;
  return event.type === 'notified' && notice.event === change && notice.path === path;
}

export function createEmpty(path: string, mode: CreateMode) {
  return { op: 'create' as const, path, data: '', mode };
}

/** Text as a znode's data. */
export function textData(text: string): string {
  return toBase64(encodeUtf8(text));
}

// These read a successful reply. The caller's guard must have checked which request it answers.

export function childrenIn(event: object): Names {
  return (event as { body: { children: Names } }).body.children;
}

export function statIn(event: object): Stat {
  return (event as { body: { stat: Stat } }).body.stat;
}

export function valueIn(event: object): { value: string; version: number } {
  const { data, stat } = (event as { body: { data: string | null; stat: Stat } }).body;
  return { value: decodeUtf8Loosely(fromBase64(data ?? '')), version: stat.version };
}
