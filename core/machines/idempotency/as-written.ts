/**
 * The published idempotency handler: look the key up, run the operation, store the result.
 *
 * Statechart:
 *   ● open  ╌╌call, consulted, settled, cancel╌╌
 *
 * Two round trips and the whole operation lie between the lookup and the store, so a duplicate can slip in. Failures
 * are stored too, and replaying one raises a different error, because the code reads a value that a failure doesn't
 * have. Storing is inside the `try`, so if it fails, a successful operation is recorded as failed.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", `IdempotentOperationHandler`.
 */

import { setup } from 'xstate';
import { settled, success } from '../calls/layer.ts';
import type { Call, Cancel, Failure, Outcome, Settled, LayerMessage } from '../calls/layer.ts';
import { planAction, noChange, types, ownEntry, type Plan } from '../plan.ts';
import { consult, type Consult, type Consulted } from './store.ts';

export interface IdempotencyAsWrittenInput {
  name: string;
  /** Whether the key is derived from the payload or given by the client. */
  keys: 'content' | 'given';
  /** How long a result and a failure are kept. */
  keepsMs: number;
  keepsFailureMs: number;
  /** Values that the store's encoding cannot write, such as a decimal number. */
  unwritable: readonly string[];
}

interface Handling {
  call: Call;
  phase: 'looking' | 'running' | 'storing' | 'storingFailure';
  outcome: Outcome | null;
}

interface AsWrittenContext extends IdempotencyAsWrittenInput {
  calls: Readonly<Record<string, Handling>>;
}

type IdempotencyAsWrittenEvent = LayerMessage | Consulted;
type IdempotencyAsWrittenEffect = LayerMessage | Consult;
type Step = Plan<AsWrittenContext, IdempotencyAsWrittenEffect>;

export const idempotencyAsWrittenMachine = setup({
  types: types<IdempotencyAsWrittenInput, AsWrittenContext, IdempotencyAsWrittenEvent, IdempotencyAsWrittenEffect>(),
  actions: { look: planAction(look), settle: planAction(settle), hear: planAction(hear), forget: planAction(forget) },
}).createMachine({
  id: 'idempotencyAsWritten',
  context: ({ input }) => ({ calls: {}, ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'is ready',
      on: {
        call: { actions: 'look' },
        consulted: { actions: 'hear' },
        settled: { actions: 'settle' },
        cancel: { actions: 'forget' },
      },
    },
  },
});

export const keptAsWritten = { keepsMs: 3_600_000, keepsFailureMs: 360_000 };

/** Python's error for a missing dictionary key. */
const keyError: Failure = { type: 'failed', error: 'keyError', definite: true };

const typeError: Failure = { type: 'failed', error: 'typeError', definite: false };
const connectionError: Failure = { type: 'failed', error: 'connectionError', definite: false };
const unavailable: Failure = { type: 'failed', error: 'unavailable', definite: true };

function keyOf({ keys }: AsWrittenContext, { key, payload = '' }: Call): string {
  return keys === 'content' || key === undefined ? contentKey(payload) : key;
}

function keep(context: AsWrittenContext, handling: Handling, effects: IdempotencyAsWrittenEffect[]): Step {
  return { change: { calls: { ...context.calls, [handling.call.call]: handling } }, effects };
}

function answer({ calls }: AsWrittenContext, { call }: Handling, outcome: Outcome): Step {
  const { [call.call]: _, ...others } = calls;
  return { change: { calls: others }, effects: [settled(call, outcome)] };
}

function look(context: AsWrittenContext, call: Call): Step {
  const request = consult(context, call, { op: 'get', key: keyOf(context, call) });
  return keep(context, { call, phase: 'looking', outcome: null }, [request]);
}

/** The operation takes no arguments, so the key isn't passed down. */
function run(context: AsWrittenContext, handling: Handling): Step {
  const { key: _, ...call } = handling.call;
  return keep(context, { ...handling, phase: 'running' }, [{ ...call, from: context.name }]);
}

function store(context: AsWrittenContext, handling: Handling, outcome: Outcome): Step {
  const key = keyOf(context, handling.call);
  const { keepsMs: forMs } = context;
  if (outcome.type === 'failed') return storeFailure(context, handling, outcome);
  const { value } = outcome;
  if (value !== undefined && context.unwritable.includes(value)) return storeFailure(context, handling, typeError);
  const record = { status: 'success' as const, ...(value !== undefined && { value }) };
  const request = consult(context, handling.call, { op: 'set', key, record, forMs });
  return keep(context, { ...handling, phase: 'storing', outcome }, [request]);
}

function storeFailure(context: AsWrittenContext, handling: Handling, outcome: Failure): Step {
  const key = keyOf(context, handling.call);
  const record = { status: 'failed' as const, error: outcome.error };
  const request = consult(context, handling.call, { op: 'set', key, record, forMs: context.keepsFailureMs });
  return keep(context, { ...handling, phase: 'storingFailure', outcome }, [request]);
}

function settle(context: AsWrittenContext, { call, outcome }: Settled): Step {
  const handling = ownEntry(context.calls, call);
  return handling?.phase === 'running' ? store(context, handling, outcome) : noChange;
}

function hear(context: AsWrittenContext, { id, result }: Consulted): Step {
  const handling = ownEntry(context.calls, id);
  if (!handling) return noChange;
  const failed = result.type === 'unavailable';
  switch (handling.phase) {
    case 'looking': {
      if (failed) return answer(context, handling, unavailable);
      if (result.type !== 'found') return run(context, handling);
      if (result.record.status !== 'success') return answer(context, handling, keyError);
      return answer(context, handling, success(result.record.value));
    }
    case 'storing':
      return failed ? storeFailure(context, handling, connectionError) : answer(context, handling, handling.outcome!);
    case 'storingFailure':
      return answer(context, handling, failed ? connectionError : handling.outcome!);
    case 'running':
      return noChange;
  }
}

/** Cancellation isn't caught, so nothing is stored. */
function forget(context: AsWrittenContext, { call }: Cancel): Step {
  const { [call]: _, ...others } = context.calls;
  const isRunning = ownEntry(context.calls, call)?.phase === 'running';
  return { change: { calls: others }, effects: isRunning ? [{ type: 'cancel', call }] : [] };
}

/**
 * A key derived from the payload. Two separate requests with the same payload are taken for duplicates.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", `generate_key`.
 */
export function contentKey(payload: string): string {
  return `content:${payload}`;
}
