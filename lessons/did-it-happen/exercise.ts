import { requestsIn } from '../../core/analysis/facts/calls.ts';
import { actsOf, hasLeft } from '../../core/analysis/facts/programs.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { arrowsOf } from '../../core/pictures/timeline/lanes/messages.ts';
import { chargedOrders, programLane } from '../../core/pictures/timeline/lanes/programs.ts';
import type { GoalFailure } from '../../core/analysis/search/opponent.ts';
import { killsOf, messageStrikesOf, type Strike } from '../../core/analysis/search/strikes.ts';
import type { Trace } from '../../core/trace/record.ts';
import { amendLane } from '../kit/amend-lane.ts';
import { singly, type Exercise, type SceneRun } from '../kit/exercise/exercise.ts';
import { failure, repeatedCharge, unfinished, worstOf } from '../kit/exercise/failures.ts';
import { bankReplyMs, chargesFor, keyedBank, timesCharged } from '../kit/exercise/surroundings.ts';

const code = `for (let i = 0; i < 3; i++) {
  try {
    await bank.charge(order);
    return 'paid';
  } catch {
    await sleep(1000);
  }
}
return 'failed';`;

/** The orders differ only in their ids, so that no other field works as a key. */
const orderOf = (name: string) => ({ id: name === 'the-shop' ? 'order-17' : 'order-18', customer: 'ana', amount: 20 });

const messageOf = ({ decision }: Strike) => ('message' in decision ? decision.message : undefined);

export const didItHappenExercise: Exercise = {
  id: 'did-it-happen',
  goal: 'Each order is charged once and the code returns “paid”, even if two messages go astray or the process restarts.',
  staging: { drawingSpeed: 1.5, proofMs: lastChargeOrReturnMs },
  titles: { code: 'What the shop runs for each order' },
  start: { code },
  calls: [
    ['order', '{ id, customer, amount }'],
    ['await bank.charge(order)', 'throws TimeoutError after 2 s without an answer'],
    ['await bank.charge(order, { key })', 'charges only once for each key'],
    ['await bank.wasCharged(order)', 'whether a charge has completed; it can time out, too'],
    ['await sleep(ms)', 'waits'],
  ],
  edits: [
    {
      label: 'Try only once',
      source: { code: code.replace('i < 3', 'i < 1') },
      why: 'A timeout doesn’t tell you whether it happened, so “failed” is only a guess.',
    },
    {
      label: 'Ask the bank first',
      source: { code: code.replace('await bank', 'if (!await bank.wasCharged(order))\n      $&') },
      why: '“Not charged” only means “not yet”. The first request can still be on its way.',
    },
    {
      label: 'Send a key',
      source: {
        code: `const key = order.id;\n${code.replace('(order)', '(order, { key })').replace('failed', 'pending')}`,
      },
      why: 'Every try carries the same idempotency key, even after a restart, so the bank recognizes a repeat.',
      holds: true,
    },
  ],
  hints: [
    'After a timeout, you can’t find out whether it happened. Can you make it safe to try again?',
    'The bank charges once for each key. Which value is the same in every try, even after a restart, and differs between orders?',
    'Pass { key: order.id } to bank.charge.',
  ],
  notTried: 'three faults at once, or a bank that forgets its keys',
  scenes: { 'two-orders': { starts: { 'the-shop': 200, 'the-other-shop': 5000 }, dueMs: 600_000 } },
  settings: (_scene, name) => ({ services: ['bank'], values: { order: orderOf(name) } }),
  surroundings: keyedBank,
  lanes(run) {
    const who = worstOrder(run)?.who ?? 'the-shop';
    const { id } = orderOf(who);
    return [bankLane(id), programLane(who)];
  },
  attacks: ({ trace }) =>
    singly([...messageStrikesOf(trace, 'the-shop', 12, [3000, 120_000]), ...killsOf(trace, 'the-shop', 1000)]),
  // Neither a second restart, nor a second fault of the same message.
  followUps: ({ trace }, first) =>
    [...messageStrikesOf(trace, 'the-shop', 12, [3000]), ...killsOf(trace, 'the-shop', 1000)].filter(
      (second) => second.atMs >= first.atMs && messageOf(second) !== messageOf(first),
    ),
  judge: (run) => worstOrder(run)?.failure,
};

/** As in the story's figure, it shows each charge in progress, and every answer. */
function bankLane(orderId: string): LaneOf {
  return amendLane(chargedOrders('The bank', 'charges', [orderId]), ({ spans, marks }, run) => {
    const works = requestsIn(stepsOf(run.trace, 'bank/charges'), 'work', 'worked')
      .filter(({ toMs }) => marks.some(({ atMs }) => atMs === toMs))
      .map(({ fromMs, toMs }): Span => ({ fromMs, toMs, look: 'bar', tone: 'calls', says: 'charges' }));
    const arrows = arrowsOf(run, 'bank', ({ sent, heard }) => {
      if (sent.to === 'bank/statement') return { tone: 'done', label: 'asks' };
      const isIgnored = sent.to.endsWith('/caller') && heard?.effects.length === 0;
      return isIgnored ? { tone: 'done', label: 'reply comes too late', short: 'too late' } : {};
    });
    return { spans: [...spans, ...works], arrows };
  });
}

const worstOrder = ({ trace, people }: SceneRun) => worstOf(people, (who) => judgeOrder(trace, who));

/** The verdict counts every charge, even one that the bank makes after the code has ended. */
function lastChargeOrReturnMs(run: SceneRun): number | undefined {
  const who = worstOrder(run)?.who ?? 'the-shop';
  const charge = chargesFor(run.trace, orderOf(who).id).at(-1);
  const end = actsOf(run.trace, 'returned', who).at(-1) ?? actsOf(run.trace, 'threw', who).at(-1);
  return charge && end && Math.max(charge.atMs + bankReplyMs, end.atMs);
}

function judgeOrder(trace: Trace, who: string): GoalFailure | undefined {
  const { id } = orderOf(who);
  const charges = timesCharged(trace, id);
  const returned = actsOf(trace, 'returned', who).at(-1);
  if (charges > 1) return repeatedCharge(trace, id);
  if (returned?.value === 'paid')
    return charges === 1
      ? undefined
      : failure('broken', `The code returns “paid”, but ${id} was never charged.`, returned, 'not true');
  const end = returned ?? actsOf(trace, 'threw', who).at(-1);
  if (end && charges === 1)
    return failure('broken', `The bank charges ${id}, but the code doesn’t return “paid”.`, end, 'it was charged');
  return hasLeft(trace, who) ? undefined : unfinished(trace, who, 'and never returns “paid”');
}
