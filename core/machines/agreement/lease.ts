/**
 * A lease holder that knows, by its own clock, when to stop believing that it holds the lease.
 *
 * Statechart:
 *   * in any state  ╌╌drawn, look, granted╌╌
 *   ● idle          ──acquire───────────────────────────────────────────────────────────▶ asking
 *                   ╌╌release╌╌
 *     asking        ──granted [isInTime]────────────────────────────────────────────────▶ held
 *                     granted [isOurs], refused [isOurs], failed [isOurs], release,
 *                   ──after answerTimeout───────────────────────────────────────────────▶ idle
 *                   ──refused [waits]───────────────────────────────────────────────────▶ waiting
 *                   ──redirected [isNamed]──────────────────────────────────────────────▶ asking
 *                   ──redirected [isOurs]───────────────────────────────────────────────▶ redirecting
 *                   ╌╌granted╌╌
 *     waiting       ──release───────────────────────────────────────────────────────────▶ idle
 *                   ──after othersRest──────────────────────────────────────────────────▶ asking
 *     redirecting   ──after redirectPause───────────────────────────────────────────────▶ asking
 *     held          ──look [isOver], lapsed [isOurs], revoked [isOurToken]──────────────▶ lost
 *                   ──release───────────────────────────────────────────────────────────▶ releasing
 *                   ╌╌look╌╌
 *     ∥ believing
 *       ● sure      ──renewed [isOurs]──────────────────────────────────────────────────▶ sure
 *                   ──after restOfLease─────────────────────────────────────────────────▶ lost
 *     ∥ renewing
 *       ● resting   ──after renewal─────────────────────────────────────────────────────▶ resting
 *                   ╌╌redirected╌╌
 *     lost          ──acquire───────────────────────────────────────────────────────────▶ asking
 *                   ──release───────────────────────────────────────────────────────────▶ idle
 *     releasing     ──released [isOurs], lapsed [isOurs], after answerTimeout [isOver]──▶ idle
 *                   ──after answerTimeout [else]────────────────────────────────────────▶ releasing
 *
 * It counts the lease from before its request, and for slightly less than the granted term: D (1-e)/(1+e), if each
 * clock may be off by e. So it stops believing no later than the grantor does. No margin helps if its process pauses
 * between reading the clock and acting, so the resource must still reject an old `token`.
 *
 * Renewals go out every `renewMs`, answered or not, so several can be lost. The program is told when the lease is lost,
 * and `look` answers from local state. A grant that arrives too late is released. A release names one request, because
 * a later request may have been granted the same token in the meantime.
 *
 * Source: Gray & Cheriton, Leases (1989), section 3.1: of a term t_s the holder has max(0, t_s - (m_prop + 2 m_proc) - e);
 * "Distributed Systems: Hard Lessons from Production", corrected; Kleppmann, How to do distributed locking (2016).
 */

import { setup } from 'xstate';
import { planAction, updates, emits, types, post } from '../plan.ts';
import type { Clocked, Plan, Post, DrawResult } from '../plan.ts';
import { clientTermMs, clockOf, type LeaseAnswer, type LeaseRequest } from './lease-table.ts';

export interface LeaseInput {
  name: string;
  /** The grantors it may ask. If one doesn't answer it tries the next; if one redirects, it follows. */
  grantors: readonly string[];
  /** For how long the lease is granted, by the grantor's clock. */
  termMs: number;
  /** The maximum error of either clock, as a fraction; 0.01 by default. */
  drift?: number;
  /** The milliseconds that its own clock really advances per millisecond; 1 by default. The holder doesn't know this. */
  rate?: number;
  /** The interval between sending renewals; a third of the term by default. */
  renewMs?: number;
  /**
   * The largest fraction of `renewMs` by which a renewal is randomly sent early, so that holders that started together
   * drift apart; 0.1 by default.
   */
  jitter?: number;
  /** How long it waits for an answer; a tenth of the term by default. */
  answerMs?: number;
  /**
   * When it starts counting the lease: before it asked or, wrongly, when the answer came, which may be much later.
   * `request` by default.
   */
  countsFrom?: 'request' | 'answer';
  /** Whether, when refused, it waits for the other's lease to end and asks again. Off by default. */
  waits?: boolean;
}

