import { ArgumentError, formatValue, rejecting, validFunction } from './arguments.ts';
import { callerContext } from './caller-context.ts';
import type { SessionState } from './driver.ts';
import { clientFollow, type Follow } from './follow.ts';
import { sessionEventNames, type SessionEvents, type SessionListener } from './listeners.ts';
import { clientOperations, type Operations } from './operations.ts';
import { clientRecipes, type CreateChroot, type Recipes } from './recipes.ts';
import type { ClientSession } from './session.ts';

/** The client that {@link connect} resolves to. */
export interface ZooKeeper extends Operations, Recipes, Follow {
  /**
   * The session's current state. Reading it checks the clock, so it is `suspended` right after a freeze that lasted a
   * session timeout. It notices a server that is cut off only while the client sends quorum probes.
   */
  readonly state: SessionState;
  /**
   * The session's id, such as `0x100000a1b2c0000`, or `0x0` if there is no session. The id changes if the client opens
   * a new session after an expiry.
   */
  readonly sessionId: string;
  /** The session timeout that the server granted, which may differ from the one that you asked for. */
  readonly timeoutMs: number;
  /**
   * Listens to one of the {@link SessionEvents}. The first `connected` comes before `connect` resolves, so a listener
   * hears only later ones.
   *
   * @returns a function that stops listening.
   * @throws {TypeError} for an unknown event, or a listener that isn't a function.
   */
  on<K extends keyof SessionEvents>(type: K, listener: SessionListener<K>): () => void;
  /**
   * Ends the session. ZooKeeper deletes the session's ephemeral znodes, which releases its locks. The promise resolves
   * when the ensemble has confirmed that, or else after `closeWithinMs`, in which case the znodes stay until the
   * session expires.
   *
   * If the work of {@link ZooKeeper.lead} is running, its signal aborts, and `close` waits up to `closeWithinMs` more
   * for it to stop. Work that takes longer keeps the leadership until it ends, although the client is `closed`. The
   * other ephemeral znodes are deleted meanwhile, unless the server is older than 3.6.
   */
  close(): Promise<void>;
}

/** @returns the client's API on a session. */
export function zooKeeper(session: ClientSession, createChroot: CreateChroot): ZooKeeper {
  const operations = clientOperations(session.request);
  return {
    ...rejecting({ ...operations, ...clientRecipes(session, createChroot), ...clientFollow(session, operations) }),
    get state() {
      return session.now().state;
    },
    get sessionId() {
      return session.now().sessionId;
    },
    get timeoutMs() {
      return session.now().timeoutMs;
    },
    on(type, listener) {
      if (!sessionEventNames.includes(type))
        throw new ArgumentError(`unknown event ${formatValue(type)}; the events are ${sessionEventNames.join(', ')}`);
      validFunction(listener, 'a listener');
      const asCaller = callerContext();
      return session.on(type, (event) => asCaller(() => listener(event)));
    },
    close: session.close,
  };
}
