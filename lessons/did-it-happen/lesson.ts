import { harmAt } from '../../core/analysis/check/harm.ts';
import { isSuccess } from '../../core/analysis/facts/calls.ts';
import { chargesOf, isPending, pendingAnswer } from '../../core/analysis/facts/charges.ts';
import { amendLane } from '../kit/amend-lane.ts';
import { asker, bank, withStatement } from '../../core/simulator/cast/calls.ts';
import { chargedAgain, chargedOnce, toldItFailed, toldOfCharge } from '../../core/analysis/check/charged-once.ts';
import { stepsOf, stepsWith } from '../../core/analysis/facts/steps.ts';
import { all } from '../../core/analysis/check/verdict.ts';
import type { Arrow } from '../../core/pictures/timeline/timeline.ts';
import { counted } from '../../core/text/count.ts';
import { textOf } from '../../core/trace/fields.ts';
import type { Trace, TraceRecord, Typed } from '../../core/trace/record.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { Message } from '../../core/pictures/timeline/lanes/messages.ts';
import { attemptsLane, charges } from '../../core/pictures/timeline/lanes/payments.ts';
import { askFirstMachine } from '../../core/machines/idempotency/ask-first.ts';
import { corrected, type RetryPolicy } from '../../core/machines/retry/policy.ts';
import { endpointLayer, fallbackLayer, retryLayer } from '../../core/machines/stack/layers.ts';
import { stack, type Layer } from '../../core/machines/stack/stack.ts';
import { choice, count, ms, seconds } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { at, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { emits, enters, hears, last } from '../kit/story/events.ts';
import { chargeCount } from '../kit/outcome/calls.ts';
import { doneIf } from '../kit/outcome/work.ts';
import { code } from './code/index.ts';

const knobs = {
  network: choice('On the network', ['nothing lost', 'request lost', 'answer lost']),
  serviceMs: ms('The bank takes', 2500, { min: 100, max: 10_000, step: 100 }),
  tryMs: ms('The shop waits for', 2000, { min: 500, max: 20_000, step: 500 }),
  tries: count('The shop tries', 3, { min: 1, max: 5 }, 'times'),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** In dollars. */
const price = 20;
const [ana, account, statement] = ['ana/asker', 'bank/charges', 'bank/statement'];

function retrying({ tries, tryMs }: Knobs, pays: Layer = endpointLayer('bank/api')): Layer {
  const policy: RetryPolicy = {
    ...corrected,
    totalCalls: tries,
    tryTimeoutMs: tryMs,
    deadlineMs: Infinity,
    backoff: { kind: 'exponential', baseMs: 1000, factor: 2 },
    whenUnsure: 'always',
  };
  return retryLayer(pays, policy);
}

/** Ana buys a book, and the shop charges her. @param key an idempotency key, which the bank recognizes on a retry. */
function buying({ serviceMs }: Knobs, shop: Layer, key?: string): Actors {
  return {
    ...asker('ana', `shop/${shop.name}`, { patienceMs: 120_000, key }),
    ...stack('shop', shop, { callers: ['ana/asker'] }),
    ...bank({ serviceMs, knowsKeys: key !== undefined }),
  };
}

const orderId = 'order-17';
const withKey = (knobs: Knobs): Actors => buying(knobs, retrying(knobs), orderId);

/** Before each retry, the shop checks the bank's statement. */
function askingFirst(knobs: Knobs): Actors {
  const branches = { payments: endpointLayer('bank/api'), statement: endpointLayer(statement) };
  return withStatement(
    buying(
      knobs,
      retrying(knobs, { name: 'ask-first', machine: askFirstMachine, input: {}, kind: 'perCall', branches }),
    ),
  );
}

/** Labels the request for the statement, and its reply. */
function asked({ sent: { actor, to, message } }: Message): Partial<Arrow> {
  if (to === statement) return { label: 'paid?' };
  if (actor !== statement) return {};
  return { label: textOf(message, 'value') === undefined ? 'not yet' : 'yes' };
}

/** Tries that wait for the same key are answered together, which looks like one arrow and needs one label. */
function isDistinct({ from, sentMs, label }: Arrow, at: number, all: readonly Arrow[]): boolean {
  return (
    label === undefined ||
    at === all.findIndex((other) => other.from === from && other.sentMs === sentMs && other.label === label)
  );
}

/** Numbers the charges, and labels a lost message and an answer that the bank repeats because it knows the key. */
const theBank = amendLane(charges('The bank', account, asked), ({ id, spans, arrows = [] }, run) => {
  const repeats = stepsOf(run.trace, account).filter(
    ({ event, effects }) => event.type === 'call' && effects.some(({ type }) => type === 'settled'),
  );
  const isRepeat = ({ from, sentMs }: Arrow) => from === id && repeats.some(({ atMs }) => atMs === sentMs);
  let begun = 0;
  return {
    spans: spans.map((span) => (span.look === 'bar' ? { ...span, label: `charge ${++begun}` } : span)),
    arrows: arrows.filter(isDistinct).map((arrow) => {
      if (arrow.arrivedMs === null) return { ...arrow, label: 'lost' };
      return isRepeat(arrow) ? { ...arrow, label: 'same key: already paid', short: 'same key' } : arrow;
    }),
  };
});

const theShop = attemptsLane('shop', 'The shop', 'shop/retry');

/** Three causes of the same timeout. One try is enough to show them. */
const silence = (knobs: Partial<Knobs>) => ({ knobs: { tries: 1, serviceMs: 1000, ...knobs }, axisMs: 5000 });

function anaHears(record: TraceRecord, matches: (event: Typed) => boolean): boolean {
  return record.kind === 'step' && record.actor === ana && matches(record.event);
}

const triesIn = (trace: Trace) => stepsWith(trace, 'call', 'retry');

/** What Ana hears, and whether it's true. */
const toldOfPayment: OutcomeReader = (trace) => {
  const note = topic('told', 'Ana is told');
  const settled = stepsOf(trace, ana).find(({ event }) => event.type === 'settled');
  if (!settled) return [note('open', 'nothing', 'Ana never hears how it ended.')];
  if (isPending(settled.event)) return [note('plain', `it is pending, ${at(settled.atMs)}`, undefined, settled.atMs)];
  const hasWorked = isSuccess(settled.event);
  const answer = `it ${hasWorked ? 'worked' : 'failed'}, ${at(settled.atMs)}`;
  if (toldOfCharge(ana, account)(trace).verdict !== 'broken')
    return [note(hasWorked ? 'well' : 'plain', answer, undefined, settled.atMs)];
  const heading = hasWorked
    ? ['Ana is told it worked', 'but she hasn’t paid.']
    : ['Ana is told it failed', 'but she has paid.'];
  // “It failed” may become untrue only later.
  const charge = chargesOf(trace)[0]?.step;
  const text = `Ana ${hasWorked ? 'hasn’t' : 'has'} paid, and doesn’t know it.`;
  const harm = harmAt(charge && charge.seq > settled.seq ? charge : settled, 'misled', text, {
    victim: 'ana',
    culprit: 'shop',
  });
  return [note.harm([harm], answer, heading)];
};

export default lesson({
  id: 'did-it-happen',
  title: 'Did it happen?',
  topic: 'Timeouts',
  question: 'The payment call timed out. Did it happen?',
  path: 'Agreement and time',
  minutes: 10,
  code,
  scene: { drawing: { name: 'ledger', options: { layout: 'tries', price, names: { customer: 'Ana' } } } },
  vantage: 'omniscient',
  knobs,
  cast: (knobs) => buying(knobs, retrying(knobs)),
  starts: { ana: 1000 },
  faults: ({ network }) => {
    if (network === 0) return [];
    return [{ type: 'cut', between: network === 1 ? ['bank', 'shop'] : ['shop', 'bank'], fromMs: 0, toMs: 15_000 }];
  },
  events: {
    'shop-asks': enters('shop/retry', 'trying'),
    'bank-begins': emits(account, 'work'),
    'first-timeout': enters('shop/retry', 'waiting'),
    'second-try': { find: (trace) => triesIn(trace)[1] },
    'third-try': { find: (trace) => triesIn(trace)[2] },
    'late-answer': hears('shop/call', 'answered'),
    'first-charge': emits(account, 'charged'),
    'second-charge': { find: (trace) => chargesOf(trace)[1]?.step },
    'last-charge': last(emits('bank/charges', 'charged')),
    'all-quiet': last(({ kind }) => kind === 'step'),
    'ana-is-told': enters('ana/asker', 'failed'),
    'ana-is-thanked': (record) => anaHears(record, isSuccess) && !anaHears(record, isPending),
    'left-pending': (record) => anaHears(record, isPending),
  },
  conditions: { 'near-miss': ({ header: { knobs } }) => knobs['serviceMs']! >= knobs['tryMs']! - 100 },
  numbers: {
    charges: (trace) => chargesOf(trace).length,
    paid: (trace) => `$${price * chargesOf(trace).length}`,
    'tries-made': (trace) => counted(triesIn(trace).length, 'tries'),
  },
  axisMs: 14_000,
  lanes: [theBank, theShop],
  // A story's drawing shows every message, and their arrows would pile up on its small timeline.
  storyLanes: [amendLane(theBank, () => ({ arrows: [] })), theShop],
  remedies: {
    'ask-first': {
      title: 'Ask the bank before trying again',
      summary: 'One more call for each retry.',
      cast: askingFirst,
    },
    once: {
      title: 'Try only once',
      summary: 'A lost request is a lost sale.',
      knobs: { tries: 1 },
    },
    corrected: {
      title: 'Send the same key with every try',
      summary: 'The bank has to store every key, and look it up.',
      cast: withKey,
    },
    patient: {
      title: 'Raise the timeout to 10 s',
      summary: 'Ana has to wait, too.',
      knobs: { tryMs: 10_000 },
    },
  },
  variants: {
    'request-lost': {
      title: 'The request is lost',
      summary: 'The bank never hears of it.',
      ...silence({ network: 1 }),
    },
    'answer-lost': {
      title: 'The answer is lost',
      summary: 'The bank charges, and the shop never hears of it.',
      ...silence({ network: 2 }),
    },
    slow: {
      title: 'The bank is slow',
      summary: 'It charges after the shop has given up.',
      ...silence({ serviceMs: 2500 }),
    },
    'asked-too-soon': {
      title: 'The shop asks first, and the bank is slower',
      summary: '“Not yet” is true, and the first charge is still under way.',
      knobs: { serviceMs: 4000 },
      cast: askingFirst,
    },
    'thank-you-twice': {
      title: 'The answer is lost, and the shop tries again',
      summary: 'Ana is thanked for one payment, and has made two.',
      knobs: { network: 2, serviceMs: 1000 },
    },
    'key-too-slow': {
      title: 'The shop sends a key, and the bank outlasts every try',
      summary: 'Ana pays once, and is told that it failed.',
      knobs: { serviceMs: 10_000 },
      cast: withKey,
    },
    pending: {
      title: 'Send a key, and say “pending” when the tries run out',
      summary: 'Somebody has to ask the bank again later, with the same key.',
      cast: (knobs) => buying(knobs, fallbackLayer(retrying(knobs), pendingAnswer), orderId),
    },
  },
  danger: { network: [0, 2], serviceMs: [100, 6000, 'low'] },
  calm: { network: 0, serviceMs: 1000 },
  onlookers: ['ana'],
  text: {
    write: (knobs) => `1 s: shop pays the bank, gives up after ${seconds(knobs.tryMs)}, tries ${knobs.tries} times
the bank takes ${seconds(knobs.serviceMs)}
expect ${counted(knobs.serviceMs < knobs.tryMs ? 1 : knobs.tries, 'charges')}
show 14 s`,
    lanes: ['shop', 'bank'],
  },
  outcome: [chargeCount(() => 1), toldOfPayment],
  goal: 'pays-once',
  work: doneIf((trace) => chargesOf(trace).length > 0, 'the order is never paid'),
  claims: {
    'paid-again': {
      statement: 'Ana pays more than once for one book.',
      check: chargedAgain(account),
      of: ['as-written', 'asked-too-soon', 'thank-you-twice'],
    },
    'told-it-failed': {
      statement: 'Ana is told that her payment has failed, and she has paid.',
      check: toldItFailed(ana, account, 'charged'),
      of: ['as-written', 'once', 'answer-lost', 'slow', 'key-too-slow'],
    },
    'never-paid': {
      statement: 'Ana is told that her payment has failed, and she hasn’t paid.',
      check: toldItFailed(ana, account, 'not charged'),
      of: ['request-lost'],
    },
    'pays-once': {
      statement: 'Ana pays once, and is told nothing false.',
      check: all(chargedOnce(account), toldOfCharge(ana, account)),
      of: ['ask-first', 'patient', 'corrected', 'pending'],
    },
  },
  sources: [
    'Saltzer, Reed and Clark, End-to-End Arguments in System Design (1984)',
    'Stripe API, “Idempotent requests”',
    'akash-network/console #3449: two or three charges for one purchase (2026)',
  ],
});
