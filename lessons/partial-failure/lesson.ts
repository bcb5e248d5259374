import { stepsOf, stepsOn } from '../../core/analysis/facts/steps.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { orderMachine, type OrderInput } from '../../core/machines/stock/order.ts';
import { stockMachine, type StockInput } from '../../core/machines/stock/stock.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { choice, ms } from '../kit/knobs.ts';
import { type Lesson, lesson } from '../kit/lesson.ts';
import { actorsIn } from '../kit/run.ts';
import { enters, type Event, hears, last, withKnobs } from '../kit/story/events.ts';
import { bookIsSold, bookLost, booksAddUp, delivered, oversold, lastBook, luckyGuess } from './checks.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { order, stock } from './lanes.ts';

const losses = ['order', 'its answer', 'undo', 'undo’s answer', 'nothing'] as const;
type Loss = (typeof losses)[number];

const knobs = {
  lost: {
    ...choice('What gets lost', losses),
    value: losses.indexOf('undo’s answer'),
  },
  undo: choice('The undo is sent', ['until confirmed', 'once']),
  timeoutMs: ms('An order waits for', 2500, { min: 500, max: 5000, step: 100 }),
  boOrdersAtMs: ms('Bo orders at', 5600, { min: 500, max: 10_000, step: 100 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const [anaOrdersAtMs, payMs] = [700, 1000];
const once = 1;

/** Three orders for one book. Ana's card is declined. */
const shop =
  (checks: StockInput['checks'], { undoesInDoubt = true } = {}) =>
  ({ timeoutMs, undo }: Knobs): Actors => {
    const orders = ['ana', 'bo', 'cleo'].map((id) => {
      const rules = { timeoutMs, payMs, retries: undo !== once, undoesInDoubt };
      const input: OrderInput = { id, stock: 'stock', isDeclined: id === 'ana', ...rules };
      return [`${id}/order`, { machine: orderMachine, input }] as const;
    });
    const counts = {
      machine: stockMachine,
      input: { delivered, checks },
      wires: { has: [] },
      disk: ['count', 'orders'],
    };
    return { ...Object.fromEntries(orders), stock: counts };
  };

/** One message between Ana's order and the stock is lost. */
function faults({ lost }: Knobs): Fault[] {
  const loss = losses[lost]!;
  if (loss === 'nothing') return [];
  const between = loss.endsWith('answer') ? (['ana', 'stock'] as const) : (['stock', 'ana'] as const);
  return [{ type: 'cut', between, fromMs: loss.startsWith('undo') ? anaOrdersAtMs + payMs : 0, toMs: 60_000 }];
}

const loses = (loss: Loss): Event => withKnobs(({ kind }, knobs) => kind === 'lost' && losses[knobs['lost']!] === loss);

const partialFailure: Lesson = lesson({
  id: 'partial-failure',
  title: 'Partial failure',
  topic: 'Sagas',
  question: 'Her card is declined, so the last book goes back. How many can buy it?',
  path: 'Agreement and time',
  minutes: 10,
  code,
  scene: { drawing: { name: 'ledger', options: { layout: 'stock', price: 20, names: { bank: 'The bank' } } } },
  vantage: 'omniscient',
  knobs,
  latencyMs: 200,
  cast: shop('nothing'),
  faults,
  starts: ({ boOrdersAtMs }) => ({ ana: anaOrdersAtMs, bo: boOrdersAtMs, cleo: 6400 }),
  endMs: 30_000,
  events: {
    'answer-lost': loses('undo’s answer'),
    'first-take': hears('stock', 'take'),
    'ana-pays': enters('ana/order', 'paying'),
    'ana-is-declined': enters('ana/order', 'undoing'),
    'bo-is-turned-away': enters('bo/order', 'refused'),
    'cleo-is-turned-away': enters('cleo/order', 'refused'),
    'first-undo': hears('stock', 'undo'),
    'last-undo': last(hears('stock', 'undo')),
    'last-order-ends': last(({ kind, actor }) => kind === 'step' && actor.endsWith('/order')),
    'cleo-pays': enters('cleo/order', 'paid'),
  },
  timedFaults: {
    delay: {
      label: 'Her take is delayed',
      apply: ({ forMs }) => ({ decisions: [{ type: 'delay', message: 'ana>stock:take:1', byMs: forMs }] }),
    },
    'lose-undo': {
      label: 'Her first undo is lost',
      apply: () => ({ decisions: [{ type: 'drop', message: 'ana>stock:undo:1' }] }),
    },
    crash: {
      label: 'Ana’s order has crashed',
      apply: ({ fromMs }) => ({ decisions: [{ type: 'fault', fault: { type: 'kill', process: 'ana', fromMs } }] }),
    },
  },
  conditions: {
    'bo-is-early': (trace) => stepsOn(trace, 'take')[0]!.seq < stepsOn(trace, 'undo')[0]!.seq,
    overtaken: (trace) => stepsOf(trace, 'stock').find(({ event }) => event['order'] === 'ana')?.event.type === 'undo',
  },
  axisMs: 10_000,
  lanes: [order('ana'), stock, order('bo'), order('cleo')],
  remedies: {
    once: {
      title: 'Never retry an undo',
      summary: 'Nobody knows whether the undo arrived.',
      knobs: { undo: once },
    },
    repeats: {
      title: 'Ignore an undo that comes twice',
      summary: 'The stock has to remember every undo.',
      cast: shop('repeats'),
    },
    corrected: {
      title: 'Put back only what that order took',
      summary: 'The stock keeps a record of every order.',
      cast: shop('order'),
    },
    capped: {
      title: 'Cap the count at one',
      summary: 'The stock has to know how many there were.',
      cast: shop('count'),
    },
    confirmed: {
      title: 'Only undo what was confirmed',
      summary: 'An order that times out may keep its book.',
      cast: shop('nothing', { undoesInDoubt: false }),
    },
  },
  variants: {
    forgetful: {
      title: 'Track each order, but forget it once it is undone',
      summary: 'A take that arrives after its undo is accepted.',
      cast: shop('holder'),
    },
    'order-lost': {
      title: 'The order is lost',
      summary: 'Ana’s order times out, and puts back a book that it never took.',
      knobs: { lost: losses.indexOf('order') },
    },
    'order-lost-by-id': {
      title: 'The order is lost: undo by order ID',
      summary: 'The stock has no such order, so there is nothing to put back.',
      knobs: { lost: losses.indexOf('order') },
      cast: shop('order'),
    },
    'undo-lost': {
      title: 'The only undo is lost',
      summary: 'The book stays on the shelf, and nobody can buy it.',
      knobs: { lost: losses.indexOf('undo'), undo: once },
    },
  },
  danger: { lost: [0, losses.indexOf('undo’s answer')], boOrdersAtMs: [1000, 5500] },
  calm: { lost: losses.indexOf('nothing') },
  outcome: [lastBook, luckyGuess((trace) => actorsIn(partialFailure, trace))],
  goal: 'books-add-up',
  work: bookIsSold,
  outcomes: { well: 'right count', late: 'slow', harm: 'wrong count' },
  claims: {
    oversold: {
      statement: 'Two people pay for one book.',
      check: oversold,
      of: ['as-written', 'confirmed', 'order-lost'],
    },
    'book-lost': { statement: 'The book is neither sold nor in stock.', check: bookLost, of: ['undo-lost'] },
    'books-add-up': {
      statement: 'In the end, the book is either sold once or in stock.',
      check: booksAddUp,
      of: ['once', 'repeats', 'corrected', 'capped', 'order-lost-by-id', 'forgetful'],
    },
  },
  earlier,
  sources: [
    'Garcia-Molina & Salem, Sagas (1987)',
    'Distributed Systems: Hard Lessons from Production',
    'Adyen/adyen-magento2#1174',
  ],
});

export default partialFailure;
