/**
 * A client's session: its belief about its lease on the ensemble, and the connection that keeps the lease alive.
 *
 * Statechart:
 *   ● connecting       ──received [accepts]───────────────────────────────────────▶ connected
 *                      ──received [refuses | replaces]────────────────────────────▶ expired
 *                      ──close────────────────────────────────────────────────────▶ closed
 *                      ╌╌submit╌╌
 *     ∥ reaching       ──disconnected─────────────────────────────────────────────▶ .pausing
 *       ● dialling     ──opened───────────────────────────────────────────────────▶ handshaking
 *                      ──after dialTimeout────────────────────────────────────────▶ hangingUp
 *         handshaking  ──after connectTimeout─────────────────────────────────────▶ hangingUp
 *         hangingUp
 *         pausing      ──after reconnectWait──────────────────────────────────────▶ dialling
 *     ∥ believing
 *       ● deciding     ──always [givesUpAtFirst]──────────────────────────────────▶ counting
 *                      ──always [else]────────────────────────────────────────────▶ patient
 *         patient
 *         counting     ──opened [countsFromHeard]─────────────────────────────────▶ counting
 *                      ──after patience───────────────────────────────────────────▶ expired
 *     connected        ──disconnected─────────────────────────────────────────────▶ suspended
 *                      ──close────────────────────────────────────────────────────▶ closing
 *     ∥ hearing
 *       ● listening    ──received [deniesUs]──────────────────────────────────────▶ authFailed
 *                      ──received [isPong | isNext | isNotification | isAuth]─────▶ listening
 *                      ──received [else], after readTimeout [minds]───────────────▶ suspended.reaching.hangingUp
 *     ∥ sending
 *       ● resting        submit, received [restsWhenHearing],
 *                      ──after pingInterval [else]────────────────────────────────▶ resting
 *                      ──after pingInterval [pingedInVain]────────────────────────▶ suspended.reaching.hangingUp
 *     suspended        ──received [accepts]───────────────────────────────────────▶ connected
 *                      ──received [refuses | replaces], after mostSuspended───────▶ expired
 *                      ──close────────────────────────────────────────────────────▶ closed
 *                      ╌╌submit╌╌
 *     ∥ reaching       ──disconnected─────────────────────────────────────────────▶ .pausing
 *         dialling     ──opened───────────────────────────────────────────────────▶ handshaking
 *                      ──after dialTimeout────────────────────────────────────────▶ hangingUp
 *         handshaking  ──after connectTimeout─────────────────────────────────────▶ hangingUp
 *         hangingUp
 *       ● pausing      ──after reconnectWait──────────────────────────────────────▶ dialling
 *     ∥ believing
 *       ● deciding     ──always [givesUp]─────────────────────────────────────────▶ counting
 *                      ──always [else]────────────────────────────────────────────▶ patient
 *         patient
 *         counting     ──opened [countsFromHeard]─────────────────────────────────▶ counting
 *                      ──after patience───────────────────────────────────────────▶ expired
 *     closing          ──received [endsSession], disconnected, after readTimeout──▶ closed
 *                      ╌╌received, submit╌╌
 *     expired          ──disconnected [opensAnother], always [canOpenAnother]─────▶ connecting
 *                      ──close────────────────────────────────────────────────────▶ closed
 *                      ╌╌disconnected, submit╌╌
 *     authFailed       ──close────────────────────────────────────────────────────▶ closed
 *                      ╌╌disconnected, submit╌╌
 *     closed           ╌╌disconnected, submit╌╌
 *
 * Pings are timed from the last message *sent*, not received, because a client that only receives must still show that
 * it is alive. When a connection ends, every pending and queued request fails with ConnectionLoss, and may or may not
 * have happened. Watches are restored on the next connection, which reports any missed events. behaviour.ts has the
 * differences between client libraries.
 *
 * Source: ZooKeeper Programmer's Guide, "ZooKeeper Sessions"; `ClientCnxn` of 3.8 (connectTimeout, readTimeout,
 * SendThread.run, primeConnection, conLossPacket), which never declares its own session expired.
 */

