import { chargedAgain, chargedOnce, oneChargeFor } from '../../core/analysis/check/charged-once.ts';
import { all, reached } from '../../core/analysis/check/verdict.ts';
import { chargesOf, shipmentsIn, shippingRequestsIn } from '../../core/analysis/facts/charges.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { counted } from '../../core/text/count.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { idempotencyAsWrittenMachine, keptAsWritten } from '../../core/machines/idempotency/as-written.ts';
import { dispatchMachine } from '../../core/machines/idempotency/dispatch.ts';
import { keyLockMachine } from '../../core/machines/idempotency/key-lock.ts';
import { shippingMachine } from '../../core/machines/idempotency/shipping.ts';
import { endpointLayer, idempotency, timeoutLayer } from '../../core/machines/stack/layers.ts';
import { type Layer, stacks } from '../../core/machines/stack/stack.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { bank } from '../../core/simulator/cast/calls.ts';
import { choice, ms } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { citedBy, hears, last, emits, type Match } from '../kit/story/events.ts';
import { chargeCount } from '../kit/outcome/calls.ts';
import { extraShipments, ordersIn, shipsOnce, isErrorSaved, lostParcel, shipsEveryOrder } from './checks.ts';
import { code } from './code/index.ts';
import { gap, oneRequest, storedKey } from './lanes.ts';

