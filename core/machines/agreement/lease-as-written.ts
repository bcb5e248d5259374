/**
 * The published lease lock: one process answers requests from a cache for as long as the cache looks fresh.
 *
 * Statechart:
 *   * in any state  ──granted────────────▶ .held
 *                   ──lapsed [isThere]───▶ .unheld
 *                   ╌╌acquire, refused, worked, renewed, lapsed, failed╌╌
 *   ● unheld
 *     held          ──after restOfLease──▶ unheld
 *
 * It counts the lease from the arrival of the grant, by its own clock and without a margin. Every grant starts another
 * renewer, which renews after each 0.7 of the term. Renewal replies are ignored, so the cache goes stale while the
 * lease lives on. A renewer exits when the lease is over and dies on any other error, silently in both cases. There is
 * no release and no fencing token.
 *
 * A renewer sleeps in its own task, modelled as `work`, which can't be cancelled.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", the lease-based lock; *lease* read as a duration.
 */

import { setup } from 'xstate';
import { clockOf, type LeaseAnswer, type LeaseRequest } from './lease-table.ts';
import { planAction, emits, types, post, type Clocked, type Plan, type Post, type Work, type Worked } from '../plan.ts';

export interface LeaseAsWrittenInput {
  name: string;
  grantor: string;
  termMs: number;
  /** The milliseconds that the process's clock really advances per millisecond; 1 by default. */
  rate?: number;
}

interface Lock extends Required<LeaseAsWrittenInput> {
  /** By the process's clock. */
  cached: { holder: string; untilMs: number } | null;
  asked: number;
  /** Callers that wait for the answer to a request. */
  acquiring: readonly { id: string; holder: string; call: string }[];
  renewing: readonly { id: string; renewer: string }[];
  /** Every renewer ever started, with its holder. */
  renewers: readonly { renewer: string; holder: string }[];
}

/** Run it `clocked`. */
type LeaseAsWrittenEvent =
  | Clocked<{ type: 'acquire'; call: string; holder: string }>
  | Clocked<LeaseAnswer & { from: string }>
  | Clocked<{ type: 'failed'; id: string; error: string; from: string }>
  | Clocked<Worked>;

type LeaseAsWrittenEffect =
  | Post<LeaseRequest>
  | Work
  /** All that a caller is told: there is no token and no term. */
  | { type: 'acquired'; call: string; granted: boolean }
  | { type: 'threw'; call: string; error: string }
  /** Only recorded. The program never finds out. */
  | { type: 'renewerEnded'; renewer: string; error: string };

type Step = Plan<Lock, LeaseAsWrittenEffect>;
type EventOf<T extends LeaseAsWrittenEvent['type']> = Extract<LeaseAsWrittenEvent, { type: T }>;
type Answer = { id: string };

const act = planAction<Lock, LeaseAsWrittenEvent, LeaseAsWrittenEffect>;
const acquireOf = ({ acquiring }: Lock, event: object) => acquiring.find(({ id }) => id === (event as Answer).id);
const renewalOf = ({ renewing }: Lock, event: object) => renewing.find(({ id }) => id === (event as Answer).id);
const isFresh = (lock: Lock, event: object) => lock.cached !== null && clockOf(lock, event) < lock.cached.untilMs;

