import { chrooted } from '../../machines/session/chroot.ts';
import type { LoginError, Replied, SessionEffect, SessionInput } from '../../machines/session/events.ts';
import type { ErrorName } from '../../zk/errors.ts';
import { noSession, type Request } from '../../zk/messages.ts';
import { deferredActions } from '../wire/clock.ts';
import { explainLogin } from '../wire/explain-login.ts';
import { callerContext, type CallerContext } from './caller-context.ts';
import type { RecipeConnection, SessionDriver } from './driver.ts';
import type { GuardedWork } from './guarded-work.ts';
import type { GateAddress } from './holding-name.ts';
import { type clientWatchers, sessionListeners, isSessionEvent } from './listeners.ts';
import { withCreate2Fallback, requestLimit, type ReplyCallback, promised, type RequestOptions } from './requests.ts';
import { describeRequest, withReason, ZooKeeperError } from './zookeeper-error.ts';

export type RecipeSession = RecipeConnection & Pick<ClientSession, 'defer' | 'errorOf' | 'runRecipe' | 'guardWork'>;

export interface SessionLimits {
  /** How long to wait for the reply to `close()`. */
  closeWithinMs: number;
  /** The largest request that the servers accept. */
  maxRequestBytes: number;
}

/** A client's session: requests with their replies, session events and watches, on top of the session machine. */
export function clientSession(
  driver: SessionDriver,
  input: SessionInput,
  { closeWithinMs, maxRequestBytes }: SessionLimits,
  guardWork?: (gate: GateAddress) => GuardedWork,
) {
  const { lease } = driver;
  const listeners = sessionListeners(() => lease?.isInDoubt() === true);
  if (lease) lease.onDoubtChange = listeners.reviewDoubt;
  const pending = pendingRequests(driver, listeners.watchers, input.chroot ?? '', maxRequestBytes, explain);
  const deferred = deferredActions();
  let granted = { sessionId: noSession, timeoutMs: input.timeoutMs };
  let loginError: LoginError | undefined;

  /** @param what a request, or the call of a recipe. */
  function explain(what: Request | string, error: ErrorName): string {
    const isCall = typeof what === 'string';
    if (error !== 'SessionClosedRequireSaslAuth')
      return isCall ? withReason(what, error) : describeRequest(what, error);
    return `${isCall ? what : describeRequest(what)}: ${explainLogin(input.auth ?? [], 'the option auth')}`;
  }

  function onEffect(effect: SessionEffect): void {
    if (effect.type === 'replied') pending.settle(effect);
    if (effect.type === 'replied' && effect.unwatched) listeners.tellSubscribers({ type: 'unwatched' });
    if (effect.type === 'connected') {
      granted = { sessionId: effect.sessionId, timeoutMs: effect.timeoutMs };
      pending.connected();
    }
    if (effect.type === 'expired') granted = { sessionId: noSession, timeoutMs: input.timeoutMs };
    if (effect.type === 'authFailed') loginError = effect.error;
    // Closing deletes our own ephemerals. A watcher notified of that could only make requests that would go unanswered.
    if (effect.type === 'notified' && driver.state() === 'closing') return;
    if (isSessionEvent(effect)) listeners.emit(effect);
  }

  driver.start(onEffect);
  const submit = withCreate2Fallback((request, options, onReply) => {
    deferred.flush();
    pending.submit(request, options, onReply);
  });

  return {
    request: promised(submit),
    /** Like `request`, with a callback instead of a promise. */
    submit,
    on: listeners.on,
    subscribe: listeners.subscribe,
    /** `state` is `suspended` as soon as the clock says so, even if the machine doesn't know yet. */
    now() {
      const state = driver.state();
      return { state: state === 'connected' && !driver.isLeased(granted.timeoutMs) ? 'suspended' : state, ...granted };
    },
    /** Whether it has a socket to a server, so that an error is that server's answer. */
    hasSocket: (): boolean => lease?.isConnected() === true,
    /** Whether another session follows one that has expired. */
    opensAnother: input.behaviour?.afterExpiry === 'opensAnother',
    /** Whether this function has a watch, or has requested one. */
    isWatching: listeners.watchers.has,
    /** The error with which a recipe fails. It sees every end of the session as an expiry, even a failed login. */
    errorOf(error: ErrorName, what: string, definite = true): ZooKeeperError {
      const name = error === 'SessionExpired' ? (loginError ?? error) : error;
      return new ZooKeeperError(name, explain(what, name), { definite });
    },
    runRecipe: driver.runRecipe,
    /** Only on sockets. Follows the work that is about to start under a lock. */
    guardWork,
    /** Runs a function shortly, or before the next request if that comes first. @returns a function that cancels it. */
    defer: deferred.add,
    close: (): Promise<void> =>
      new Promise((resolve) => {
        if (driver.state() === 'closed') return void setImmediate(resolve);
        const overdue = setTimeout(driver.disconnect, closeWithinMs);
        listeners.on('closed', () => {
          clearTimeout(overdue);
          resolve();
        });
        if (driver.state() !== 'closing') driver.deliver({ type: 'close' });
      }),
  };
}

