import type { SessionEffect } from '../../machines/session/events.ts';
import type { Request, WatchEventType } from '../../zk/messages.ts';
import type { CallerContext } from './caller-context.ts';

/** The session events that users can listen to. */
export const sessionEventNames = ['connected', 'suspended', 'expired', 'authFailed', 'closed', 'notified'] as const;

type EventName = (typeof sessionEventNames)[number];

/** The session machine's effects, without their bookkeeping. `SessionEvents` spells them out for users. */
type MachineEvents = {
  [K in EventName]: Omit<Extract<SessionEffect, { type: K }>, 'type' | 'watchers' | 'unwatched'>;
};

/** The events of {@link ZooKeeper.on}, and what each one passes to its listener. */
export interface SessionEvents extends MachineEvents {
  /** The client has a connection, and no reason to doubt its session. */
  connected: { sessionId: string; timeoutMs: number };
  /** The session may have expired. */
  suspended: object;
  /** The session is over, either because a server said so or because the client gave up by its own clock. */
  expired: { by: 'ensemble' | 'clock' };
  /** The ensemble rejected the credentials, or requires a login. The session is over. */
  authFailed: { error: 'AuthFailed' | 'SessionClosedRequireSaslAuth' };
  /** `close()` has finished. */
  closed: object;
  /** One of the client's watches has fired. */
  notified: { event: WatchEventType; path: string };
}

/** A listener for {@link ZooKeeper.on}. */
export type SessionListener<K extends keyof SessionEvents> = (event: SessionEvents[K]) => void;

/** `unwatched`: the program has removed watches, perhaps a recipe's among them. */
export type SessionNotice = Extract<SessionEffect, { type: Exclude<EventName, 'notified'> }> | { type: 'unwatched' };

/** Whether users can listen to this effect of the session machine. */
export function isSessionEvent(effect: SessionEffect): effect is Extract<SessionEffect, { type: EventName }> {
  return (sessionEventNames as readonly string[]).includes(effect.type);
}

/**
 * A session's listeners and znode watchers.
 *
 * @param isInDoubt whether listeners should regard the session as suspended, although it has a connection.
 */
export function sessionListeners(isInDoubt: () => boolean = () => false) {
  const watchers = clientWatchers();
  const listeners = Object.fromEntries(sessionEventNames.map((type) => [type, new Set()])) as {
    [K in EventName]: Set<(event: never) => void>;
  };

  const subscribers = new Set<(notice: SessionNotice) => void>();

  /** Undefined without a connection. */
  let connection: SessionEvents['connected'] | undefined;
  let announced: EventName | undefined;

  /** A connection that breaks while the session is in doubt is no second suspension. */
  function announce(type: EventName, event: object): void {
    if (type !== announced || type === 'expired') dispatch(type, event as never);
    announced = type;
  }

  function reviewDoubt(): void {
    if (connection && isInDoubt()) announce('suspended', {});
    else if (connection) announce('connected', connection);
  }

  function dispatch<K extends EventName>(type: K, event: SessionEvents[K]): void {
    for (const listener of listeners[type]) queueMicrotask(() => listener(event as never));
  }

  function tellSubscribers(notice: SessionNotice): void {
    for (const subscriber of subscribers) queueMicrotask(() => subscriber(notice));
  }

  return {
    watchers,
    tellSubscribers,
    reviewDoubt,
    /** @returns a function that stops listening. */
    on<K extends keyof SessionEvents>(type: K, listener: SessionListener<K>): () => void {
      listeners[type].add(listener);
      return () => void listeners[type].delete(listener);
    },
    /** Listens to the session machine's events, but not to watches or doubts. @returns a function that stops listening. */
    subscribe(listener: (notice: SessionNotice) => void): () => void {
      subscribers.add(listener);
      return () => void subscribers.delete(listener);
    },
    /** Notifies them in a microtask, so that events stay in order with the answers to calls. */
    emit(effect: Extract<SessionEffect, { type: EventName }>): void {
      // Watchers get no session events. A watcher that reads again, and so sets a new watch, would otherwise do that on
      // every reconnection, on top of the watch it still has.
      if (effect.type === 'notified') {
        const { event, path, watchers: names, unwatched } = effect;
        const changed = { type: event, path, state: 'connected' } as const;
        if (names) for (const watcher of watchers.called(names)) queueMicrotask(() => watcher(changed));
        if (unwatched) watchers.forget(unwatched);
        return dispatch('notified', { event, path });
      }
      // Internal bookkeeping fields are not passed on.
      const { type, unwatched, ...event } = { unwatched: [], ...effect };
      if (type === 'expired' || type === 'authFailed' || type === 'closed') watchers.forgetAll();
      else watchers.forget(unwatched);
      connection = type === 'connected' ? (event as SessionEvents['connected']) : undefined;
      if (connection) reviewDoubt();
      else announce(type, event);
      tellSubscribers(effect);
    },
  };
}