import { setup } from 'xstate';
import type { ErrorName } from '../../zk/errors.ts';
import { authXid, noPassword, noSession, pingXid, setWatchesXid } from '../../zk/messages.ts';
import type { ConnectResponse, Notification, Reply, Request } from '../../zk/messages.ts';
import { fifoAt, emptyFifo, enqueued, fifoOf, fifoItems, without, type Fifo } from '../fifo.ts';
import { planAction, types, type Plan } from '../plan.ts';
import { clientPresets, dialTimeoutMs, nextDial, remainingWaitMs, pingIntervalMs, readTimeoutMs } from './behaviour.ts';
import type { ClientBehaviour } from './behaviour.ts';
import type {
  Credential,
  LoginError,
  Replied,
  SessionEffect,
  SessionEvent,
  SessionInput,
  Submit,
  PendingRequest,
} from './events.ts';
import { catchUp, fire, isWatching, noWatches, watchersOf, watchLeft, withoutWatches, withWatch } from './watches.ts';
import type { ClientWatches } from './watches.ts';
import { chrooted, stripChroot, unchrooted } from './chroot.ts';

export interface SessionContext {
  behaviour: ClientBehaviour;
  /** The session timeout asked for at every handshake. */
  askedMs: number;
  /** The timeout in force: the granted one, or until then the requested one. */
  timeoutMs: number;
  servers: number;
  order: readonly number[];
  /** The index in that order of the server to dial. */
  server: number;
  /** The index of the server that last accepted us. Coming back to it means that a whole round has failed. */
  home: number;
  /** The wait before the next dial, and after the next failed round. */
  waitMs: number;
  roundMs: number;
  chroot: string;
  maxRequestBytes?: number | undefined;
  sessionId: string;
  password: string;
  lastZxid: number;
  nextXid: number;
  /** Sent and not answered, oldest first: the ensemble answers in order. */
  pending: Fifo<Pending>;
  /** Not sent yet, because there is no connection. */
  queued: Fifo<PendingRequest>;
  /** Presented on every connection, in this order. */
  auth: readonly Credential[];
  /** The ids of unanswered auth requests. They are answered in order, but independently of other requests. */
  authPending: readonly string[];
  /** What requests fail with in the state `authFailed`. */
  loginError: LoginError;
  watches: ClientWatches;
  /** Uniform in [0, 1), drawn by the world when the last connection ended. */
  draw: number;
  /** Whether a server has ever accepted a connection. */
  met: boolean;
  /** Whether a connection exists or is being made. */
  dialled: boolean;
  /** Whether the last ping has yet to be answered. */
  pinged: boolean;
  /** How long the servers had been silent when the session was suspended. */
  silentMs: number;
}

type Received<M> = { message: M };
type Disconnected = Extract<SessionEvent, { type: 'disconnected' }>;

type Step = Plan<SessionContext, SessionEffect>;

type Pending = PendingRequest & { xid: number };
type Notified = Extract<SessionEffect, { type: 'notified' }>;

/** Finding a server and being accepted, with or without a session to resume. */
const reaching = {
  states: {
    dialling: { entry: 'dial', on: { opened: 'handshaking' }, after: { dialTimeout: 'hangingUp' } },
    handshaking: { entry: 'introduce', after: { connectTimeout: 'hangingUp' } },
    hangingUp: { entry: 'hangUp' },
    pausing: { after: { reconnectWait: 'dialling' } },
  },
  on: { disconnected: { target: '.pausing', actions: 'failAttempt' } },
} as const;

/** How long the client believes that its session may still exist. It counts down, unless it leaves expiry to others. */
const believing = <const Guard extends string>(counts: Guard) =>
  ({
    initial: 'deciding',
    states: {
      deciding: { always: [{ guard: counts, target: 'counting' }, { target: 'patient' }] },
      patient: {},
      counting: {
        on: { opened: { guard: 'countsFromHeard', target: 'counting', reenter: true, actions: 'noteContact' } },
        after: { patience: { target: '#session.expired', actions: 'expireByClock' } },
      },
    },
  }) as const;

const seekingOn = {
  submit: { actions: 'hold' },
  received: [
    { guard: 'accepts', target: 'connected', actions: 'accept' },
    { guard: 'refuses', target: 'expired', actions: 'expire' },
    // The server offers another session, as ClickHouse Keeper does when ours has ended. We didn't ask for it, so we
    // close it.
    { guard: 'replaces', target: 'expired', actions: ['expire', 'disown'] },
  ],
  close: 'closed',
} as const;

