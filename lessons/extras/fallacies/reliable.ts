/** A shop charges four customers. The reader loses one request and one reply. */

import { noChange, post, type Worked } from '../../../core/machines/plan.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
import type { Fault } from '../../../core/simulator/scenario/faults.ts';
import { counted } from '../../../core/text/count.ts';
import {
  type FallacyRun,
  type FallacyStep,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  steadyNetwork,
  stepsAt,
  timer,
} from './run.ts';

export const buyers = ['Ana', 'Bo', 'Cleo', 'Dev'];
export const latencyMs = 400;
const orderEveryMs = 900;
const timeoutMs = 1200;

interface Charge {
  order: number;
  key?: number;
}

interface Shop {
  retries: boolean;
  sendsKey: boolean;
  confirmed: readonly number[];
}

function charge({ retries, sendsKey }: Shop, order: number): ReactorPlan<Shop> {
  const request = post('bank', { type: 'charge', order, ...(sendsKey && { key: order }) });
  return { change: {}, effects: [request, retries ? timer(order, timeoutMs) : note('shipped', order)] };
}

const shop = reactor<Shop>('shop', {
  order: (state, { order }: Charge) => charge(state, order),
  worked: (state, { id }: Worked) => (state.confirmed.includes(Number(id)) ? noChange : charge(state, Number(id))),
  charged: ({ retries, confirmed }, { order }: Charge) => ({
    change: { confirmed: [...confirmed, order] },
    effects: [note('confirmed', order), ...(retries ? [note('shipped', order)] : [])],
  }),
});

const bank = reactor<{ keys: readonly number[] }>('bank', {
  charge: ({ keys }, { order, key }: Charge) => ({
    change: { keys: key === undefined ? keys : [...keys, key] },
    effects: [
      note(key !== undefined && keys.includes(key) ? 'recognized' : 'charged', order),
      post('shop', { type: 'charged', order }),
    ],
  }),
});

/** Loses the message that is sent at this instant. */
function loss(from: string, to: string, atMs: number): Fault {
  return { type: 'cut', between: [to, from], fromMs: atMs - 1, toMs: atMs + 1 };
}

function judge(run: FallacyRun): FallacyVerdict {
  const having = (what: string, times: number): string[] =>
    buyers.filter((_, order) => notesOf(run, what, order).length === times);
  const unconfirmed = having('confirmed', 0);
  const [unpaid] = having('charged', 0);
  const overcharged = buyers.find((_, order) => notesOf(run, 'charged', order).length > 1);
  if (unconfirmed.length > 0)
    return {
      isGood: false,
      heading: `${counted(unconfirmed.length, 'orders')} shipped unconfirmed, and ${unpaid ?? 'nobody'} never paid.`,
      why: 'One request and one reply were lost. To the shop, both look the same: silence.',
    };
  if (overcharged)
    return {
      isGood: false,
      heading: `${overcharged} is charged twice.`,
      why: 'That charge had gone through, and only its reply was lost. The bank took the retry for a new one.',
    };
  return {
    isGood: having('charged', 1).length === buyers.length && having('shipped', 1).length === buyers.length,
    heading: `${counted(having('shipped', 1).length, 'orders')} shipped, each paid once.`,
    why:
      notesOf(run, 'recognized').length > 0
        ? 'The shop retries until it hears back. The bank knows the repeated key, and only repeats its answer.'
        : 'Every charge arrives, and so does every reply.',
  };
}

function narrate(run: FallacyRun): FallacyStep[] {
  const lost = run.messages.filter(({ arrivedMs }) => arrivedMs === Infinity);
  return [
    ...lost.map(({ from, body, sentMs }) => ({
      atMs: sentMs + latencyMs,
      text: `${buyers[Number(body['order'])]}’s ${from === 'shop' ? 'charge never reaches the bank' : 'charge went through, but the reply is lost'}.`,
    })),
    ...stepsAt(notesOf(run, 'charged'), ({ item, atMs }) =>
      atMs > notesOf(run, 'charged', item)[0]!.atMs
        ? `The retry looks like a new charge, so ${buyers[item]} pays again.`
        : `The bank charges ${buyers[item]} $20.`,
    ),
    ...stepsAt(
      notesOf(run, 'recognized'),
      ({ item }) => `The bank has seen key ${item + 1} before, so it doesn’t charge ${buyers[item]} again.`,
    ),
    ...stepsAt(notesOf(run, 'confirmed'), ({ item }) => `The shop hears that ${buyers[item]} has paid.`),
  ];
}

export const reliable: FallacySystem = {
  startMs: 0,
  speed: 1,
  scenario: ({ level, fix }) => ({
    actors: {
      shop: participant(shop, { retries: fix !== undefined, sendsKey: fix === 'key', confirmed: [] }),
      bank: participant(bank, { keys: [] }),
    },
    script: buyers.map((_, order) => ({ atMs: 1 + order * orderEveryMs, to: 'shop', event: { type: 'order', order } })),
    faults: level
      ? [loss('shop', 'bank', 1 + orderEveryMs), loss('bank', 'shop', 1 + 2 * orderEveryMs + latencyMs)]
      : [],
    network: steadyNetwork(latencyMs),
    endMs: 4200,
  }),
  judge,
  narrate,
};
