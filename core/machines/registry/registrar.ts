/**
 * Registers a service as an ephemeral znode, which lasts as long as the session that created it.
 *
 * Statechart:
 *   * in any state  ──connected [registersAgain]───────────────────────────────────────▶ .registering
 *                   ──withdraw─────────────────────────────────────────────────────────▶ .withdrawing
 *   ● away          ──connected────────────────────────────────────────────────────────▶ registering
 *     registering   ──replied [isRefused]──────────────────────────────────────────────▶ refused
 *     ● making      ──replied [answer(register, null) | answer(register, NodeExists)]──▶ registered
 *                   ──replied [looksWhoseItIs]─────────────────────────────────────────▶ looking
 *                   ──replied [isInTheWay]─────────────────────────────────────────────▶ deleting
 *                   ──replied [answer(register, NoNode)]───────────────────────────────▶ makingList
 *                   ──replied [answer(register, ConnectionLoss)]───────────────────────▶ making
 *                   ──replied [answer(register, SessionExpired)]───────────────────────▶ away
 *       makingList  ──replied [isRefused]──────────────────────────────────────────────▶ refused
 *                   ──replied [isAboutList]────────────────────────────────────────────▶ making
 *       deleting    ──replied──────────────────────────────────────────────────────────▶ making
 *       looking     ──replied [ours]───────────────────────────────────────────────────▶ registered
 *                   ──replied [answer(look, null)]─────────────────────────────────────▶ waiting
 *                   ──replied [answer(look, NoNode)]───────────────────────────────────▶ making
 *                   ──replied [answer(look, ConnectionLoss)]───────────────────────────▶ looking
 *                   ──replied [answer(look, SessionExpired)]───────────────────────────▶ away
 *       waiting     ──notified [hasGone]───────────────────────────────────────────────▶ making
 *                   ──notified [needsWatch], connected─────────────────────────────────▶ looking
 *     registered    ──notified [isMissing], replied [isMissing]────────────────────────▶ registering
 *                   ──replied [isTaken]────────────────────────────────────────────────▶ registering.waiting
 *                   ╌╌notified, connected╌╌
 *     refused
 *     withdrawing   ──connected [registersAgain]───────────────────────────────────────▶ withdrawn
 *     ● looking     ──replied [ours]───────────────────────────────────────────────────▶ deleting
 *                   ──replied [answer(look, ConnectionLoss)]───────────────────────────▶ looking
 *                   ──replied [hasLooked]──────────────────────────────────────────────▶ withdrawn
 *       deleting    ──replied [answer(delete, ConnectionLoss)]─────────────────────────▶ looking
 *                   ──replied [hasDeleted]─────────────────────────────────────────────▶ withdrawn
 *     withdrawn     ╌╌connected╌╌
 *
 * There are five strategies, and the first three are common and wrong:
 * - `once` registers at start-up, and assumes that an existing entry is its own.
 * - `replacing` registers at start-up, and deletes any existing entry.
 * - `everySession` is like `once`, but in each new session.
 * - `replacingEverySession` is like `replacing`, but in each new session.
 * - `ownEntry` checks the owner in each new session, and waits for another session's entry to go.
 *
 * Source: ZooKeeper Programmer's Guide, "Ephemeral Nodes"; akka-zk-cluster-seed issue 7, "Issues with fast restart and ephemeral
 * nodes"; apache/storm issue 5723.
 */

import { assign, emit, setup } from 'xstate';
import type { ErrorName } from '../../zk/errors.ts';
import { ancestorsOf, parentOf } from '../../zk/paths.ts';
import { submit, type Replied, type WatchNotice, type Submit } from '../session/events.ts';
import { requesting, outcomeOf, isNotified, statIn, createEmpty } from '../session/replies.ts';
import { planAction, noChange, emits, types } from '../plan.ts';