export type ClientSession = ReturnType<typeof clientSession>;

interface PendingRequest {
  request: Request;
  bytes: number;
  watcher: string | undefined;
  /** Only with a watcher. */
  asCaller: CallerContext | undefined;
  nullFor: ErrorName | undefined;
  onReply: ReplyCallback;
  /** False while it waits for a connection. */
  sent: boolean;
  /** Whether `submit` is still running, in which case a failure is reported a turn later. */
  isNew: boolean;
}

/** Hands requests to the machine, and matches its replies to their callbacks. */
function pendingRequests(
  driver: SessionDriver,
  watchers: ReturnType<typeof clientWatchers>,
  chroot: string,
  maxRequestBytes: number,
  explain: (request: Request, error: ErrorName) => string,
) {
  const limit = requestLimit(maxRequestBytes);
  const byId = new Map<string, PendingRequest>();
  let count = 0;

  return {
    submit(request: Request, options: RequestOptions, onReply: ReplyCallback): void {
      let bytes: number;
      try {
        bytes = limit.measure(chrooted(request, chroot), options.watcher !== undefined);
      } catch (error) {
        return void setImmediate(onReply, error as ZooKeeperError, null);
      }
      const id = String(++count);
      const watcher = options.watcher && watchers.name(options.watcher, request);
      const asCaller = options.watcher && callerContext();
      const sent = driver.state() === 'connected';
      const pending: PendingRequest = {
        request,
        bytes,
        watcher,
        asCaller,
        nullFor: options.nullFor,
        onReply,
        sent,
        isNew: true,
      };
      byId.set(id, pending);
      driver.deliver(
        watcher === undefined ? { type: 'submit', id, request } : { type: 'submit', id, request, watcher },
      );
      pending.isNew = false;
    },
    /** The machine sends everything that waited for a connection. */
    connected(): void {
      limit.connected();
      for (const pending of byId.values()) pending.sent = true;
    },
    settle({ id, error, body, watching, unwatched }: Replied): void {
      const { request, bytes, watcher, asCaller, nullFor, onReply, sent, isNew } = byId.get(id)!;
      byId.delete(id);
      if (watcher !== undefined) watchers.settle(watcher, watching ? asCaller : undefined);
      if (unwatched !== undefined) watchers.forget(unwatched);
      const tooLarge = error === 'ConnectionLoss' && sent ? limit.lost(request, bytes) : undefined;
      if (tooLarge !== undefined) return onReply(tooLarge, null);
      if (error !== 'ConnectionLoss' && error !== 'SessionExpired') limit.answered(bytes);
      if (error === null || error === nullFor) return onReply(null, body);
      const failure = new ZooKeeperError(error, explain(request, error), { neverSent: !sent });
      if (isNew) setImmediate(onReply, failure, null);
      else onReply(failure, null);
    },
  };
}
