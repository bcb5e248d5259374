/** The machines as the package exports them. */

import { breakerMachine as breaker, restoredBreaker, type BreakerContext } from '../../machines/breaker/breaker.ts';
import { callTimeoutMachine as callTimeout } from '../../machines/calls/call-timeout.ts';
import { hedgeMachine as hedge } from '../../machines/calls/hedge.ts';
import { adaptiveLimitMachine as adaptiveLimit } from '../../machines/limit/adaptive-limit.ts';
import { bulkheadMachine as bulkhead, restoredBulkhead } from '../../machines/limit/bulkhead.ts';
import { limiterPolicyMachine as limiterPolicy, restoredLimiter } from '../../machines/limit/limiter-policy.ts';
import { lockMachine as lock } from '../../machines/lock/lock.ts';
import { restoredRetryBudget, retryBudgetMachine as retryBudget } from '../../machines/retry/budget-layer.ts';
import { retryMachine as retry } from '../../machines/retry/retry.ts';
import { sessionMachine as session } from '../../machines/session/session.ts';
import { standalone, type Standalone } from './standalone.ts';

/**
 * A ZooKeeper client's session, without a socket.
 *
 * - **Input:** `timeoutMs`, and the number of `servers`. Optional fields are the `order` in which to try the servers,
 *   `chroot`, `auth`, `maxRequestBytes`, a `behaviour` from the client's `clientPresets`, and
 *   `resume: { sessionId, password, lastZxid }`.
 * - **States:** `connecting`, `connected`, `suspended`, `expired`, `authFailed`, `closing` and `closed`.
 * - **Accepts:** `close`, and `submit` with an `id` and a `request` such as
 *   `{ op: 'getData', path: '/a', watch: true }`. Data is in base64.
 * - **Emits:** `connected` with `sessionId` and `timeoutMs`; `suspended`; `expired` with `by` (`ensemble` or `clock`);
 *   `authFailed` with `error`; `closed`; `notified` with `event` and `path`; and `replied` with the request's `id`, and
 *   `error` or `body`.
 *
 * When a connection ends, every pending request is answered with `ConnectionLoss`, and may or may not have taken
 * effect.
 *
 * Without {@link sessionOn}, you supply the socket. When the machine emits `connect` with the number of a `server`,
 * connect and send `opened`. Write the `message` of each `send`, and pass each message from the server in `received`.
 * Send `disconnected` after a `disconnect`, and whenever the connection ends by itself; its optional `silentMs` is the
 * time since the last message.
 */
export const sessionMachine: Standalone<typeof session> = standalone(session);

/**
 * A ZooKeeper lock, or a semaphore if `permits` is above 1.
 *
 * - **Input:** as in {@link LockOnInput}, without `acl`. `permits` is required, and so is a `contender` that is unique
 *   within the session.
 * - **States:** `idle`, `joining`, `queued`, `held`, `doubtful` (another client may hold it by now), `lost`,
 *   `releasing`, `cleaning` (it has given up, and is removing its znode) and `failed`.
 * - **Accepts:** `acquire`, `release`, `cancel` to stop waiting, and `revoke` to ask the holder to release.
 * - **Emits:** `queued` with the number `ahead`; `held` with `token` and `path`; `doubted`, `lost` and `unwelcome` (it
 *   was asked to release), each with `token`; `released`; and `failed` with `why`.
 *
 * `why` is `deadline` when `acquireWithinMs` has passed, `cancelled`, `expired` when the session has ended,
 * `alreadyHeld` for a lock that isn't `reentrant`, `exhausted` when the path's sequence numbers are used up, or a
 * ZooKeeper error such as `NoAuth`.
 *
 * Without {@link lockOn}, you connect the lock to a session. Pass its `submit` events to the session, and pass the
 * session's `connected`, `suspended`, `expired`, `closed`, `replied` and `notified` to the lock.
 */
export const lockMachine: Standalone<typeof lock> = standalone(lock);

/**
 * The machine of {@link retry}. Its input is a `name` and a complete {@link RetryPolicy}, which {@link retryCorrected}
 * returns. It emits a `call` for each attempt, with the IDs `a.1`, `a.2` and so on for the call `a`.
 *
 * Its states are `idle`, `trying` and `waiting`, and with a random backoff it passes through `drawing`. The event
 * `reconfigured` changes `totalCalls`.
 */
export const retryMachine: Standalone<typeof retry> = standalone(retry);

/**
 * The machine of {@link circuitBreaker}. Its input is a `name` and the `rules` of a preset such as
 * {@link breakerCorrected}; without `rules`, the actor fails with a `TypeError`. It accepts the events `trip`, `reset`,
 * `isolate`, `disable` and `observe`.
 *
 * Its states are those of {@link BreakerState}. `open` and `halfOpen` have child states, so test for them with
 * `snapshot.matches('open')`.
 */
export const breakerMachine: Standalone<typeof breaker> = standalone(breaker, {
  restoredContext: restoredBreaker,
  pendingCalls: ({ inFlight }: BreakerContext) => inFlight.length,
  input(given: { rules?: object } | undefined) {
    if (given?.rules) return given;
    throw new TypeError('breakerMachine needs an input such as { name: "payments", rules: breakerCorrected() }');
  },
});

/**
 * The machine of {@link timeout}. Its input needs `callersDeadline` and `onTimeout`, and its states are `idle`,
 * `connecting` and `reading`. Send `connected` once the connection is made, and `progressed` for each part of the
 * answer, both with the ID in `call`. The event `reconfigured` changes `totalMs`.
 */
export const callTimeoutMachine: Standalone<typeof callTimeout> = standalone(callTimeout);

/**
 * The machine of {@link hedge}. Its input needs all four options. It is `idle`, `hedging` while more copies may follow,
 * or `awaiting` the last answers.
 */
export const hedgeMachine: Standalone<typeof hedge> = standalone(hedge);

/**
 * The machine of {@link bulkhead}. Its input needs `maxConcurrent` and `queueLength`, which the event `reconfigured`
 * can change. Its states are `open` and `full`.
 */
export const bulkheadMachine: Standalone<typeof bulkhead> = standalone(bulkhead, { restoredContext: restoredBulkhead });

/**
 * The machine of {@link adaptiveLimit}. Its input needs `rule` and `queueLength`, and its states are `open` and `full`.
 */
export const adaptiveLimitMachine: Standalone<typeof adaptiveLimit> = standalone(adaptiveLimit, {
  restoredContext: restoredBulkhead,
});

/**
 * The machine of {@link rateLimit}. It is `pacing` while a call waits, and otherwise `open`. With `per: 'caller'`, each
 * `from` has a quota of its own.
 */
export const limiterPolicyMachine: Standalone<typeof limiterPolicy> = standalone(limiterPolicy, {
  restoredContext: restoredLimiter,
});

/**
 * The machine of {@link retryBudget}. Its input needs `budget` and `counts`, and its only state is `counting`. First
 * attempts always pass. A call whose `attempt` is above 1 fails with `overBudget` if the budget can't afford it.
 */
export const retryBudgetMachine: Standalone<typeof retryBudget> = standalone(retryBudget, {
  restoredContext: restoredRetryBudget,
});
