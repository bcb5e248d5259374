/** A shop finds its stock server in ZooKeeper. The reader replaces that server. */

import { range } from '../../../core/collections/range.ts';
import { emits, noChange, post, type Worked } from '../../../core/machines/plan.ts';
import { type Replied, submit } from '../../../core/machines/session/events.ts';
import { textData, valueIn } from '../../../core/machines/session/replies.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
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
  withSession,
} from './run.ts';

export const path = '/stock';
export const oldAddress = '10.0.0.1';
export const newAddress = '10.0.0.2';
export const orders = 6;
export const latencyMs = 200;
/** The new server is announced first, and the old one is stopped once its clients have had time to move. */
export const announcedMs = 2900;
export const stoppedMs = 4100;
const timeoutMs = 550;

interface Shop {
  watches: boolean;
  tries: number;
  address: string;
  /** By order. An order that has been answered has none. */
  triesLeft: Readonly<Record<number, number | undefined>>;
}

function readAddress({ watches }: Shop): ReactorPlan<Shop> {
  return emits(submit('address', { op: 'getData', path, watch: watches }));
}

function reserve({ address, triesLeft }: Shop, order: number, tries: number): ReactorPlan<Shop> {
  return {
    change: { triesLeft: { ...triesLeft, [order]: tries - 1 } },
    effects: [post(address, { type: 'reserve', order }), timer(order, timeoutMs)],
  };
}

const shop = reactor<Shop>('shop', {
  open: readAddress,
  notified: readAddress,
  replied: ({ watches }, reply: Replied) => {
    const address = valueIn(reply).value;
    return { change: { address }, effects: [note(watches ? 'follows' : 'read', 0, address)] };
  },
  order: (state, { order }: { order: number }) => reserve(state, order, state.tries),
  reserved: ({ triesLeft }, { order }: { order: number }) => ({
    change: { triesLeft: { ...triesLeft, [order]: undefined } },
    effects: [note('served', order)],
  }),
  worked: (state, { id }: Worked) => {
    const order = Number(id);
    const left = state.triesLeft[order];
    if (left === undefined) return noChange;
    return left > 0 ? reserve(state, order, left) : emits(note('failed', order));
  },
});

const server = reactor('server', {
  reserve: (_, { order }: { order: number }) => emits(post('shop/app', { type: 'reserved', order })),
});

const deploy = reactor('deploy', {
  connected: () => emits(submit('first', { op: 'create', path, data: textData(oldAddress), mode: 'persistent' })),
  announce: () => emits(submit('next', { op: 'setData', path, data: textData(newAddress), version: -1 })),
});

function judge(run: FallacyRun): FallacyVerdict {
  const served = notesOf(run, 'served').length;
  const unanswered = run.messages.filter(({ to, arrivedMs }) => to === oldAddress && arrivedMs === Infinity).length;
  if (served < orders)
    return {
      isGood: false,
      heading: `${counted(orders - served, 'orders')} failed.`,
      why:
        unanswered > orders - served
          ? `The retries go to the same old address: ${unanswered} calls to a server that is gone.`
          : 'The new server is up, and ZooKeeper has its address. The shop never asks again.',
    };
  return {
    isGood: true,
    heading: `All ${orders} orders are served.`,
    why: run.messages.some(({ to }) => to === newAddress)
      ? 'ZooKeeper tells the shop of the change, and the shop moves before the old server stops.'
      : 'The address that the shop read at startup is still right.',
  };
}

function narrate(run: FallacyRun): FallacyStep[] {
  const serverOf = (order: number): string =>
    run.messages.findLast(({ body }) => body.type === 'reserve' && body['order'] === order)!.to;
  const handover = [
    { atMs: announcedMs + latencyMs, text: `A new server starts, and ZooKeeper now has its address, ${newAddress}.` },
    { atMs: stoppedMs, text: 'The old server shuts down.' },
  ];
  return [
    ...(run.level > 0 ? handover : []),
    ...stepsAt(notesOf(run, 'follows').slice(1), () => 'The watch has fired, and the shop reads the new address.'),
    ...stepsAt(notesOf(run, 'served'), ({ item }) => `${serverOf(item)} serves order ${item + 1}.`),
    ...stepsAt(notesOf(run, 'failed'), ({ item }) => `Order ${item + 1} fails: nobody answers at ${serverOf(item)}.`),
  ];
}

export const topology: FallacySystem = {
  startMs: 1500,
  speed: 1.25,
  scenario: ({ level, fix }) => ({
    actors: {
      ...withSession('deploy', participant(deploy)),
      ...withSession(
        'shop',
        participant(shop, { watches: fix === 'watch', tries: fix === 'retry' ? 3 : 1, address: '', triesLeft: {} }),
      ),
      [oldAddress]: participant(server),
      [newAddress]: participant(server),
    },
    ensemble: {},
    script: [
      { atMs: 1050, to: 'shop/app', event: { type: 'open' } },
      ...range(orders).map((order) => ({ atMs: 1700 + order * 900, to: 'shop/app', event: { type: 'order', order } })),
      ...(level > 0 ? [{ atMs: announcedMs, to: 'deploy/app', event: { type: 'announce' } }] : []),
    ].toSorted((a, b) => a.atMs - b.atMs),
    faults: level > 0 ? [{ type: 'kill', process: oldAddress, fromMs: stoppedMs }] : [],
    network: steadyNetwork(latencyMs),
    endMs: 7900,
  }),
  judge,
  narrate,
};
