/** A session's events and effects. Free of XState, because the published client's types are built from these. */

import type { ErrorName } from '../../zk/errors.ts';
import type { Notification, ReplyBody, Request, ServerMessage } from '../../zk/messages.ts';
import type { ClientBehaviour } from './behaviour.ts';

export interface SessionInput {
  /** The session timeout to ask for. The ensemble may grant another. */
  timeoutMs: number;
  /** How many servers there are to try, in turn. */
  servers: number;
  /** The order to try them in, each index once; numerical by default. See behaviour.ts. */
  order?: readonly number[];
  /** Defaults to that of ZooKeeper 3.8's own client. */
  behaviour?: ClientBehaviour;
  /** The znode that this client treats as the root, such as `/app`. */
  chroot?: string;
  /** The credentials that the client presents on every connection. */
  auth?: readonly Credential[];
  /** The servers' `jute.maxbuffer`. Watches are restored in requests of at most this size. */
  maxRequestBytes?: number;
  /** A session to resume, opened by another client. */
  resume?: { sessionId: string; password: string; lastZxid: number };
}

/** As in the request `auth`. */
export interface Credential {
  scheme: string;
  auth: string | null;
}

/** The server rejected the credentials, or requires a login that the client hasn't made, with whichever scheme. */
export type LoginError = 'AuthFailed' | 'SessionClosedRequireSaslAuth';

export interface PendingRequest {
  id: string;
  request: Request;
  /** The watcher that owns the watch this request sets. */
  watcher?: string;
}

export interface Submit<Id extends string = string> extends PendingRequest {
  type: 'submit';
  id: Id;
}

export type SessionEvent =
  | Submit
  | { type: 'close' | 'opened' }
  | { type: 'received'; message: ServerMessage }
  /** `silentMs`: since this client last heard from a server. */
  | { type: 'disconnected'; draw: number; silentMs?: number };

/** The effect that submits a request to a session. Its outcome comes back under this id. */
export function submit<const Id extends string>(id: Id, request: Request): Submit<Id> {
  return { type: 'submit', id, request };
}

export type SessionEffect =
  | { type: 'connect'; server: number }
  | { type: 'disconnect' }
  | { type: 'send'; message: object }
  | { type: 'connected'; sessionId: string; timeoutMs: number }
  /** `unwatched`: as in `notified`. */
  | { type: 'suspended'; unwatched?: string[] }
  /** Declared by the ensemble, or by the client's own clock. */
  | { type: 'expired'; by: 'ensemble' | 'clock' }
  | { type: 'authFailed'; error: LoginError }
  | { type: 'closed' }
  | Replied
  /** Among the named watchers: those this notification is for, and those of them with no watch left. */
  | { type: 'notified'; event: Notification['event']; path: string; watchers?: string[]; unwatched?: string[] };

/**
 * The outcome of a submitted request, under the `id` it was submitted with; whether it set a named watch, and which watchers
 * lost their last watch to it.
 */
export type Replied = { type: 'replied'; id: string; watching?: true; unwatched?: string[] } & (
  | { error: null; body: ReplyBody }
  | { error: ErrorName; body: null }
);

/** As much of the effect `notified` as a machine needs to follow its watches. */
export type WatchNotice = { type: 'notified'; event: string; path: string };

/** What `zootrope/client` runs on its session for one call. `input` is that of the lock or the registrar. */
export interface ClientRecipe {
  kind: 'lock' | 'election' | 'registration';
  input: object;
}
