/**
 * Makes a repeated request take effect once: it claims the key before the operation, and stores the result after it.
 *
 * Statechart:
 *   * in any state  ╌╌call, settled, consulted, cancel╌╌
 *   ● recorded      ──always [hasUnstored]──▶ unrecorded
 *     unrecorded    ──after storeAgain──────▶ recorded
 *
 * The caller chooses one key for each intended operation. Claiming is atomic: of concurrent requests one proceeds, and
 * the others are told that it is in progress (HTTP 409). Reusing a key with another payload is an error (422). Any
 * answer from the service, success or refusal, is stored and replayed. A call that definitely wasn't sent releases the
 * key. One that may have happened holds it until the lease ends, when the next request takes over with a higher fence.
 * A handler that finishes after that changes nothing.
 *
 * Limitation: after a takeover, the operation can still run twice, unless the service knows the key too or commits its
 * effect and this record in one transaction. Run it `clocked`.
 *
 * Source: IETF draft-ietf-httpapi-idempotency-key-header-07; Stripe API, "Idempotent requests"; "Distributed Systems: Hard
 * Lessons from Production", corrected.
 */

import { setup } from 'xstate';
import { planAction, noChange, types, ownEntry, type Clocked, type Plan } from '../plan.ts';
import { forwardedCall, settled, failure } from '../calls/layer.ts';
import type { Call, Cancel, Outcome, Settled, LayerMessage } from '../calls/layer.ts';
import { consult, type Consult, type Consulted } from './store.ts';

export interface IdempotencyInput {
  name: string;
  /** How long a claim is valid. It must exceed the operation's duration. */
  leaseMs: number;
  retentionMs: number;
  /** How long it waits before it tries again to store an answer. */
  storeAgainMs: number;
  /**
   * Errors that are the service's answer, and are stored and replayed. Other definite errors mean that nothing was
   * sent.
   */
  answers: readonly string[];
  /**
   * What to do when a claim has expired with an unknown outcome. `again` repeats the call, which is safe if the service
   * knows the key too. `refuse` reports it for a person to resolve.
   */
  recovery: 'again' | 'refuse';
}

interface Handling {
  call: Call;
  calledMs: number;
  phase: 'claiming' | 'running' | 'finishing' | 'releasing';
  fence: number;
  outcome: Outcome | null;
  waits: boolean;
  /** Whether the store failed to save the answer, and must be asked again. */
  unstored: boolean;
}

interface IdempotencyContext extends IdempotencyInput {
  calls: Readonly<Record<string, Handling>>;
}

type IdempotencyEvent = Clocked<LayerMessage | Consulted>;
type IdempotencyEffect = LayerMessage | Consult;
type Step = Plan<IdempotencyContext, IdempotencyEffect>;

export const idempotencyMachine = setup({
  types: types<IdempotencyInput, IdempotencyContext, IdempotencyEvent, IdempotencyEffect>(),
  delays: { storeAgain: ({ context }) => context.storeAgainMs },
  guards: { hasUnstored: ({ context }) => Object.values(context.calls).some(({ unstored }) => unstored) },
  actions: {
    claim: planAction(claim),
    settle: planAction(settle),
    hear: planAction(hear),
    forget: planAction(forget),
    storeAgain: planAction(storeAgain),
  },
}).createMachine({
  id: 'idempotency',
  context: ({ input }) => ({ calls: {}, ...input }),
  initial: 'recorded',
  on: {
    call: { actions: 'claim' },
    settled: { actions: 'settle' },
    consulted: { actions: 'hear' },
    cancel: { actions: 'forget' },
  },
  states: {
    recorded: { tags: 'idle', description: 'is ready', always: { guard: 'hasUnstored', target: 'unrecorded' } },
    unrecorded: {
      tags: 'doubtful',
      description: 'has answers to store',
      after: { storeAgain: { target: 'recorded', actions: 'storeAgain' } },
    },
  },
});

/** A day of retention, as in comparable services. */
export const idempotencyDefaults: Omit<IdempotencyInput, 'name'> = {
  leaseMs: 60_000,
  retentionMs: 86_400_000,
  storeAgainMs: 1000,
  answers: ['declined'],
  recovery: 'again',
};

function keep(context: IdempotencyContext, handling: Handling, effects: IdempotencyEffect[]): Step {
  return { change: { calls: { ...context.calls, [handling.call.call]: handling } }, effects };
}

/** Finishes a call, and answers it if its client still waits. */
function end({ calls }: IdempotencyContext, { call, waits }: Handling, outcome: Outcome): Step {
  const { [call.call]: _, ...others } = calls;
  return { change: { calls: others }, effects: waits ? [settled(call, outcome)] : [] };
}

