/**
 * A server that grants one lease, to one holder at a time, for a term measured by its own clock.
 *
 * Statechart:
 *   * in any state  ╌╌fail╌╌
 *   ● free          ──acquire [else], renew [isRenewed]────────────▶ leased
 *                   ╌╌acquire, renew, release╌╌
 *     leased        ──acquire [isGranted], renew [isRenewed]───────▶ leased
 *                   ──release [isFreed], revoke, after restOfTerm──▶ free
 *                   ╌╌acquire, renew, release╌╌
 *
 * It needs no cooperation from the holder: once the term is over, the lease is free. Every grant carries a greater
 * token. `fail` makes it answer the next requests with an error, like a server that has lost its quorum. `revoke` takes
 * the lease back and notifies the holder.
 *
 * Without a disk (`leaseGrantorDisk`), a restart loses the token counter and the current holder.
 *
 * Source: Gray & Cheriton, Leases: An Efficient Fault-Tolerant Mechanism (1989); "Distributed Systems: Hard Lessons from
 * Production", whose cluster it stands in for.
 */

import { setup } from 'xstate';
import { clockOf, decideLease, noLease, type LeaseAnswer, type LeaseRequest, type LeaseTable } from './lease-table.ts';
import { planAction, updates, emits, types, post, type Plan, type Post } from '../plan.ts';

export interface LeaseGrantorInput {
  /** By the server's clock. */
  termMs: number;
  /** The milliseconds that the server's clock advances per millisecond; 1 by default. */
  rate?: number;
  /** Restored from disk after a restart. */
  table?: LeaseTable;
  heldFrom?: string | null;
}

/** The context fields that a server must persist for a restart to go unnoticed. */
export const leaseGrantorDisk: readonly (keyof Grantor)[] = ['table', 'heldFrom'];

interface Grantor {
  termMs: number;
  rate: number;
  table: LeaseTable;
  /** The requester of the current lease: the address to notify if it is revoked. */
  heldFrom: string | null;
  /** How many of the next requests are answered with an error. */
  toFail: number;
}

type Received<E> = E & { from: string; nowMs: number };

/** Run it `clocked`. */
type LeaseGrantorEvent =
  | Received<LeaseRequest>
  | { type: 'fail'; next: number; nowMs: number }
  | { type: 'revoke'; nowMs: number };

type Message = LeaseAnswer | { type: 'failed'; id: string; error: string } | { type: 'revoked'; token: number };

type LeaseGrantorEffect =
  | Post<Message>
  /** The ground truth, whatever the clients believe. */
  | { type: 'leased'; holder: string; token: number }
  | { type: 'ended'; holder: string; token: number };

type Step = Plan<Grantor, LeaseGrantorEffect>;

const act = planAction<Grantor, LeaseGrantorEvent, LeaseGrantorEffect>;

export const leaseGrantorMachine = setup({
  types: types<LeaseGrantorInput, Grantor, LeaseGrantorEvent, LeaseGrantorEffect>(),
  delays: { restOfTerm: ({ context, event }) => (context.table.untilMs - clockOf(context, event)) / context.rate },
  guards: {
    fails: ({ context }) => context.toFail > 0,
    isGranted: ({ context, event }) => answerTo(context, event).type === 'granted',
    isRenewed: ({ context, event }) => answerTo(context, event).type === 'renewed',
    isFreed: ({ context, event }) => decided(context, event as Received<LeaseRequest>).table.holder === null,
  },
  actions: {
    decide: act(decide),
    failOne: act(({ toFail }, { from, id }: Received<LeaseRequest>) => ({
      change: { toFail: toFail - 1 },
      effects: [post(from, { type: 'failed', id, error: 'unavailable' })],
    })),
    failNext: act((_, { next }: Extract<LeaseGrantorEvent, { type: 'fail' }>) => updates({ toFail: next })),
    end: act(end),
    revoke: act(revoke),
  },
}).createMachine({
  id: 'leaseGrantor',
  context: ({ input }) => ({ rate: 1, table: noLease, heldFrom: null, toFail: 0, ...input }),
  initial: 'free',
  on: { fail: { actions: 'failNext' } },
  states: {
    free: {
      tags: 'idle',
      description: 'has the lease to give',
      on: {
        acquire: [
          { guard: 'fails', actions: 'failOne' },
          { target: 'leased', actions: 'decide' },
        ],
        // After a restart, its disk may hold a lease that is still running.
        renew: [
          { guard: 'fails', actions: 'failOne' },
          { guard: 'isRenewed', target: 'leased', actions: 'decide' },
          { actions: 'decide' },
        ],
        release: [
          { guard: 'fails', actions: 'failOne' },
          { guard: 'isFreed', actions: ['end', 'decide'] },
          { actions: 'decide' },
        ],
      },
    },
    leased: {
      tags: 'holds',
      description: 'has granted the lease',
      on: {
        acquire: [
          { guard: 'fails', actions: 'failOne' },
          { guard: 'isGranted', target: 'leased', reenter: true, actions: 'decide' },
          { actions: 'decide' },
        ],
        renew: [
          { guard: 'fails', actions: 'failOne' },
          { guard: 'isRenewed', target: 'leased', reenter: true, actions: 'decide' },
          { actions: 'decide' },
        ],
        release: [
          { guard: 'fails', actions: 'failOne' },
          { guard: 'isFreed', target: 'free', actions: ['end', 'decide'] },
          { actions: 'decide' },
        ],
        revoke: { target: 'free', actions: ['revoke', 'end'] },
      },
      after: { restOfTerm: { target: 'free', actions: 'end' } },
    },
  },
});

function decided(context: Grantor, event: Received<LeaseRequest>) {
  return decideLease(context.table, event, clockOf(context, event), context.termMs);
}

const answerTo = (context: Grantor, event: LeaseGrantorEvent) =>
  decided(context, event as Received<LeaseRequest>).answer;

function decide(context: Grantor, event: Received<LeaseRequest>): Step {
  const { table, answer } = decided(context, event);
  const posted: LeaseGrantorEffect = post(event.from, answer);
  if (answer.type !== 'granted') return { change: { table }, effects: [posted] };
  if (answer.token === context.table.token) return { change: { table, heldFrom: event.from }, effects: [posted] };
  const leased: LeaseGrantorEffect = { type: 'leased', holder: event.holder, token: answer.token };
  // The previous term's timer may be due at this very instant, or overdue.
  return { change: { table, heldFrom: event.from }, effects: [...end(context).effects, leased, posted] };
}

function end({ table }: Grantor): Step {
  const { holder, token } = table;
  return {
    change: { table: { ...table, holder: null }, heldFrom: null },
    effects: holder === null ? [] : [{ type: 'ended', holder, token }],
  };
}

function revoke({ table, heldFrom }: Grantor): Step {
  return emits(post(heldFrom!, { type: 'revoked', token: table.token }));
}