export const sessionMachine = setup({
  types: types<SessionInput, SessionContext, SessionEvent, SessionEffect>(),
  delays: {
    dialTimeout: ({ context }) => dialTimeoutMs(context.behaviour, context.timeoutMs, context.servers),
    connectTimeout: ({ context }) => context.timeoutMs / context.servers,
    readTimeout: ({ context }) => readTimeoutMs(context.timeoutMs),
    pingInterval: ({ context }) => pingIntervalMs(context.behaviour, context.timeoutMs, context.draw),
    reconnectWait: ({ context }) => context.waitMs,
    mostSuspended: ({ context }) => context.timeoutMs * (context.behaviour.givesUp?.mostSuspended ?? Infinity),
    patience: ({ context }) => remainingWaitMs(context.behaviour, context.timeoutMs, context.silentMs),
  },
  guards: {
    accepts: ({ context, event }) =>
      isConnected(event) &&
      event.message.timeoutMs > 0 &&
      [noSession, event.message.sessionId].includes(context.sessionId),
    refuses: ({ event }) => isConnected(event) && event.message.timeoutMs <= 0,
    replaces: ({ event }) => isConnected(event) && event.message.timeoutMs > 0,
    isPong: ({ event }) => isReply(event) && event.message.xid === pingXid,
    isNext: ({ context, event }) => isReply(event) && event.message.xid === fifoAt(context.pending, 0)?.xid,
    isAuth: ({ event }) => isReply(event) && event.message.xid === authXid,
    deniesUs: ({ event }) => isReply(event) && loginErrorIn(event.message) !== undefined,
    isNotification: ({ event }) => event.type === 'received' && event.message.type === 'notification',
    endsSession: ({ context, event }) =>
      isReply(event) &&
      event.message.xid === fifoAt(context.pending, 0)?.xid &&
      fifoAt(context.pending, 0)?.request.op === 'closeSession',
    minds: ({ context }) => context.behaviour.hangsUp === 'afterReadTimeout',
    pingedInVain: ({ context }) => context.behaviour.hangsUp === 'onUnansweredPing' && context.pinged,
    restsWhenHearing: ({ context }) => context.behaviour.ping.since === 'sentOrHeard',
    givesUp: ({ context }) => context.behaviour.givesUp !== null,
    givesUpAtFirst: ({ context: { behaviour, sessionId } }) =>
      behaviour.givesUp?.since === 'heard' && !(behaviour.givesUp.waitsForFirst && sessionId === noSession),
    countsFromHeard: ({ context }) => context.behaviour.givesUp?.since === 'heard',
    opensAnother: ({ context }) => context.behaviour.afterExpiry === 'opensAnother',
    canOpenAnother: ({ context }) => context.behaviour.afterExpiry === 'opensAnother' && !context.dialled,
  },
  actions: {
    dial: act(dial),
    hangUp: act(hangUp),
    introduce: act(introduce),
    accept: act((context, { message }: Received<ConnectResponse>) => accept(context, message)),
    lose: act(lose),
    failAttempt: act(failAttempt),
    giveUpSilent: act(giveUpSilent),
    giveUpConfused: act((context) => giveUpConnection(context, 0)),
    suspend: act(suspend),
    ask: act(ask),
    askToClose: act((context) => ask(context, closing)),
    hold: act(hold),
    answer: act((context, { message }: Received<Reply>) => answer(context, message)),
    answerAuth: act(answerAuth),
    notify: act((context, { message }: Received<Notification>) => notify(context, message)),
    ping: act(() => ({ change: { pinged: true }, effects: [ping] })),
    noteLife: act(() => ({ change: { pinged: false }, effects: [] })),
    noteContact: act(() => ({ change: { silentMs: 0 }, effects: [] })),
    noteGone: act(() => ({ change: { dialled: false }, effects: [] })),
    expire: act((context) => expire(context, 'ensemble')),
    disown: act(({ nextXid }) => ({
      change: {},
      effects: [{ type: 'send', message: { type: 'request', xid: nextXid, request: { op: 'closeSession' } } }],
    })),
    expireByClock: act((context) => expire(context, 'clock')),
    denied: act((context, { message }: Received<Reply>) => deny(context, loginErrorIn(message)!)),
    refuse: act((_context, { id }: Submit) => refusal(id, 'SessionExpired')),
    refuseUnknown: act(({ loginError }, { id }: Submit) => refusal(id, loginError)),
    end: act((context) => failAndAnnounce(context, 'ConnectionLoss', { type: 'closed' })),
  },
}).createMachine({
  id: 'session',
  context: ({ input }) => freshContext(input),
  initial: 'connecting',
  states: {
    connecting: {
      tags: 'waits',
      description: 'connects',
      type: 'parallel',
      states: { reaching: { initial: 'dialling', ...reaching }, believing: believing('givesUpAtFirst') },
      on: seekingOn,
    },
    connected: {
      tags: 'holds',
      description: 'is connected',
      type: 'parallel',
      on: {
        disconnected: { target: 'suspended', actions: 'lose' },
        close: 'closing',
      },
      states: {
        // Each region has one inner state, because a region that re-entered itself would restart its sibling. Hearing
        // comes first: if it ends the connection, the message needs no further handling.
        hearing: {
          initial: 'listening',
          states: {
            listening: {
              on: {
                received: [
                  { guard: 'deniesUs', target: '#session.authFailed', actions: 'denied' },
                  { guard: 'isPong', target: 'listening', reenter: true, actions: 'noteLife' },
                  { guard: 'isNext', target: 'listening', reenter: true, actions: 'answer' },
                  { guard: 'isNotification', target: 'listening', reenter: true, actions: 'notify' },
                  { guard: 'isAuth', target: 'listening', reenter: true, actions: 'answerAuth' },
                  // An answer out of order: the stream cannot be trusted any more.
                  { target: '#session.suspended.reaching.hangingUp', actions: 'giveUpConfused' },
                ],
              },
              after: {
                readTimeout: {
                  guard: 'minds',
                  target: '#session.suspended.reaching.hangingUp',
                  actions: 'giveUpSilent',
                },
              },
            },
          },
        },
        sending: {
          initial: 'resting',
          states: {
            resting: {
              on: {
                submit: { target: 'resting', reenter: true, actions: 'ask' },
                received: { guard: 'restsWhenHearing', target: 'resting', reenter: true },
              },
              after: {
                pingInterval: [
                  { guard: 'pingedInVain', target: '#session.suspended.reaching.hangingUp', actions: 'giveUpSilent' },
                  { target: 'resting', reenter: true, actions: 'ping' },
                ],
              },
            },
          },
        },
      },
    },
    suspended: {
      tags: 'doubtful',
      description: 'is disconnected',
      type: 'parallel',
      entry: 'suspend',
      states: { reaching: { initial: 'pausing', ...reaching }, believing: believing('givesUp') },
      on: seekingOn,
      after: { mostSuspended: { target: 'expired', actions: 'expireByClock' } },
    },
    closing: {
      tags: 'calls',
      description: 'closes its session',
      entry: 'askToClose',
      on: {
        received: [
          { guard: 'endsSession', target: 'closed', actions: 'answer' },
          { guard: 'isNext', actions: 'answer' },
          { guard: 'isNotification', actions: 'notify' },
          { guard: 'isAuth', actions: 'answerAuth' },
        ],
        disconnected: { target: 'closed', actions: 'noteGone' },
        submit: { actions: 'refuse' },
      },
      after: { readTimeout: 'closed' },
    },
    expired: {
      tags: 'lost',
      description: 'has lost its session',
      entry: 'hangUp',
      always: { guard: 'canOpenAnother', target: 'connecting' },
      on: {
        disconnected: [{ guard: 'opensAnother', target: 'connecting', actions: 'noteGone' }, { actions: 'noteGone' }],
        submit: { actions: 'refuse' },
        close: 'closed',
      },
    },
    authFailed: {
      tags: 'other',
      description: 'can’t log in',
      entry: 'hangUp',
      on: { disconnected: { actions: 'noteGone' }, submit: { actions: 'refuseUnknown' }, close: 'closed' },
    },
    closed: {
      tags: 'done',
      description: 'has closed its session',
      entry: ['end', 'hangUp'],
      on: { disconnected: { actions: 'noteGone' }, submit: { actions: 'refuse' } },
    },
  },
});