const knobs = {
  trouble: choice('What happens', ['nothing fails', 'answer lost', 'server dies']),
  apartMs: ms('Between two requests', 5, { min: 1, max: 10_000, step: 5 }),
  storeMs: ms('The store takes', 20, { min: 1, max: 200 }),
  chargeMs: ms('A charge takes', 100, { min: 10, max: 2000, step: 10 }),
  claimMs: ms('A claim lasts for', 5000, { min: 3000, max: 60_000, step: 500 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const firstMs = 20;
/** In dollars. */
const price = 20;
const sameOrder = ['order-17', 'order-17', 'order-17'];
const coffees = { 'anas-coffee': 'Ana’s coffee', 'bos-coffee': 'Bo’s coffee' };
const servers = ['shop-1', 'shop-2', 'shop-3'];

/** Looks up the key, charges, then stores the key. The bank never sees it. @param keys derived from the order, or sent with it. */
const lookFirst =
  (keys: 'given' | 'content' = 'given') =>
  (below: Layer, { storeMs }: Knobs): Layer => {
    const input = { keys, unwritable: [], ...keptAsWritten };
    return { ...idempotency(below, { store: 'store', storeMs }), machine: idempotencyAsWrittenMachine, input };
  };

function claimFirst(below: Layer, { storeMs, claimMs }: Knobs): Layer {
  return idempotency(below, { store: 'store', storeMs, leaseMs: claimMs });
}

/** Claims the key, and sends it to the warehouse along with each request for a parcel. */
function claimAndShipByKey(below: Layer, knobs: Knobs): Layer {
  const beside = (_owner: string, address: string) => {
    const warehouse = { machine: dispatchMachine, input: {}, wires: { dispatched: [address] }, disk: ['keys'] };
    return { actors: { warehouse }, wires: { ship: ['warehouse'] } };
  };
  return claimFirst({ name: 'shipping', machine: shippingMachine, input: {}, kind: 'shared', beside, below }, knobs);
}

/** The same three steps under a lock for the order. The lock is in the same store, and expires like a claim. */
function lockFirst(below: Layer, knobs: Knobs): Layer {
  const handler = lookFirst()(below, knobs);
  const lock = { name: 'order-lock', machine: keyLockMachine, input: { leaseMs: knobs.claimMs, pollMs: 100 } };
  return { ...lock, kind: 'perCall', beside: handler.beside!, below: handler };
}

/** Each request reaches a different server of the shop. The servers share a store. */
const selling =
  (handler: typeof claimFirst, knowsKeys = false) =>
  (knobs: Knobs): Actors => {
    // A shared layer would be a single machine, so each server gets its own.
    const asksBank = () => timeoutLayer(endpointLayer('bank/api'), { totalMs: 2000 });
    const shops = servers.map((name) => [name, handler(asksBank(), knobs)] as const);
    return { ...stacks(Object.fromEntries(shops)), ...bank({ serviceMs: knobs.chargeMs, knowsKeys }) };
  };

/** Requests in sequence, all for the same item, each with its key. */
const requests =
  (keys: readonly string[], layer = 'idempotency') =>
  ({ apartMs }: Knobs): Cue[] =>
    keys.map((key, at) => {
      const event = { type: 'call', call: `request-${at + 1}`, from: 'phone', key, payload: 'a coffee' };
      return { atMs: firstMs + at * apartMs, to: `${servers[at]}/${layer}`, event };
    });

const tellsAna: Match = (record) =>
  record.kind === 'step' && record.effects.some(({ type, to }) => type === 'settled' && to === 'phone');

/** The first server dies after claiming the key, and Ana retries once the claim has expired. */
const dies = { knobs: { trouble: 2, apartMs: 6000, chargeMs: 1000 }, axisMs: 14_000 };

export default lesson({
  id: 'idempotency',
  title: 'Idempotency keys',
  topic: 'Idempotency keys',
  question: 'Same key, three requests at once. How many charges?',
  path: 'Agreement and time',
  minutes: 12,
  code,
  scene: {
    wires: servers.map((server) => [server, 'bank']),
    drawing: { name: 'ledger', options: { layout: 'keys', price, names: { customer: 'Ana', store: 'The key store' } } },
  },
  vantage: 'omniscient',
  knobs,
  cast: selling(lookFirst()),
  script: requests(sameOrder),
  faults: ({ trouble, storeMs, chargeMs }): Fault[] => {
    if (trouble === 1) return [{ type: 'cut', between: ['shop-1', 'bank'], fromMs: 0, toMs: 15_000 }];
    return trouble === 2 ? [{ type: 'kill', process: 'shop-1', fromMs: firstMs + storeMs + chargeMs / 2 }] : [];
  },
  events: {
    'first-lookup': hears('shop-1/idempotency', 'consulted'),
    'first-reply': emits('shop-1/idempotency', 'settled'),
    'second-lookup': hears('shop-2/idempotency', 'consulted'),
    'second-reply': emits('shop-2/idempotency', 'settled'),
    'third-lookup': hears('shop-3/idempotency', 'consulted'),
    'last-reply': last(tellsAna),
    'second-parcel': citedBy(shipsOnce),
    'third-call': last(emits('bank/charges', 'work')),
    charge: emits('bank/charges', 'charged'),
    'last-charge': last(emits('bank/charges', 'charged')),
  },
  timedFaults: {
    freeze: {
      label: 'Shop 1 is frozen',
      apply: ({ fromMs, forMs }) => ({
        decisions: [{ type: 'fault', fault: { type: 'pause', process: 'shop-1', fromMs, toMs: fromMs + forMs } }],
      }),
    },
  },
  conditions: {
    'taken-over': (trace) => shippingRequestsIn(trace).some(({ actor }) => !actor.startsWith('shop-1/')),
    'ships-before-freeze': (trace) => {
      const [freeze] = faultIntervals(trace, 'pause', 'shop-1');
      return shippingRequestsIn(trace).some(({ atMs }) => freeze !== undefined && atMs <= freeze.fromMs);
    },
    'asks-twice': (trace) => shippingRequestsIn(trace).length > 1,
    'last-tap-stopped': (trace) => chargesOf(trace).length < servers.length,
    'error-saved': isErrorSaved,
  },
  numbers: {
    charges: (trace) => chargesOf(trace).length,
    paid: (trace) => `$${price * chargesOf(trace).length}`,
    parcels: (trace) => counted(shipmentsIn(trace).length, 'parcels'),
  },
  names: { store: 'the key store' },
  axisMs: 340,
  lanes: [
    oneRequest('request-1', 'First request', coffees),
    oneRequest('request-2', 'Second request', coffees),
    oneRequest('request-3', 'Third request'),
    storedKey,
  ],
  bands: [gap],
  remedies: {
    lock: {
      title: 'Lock the order while charging',
      summary: 'A slow bank holds up every request for that order.',
      cast: selling(lockFirst),
      script: requests(sameOrder, 'order-lock'),
      axisMs: 600,
    },
    'bank-only': {
      title: 'Only send the key to the bank',
      summary: 'The bank has to support keys, and every request calls it.',
      cast: selling((asksBank) => asksBank, true),
      script: requests(sameOrder, 'timeout'),
      axisMs: 250,
    },
    claim: {
      title: 'Claim the key with a unique insert',
      summary: 'The others have to ask again later.',
      cast: selling(claimFirst),
      axisMs: 250,
    },
    corrected: {
      title: 'Claim it, and send it to the bank',
      summary: 'The bank has to support keys, too.',
      cast: selling(claimFirst, true),
    },
    complete: {
      title: 'Send the key to the warehouse too',
      summary: 'Every service that the handler calls has to support keys.',
      cast: selling(claimAndShipByKey, true),
    },
    'long-claim': {
      title: 'Make the claim last twice as long',
      summary: 'After a crash, the order is blocked for twice as long.',
      cast: selling(claimFirst, true),
      knobs: { claimMs: 10_000 },
    },
    'fast-store': {
      title: 'Use a store ten times as fast',
      summary: 'Another system to run.',
      knobs: { storeMs: 2 },
    },
  },
  variants: {
    'claim-dies': {
      title: 'The server dies, and the bank doesn’t know the key',
      summary: 'Whoever takes over the claim charges again.',
      cast: selling(claimFirst),
      ...dies,
    },
    'corrected-dies': {
      title: 'The server dies, and the bank knows the key',
      summary: 'Whoever takes over the claim gets the first answer.',
      cast: selling(claimFirst, true),
      ...dies,
    },
    'stored-failure': {
      title: 'A timeout is stored under the key',
      summary: 'The first request never reaches the bank. Every retry finds its error in the store.',
      knobs: { apartMs: 3000 },
      faults: () => [{ type: 'cut', between: ['bank', 'shop-1'], fromMs: 0, toMs: 1000 }],
      axisMs: 8000,
    },
    merged: {
      title: 'A key made from the basket',
      summary: 'Two people buy the same coffee, and only one pays.',
      cast: selling(lookFirst('content')),
      script: requests(Object.keys(coffees)),
      knobs: { apartMs: 200 },
    },
  },
  danger: { trouble: [0, 2], apartMs: [1, 10_000, 'low'] },
  calm: { trouble: 0, apartMs: 3000 },
  onlookers: ['phone'],
  outcome: [chargeCount(ordersIn), extraShipments, lostParcel],
  goal: 'pays-once',
  work: shipsEveryOrder,
  outcomes: { well: 'one of each', late: 'needs another tap', harm: 'wrong charge or parcel' },
  claims: {
    'pays-again': {
      statement: 'Ana pays more than once, though every request has the same key.',
      check: chargedAgain('bank/charges'),
      of: ['as-written', 'fast-store', 'claim-dies'],
    },
    'pays-once': {
      statement: 'Every order is paid once, and none is shipped twice.',
      check: all(chargedOnce('bank/charges', ordersIn), shipsOnce),
      of: ['lock', 'claim', 'corrected', 'corrected-dies', 'complete', 'long-claim'],
    },
    'ships-again': {
      statement: 'One order is shipped more than once.',
      check: reached(shipsOnce),
      of: ['bank-only'],
    },
    'never-paid': {
      statement: 'The order doesn’t get its one charge, however often Ana tries.',
      check: reached(chargedOnce('bank/charges', ordersIn)),
      of: ['stored-failure'],
    },
    'one-coffee-free': {
      statement: 'Two people buy a coffee, and there is one charge.',
      check: oneChargeFor(['request-1', 'request-2'], 'bank/charges'),
      of: ['merged'],
    },
  },
  sources: [
    'IETF draft, “The Idempotency-Key HTTP Header Field”',
    'Stripe API, “Idempotent requests”',
    'alphagov/pay-connector pull request #4460: two requests with one key at the same time (2023)',
    'odoo pull request #150102: a retry charges the card again (2024)',
    'Distributed Systems: Hard Lessons from Production',
  ],
});
