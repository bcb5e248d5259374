import type { ServerAddress } from '../wire/servers.ts';
import { Kernel, type Batch } from '../../kernel/kernel.ts';
import { chrooted } from '../../machines/session/chroot.ts';
import type { Replied, SessionEffect, SessionInput } from '../../machines/session/events.ts';
import { sessionMachine } from '../../machines/session/session.ts';
import type { TraceRecord, Typed } from '../../trace/record.ts';
import type { ErrorName } from '../../zk/errors.ts';
import { noSession, type ClientMessage, type Request } from '../../zk/messages.ts';
import { sessionListeners, isSessionEvent, sessionEventNames } from './listeners.ts';
import {
  withCreate2Fallback,
  requestLimit,
  type ReplyCallback,
  type SendRequest,
  type RequestOptions,
  type ReplyTo,
} from './requests.ts';
import type { TraceWriter } from './trace-writer.ts';
import { sessionLease } from './lease.ts';
import { alarm, clock, soon } from '../wire/clock.ts';
import { actorConnections } from '../wire/zk-connection.ts';
import { describeRequest, ZooKeeperError } from './zookeeper-error.ts';

/** A top-level state of the session machine. */
export type SessionState = 'connecting' | 'connected' | 'suspended' | 'closing' | 'expired' | 'authFailed' | 'closed';

export type RecipeSession = Pick<ClientSession, 'submit' | 'follow' | 'now' | 'opensAnother' | 'soon' | 'trace'>;

interface Asked {
  request: Request;
  bytes: number;
  watcher: string | undefined;
  nullFor: ErrorName | undefined;
  answered: ReplyCallback;
  /** False while it waits for a connection. */
  sent: boolean;
  /** Whether it is still being submitted, in which case a refusal is reported a turn later. */
  isNew: boolean;
}

const address = 'session';
const wires = Object.fromEntries([...sessionEventNames, 'replied'].map((type) => [type, []]));

/**
 * Runs a session machine on TCP and the wall clock: hands it what comes in, and carries out what it asks for.
 * @param closeWithinMs how long to wait for the answer to `close()`.
 * @param maxRequestBytes the largest request that the servers take.
 */