function freshContext(input: SessionInput): SessionContext {
  const { timeoutMs, servers, behaviour = clientPresets.zooKeeper38 } = input;
  const { sessionId, password, lastZxid } = input.resume ?? { sessionId: noSession, password: noPassword, lastZxid: 0 };
  return {
    behaviour,
    askedMs: timeoutMs,
    timeoutMs,
    servers,
    order: input.order ?? Array.from({ length: servers }, (_, index) => index),
    server: 0,
    home: 0,
    waitMs: 0,
    roundMs: behaviour.reconnect.afterRound.firstMs,
    chroot: input.chroot ?? '',
    maxRequestBytes: input.maxRequestBytes,
    sessionId,
    password,
    lastZxid,
    nextXid: 1,
    pending: emptyFifo,
    queued: emptyFifo,
    auth: input.auth ?? [],
    authPending: [],
    loginError: 'AuthFailed',
    watches: noWatches,
    draw: 0,
    met: false,
    dialled: false,
    pinged: false,
    silentMs: 0,
  };
}

/**
 * Equivalent to `{ ...context, ...change }`. Naming the fields gives every context the same object shape. A session
 * changes with every message, and a spread takes many times as long.
 */
function changed(context: SessionContext, change: Partial<SessionContext>): SessionContext {
  const copy: SessionContext = {
    behaviour: context.behaviour,
    askedMs: context.askedMs,
    timeoutMs: context.timeoutMs,
    servers: context.servers,
    order: context.order,
    server: context.server,
    home: context.home,
    waitMs: context.waitMs,
    roundMs: context.roundMs,
    chroot: context.chroot,
    maxRequestBytes: context.maxRequestBytes,
    sessionId: context.sessionId,
    password: context.password,
    lastZxid: context.lastZxid,
    nextXid: context.nextXid,
    pending: context.pending,
    queued: context.queued,
    auth: context.auth,
    authPending: context.authPending,
    loginError: context.loginError,
    watches: context.watches,
    draw: context.draw,
    met: context.met,
    dialled: context.dialled,
    pinged: context.pinged,
    silentMs: context.silentMs,
  };
  return Object.assign(copy, change);
}