export const leaseAsWrittenMachine = setup({
  types: types<LeaseAsWrittenInput, Lock, LeaseAsWrittenEvent, LeaseAsWrittenEffect>(),
  delays: { restOfLease: ({ context, event }) => (context.cached!.untilMs - clockOf(context, event)) / context.rate },
  guards: {
    isCachedForAsker: ({ context, event }) =>
      isFresh(context, event) && context.cached!.holder === (event as EventOf<'acquire'>).holder,
    isCached: ({ context, event }) => isFresh(context, event),
    isOfAcquire: ({ context, event }) => acquireOf(context, event) !== undefined,
    isThere: ({ context }) => context.cached !== null,
  },
  actions: {
    answerTrue: act((_, { call }: EventOf<'acquire'>) => reply(call, true)),
    answerFalse: act((_, { call }: EventOf<'acquire'>) => reply(call, false)),
    propose: act(propose),
    keep: act(keep),
    announceRefused: act((lock, event: Answer) => reply(acquireOf(lock, event)!.call, false)),
    throw: act((lock, event: EventOf<'failed'>) =>
      emits({ type: 'threw', call: acquireOf(lock, event)!.call, error: event.error }),
    ),
    renew: act(renew),
    sleepAgain: act((lock, event: Answer) => emits(sleep(lock, renewalOf(lock, event)!.renewer))),
    drop: act((lock, event: Answer) => ({ change: { cached: null }, effects: [ended(lock, event, 'over')] })),
    dieOfNoKey: act((lock, event: Answer) => emits(ended(lock, event, 'noKey'))),
    die: act((lock, event: EventOf<'failed'>) => emits(ended(lock, event, event.error))),
  },
}).createMachine({
  id: 'leaseAsWritten',
  context: ({ input }) => ({
    rate: 1,
    cached: null,
    asked: 0,
    acquiring: [],
    renewing: [],
    renewers: [],
    ...input,
  }),
  initial: 'unheld',
  on: {
    acquire: [
      { guard: 'isCachedForAsker', actions: 'answerTrue' },
      { guard: 'isCached', actions: 'answerFalse' },
      { actions: 'propose' },
    ],
    granted: { target: '.held', actions: 'keep' },
    refused: { actions: 'announceRefused' },
    worked: { actions: 'renew' },
    // The reply is ignored, so the cache isn't refreshed.
    renewed: { actions: 'sleepAgain' },
    lapsed: [{ guard: 'isThere', target: '.unheld', actions: 'drop' }, { actions: 'dieOfNoKey' }],
    failed: [{ guard: 'isOfAcquire', actions: 'throw' }, { actions: 'die' }],
  },
  states: {
    unheld: { tags: 'idle', description: 'doesn’t hold the lease' },
    /** The cache's view. The program isn't told when it ends. */
    held: { tags: 'holds', description: 'believes it holds the lease', after: { restOfLease: 'unheld' } },
  },
});

function reply(call: string, granted: boolean): Step {
  return emits({ type: 'acquired', call, granted });
}

function propose(lock: Lock, { call, holder }: EventOf<'acquire'>): Step {
  const id = `${lock.name}-${lock.asked + 1}`;
  return {
    change: { asked: lock.asked + 1, acquiring: [...lock.acquiring, { id, holder, call }] },
    effects: [post(lock.grantor, { type: 'acquire', id, holder })],
  };
}

/** Counts from now, however long the reply was in flight. */
function keep(lock: Lock, event: EventOf<'granted'>): Step {
  const { holder, call } = acquireOf(lock, event)!;
  const renewer = `renewer-${lock.renewers.length + 1}`;
  const cached = { holder, untilMs: clockOf(lock, event) + lock.termMs };
  return {
    change: { cached, renewers: [...lock.renewers, { renewer, holder }] },
    effects: [{ type: 'acquired', call, granted: true }, sleep(lock, renewer)],
  };
}

function sleep({ termMs, rate }: Lock, renewer: string): LeaseAsWrittenEffect {
  return { type: 'work', id: renewer, forMs: (0.7 * termMs) / rate };
}

function renew(lock: Lock, { id: renewer }: EventOf<'worked'>): Step {
  const id = `${lock.name}-${lock.asked + 1}`;
  const { holder } = lock.renewers.find((candidate) => candidate.renewer === renewer)!;
  return {
    change: { asked: lock.asked + 1, renewing: [...lock.renewing, { id, renewer }] },
    effects: [post(lock.grantor, { type: 'renew', id, holder })],
  };
}

function ended(lock: Lock, event: Answer, error: string): LeaseAsWrittenEffect {
  return { type: 'renewerEnded', renewer: renewalOf(lock, event)!.renewer, error };
}