interface LeaseContext extends Required<LeaseInput> {
  asked: number;
  /** Unanswered requests. */
  inFlight: readonly { id: string; sentMs: number }[];
  /** The index of the grantor to ask. */
  grantor: number;
  token: number;
  /** The request that was granted the lease it has. */
  grant: string;
  /** By its own clock: when it must stop believing that it holds the lease, and when the next renewal goes out. */
  untilMs: number;
  renewAtMs: number;
  /** How much longer another has the lease, as far as it was told. */
  othersMs: number;
  draw: number;
}

/** Run it `clocked`. */
type LeaseEvent =
  | Clocked<{ type: 'acquire' | 'release' }>
  /** Asks whether it holds the lease. Answered at once, from local state. */
  | Clocked<{ type: 'look'; id: string }>
  | Clocked<DrawResult>
  | Clocked<LeaseAnswer & { from: string }>
  | Clocked<{ type: 'failed'; id: string; error: string; from: string }>
  /** `leader` is null if the server doesn't know who leads. */
  | Clocked<{ type: 'redirected'; id: string; leader: string | null; from: string }>
  | Clocked<{ type: 'revoked'; token: number; from: string }>;

type LeaseEffect =
  | Post<LeaseRequest>
  | { type: 'draw' }
  /** The token must accompany everything that is done under the lease. */
  | { type: 'held'; token: number }
  | { type: 'lost'; token: number }
  | { type: 'released' }
  /** Another holder has it for `leftMs` more. */
  | { type: 'refused'; leftMs: number }
  /** There was no answer, an error, or a grant that came too late. */
  | { type: 'failed' }
  | { type: 'looked'; id: string; holds: boolean; token: number };

type Step = Plan<LeaseContext, LeaseEffect>;
type EventOf<T extends LeaseEvent['type']> = Extract<LeaseEvent, { type: T }>;

interface RequestDraft {
  type: LeaseRequest['type'];
  token?: number;
  of?: string;
}

const act = planAction<LeaseContext, LeaseEvent, LeaseEffect>;