/** The id of the session's own internal requests. Their outcomes are not reported. */
export const ownId = 'session/own';

function isConnected(event: SessionEvent): event is { type: 'received'; message: ConnectResponse } {
  return event.type === 'received' && event.message.type === 'connected';
}

function isReply(event: SessionEvent): event is { type: 'received'; message: Reply } {
  return event.type === 'received' && event.message.type === 'reply';
}

/**
 * A server that requires a login refuses the first request or ping of every connection, and hangs up. Reconnecting would
 * go on forever.
 */
export function loginErrorIn({ xid, error }: Reply): LoginError | undefined {
  return error === 'SessionClosedRequireSaslAuth' || (error === 'AuthFailed' && xid === authXid) ? error : undefined;
}

function act(plan: (context: SessionContext, event: never) => Step) {
  return planAction<SessionContext, SessionEvent, SessionEffect>((context, event) => {
    const { change, effects } = plan(context, event);
    return { context: changed(context, change), effects };
  });
}

export const ping = { type: 'send', message: { type: 'request', xid: pingXid, request: { op: 'ping' } } } as const;
const closing = { id: ownId, request: { op: 'closeSession' } } as const;

function refusal(id: string, error: 'SessionExpired' | LoginError): Step {
  return { change: {}, effects: [{ type: 'replied', id, error, body: null }] };
}

function dial({ order, server }: SessionContext): Step {
  return { change: { dialled: true }, effects: [{ type: 'connect', server: order[server]! }] };
}

function hangUp({ dialled }: SessionContext): Step {
  return { change: {}, effects: dialled ? [{ type: 'disconnect' }] : [] };
}

function introduce({ lastZxid, askedMs, sessionId, password }: SessionContext): Step {
  const message = { type: 'connect', lastZxidSeen: lastZxid, timeoutMs: askedMs, sessionId, password };
  return { change: { met: true }, effects: [{ type: 'send', message }] };
}

/** The ensemble has granted the session; the connection is announced before anything is sent on it. */
function accept(context: SessionContext, { sessionId, password, timeoutMs }: ConnectResponse): Step {
  const { change, effects } = begin(context);
  const { firstMs } = context.behaviour.reconnect.afterRound;
  return {
    change: { sessionId, password, timeoutMs, home: context.server, roundMs: firstMs, pinged: false, ...change },
    effects: [{ type: 'connected', sessionId, timeoutMs }, ...effects],
  };
}