export function clientSession(
  servers: readonly ServerAddress[],
  input: SessionInput,
  { closeWithinMs, maxRequestBytes }: { closeWithinMs: number; maxRequestBytes: number },
  trace?: TraceWriter,
) {
  const machines = new Kernel({ [address]: { machine: sessionMachine, input, wires } });
  const now = clock();
  const bell = alarm(() => {
    const nowMs = now();
    take(nowMs, machines.wake(nowMs));
  });
  const lines = actorConnections({
    now,
    tell(_actor, event, why) {
      if (why !== undefined) trouble = why;
      if (event.type === 'received' && event.message.type !== 'notification') certain.answered();
      deliver(event);
    },
  });
  const certain = sessionLease(now);
  const audience = sessionListeners();
  const limit = requestLimit(maxRequestBytes);
  const later = soon();
  const asked = new Map<string, Asked>();
  let askedSoFar = 0;
  let state: SessionState = 'connecting';
  let granted = { sessionId: noSession, timeoutMs: input.timeoutMs };
  let trouble = 'no server has answered';

  function deliver(event: Typed): void {
    const nowMs = now();
    take(nowMs, machines.deliver(nowMs, address, event));
  }

  /** Sends outgoing messages first, so that new requests can't overtake them, and only then notifies the callers. */
  function take(nowMs: number, { records, requests }: Batch): void {
    for (const { request } of requests) {
      if (request.type === 'connect') {
        certain.reconnecting();
        lines.connect(address, servers[request.server]!);
      } else if (request.type === 'send') {
        certain.sent();
        lines.send(address, request.message as unknown as ClientMessage);
      } else if (request.type === 'disconnect') lines.disconnect(address);
    }
    const deadlineMs = machines.nextDeadlineMs();
    bell.set(deadlineMs === undefined ? undefined : deadlineMs - nowMs);
    for (const record of records as Omit<TraceRecord, 'seq'>[] as TraceRecord[]) {
      if (record.kind !== 'step') continue;
      // Nearly all steps leave the state unchanged.
      if (record.to !== record.from) state = /^\w+/.exec(record.to)![0] as SessionState;
      for (const effect of record.effects) pass(effect as SessionEffect);
    }
  }

  function pass(effect: SessionEffect): void {
    if (effect.type === 'replied') settle(effect);
    if (effect.type === 'connected') {
      granted = { sessionId: effect.sessionId, timeoutMs: effect.timeoutMs };
      limit.connected();
      for (const waiting of asked.values()) waiting.sent = true;
    }
    if (effect.type === 'expired') granted = { sessionId: noSession, timeoutMs: input.timeoutMs };
    // Closing deletes our own ephemerals. A watcher notified of that could only make requests that would go unanswered.
    if (effect.type === 'notified' && state === 'closing') return;
    if (isSessionEvent(effect)) audience.tell(effect);
  }

  function settle({ id, error, body, watching, unwatched }: Replied): void {
    const one = asked.get(id)!;
    asked.delete(id);
    if (one.watcher !== undefined) audience.watchers.settle(one.watcher, watching === true);
    if (unwatched !== undefined) audience.watchers.forget(unwatched);
    const { request, bytes, sent, answered } = one;
    const tooLarge = error === 'ConnectionLoss' && sent ? limit.lost(request, bytes) : undefined;
    if (tooLarge !== undefined) return answered(tooLarge, null);
    if (error !== 'ConnectionLoss' && error !== 'SessionExpired') limit.answered(bytes);
    if (error === null || error === one.nullFor) return answered(null, body);
    const failure = new ZooKeeperError(error, describeRequest(request, error), { neverSent: !sent });
    if (one.isNew) setImmediate(answered, failure, null);
    else answered(failure, null);
  }

  take(now(), machines.start(now()));
  const submit = withCreate2Fallback((request, { watcher, nullFor }, answered) => {
    later.now();
    let bytes: number;
    try {
      bytes = limit.measure(chrooted(request, input.chroot ?? ''), watcher !== undefined);
    } catch (error) {
      return void setImmediate(answered, error as ZooKeeperError, null);
    }
    const id = String(++askedSoFar);
    const named = watcher && audience.watchers.name(watcher);
    const sent = state === 'connected';
    const one: Asked = { request, bytes, watcher: named, nullFor, answered, sent, isNew: true };
    asked.set(id, one);
    deliver(named === undefined ? { type: 'submit', id, request } : { type: 'submit', id, request, watcher: named });
    one.isNew = false;
  });
  // No promise in between: an answer must not come later than a watch event that followed it.
  const ask: SendRequest = <R extends Request, T>(
    request: R,
    reads: (body: ReplyTo<R['op']>) => T | ZooKeeperError,
    more: RequestOptions = {},
  ) =>
    new Promise<T>((resolve, reject) =>
      submit(request, more, (failure, body) => {
        if (failure) return reject(failure);
        const answer = body === null ? null : reads(body as ReplyTo<R['op']>);
        if (answer instanceof ZooKeeperError) reject(answer);
        else resolve(answer as T);
      }),
    );

  return {
    ask,
    /** As `ask`, without a promise. */
    submit,
    on: audience.on,
    follow: audience.follow,
    /** `state` is `suspended` as soon as the clock says so, even if the machine doesn't know yet. */
    now: () => ({
      state: state === 'connected' && !certain.holdsFor(granted.timeoutMs) ? 'suspended' : state,
      ...granted,
    }),
    /** Whether another session follows one that has expired. */
    opensAnother: input.behaviour?.afterExpiry === 'opensAnother',
    /** Whether this function has a watch, or has asked for one. */
    isWatching: audience.watchers.has,
    /** Why there is no connection, as far as can be told. */
    trouble: () => trouble,
    /** Runs it shortly, or before the next request if that comes first. @returns a function that cancels it. */
    soon: later.put,
    /** Where recipes record their steps, if tracing is on. */
    trace,
    close: (): Promise<void> =>
      new Promise((resolve) => {
        if (state === 'closed') return void setImmediate(resolve);
        const overdue = setTimeout(() => lines.disconnect(address), closeWithinMs);
        audience.on('closed', () => {
          clearTimeout(overdue);
          resolve();
        });
        if (state !== 'closing') deliver({ type: 'close' });
      }),
  };
}

export type ClientSession = ReturnType<typeof clientSession>;
