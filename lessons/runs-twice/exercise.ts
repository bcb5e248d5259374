import { claimsOf } from '../../core/analysis/facts/claims.ts';
import { actsOf } from '../../core/analysis/facts/programs.ts';
import { chargedOrders, claimedLock, programLane } from '../../core/pictures/timeline/lanes/programs.ts';
import { freezesOf, killsOf } from '../../core/analysis/search/strikes.ts';
import { counted } from '../../core/text/count.ts';
import type { Trace } from '../../core/trace/record.ts';
import { singly, type Exercise, type ExerciseScene } from '../kit/exercise/exercise.ts';
import { failure, unfinished } from '../kit/exercise/failures.ts';
import { keyedBank, lastChargeCall, timesCharged, chargesFor } from '../kit/exercise/surroundings.ts';

const customers = ['cust-1', 'cust-2', 'cust-3', 'cust-4'];
const nights = ['2026-03-01', '2026-03-02'] as const;
const nightOf = (replica: string) => nights[replica === 'cleo' ? 1 : 0];
const nightNames = ['tonight', 'tomorrow'];
const bills = nights.flatMap((date, night) =>
  customers.map((customer) => ({ customer, night, id: `${customer} on ${date}` })),
);
const billsOf = (night: number) => bills.filter((bill) => bill.night === night).map(({ id }) => id);
const hourMs = 3_600_000;

const underLock = (body: string) => `const lock = await zk.lock('/billing');\n${body}\nawait lock.release();`;
const billAll = 'for (const customer of customers)\n  await bill(customer);';
const leaveNote = 'await zk.create(`/billed-${runDate}`);';
const unlessNoted = (body: string) =>
  underLock(`if (!(await zk.exists(\`/billed-\${runDate}\`))) {\n${body.replace(/^/gm, '  ')}\n}`);

/** Hours pass by setting a process's clock ahead, which keeps the runs short. Cleo runs the second night. */
const usual = { starts: { ana: 200, bo: 500, cleo: 40_000 }, dueMs: 70_000, boAheadMs: 0 };

export const runsTwiceExercise: Exercise<ExerciseScene & { boAheadMs: number }> = {
  id: 'runs-twice',
  goal: 'Each customer is billed exactly once a night, even if a replica dies or freezes.',
  staging: {
    speed: 1.3,
    stripLanes: (lanes) => lanes.filter((lane) => lane !== claimedLock),
    scene: { boxes: [{ id: 'bank', name: 'Customers', tier: 'resource' }] },
  },
  titles: { code: 'What Ana and Bo run tonight, and Cleo tomorrow' },
  start: { code: underLock(billAll) },
  calls: [
    ['customers, runDate', 'a list of ids, and the date that this run was scheduled for'],
    ['await bill(customer)', 'sends a bill'],
    ['await bill(customer, { key })', 'sends only one bill for each key'],
    ['await zk.lock(path)', 'waits for the lock, and returns it'],
    ['await zk.exists(path)', 'null if there is no such znode'],
    ['await zk.create(path)', 'throws NodeExists if there is one'],
  ],
  edits: [
    {
      label: 'Give each bill a key',
      source: { code: underLock(billAll.replace('(customer)', '(customer,\n    { key: runDate + customer })')) },
      why: 'The job may still run twice, but it is idempotent: a repeated bill has no effect.',
      holds: true,
    },
    {
      label: 'Leave a note afterwards',
      source: { code: unlessNoted(`${billAll}\n${leaveNote}`) },
      why: 'The bills and the note are separate steps. That gives you at least once.',
    },
    {
      label: 'Leave a note first',
      source: { code: unlessNoted(`${leaveNote}\n${billAll}`) },
      why: 'The note says “done” before it is. That gives you at most once.',
    },
  ],
  hints: [
    'A replica can die between a bill and any note about it. Can you make a second run harmless instead?',
    'The key must be the same on both replicas, and different for each customer and each night.',
    'Pass { key: runDate + customer } to bill.',
  ],
  notTried: 'lost messages, both replicas dying, or a job that runs past midnight',
  scenes: {
    usual,
    late: {
      ...usual,
      summary: 'Bo starts two hours late.',
      starts: { ...usual.starts, bo: 5200 },
      boAheadMs: 2 * hourMs,
    },
  },
  settings: ({ boAheadMs }, name) => ({
    zk: {},
    services: ['bill', 'tryLock'],
    // `bill` names a bill by `today`, and stored drafts use that value too.
    values: { customers, runDate: nightOf(name), today: nightOf(name) },
    clockAheadMs: { bo: boAheadMs, cleo: 24 * hourMs }[name],
  }),
  surroundings: keyedBank,
  lanes({ trace }) {
    const night = wrongBill(trace)?.night ?? 0;
    const billed = chargedOrders('Billing', 'bills', billsOf(night));
    // A persistent znode that is never deleted is a note.
    const hasLock = claimsOf(trace).some(({ isEphemeral, toMs }) => isEphemeral || toMs < Infinity);
    return [
      ...(hasLock ? [claimedLock] : []),
      ...(night === 0 ? [programLane('ana'), billed, programLane('bo')] : [programLane('cleo'), billed]),
    ];
  },
  attacks: ({ trace, scene }) =>
    singly([...killsOf(trace, 'ana'), ...(scene === usual ? freezesOf(trace, 'ana', [20_000]) : [])]),
  judge({ trace }) {
    const wrong = wrongBill(trace);
    if (!wrong) return undefined;
    const { customer, night, id } = wrong;
    const when = nightNames[night]!;
    const total = billsOf(night).reduce((sum, bill) => sum + timesCharged(trace, bill), 0);
    const count = `${when}’s total is ${counted(total, 'bills')} for ${customers.length} customers`;
    const [, again] = chargesFor(trace, id);
    const text = `${count}: ${customer} is billed again.`;
    if (again)
      return {
        ...failure('broken', text, lastChargeCall(trace, id), 'bills again'),
        kind: 'extra-charge',
        atMs: again.atMs,
      };
    const [crash] = actsOf(trace, 'threw');
    const lastReturn = actsOf(trace, 'returned').findLast(({ who }) => night > 0 || who !== 'cleo');
    return crash
      ? unfinished(trace, crash.who, `and ${customer} gets no bill ${when}`)
      : { ...failure('incomplete', `${count}: ${customer} gets none.`), ...(lastReturn && { atMs: lastReturn.atMs }) };
  },
};

/** @returns the first bill that goes out more than once, or else the first that never does. */
function wrongBill(trace: Trace): (typeof bills)[number] | undefined {
  return bills.find(({ id }) => timesCharged(trace, id) > 1) ?? bills.find(({ id }) => timesCharged(trace, id) === 0);
}