/** A missing key is rejected (HTTP 400). */
function claim(context: IdempotencyContext, { nowMs, ...call }: Clocked<Call>): Step {
  const { key, payload: fingerprint = '' } = call;
  const handling: Handling = {
    call,
    calledMs: nowMs,
    phase: 'claiming',
    fence: 0,
    outcome: null,
    waits: true,
    unstored: false,
  };
  if (key === undefined) return end(context, handling, failure('keyMissing', true));
  const request = consult(context, handling.call, { op: 'claim', key, fingerprint, forMs: context.leaseMs });
  return keep(context, handling, [request]);
}

function run(context: IdempotencyContext, handling: Handling, nowMs: number): Step {
  const below = forwardedCall(handling.call, context.name, nowMs - handling.calledMs);
  return keep(context, { ...handling, phase: 'running' }, [below]);
}

function release(context: IdempotencyContext, handling: Handling, outcome: Outcome): Step {
  const request = consult(context, handling.call, { op: 'release', key: handling.call.key!, fence: handling.fence });
  return keep(context, { ...handling, phase: 'releasing', outcome }, [request]);
}

function finishRequest(context: IdempotencyContext, { call, fence, outcome }: Handling): Consult {
  return consult(context, call, { op: 'finish', key: call.key!, fence, outcome: outcome!, forMs: context.retentionMs });
}

/** An answer is stored. A call that was never sent releases the key, and an unknown outcome keeps it. */
function settle(context: IdempotencyContext, { call, outcome }: Settled): Step {
  const handling = ownEntry(context.calls, call);
  if (handling?.phase !== 'running') return noChange;
  if (outcome.type === 'failed' && !context.answers.includes(outcome.error))
    return outcome.definite ? release(context, handling, outcome) : end(context, handling, outcome);
  const finishing: Handling = { ...handling, phase: 'finishing', outcome };
  return keep(context, finishing, [finishRequest(context, finishing)]);
}

function hear(context: IdempotencyContext, { id, result, nowMs }: Clocked<Consulted>): Step {
  const handling = ownEntry(context.calls, id);
  if (!handling) return noChange;
  if (handling.phase === 'claiming') return hearClaim(context, handling, result, nowMs);
  if (handling.phase === 'releasing') return end(context, handling, handling.outcome!);
  if (handling.phase === 'running') return noChange;
  if (result.type === 'stored') return end(context, handling, handling.outcome!);
  if (result.type === 'superseded') {
    // Another request has taken over. Its stored result is the answer, if there is one yet.
    const record = result.record?.status === 'done' ? result.record : undefined;
    return end(context, handling, record?.outcome ?? failure('superseded', false));
  }
  // The operation happened, so the caller gets its result. Storing it is retried.
  const { change, effects } = end(context, handling, handling.outcome!);
  const kept = { ...handling, waits: false, unstored: true };
  return { change: { calls: { ...change.calls, [handling.call.call]: kept } }, effects };
}

function hearClaim(context: IdempotencyContext, handling: Handling, result: Consulted['result'], nowMs: number): Step {
  switch (result.type) {
    case 'claimed': {
      const claimed = { ...handling, fence: result.fence };
      if (!handling.waits) return release(context, claimed, failure('cancelled', true));
      const unresolved = result.recovered && context.recovery === 'refuse';
      return unresolved ? end(context, claimed, failure('unresolved', false)) : run(context, claimed, nowMs);
    }
    case 'found': {
      const { record, untilMs } = result;
      if (!('fingerprint' in record) || record.fingerprint !== (handling.call.payload ?? ''))
        return end(context, handling, failure('mismatch', true));
      if (record.status === 'done') return end(context, handling, record.outcome);
      return end(context, handling, { ...failure('inProgress', false), retryAfterMs: untilMs - nowMs });
    }
    default:
      return end(context, handling, failure('unavailable', true));
  }
}

/** A running call may still take effect, so its claim stays until it expires. Any other claim is released. */
function forget(context: IdempotencyContext, { call }: Cancel): Step {
  const handling = ownEntry(context.calls, call);
  if (!handling) return noChange;
  if (handling.phase !== 'running') return keep(context, { ...handling, waits: false }, []);
  const { change } = end(context, handling, failure('cancelled', false));
  return { change, effects: [{ type: 'cancel', call }] };
}

function storeAgain(context: IdempotencyContext): Step {
  const unstored = Object.values(context.calls).filter((handling) => handling.unstored);
  const calls = Object.fromEntries(unstored.map((handling) => [handling.call.call, { ...handling, unstored: false }]));
  return {
    change: { calls: { ...context.calls, ...calls } },
    effects: unstored.map((handling) => finishRequest(context, handling)),
  };
}
