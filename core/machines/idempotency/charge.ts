/**
 * A payment service: does as it is told and counts what it has done, which is what the calls to it are judged by.
 *
 * Statechart:
 *   ● serving  ╌╌call, worked, cancel, slow, lose, refuse, decline╌╌
 *
 * Once it has begun to charge nothing stops it, whether anybody waits for the answer or not. `lose`: the next few charges
 * are made and their answers lost; `refuse`: the next few calls do not reach it; `decline`: it says no to them itself.
 * A service that knows keys charges once for a key. Another request with it gets the same answer: at once, or with the
 * first when that is still being charged.
 *
 * Source: "Distributed Systems: Hard Lessons from Production"; Stripe API, "Idempotent requests".
 */

import { setup } from 'xstate';
import { settled, type Call, type Cancel, type Outcome, type Settled, type Asking } from '../calls/layer.ts';
import { doing, knows, nothing, types, type Plan } from '../plan.ts';

export interface ChargeInput {
  serviceMs: number;
  knowsKeys: boolean;
}

/** A charge under way, and who waits to hear of it: several, if they have named the same key. */
interface Job extends Pick<Call, 'key' | 'payload'> {
  waiting: readonly Asking[];
}

interface ChargeContext extends ChargeInput {
  charges: number;
  /** By the id of the work. */
  serving: Readonly<Record<string, Job>>;
  taken: number;
  /** The value answered for a key. */
  known: Readonly<Record<string, string>>;
  /** How many of the next will go wrong, and how. */
  lose: number;
  refuse: number;
  decline: number;
}

type Worked = { type: 'worked'; id: string };
type GoesWrong = { type: 'lose' | 'refuse' | 'decline'; calls: number };

/** From now on a charge takes this long. */
type Slow = { type: 'slow'; serviceMs: number };

type ChargeEvent = Call | Cancel | Worked | GoesWrong | Slow;
type ChargeEffect =
  | Settled
  | { type: 'work'; id: string; forMs: number }
  | { type: 'charged'; charge: string; key: string | null; payload: string };

type Step = Plan<ChargeContext, ChargeEffect>;

const refused: Outcome = { type: 'failed', error: 'refused', definite: true };
const declined: Outcome = { type: 'failed', error: 'declined', definite: true };
const lost: Outcome = { type: 'failed', error: 'reset', definite: false };

function take(context: ChargeContext, { call, from, key, payload }: Call): Step {
  const asks = { call, from };
  if (context.refuse > 0) return { change: { refuse: context.refuse - 1 }, effects: [settled(asks, refused)] };
  if (context.knowsKeys && key !== undefined) {
    const value = Object.hasOwn(context.known, key) ? context.known[key] : undefined;
    if (value !== undefined) return answer(context, [asks], { type: 'succeeded', value });
    const underWay = Object.entries(context.serving).find(([, job]) => job.key === key);
    if (underWay) return join(context, ...underWay, asks);
  }
  const work = `charge-${context.taken + 1}`;
  const job: Job = { waiting: [asks], ...(key !== undefined && { key }), ...(payload !== undefined && { payload }) };
  return {
    change: { taken: context.taken + 1, serving: { ...context.serving, [work]: job } },
    effects: [{ type: 'work', id: work, forMs: context.serviceMs }],
  };
}

function join({ serving }: ChargeContext, work: string, job: Job, asks: Asking): Step {
  const joined = { ...job, waiting: [...job.waiting, asks] };
  return knows({ serving: { ...serving, [work]: joined } });
}

function finish(context: ChargeContext, { id }: Worked): Step {
  const { [id]: job, ...serving } = context.serving;
  if (!job) return nothing;
  const { key, payload = '', waiting } = job;
  if (context.decline > 0) {
    const effects = waiting.map((asking) => settled(asking, declined));
    return { change: { serving, decline: context.decline - 1 }, effects };
  }
  const value = `ch_${context.charges + 1}`;
  const remembers = context.knowsKeys && key !== undefined;
  const { change, effects } = answer(context, waiting, { type: 'succeeded', value });
  return {
    change: {
      ...change,
      serving,
      charges: context.charges + 1,
      ...(remembers && { known: { ...context.known, [key]: value } }),
    },
    effects: [{ type: 'charged', charge: value, key: key ?? null, payload }, ...effects],
  };
}

/** Reports a completed charge, unless the answer gets lost. */
function answer({ lose }: ChargeContext, waiting: Job['waiting'], made: Outcome): Step {
  const outcome = lose > 0 ? lost : made;
  return { change: { lose: Math.max(0, lose - 1) }, effects: waiting.map((asking) => settled(asking, outcome)) };
}

/** Nobody waits any more; it goes on. */
function leaveAlone(context: ChargeContext, { call }: Cancel): Step {
  const serving = Object.entries(context.serving).map(([id, job]) => {
    return [id, { ...job, waiting: job.waiting.filter((asking) => asking.call !== call) }] as const;
  });
  return knows({ serving: Object.fromEntries(serving) });
}

export const chargeMachine = setup({
  types: types<ChargeInput, ChargeContext, ChargeEvent, ChargeEffect>(),
  actions: {
    take: doing(take),
    finish: doing(finish),
    leaveAlone: doing(leaveAlone),
    slowDown: doing((_context: ChargeContext, { serviceMs }: Slow): Step => knows({ serviceMs })),
    goWrong: doing((_context: ChargeContext, { type, calls }: GoesWrong): Step => knows({ [type]: calls })),
  },
}).createMachine({
  id: 'charge',
  context: ({ input }) => ({ charges: 0, serving: {}, taken: 0, known: {}, lose: 0, refuse: 0, decline: 0, ...input }),
  initial: 'serving',
  states: {
    serving: {
      tags: 'idle',
      description: 'is ready',
      on: {
        call: { actions: 'take' },
        worked: { actions: 'finish' },
        cancel: { actions: 'leaveAlone' },
        slow: { actions: 'slowDown' },
        lose: { actions: 'goWrong' },
        refuse: { actions: 'goWrong' },
        decline: { actions: 'goWrong' },
      },
    },
  },
});
