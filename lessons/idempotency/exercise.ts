import { actsOf, type CodePlace, hasLeft } from '../../core/analysis/facts/programs.ts';
import { effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { idempotencyStoreMachine } from '../../core/machines/idempotency/store.ts';
import type { GoalFailure } from '../../core/analysis/search/opponent.ts';
import { freezesOf, killsOf, messageStrikesOf, type Strike } from '../../core/analysis/search/strikes.ts';
import type { Trace } from '../../core/trace/record.ts';
import { singly, type Exercise, type ExerciseScene, type SceneRun } from '../kit/exercise/exercise.ts';
import { failure, repeatedCharge, unfinished, worstOf } from '../kit/exercise/failures.ts';
import { bankReplyMs, keyedBank, chargesFor } from '../kit/exercise/surroundings.ts';
import { orderLanes } from './exercise-lanes.ts';

interface ShopScene extends ExerciseScene {
  /** The server that gets another order, which differs only in its id. */
  secondOrderAt?: string;
  /** Only a scene that ends with a retry can recover from a fault. */
  hasFaults?: true;
}

const code = `if (await store.get(order.id)) return;
await bank.charge(order);
ship(order);
await store.set(order.id, 'done');`;
const claiming = code.replace('await store.get(order.id)) ', '!(await store.claim(order.id, 5000)))\n  ');
const withKey = (lines: string) => lines.replace('charge(order', '$&, { key: order.id }');

/** Each request reaches a server of its own. */
const requestsAt = (...timesMs: number[]): ExerciseScene => ({
  starts: Object.fromEntries(timesMs.map((atMs, index) => [`shop-${index + 1}`, 200 + atMs])),
  dueMs: Math.max(...timesMs) + 60_200,
});
const retryMs = 10_000;
const orderIdAt = ({ secondOrderAt }: ShopScene, name: string) => (name === secondOrderAt ? 'order-18' : 'order-17');

export const idempotencyExercise: Exercise<ShopScene> = {
  id: 'idempotency',
  goal: 'Charge each order once, then ship it once, within a minute. A server may freeze for 3 s, or die before the bank answers. Until then, a message may be lost or late. Ana retries after 10 s.',
  staging: {
    drawingSpeed: 1.5,
    proofMs: lastRepeatMs,
    aftermathMs: 1200,
    names: { store: 'the key store' },
    // A low strip drops its last lanes, so the charges and the shipments come first.
    stripLanes: (lanes) => [...lanes.slice(-2), ...lanes.slice(0, -2)],
  },
  titles: { code: 'What the shop runs for each request' },
  start: { code },
  calls: [
    ['order', '{ id, customer, amount }; the id is its idempotency key'],
    ['await store.get(key)', 'the value, “claimed”, or null'],
    ['await store.set(key, value)', 'keeps it for good, in place of any claim'],
    ['await store.claim(key, ms?)', 'takes the key for that long, in one step; false if it’s claimed or set'],
    [
      'await bank.charge(order, { key }?)',
      'charges once for each key; throws TimeoutError after 2 s without an answer',
    ],
    ['ship(order)', 'sends a parcel, every time'],
  ],
  edits: [
    {
      label: 'Send the key to the bank',
      source: { code: withKey(code) },
      why: 'Ana pays once. But the bank says yes to every request, so each one ships.',
    },
    {
      label: 'Claim the key first',
      source: { code: claiming },
      why: 'The claim closes the gap. But whoever takes over an expired claim can’t know whether the bank has charged.',
    },
    {
      label: 'Claim it, and send it',
      source: { code: withKey(claiming) },
      why: 'The claim lets one request through. If another takes over, the bank knows the key.',
      holds: true,
    },
  ],
  hints: [
    'All three look before any of them writes. Which call looks and writes in one step?',
    'A dead server’s claim has to expire before Ana retries. What keeps her retry from charging again?',
    'Go on only if store.claim(order.id, 5000) is true, and pass { key: order.id } to bank.charge.',
  ],
  notTried:
    'a freeze during which a claim expires, or a death right around ship(): for those, the warehouse needs the key, too',
  scenes: {
    burst: { ...requestsAt(0, 5, 10, retryMs), hasFaults: true },
    single: { summary: 'Only one request comes.', ...requestsAt(0) },
    retry: { summary: 'Only one request comes, and the retry.', ...requestsAt(0, retryMs), hasFaults: true },
    // The third comes just before a frozen first one is done.
    spread: { summary: 'The requests come further apart.', ...requestsAt(0, 300, 3400, retryMs), hasFaults: true },
    'two-orders': {
      summary: 'Ana orders the same again, as order-18.',
      ...requestsAt(0, 100),
      secondOrderAt: 'shop-2',
    },
    'next-day': { summary: 'The request comes again a day later.', ...requestsAt(0, 25 * 3_600_000) },
  },
  settings: (scene, name) => ({
    services: ['store', 'bank', 'ship', 'withLock'],
    values: { order: { id: orderIdAt(scene, name), customer: 'ana', amount: 20 } },
  }),
  surroundings: () => ({
    actors: {
      store: { machine: idempotencyStoreMachine, input: { latencyMs: 0, postsAnswers: true }, clocked: true },
      ...keyedBank().actors,
    },
  }),
  lanes(run) {
    const id = orderIdAt(run.scene, worstOrder(run)?.who ?? 'shop-1');
    return orderLanes(
      id,
      run.people.filter((who) => orderIdAt(run.scene, who) === id),
    );
  },
  attacks: ({ trace, scene }) => (scene.hasFaults ? singly(strikesOnFirstPayer(trace)) : []),
  judge: (run) => worstOrder(run)?.failure,
};

const worstOrder = ({ trace, scene, people }: SceneRun<ShopScene>) =>
  worstOf(people.toReversed(), (who) => judgeOrder(trace, orderIdAt(scene, who), who));

/** The verdict counts every charge or parcel, so the stage goes on until the last one. */
function lastRepeatMs(run: SceneRun<ShopScene>): number | undefined {
  const id = orderIdAt(run.scene, worstOrder(run)?.who ?? 'shop-1');
  const repeats = [...chargesFor(run.trace, id).slice(1), ...parcelsFor(run.trace, id).slice(1)];
  return repeats.length > 0 ? Math.max(...repeats.map(({ atMs }) => atMs)) + bankReplyMs : undefined;
}

const parcelsFor = (trace: Trace, id: string): CodePlace[] =>
  actsOf(trace, 'shipped').filter(({ value }) => value === id);

/** Nothing dies or gets lost after the bank's answer: no code can ship and write that down in one step. */
function strikesOnFirstPayer(trace: Trace): Strike[] {
  const who = actsOf(trace, 'post').find(({ to }) => to === 'bank/api')?.who ?? 'shop-1';
  const answeredMs = effectsIn(stepsOf(trace, 'bank/api'), 'post')[0]?.atMs ?? 0;
  const failures = [...killsOf(trace, who), ...messageStrikesOf(trace, who, 12, [3000, 20_000])];
  return [...failures.filter(({ atMs }) => atMs <= answeredMs), ...freezesOf(trace, who, [3000])];
}

function judgeOrder(trace: Trace, id: string, who: string): GoalFailure | undefined {
  const [charge, secondCharge] = chargesFor(trace, id);
  const parcels = parcelsFor(trace, id);
  const [parcel, secondParcel] = parcels;
  if (secondCharge) return repeatedCharge(trace, id);
  if (secondParcel)
    return failure('broken', `The shop ships ${parcels.length} parcels for ${id}.`, secondParcel, 'ships again');
  if (!parcel) {
    const outcome = charge ? `${id} is charged but never shipped` : `${id} is never charged`;
    return hasLeft(trace, who) ? failure('incomplete', `${outcome}.`) : unfinished(trace, who, `and ${outcome}`);
  }
  if (charge && charge.atMs <= parcel.atMs) return undefined;
  return failure('broken', `The shop ships ${id} before it has been paid for.`, parcel, 'not paid yet');
}