/** The connection has ended: its pending requests are lost, and the next server is up. */
function lose(context: SessionContext, event: Disconnected): Step {
  const { change, effects } = fail(context, 'ConnectionLoss');
  return { change: { silentMs: event.silentMs ?? 0, ...change, ...next(context, event) }, effects };
}

/** The connection attempt failed, or a connection that we had already abandoned has ended. */
function failAttempt(context: SessionContext, event: Disconnected): Step {
  if (context.behaviour.queued === 'waitForConnection') return { change: next(context, event), effects: [] };
  const { change, effects } = fail(context, 'ConnectionLoss');
  return { change: Object.assign(change, next(context, event)), effects };
}

/** The server has been silent for too long, or sent something invalid. @param silentMs since its last message. */
function giveUpConnection(context: SessionContext, silentMs: number): Step {
  const { change, effects } = fail(context, 'ConnectionLoss');
  return { change: { silentMs, ...change }, effects };
}

function giveUpSilent(context: SessionContext): Step {
  return giveUpConnection(context, readTimeoutMs(context.timeoutMs));
}

/** The session is over, and its state is of no use to the next one. */
function expire(context: SessionContext, by: 'ensemble' | 'clock'): Step {
  const { change, effects } = fail(context, 'SessionExpired');
  const { askedMs, behaviour } = context;
  const fresh = { sessionId: noSession, password: noPassword, lastZxid: 0, watches: noWatches, timeoutMs: askedMs };
  const roundMs = behaviour.reconnect.afterRound.firstMs;
  return { change: { roundMs, ...fresh, ...change }, effects: [...effects, { type: 'expired', by }] };
}

function next(context: SessionContext, { draw }: Disconnected): Partial<SessionContext> {
  return { draw, dialled: false, ...nextDial(context.behaviour, context, draw) };
}

/** The highest xid; after it comes 1. Source: `ClientCnxn.getXid`. */
const maxXid = 2 ** 31 - 2;

function ask(context: SessionContext, { id, request, watcher }: PendingRequest): Step {
  if (request.op === 'auth') return showCredential(context, id, request);
  const pending = numbered(waiting(id, chrooted(request, context.chroot), watcher), context.nextXid);
  return {
    change: { pending: enqueued(context.pending, pending), nextXid: xidAfter(pending.xid) },
    effects: [sent(pending)],
  };
}

function hold(context: SessionContext, { id, request, watcher }: PendingRequest): Step {
  if (request.op === 'auth') return { change: showCredential(context, id, request).change, effects: [] };
  const queued = waiting(id, chrooted(request, context.chroot), watcher);
  return { change: { queued: enqueued(context.queued, queued) }, effects: [] };
}

function showCredential(context: SessionContext, id: string, request: Request & { op: 'auth' }): Step {
  const { scheme, auth } = request;
  return {
    change: { auth: [...context.auth, { scheme, auth }], authPending: [...context.authPending, id] },
    effects: [{ type: 'send', message: { type: 'request', xid: authXid, request } }],
  };
}

/** What a new connection sends first: our credentials, our watches, and then the queued requests. */
function begin(context: SessionContext): Step {
  const { auth, authPending, watches, lastZxid, queued } = context;
  const again = context.behaviour.watches === 'setAgain' ? catchUp(watches, lastZxid, context.maxRequestBytes) : [];
  let nextXid = context.nextXid;
  const pending = Array.from(fifoItems(queued), (request) => {
    const xid = nextXid;
    nextXid = xidAfter(xid);
    return numbered(request, xid);
  });
  const all = [...Array.from(again, (request): Pending => ({ id: ownId, xid: setWatchesXid, request })), ...pending];
  const shown = Array.from(auth, ({ scheme, auth }): SessionEffect => {
    return { type: 'send', message: { type: 'request', xid: authXid, request: { op: 'auth', scheme, auth } } };
  });
  const before = Array.from({ length: auth.length - authPending.length }, () => ownId);
  return {
    change: { pending: fifoOf(all), nextXid, queued: emptyFifo, authPending: [...before, ...authPending] },
    effects: [...shown, ...Array.from(all, sent)],
  };
}

