/** Payment handlers that get duplicate requests. They either check, charge and store, or claim the key first. */

import type { Actors } from '../../../../core/kernel/actor.ts';
import { chargeMachine } from '../../../../core/machines/idempotency/charge.ts';
import { idempotencyAsWrittenMachine } from '../../../../core/machines/idempotency/as-written.ts';
import { idempotencyDefaults, idempotencyMachine } from '../../../../core/machines/idempotency/idempotency.ts';
import { idempotencyStoreMachine } from '../../../../core/machines/idempotency/store.ts';
import type { Cue, Scenario } from '../../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../../core/trace/record.ts';
import { choice } from '../../../kit/knobs.ts';
import { named, networkKnobs, setOf, staged, knobValue } from '../set.ts';
import { activityLane } from '../../../../core/lanes/states.ts';
import { chargeCount } from '../../../kit/outcome/calls.ts';

type Form = 'content' | 'given' | 'corrected';

function handler(name: string, form: Form, knobs: Knobs): Actors {
  const kept = { keepsMs: knobValue(knobs, 'keepsMs'), keepsFailureMs: knobValue(knobs, 'keepsMs') / 10 };
  const asWritten = { ...kept, keys: form === 'given' ? 'given' : 'content', unwritable: [] };
  const claims = { ...idempotencyDefaults, leaseMs: knobValue(knobs, 'leaseMs') };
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
  const counters = named('counter', knobValue(knobs, 'handlers'));
  const lose: Cue[] =
    knobValue(knobs, 'lose') > 0
      ? [{ atMs: 0, to: 'bank', event: { type: 'lose', calls: knobValue(knobs, 'lose') } }]
      : [];
  return staged(knobs, {
    actors: {
      ...(Object.assign({}, ...counters.map((name) => handler(name, form, knobs))) as Actors),
      store: {
        machine: idempotencyStoreMachine,
        clocked: true,
        input: { latencyMs: knobValue(knobs, 'storeMs') },
        wires: { consulted: counters },
      },
      bank: {
        machine: chargeMachine,
        input: { serviceMs: knobValue(knobs, 'chargeMs'), knowsKeys: knobValue(knobs, 'bankKnows') === 1 },
        wires: { settled: counters, charged: [] },
      },
    },
    script: [...lose, ...requests(knobs, counters)],
    endMs: 120_000,
  });
}

/** Each purchase is requested several times in a row, each time at the next handler. */
function requests(knobs: Knobs, counters: readonly string[]): Cue[] {
  const [times, apartMs] = [knobValue(knobs, 'times'), knobValue(knobs, 'apartMs')];
  const purchases = named('purchase', knobValue(knobs, 'purchases'));
  return purchases.flatMap((key, purchase) =>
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
  knobs: {
    purchases: { label: 'Purchases, all of the same thing', unit: '', value: 2, min: 1, max: 20 },
    times: { label: 'Each is asked for', unit: 'times', value: 3, min: 1, max: 10 },
    apartMs: { label: 'One request after the other', unit: 'ms', value: 5, min: 0, max: 10_000 },
    handlers: { label: 'Handlers', unit: '', value: 2, min: 1, max: 4 },
    storeMs: { label: 'The store takes', unit: 'ms', value: 10, min: 0, max: 1000 },
    chargeMs: { label: 'A charge takes', unit: 'ms', value: 100, min: 1, max: 5000 },
    lose: { label: 'Answers of the bank that are lost', unit: 'calls', value: 0, min: 0, max: 10 },
    bankKnows: choice('The bank knows keys', ['no', 'yes']),
    keepsMs: { label: 'An answer is kept, as written', unit: 'ms', value: 60_000, min: 100, max: 3_600_000, step: 100 },
    leaseMs: { label: 'A claim lasts, corrected', unit: 'ms', value: 5000, min: 100, max: 60_000, step: 100 },
    ...networkKnobs,
  },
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