export const leaseMachine = setup({
  types: types<LeaseInput, LeaseContext, LeaseEvent, LeaseEffect>(),
  delays: {
    restOfLease: ({ context, event }) => Math.max(0, context.untilMs - clockOf(context, event)) / context.rate,
    renewal: ({ context, event }) => Math.max(0, context.renewAtMs - clockOf(context, event)) / context.rate,
    answerTimeout: ({ context }) => context.answerMs / context.rate,
    othersRest: ({ context }) => context.othersMs / context.rate,
    redirectPause: ({ context }) => context.answerMs / 10 / context.rate,
  },
  guards: {
    isOurs: ({ context, event }) => requestOf(context, event) !== undefined,
    isInTime: ({ context, event }) => {
      const found = requestOf(context, event);
      return found !== undefined && clockOf(context, event) < endOf(context, found.sentMs, event);
    },
    waits: ({ context, event }) => context.waits && requestOf(context, event) !== undefined,
    isNamed: ({ context, event }) =>
      requestOf(context, event) !== undefined &&
      context.grantors.includes((event as EventOf<'redirected'>).leader ?? ''),
    isOver: ({ context, event }) => clockOf(context, event) >= context.untilMs,
    isOurToken: ({ context, event }) => (event as EventOf<'revoked'>).token === context.token,
  },
  actions: {
    ask: act(ask),
    take: act(take),
    renew: act(renew),
    noteRenewal: act(noteRenewal),
    noteRefusal: act((_, { leftMs }: EventOf<'refused'>) => updates({ othersMs: leftMs })),
    noteDraw: act((_, { draw }: EventOf<'drawn'>) => updates({ draw })),
    turn: act(turn),
    withdraw: act(withdraw),
    giveBack: act((context, { id }: EventOf<'granted'>) => sendUntracked(context, { type: 'release', of: id })),
    giveUp: act((context, event: LeaseEvent) => request(context, { type: 'release', of: context.grant }, event)),
    answerYes: act(({ token }, { id }: EventOf<'look'>) => emits({ type: 'looked', id, holds: true, token })),
    answerNo: act(({ token }, { id }: EventOf<'look'>) => emits({ type: 'looked', id, holds: false, token })),
    announceLoss: act(({ token }) => emits({ type: 'lost', token })),
    announceRelease: act(() => emits({ type: 'released' })),
    announceFailure: act(() => emits({ type: 'failed' })),
    announceRefusal: act((_, { leftMs }: EventOf<'refused'>) => emits({ type: 'refused', leftMs })),
  },
}).createMachine({
  id: 'lease',
  context: ({ input }) => ({
    drift: 0.01,
    rate: 1,
    renewMs: renewalIntervalMs(input),
    jitter: 0.1,
    answerMs: input.termMs / 10,
    countsFrom: 'request' as const,
    waits: false,
    asked: 0,
    inFlight: [],
    grantor: 0,
    token: 0,
    grant: '',
    untilMs: 0,
    renewAtMs: 0,
    othersMs: 0,
    draw: 0,
    ...input,
  }),
  initial: 'idle',
  on: {
    drawn: { actions: 'noteDraw' },
    look: { actions: 'answerNo' },
    // A grant for a request that was abandoned.
    granted: { actions: 'giveBack' },
  },
  states: {
    idle: {
      tags: 'idle',
      description: 'doesn’t need the lease',
      on: { acquire: 'asking', release: { actions: 'announceRelease' } },
    },
    asking: {
      tags: 'calls',
      description: 'asks for the lease',
      entry: 'ask',
      on: {
        granted: [
          { guard: 'isInTime', target: 'held', actions: 'take' },
          { guard: 'isOurs', target: 'idle', actions: ['giveBack', 'announceFailure'] },
          { actions: 'giveBack' },
        ],
        refused: [
          { guard: 'waits', target: 'waiting', actions: 'noteRefusal' },
          { guard: 'isOurs', target: 'idle', actions: 'announceRefusal' },
        ],
        failed: { guard: 'isOurs', target: 'idle', actions: 'announceFailure' },
        redirected: [
          { guard: 'isNamed', target: 'asking', reenter: true, actions: 'turn' },
          { guard: 'isOurs', target: 'redirecting', actions: 'turn' },
        ],
        release: { target: 'idle', actions: ['withdraw', 'announceRelease'] },
      },
      // It may have been granted, and its answer lost.
      after: { answerTimeout: { target: 'idle', actions: ['withdraw', 'announceFailure'] } },
    },
    waiting: {
      tags: 'waits',
      description: 'waits for the lease',
      on: { release: { target: 'idle', actions: 'announceRelease' } },
      after: { othersRest: 'asking' },
    },
    redirecting: { tags: 'backs-off', description: 'tries another replica', after: { redirectPause: 'asking' } },
    held: {
      tags: 'holds',
      description: 'believes it holds the lease',
      type: 'parallel',
      on: {
        look: [{ guard: 'isOver', target: 'lost', actions: 'answerNo' }, { actions: 'answerYes' }],
        lapsed: { guard: 'isOurs', target: 'lost' },
        revoked: { guard: 'isOurToken', target: 'lost' },
        release: 'releasing',
      },
      states: {
        believing: {
          initial: 'sure',
          states: {
            sure: {
              on: { renewed: { guard: 'isOurs', target: 'sure', reenter: true, actions: 'noteRenewal' } },
              after: { restOfLease: '#lease.lost' },
            },
          },
        },
        renewing: {
          initial: 'resting',
          states: {
            resting: {
              on: { redirected: { guard: 'isOurs', actions: 'turn' } },
              after: { renewal: { target: 'resting', reenter: true, actions: 'renew' } },
            },
          },
        },
      },
    },
    lost: {
      tags: 'lost',
      description: 'has lost the lease',
      entry: 'announceLoss',
      on: { acquire: 'asking', release: { target: 'idle', actions: 'announceRelease' } },
    },
    releasing: {
      tags: 'calls',
      description: 'gives the lease back',
      entry: 'giveUp',
      on: {
        released: { guard: 'isOurs', target: 'idle', actions: 'announceRelease' },
        lapsed: { guard: 'isOurs', target: 'idle', actions: 'announceRelease' },
      },
      after: {
        answerTimeout: [
          // An unreleased lease expires by itself.
          { guard: 'isOver', target: 'idle', actions: 'announceRelease' },
          { target: 'releasing', reenter: true },
        ],
      },
    },
  },
});