/** Delivers the answer to the oldest request, and remembers any watch that it set. */
function answer(context: SessionContext, { error, body, zxid }: Reply): Step {
  const { id, request, watcher } = fifoAt(context.pending, 0)!;
  const left = watchLeft(request, error);
  const settled = error === null ? withoutWatches(context.watches, request) : context.watches;
  const unwatched = settled === context.watches ? [] : goneFrom(settled, watchersOf(context.watches));
  const watches =
    left && 'path' in request ? withWatch(settled, left, { path: request.path, watcher: watcher ?? '' }) : settled;
  // Until all watches are restored, another connection would have to ask for the same missed events.
  const isCaughtUp = zxid > 0 && fifoAt(context.pending, 1)?.xid !== setWatchesXid;
  const change = { pending: without(context.pending, 1), watches, lastZxid: isCaughtUp ? zxid : context.lastZxid };
  if (id === ownId) return { change, effects: [] };
  // Field by field: this runs for every answer, and the optional fields are usually absent.
  const replied: Replied =
    error === null
      ? { type: 'replied', id, error, body: unchrooted(body, context.chroot) }
      : { type: 'replied', id, error, body };
  if (left !== undefined && watcher !== undefined) replied.watching = true;
  if (unwatched.length > 0) replied.unwatched = unwatched;
  return { change, effects: [replied] };
}

function answerAuth({ authPending: [id = ownId, ...authPending] }: SessionContext): Step {
  const replied: Replied = { type: 'replied', id, error: null, body: { op: 'auth' } };
  return { change: { authPending }, effects: id === ownId ? [] : [replied] };
}

function notify(context: SessionContext, { event, path }: Notification): Step {
  const fired = fire(context.watches, event, path);
  const watchers = fired.watchers.filter((watcher) => watcher !== '');
  const unwatched = watchers.filter((watcher) => !isWatching(fired.watches, watcher));
  const notified: Notified = { type: 'notified', event, path: stripChroot(path, context.chroot) };
  if (watchers.length > 0) notified.watchers = watchers;
  if (unwatched.length > 0) notified.unwatched = unwatched;
  return { change: { watches: fired.watches }, effects: [notified] };
}

/** Fails every request with the same error. Each may or may not have happened; the caller must find out. */
function fail(context: SessionContext, error: ErrorName): Step {
  const ids = [...fifoItems(context.pending), ...fifoItems(context.queued)]
    .flatMap(({ id }) => id)
    .concat(context.authPending);
  return {
    change: { pending: emptyFifo, queued: emptyFifo, authPending: [] },
    effects: ids.flatMap((id) => (id === ownId ? [] : { type: 'replied', id, error, body: null })),
  };
}

function failAndAnnounce(context: SessionContext, error: ErrorName, announcement: SessionEffect): Step {
  const { change, effects } = fail(context, error);
  return { change, effects: [...effects, announcement] };
}

function deny(context: SessionContext, error: LoginError): Step {
  const { change, effects } = failAndAnnounce(context, error, { type: 'authFailed', error });
  return { change: { loginError: error, ...change }, effects };
}

/** Reports that there is no connection, and forgets the watches if this kind of client does. */
function suspend({ behaviour, watches }: SessionContext): Step {
  if (behaviour.watches === 'setAgain') return { change: {}, effects: [{ type: 'suspended' }] };
  const unwatched = goneFrom(noWatches, watchersOf(watches));
  return {
    change: { watches: noWatches },
    effects: [{ type: 'suspended', ...(unwatched.length > 0 && { unwatched }) }],
  };
}

/** Those of the named watchers that have no watch left. */
function goneFrom(watches: ClientWatches, watchers: Iterable<string>): string[] {
  const named = [...watchers].filter((watcher) => watcher !== '');
  if (named.length === 0) return [];
  const still = watchersOf(watches);
  return named.filter((watcher) => !still.has(watcher));
}

function waiting(id: string, request: Request, watcher: string | undefined): PendingRequest {
  return watcher === undefined ? { id, request } : { id, request, watcher };
}

function numbered({ id, request, watcher }: PendingRequest, xid: number): Pending {
  return watcher === undefined ? { id, request, xid } : { id, request, watcher, xid };
}

function xidAfter(xid: number): number {
  return xid === maxXid ? 1 : xid + 1;
}

function sent({ xid, request }: Pending): SessionEffect {
  return { type: 'send', message: { type: 'request', xid, request } };
}
