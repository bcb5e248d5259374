/**
 * A server that gives one lock to one holder at a time: Redis, etcd, the Kubernetes API or PostgreSQL, depending on its rules.
 *
 * Statechart:
 *   ● starting    ──after 0─────────────────────────▶ serving
 *                 ──always [isNew]──────────────────▶ serving.free
 *                 ╌╌fault╌╌
 *     serving     ──acquire, renew, release, fault──▶ .deciding
 *                 ╌╌goingDown╌╌
 *     ● deciding  ──always [hasOwner]───────────────▶ taken
 *                 ──always [else]───────────────────▶ free
 *       free
 *       taken     ──after restOfTerm────────────────▶ deciding
 *
 * It watches a clock, a thread or a connection, never the work itself. It needs `lockServiceDisk`, and its rules say
 * what survives an outage. An outage is a crash, unless `goingDown` announces another kind. Limitation: it answers
 * after a single write, however many servers the real service has.
 *
 * Source: the measurements and the client code that `presets.ts` names.
 */

import { setup } from 'xstate';
import { planAction, updates, types, type Clocked } from '../plan.ts';
import { acquire, dueMs, expire, release, renew, type Received, type LedgerEffect } from './ledger.ts';
import type { LockRequest } from './messages.ts';
import type { ServerFailure, ServerRules } from './rules.ts';
import { noticeFault, recover, type FaultNews, type Server } from './troubles.ts';

export interface LockServiceInput {
  /** Its name as a participant. */
  name: string;
  rules: ServerRules;
}

export const lockServiceDisk: readonly (keyof Server)[] = [
  'owner',
  'line',
  'grants',
  'version',
  'letGo',
  'clock',
  'outage',
];

type GoingDown = Clocked<{ type: 'goingDown'; outage: ServerFailure }>;

/** Run it `clocked`, with `hearsFaults`. */
type LockServiceEvent = Received<LockRequest> | FaultNews | GoingDown;

const act = planAction<Server, LockServiceEvent, LedgerEffect>;

export const lockServiceMachine = setup({
  types: types<LockServiceInput, Server, LockServiceEvent, LedgerEffect>(),
  delays: { restOfTerm: ({ context, event }) => Math.max(0, dueMs(context) - event.nowMs) },
  guards: {
    isNew: ({ context }) => context.outage === null,
    hasOwner: ({ context }) => context.owner !== null,
  },
  actions: {
    acquire: act(acquire),
    renew: act(renew),
    release: act(release),
    expire: act(expire),
    noticeFault: act(noticeFault),
    recover: act(recover),
    expectCrash: act(() => updates({ outage: 'crash' as const })),
    noteOutage: act((_, { outage }: GoingDown) => updates({ outage })),
  },
}).createMachine({
  id: 'lockService',
  context: ({ input }) => ({
    owner: null,
    line: [],
    grants: 0,
    version: 0,
    letGo: {},
    clock: { rate: 1, offsetMs: 0 },
    skews: [],
    cutOff: [],
    closedMs: {},
    outage: null,
    ...input,
  }),
  initial: 'starting',
  states: {
    starting: {
      tags: 'still',
      description: 'is starting',
      always: { guard: 'isNew', target: 'serving.free', actions: 'expectCrash' },
      on: { fault: { actions: 'noticeFault' } },
      after: { 0: { target: 'serving', actions: ['recover', 'expire'] } },
    },
    serving: {
      initial: 'deciding',
      on: {
        acquire: { target: '.deciding', actions: ['expire', 'acquire'] },
        renew: { target: '.deciding', actions: ['expire', 'renew'] },
        release: { target: '.deciding', actions: ['expire', 'release'] },
        fault: { target: '.deciding', actions: 'noticeFault' },
        goingDown: { actions: 'noteOutage' },
      },
      states: {
        deciding: { always: [{ guard: 'hasOwner', target: 'taken' }, { target: 'free' }] },
        free: { tags: 'idle', description: 'has the lock to give' },
        taken: {
          tags: 'holds',
          description: 'has granted the lock',
          after: { restOfTerm: { target: 'deciding', actions: 'expire' } },
        },
      },
    },
  },
});