/** @returns when it stops believing in a lease that it asked for at `sentMs` and is granted by this event. */
function endOf(context: LeaseContext, sentMs: number, event: object): number {
  const fromMs = context.countsFrom === 'request' ? sentMs : clockOf(context, event);
  return fromMs + clientTermMs(context.termMs, context.drift);
}

function requestOf({ inFlight }: LeaseContext, event: object) {
  return inFlight.find(({ id }) => id === (event as { id?: string }).id);
}

function sendUntracked(context: LeaseContext, what: RequestDraft) {
  const id = `${context.name}-${context.asked + 1}`;
  const message = { ...what, id, holder: context.name } as LeaseRequest;
  return { id, change: { asked: context.asked + 1 }, effects: [post(context.grantors[context.grantor]!, message)] };
}

function request(context: LeaseContext, what: RequestDraft, event: LeaseEvent): Step {
  const { id, change, effects } = sendUntracked(context, what);
  const inFlight = [...context.inFlight, { id, sentMs: clockOf(context, event) }];
  return { change: { ...change, inFlight }, effects };
}

function ask(context: LeaseContext, event: LeaseEvent): Step {
  const { change, effects } = request({ ...context, inFlight: [] }, { type: 'acquire' }, event);
  return { change, effects: [{ type: 'draw' }, ...effects] };
}

export function renewalIntervalMs({ termMs, renewMs = termMs / 3 }: LeaseInput): number {
  return renewMs;
}

/** When the renewal after one sent at `sentMs` goes out: early by a random amount. */
function nextRenewal({ renewMs, jitter, draw }: LeaseContext, sentMs: number): number {
  return sentMs + renewMs * (1 - jitter * draw);
}

function take(context: LeaseContext, event: EventOf<'granted'>): Step {
  const { sentMs } = requestOf(context, event)!;
  const until = { untilMs: endOf(context, sentMs, event), renewAtMs: nextRenewal(context, sentMs) };
  const { token, id: grant } = event;
  return { change: { token, grant, inFlight: [], ...until }, effects: [{ type: 'held', token }] };
}

function renew(context: LeaseContext, event: LeaseEvent): Step {
  const { change, effects } = request(context, { type: 'renew', token: context.token }, event);
  const renewAtMs = nextRenewal(context, clockOf(context, event));
  return { change: { ...change, renewAtMs }, effects: [{ type: 'draw' }, ...effects] };
}

/** Replies may be reordered, so an older one must not shorten the lease. */
function noteRenewal(context: LeaseContext, event: EventOf<'renewed'>): Step {
  const { sentMs } = requestOf(context, event)!;
  const untilMs = Math.max(context.untilMs, endOf(context, sentMs, event));
  return updates({ untilMs, inFlight: context.inFlight.filter(({ id }) => id !== event.id) });
}

/** Moves on to the leader named in the redirect, or else to the next grantor. */
function turn(context: LeaseContext, { leader }: EventOf<'redirected'>): Step {
  const named = context.grantors.indexOf(leader ?? '');
  return updates({ grantor: named === -1 ? nextGrantor(context) : named });
}

/** Releases only what this request may have been granted, since a later request of ours may arrive first. */
function withdraw(context: LeaseContext): Step {
  const { change, effects } = sendUntracked(context, { type: 'release', of: context.inFlight[0]!.id });
  return { change: { ...change, inFlight: [], grantor: nextGrantor(context) }, effects };
}

/** Skips to the next grantor after one that didn't answer. */
function nextGrantor({ grantor, grantors }: LeaseContext): number {
  return (grantor + 1) % grantors.length;
}