export interface RegistrarInput {
  /** The entry: `/services/ana`. Missing ancestors are created. */
  path: string;
  strategy: 'once' | 'replacing' | 'everySession' | 'replacingEverySession' | 'ownEntry';
  /** The entry's data, in base64. Empty by default. */
  data?: string | null;
  /** Whether it watches its entry and re-creates it after a deletion. For the strategy `ownEntry`. */
  restores?: boolean;
}

interface RegistrarContext extends RegistrarInput {
  /** The session in which it registered last, or tried to. */
  sessionId: string;
}

type RegistrarEvent =
  | { type: 'connected'; sessionId: string }
  | WatchNotice
  /** Deregisters the service. */
  | { type: 'withdraw' }
  | Replied;

type RegistrarEffect = Submit<Purpose>;
type Purpose = 'makeAbove' | 'makeList' | 'register' | 'look' | 'attend' | 'delete';

const act = planAction<RegistrarContext, RegistrarEvent, RegistrarEffect>;
const answer = (of: Purpose, error: ErrorName | null) => ({ type: 'answer', params: { of, error } }) as const;

export const registrarMachine = setup({
  types: types<RegistrarInput, RegistrarContext, RegistrarEvent, RegistrarEffect>(),
  guards: {
    registersAgain: ({ context, event }) =>
      ['everySession', 'replacingEverySession', 'ownEntry'].includes(context.strategy) &&
      event.type === 'connected' &&
      event.sessionId !== context.sessionId,
    answer: ({ event }, { of, error }: { of: Purpose; error: ErrorName | null }) => outcomeOf(event, of) === error,
    looksWhoseItIs: ({ context, event }) =>
      context.strategy === 'ownEntry' && outcomeOf(event, 'register') === 'NodeExists',
    isInTheWay: ({ context, event }) =>
      ['replacing', 'replacingEverySession'].includes(context.strategy) &&
      outcomeOf(event, 'register') === 'NodeExists',
    hasLooked: ({ event }) => event.type === 'replied' && event.id === 'look',
    hasDeleted: ({ event }) => event.type === 'replied' && event.id === 'delete',
    isAboutList: ({ event }) => event.type === 'replied' && event.id === 'makeList',
    /** An error that a retry won't fix. */
    isRefused: ({ event }) =>
      event.type === 'replied' &&
      event.id !== 'makeAbove' &&
      ![null, 'ConnectionLoss', 'SessionExpired'].includes(event.error) &&
      (event.error !== 'NodeExists' || event.id === 'look') &&
      (event.error !== 'NoNode' || event.id === 'makeList'),
    ours: ({ context, event }) =>
      outcomeOf(event, 'look') === null && statIn(event).ephemeralOwner === context.sessionId,
    hasGone: ({ context, event }) => isNotified(event, 'NodeDeleted', context.path),
    isMissing: ({ context, event }) =>
      context.restores === true &&
      (outcomeOf(event, 'attend') === 'NoNode' || isNotified(event, 'NodeDeleted', context.path)),
    isTaken: ({ context, event }) =>
      outcomeOf(event, 'attend') === null && statIn(event).ephemeralOwner !== context.sessionId,
    /** A watch fires once, and some clients forget theirs when they reconnect. */
    needsWatch: ({ context, event }) =>
      isNotified(event, 'NodeDataChanged', context.path) ||
      (event.type === 'connected' && event.sessionId === context.sessionId),
  },
  actions: {
    meetSession: assign(({ event }) => ({ sessionId: (event as { sessionId: string }).sessionId })),
    /** Doesn't wait for the ancestors: the reply for the list itself shows whether they exist. */
    makeList: act((context) => {
      const list = parentOf(context.path)!;
      const make = (of: Purpose, path: string) => submit(of, createEmpty(path, 'persistent'));
      return emits(...ancestorsOf(list).map((path) => make('makeAbove', path)), make('makeList', list));
    }),
    register: emit(({ context: { path, data = '' } }) =>
      submit('register', { op: 'create', path, data, mode: 'ephemeral' }),
    ),
    delete: emit(({ context: { path } }) => submit('delete', { op: 'delete', path, version: -1 })),
    look: emit(({ context: { path } }) => submit('look', { op: 'exists', path, watch: true })),
    /** Sets no watch. */
    lookOnce: emit(({ context: { path } }) => submit('look', { op: 'exists', path, watch: false })),
    attend: act(({ path, restores }) =>
      restores ? emits(submit('attend', { op: 'exists', path, watch: true })) : noChange,
    ),
  },
}).createMachine({
  id: 'registrar',
  context: ({ input }) => ({ sessionId: '', ...input }),
  initial: 'away',
  on: {
    connected: { guard: 'registersAgain', target: '.registering', actions: 'meetSession' },
    withdraw: '.withdrawing',
  },
  states: {
    away: {
      tags: 'waits',
      description: 'connects',
      on: { connected: { target: 'registering', actions: 'meetSession' } },
    },
    registering: {
      tags: 'calls',
      description: 'registers',
      initial: 'making',
      on: { replied: { guard: 'isRefused', target: 'refused' } },
      states: {
        making: requesting('register', [
          { guard: answer('register', null), target: '#registrar.registered' },
          { guard: 'looksWhoseItIs', target: 'looking' },
          { guard: 'isInTheWay', target: 'deleting' },
          { guard: answer('register', 'NodeExists'), target: '#registrar.registered' },
          { guard: answer('register', 'NoNode'), target: 'makingList' },
          { guard: answer('register', 'ConnectionLoss'), target: 'making', reenter: true },
          { guard: answer('register', 'SessionExpired'), target: '#registrar.away' },
        ]),
        makingList: requesting('makeList', [
          { guard: 'isRefused', target: '#registrar.refused' },
          { guard: 'isAboutList', target: 'making' },
        ]),
        deleting: { entry: 'delete', on: { replied: 'making' } },
        looking: requesting('look', [
          { guard: 'ours', target: '#registrar.registered' },
          { guard: answer('look', null), target: 'waiting' },
          { guard: answer('look', 'NoNode'), target: 'making' },
          { guard: answer('look', 'ConnectionLoss'), target: 'looking', reenter: true },
          { guard: answer('look', 'SessionExpired'), target: '#registrar.away' },
        ]),
        waiting: {
          tags: 'waits',
          description: 'waits for the old znode to go',
          // Some clients forget their watches when they reconnect.
          on: {
            notified: [
              { guard: 'hasGone', target: 'making' },
              { guard: 'needsWatch', target: 'looking' },
            ],
            connected: 'looking',
          },
        },
      },
    },
    registered: {
      tags: 'holds',
      description: 'is registered',
      entry: 'attend',
      on: {
        notified: [
          { guard: 'isMissing', target: 'registering' },
          { guard: 'needsWatch', actions: 'attend' },
        ],
        replied: [
          { guard: 'isMissing', target: 'registering' },
          { guard: 'isTaken', target: 'registering.waiting' },
        ],
        connected: { guard: 'needsWatch', actions: 'attend' },
      },
    },
    refused: { tags: 'lost', description: 'may not register' },
    withdrawing: {
      tags: 'calls',
      description: 'withdraws',
      initial: 'looking',
      // An entry of an earlier session has gone with it.
      on: { connected: { guard: 'registersAgain', target: 'withdrawn' } },
      states: {
        looking: requesting('lookOnce', [
          { guard: 'ours', target: 'deleting' },
          { guard: answer('look', 'ConnectionLoss'), target: 'looking', reenter: true },
          { guard: 'hasLooked', target: '#registrar.withdrawn' },
        ]),
        deleting: requesting('delete', [
          { guard: answer('delete', 'ConnectionLoss'), target: 'looking' },
          { guard: 'hasDeleted', target: '#registrar.withdrawn' },
        ]),
      },
    },
    // Even in a new session.
    withdrawn: { tags: 'done', description: 'has withdrawn', on: { connected: {} } },
  },
});