/** The change that fired a watch. */
export interface WatchedEvent {
  /** `NodeCreated`, `NodeDeleted`, `NodeDataChanged` or `NodeChildrenChanged`. */
  type: WatchEventType;
  /** The znode that changed. */
  path: string;
  /** Always `connected`, because a watcher gets events only from a server. */
  state: 'connected';
}

/**
 * A function that is called when a watch fires. Unlike in the Java client and kazoo, a watcher gets no `None` events
 * about the connection, so use {@link ZooKeeper.on} for those. One change calls a function once, even if several calls have
 * passed it.
 */
export type Watcher = (event: WatchedEvent) => void;

/** One function's watch of one kind on one path. */
interface Entry {
  name: string;
  watcher: Watcher;
  target: string;
  /** Requests in flight that may set the watch. */
  inFlight: number;
  /** The context of the call that set the watch. Undefined while it isn't set. */
  asCaller: CallerContext | undefined;
}

/** Maps the session machine's watcher names to their functions. Each watch has its own name, because it has its own caller. */
export function clientWatchers() {
  const byWatcher = new Map<Watcher, Map<string, Entry>>();
  const byName = new Map<string, Entry>();
  let named = 0;

  function dropIfDone({ name, watcher, target, inFlight, asCaller }: Entry): void {
    if (inFlight > 0 || asCaller) return;
    const byTarget = byWatcher.get(watcher)!;
    byTarget.delete(target);
    if (byTarget.size === 0) byWatcher.delete(watcher);
    byName.delete(name);
  }

  /** Call it for names that have no watch left. */
  function forget(names: Iterable<string>): void {
    for (const name of names) {
      const entry = byName.get(name);
      if (!entry) continue;
      entry.asCaller = undefined;
      dropIfDone(entry);
    }
  }

  return {
    /** @returns the name of the watch that a request will set. The same function and request get the same name. */
    name(watcher: Watcher, request: Request): string {
      const { op, mode = '', path } = request as { op: string; mode?: string; path: string };
      const target = `${op} ${mode} ${path}`;
      const byTarget = byWatcher.get(watcher) ?? new Map<string, Entry>();
      const entry = byTarget.get(target) ?? {
        name: `watcher-${++named}`,
        watcher,
        target,
        inFlight: 0,
        asCaller: undefined,
      };
      entry.inFlight++;
      byWatcher.set(watcher, byTarget.set(target, entry));
      byName.set(entry.name, entry);
      return entry.name;
    },
    /** Whether it has a watch, or a request in flight that may set one. */
    has: (watcher: Watcher) => byWatcher.has(watcher),
    /** Called when the request is answered. @param asCaller the request's context, if it has set the watch. */
    settle(name: string, asCaller: CallerContext | undefined): void {
      const entry = byName.get(name)!;
      entry.inFlight--;
      entry.asCaller ??= asCaller;
      dropIfDone(entry);
    },
    /** The functions behind the names, each in its caller's context. As in other clients, one event calls a function once. */
    called(names: readonly string[]): Watcher[] {
      const calls = new Map<Watcher, Watcher>();
      for (const name of names) {
        const { watcher, asCaller } = byName.get(name) ?? {};
        if (watcher && asCaller && !calls.has(watcher)) calls.set(watcher, (event) => asCaller(() => watcher(event)));
      }
      return [...calls.values()];
    },
    forget,
    forgetAll: () => forget([...byName.keys()]),
  };
}
