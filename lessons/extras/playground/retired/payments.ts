/** Payment handlers that get duplicate requests. They either check, charge and store, or claim the key first. */

import { actorsFor, named } from '../../../../core/simulator/cast/groups.ts';
import type { Actors } from '../../../../core/kernel/actor.ts';
import { chargeMachine } from '../../../../core/machines/idempotency/charge.ts';
import { idempotencyAsWrittenMachine } from '../../../../core/machines/idempotency/as-written.ts';
import { idempotencyDefaults, idempotencyMachine } from '../../../../core/machines/idempotency/idempotency.ts';
import { idempotencyStoreMachine } from '../../../../core/machines/idempotency/store.ts';
import type { Cue, Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { choice, count, ms } from '../../../kit/knobs.ts';
import { networkKnobs, setOf, staged } from '../set.ts';
import { activityLane } from '../../../../core/pictures/timeline/lanes/states.ts';
import { chargeCount } from '../../../kit/outcome/calls.ts';

const knobs = {
  purchases: count('Purchases, all of the same thing', 2, { min: 1, max: 20 }),
  times: count('Each is asked for', 3, { min: 1, max: 10 }, 'times'),
  apartMs: ms('One request after the other', 5, { min: 0, max: 10_000 }),
  handlers: count('Handlers', 2, { min: 1, max: 4 }),
  storeMs: ms('The store takes', 10, { min: 0, max: 1000 }),
  chargeMs: ms('A charge takes', 100, { min: 1, max: 5000 }),
  lose: count('Answers of the bank that are lost', 0, { min: 0, max: 10 }, 'calls'),
  bankKnows: choice('The bank knows keys', ['no', 'yes']),
  keepsMs: ms('An answer is kept, as written', 60_000, { min: 100, max: 3_600_000, step: 100 }),
  leaseMs: ms('A claim lasts, corrected', 5000, { min: 100, max: 60_000, step: 100 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

type Form = 'content' | 'given' | 'corrected';

function handler(name: string, form: Form, knobs: Knobs): Actors {
  const kept = { keepsMs: knobs.keepsMs, keepsFailureMs: knobs.keepsMs / 10 };
  const asWritten = { ...kept, keys: form === 'given' ? 'given' : 'content', unwritable: [] };
  const claims = { ...idempotencyDefaults, leaseMs: knobs.leaseMs };
  return {
    [name]: {
      machine: form === 'corrected' ? idempotencyMachine : idempotencyAsWrittenMachine,
      input: { ...(form === 'corrected' ? claims : asWritten), name },
      wires: { call: ['bank'], cancel: ['bank'], consult: ['store'], settled: [] },
      clocked: true,
    },
  };
}

function paid(knobs: Knobs, form: Form): Scenario {
  const counters = named('counter', knobs.handlers);
  const lose: Cue[] = knobs.lose > 0 ? [{ atMs: 0, to: 'bank', event: { type: 'lose', calls: knobs.lose } }] : [];
  return staged(knobs, {
    actors: {
      ...actorsFor(counters, (name) => handler(name, form, knobs)),
      store: {
        machine: idempotencyStoreMachine,
        clocked: true,
        input: { latencyMs: knobs.storeMs },
        wires: { consulted: counters },
      },
      bank: {
        machine: chargeMachine,
        input: { serviceMs: knobs.chargeMs, knowsKeys: knobs.bankKnows === 1 },
        wires: { settled: counters, charged: [] },
      },
    },
    script: [...lose, ...requests(knobs, counters)],
    endMs: 120_000,
  });
}

/** Each purchase is requested several times in a row, each time at the next handler. */
function requests({ purchases, times, apartMs }: Knobs, counters: readonly string[]): Cue[] {
  return named('purchase', purchases).flatMap((key, purchase) =>
    Array.from({ length: times }, (_, time): Cue => {
      const to = counters[(purchase + time) % counters.length] ?? '';
      const event = { type: 'call', call: `${key}#${time + 1}`, from: 'till', key, payload: 'one book, 20.00' };
      return { atMs: 100 + purchase * (times * apartMs + 500) + time * apartMs, to, event };
    }),
  );
}

export const payments = setOf({
  id: 'payments',
  title: 'Idempotency keys',
  question: 'The same request three times at once. How many charges?',
  summary: 'Handlers that share a store, a bank that charges, and requests that come more than once.',
  path: 'Overload',
  outcome: [chargeCount(({ header }) => header.knobs['purchases'] ?? 1)],
  figure: { lanes: [...named('counter', 4).map((name) => activityLane(name)), activityLane('bank')] },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'Look, run, store; the key is made from what is asked.',
      scenario: (knobs) => paid(knobs, 'content'),
    },
    'given-keys': {
      title: 'Given keys',
      summary: 'As written, with a key for each purchase.',
      scenario: (knobs) => paid(knobs, 'given'),
    },
    corrected: {
      title: 'Corrected',
      summary: 'A claim on the key before the effect, its answer after it.',
      scenario: (knobs) => paid(knobs, 'corrected'),
    },
  },
});
