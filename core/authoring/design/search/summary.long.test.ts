import { expect, test } from 'vitest';
import { RaceSearch } from '../../../analysis/search/races/race-search.ts';
import { designOf } from '../fixtures/design-of.ts';
import { searchOf } from '../fixtures/search-of.ts';
import { CaseSubject } from './case-subject.ts';
import { KnownHarms } from './known-harms.ts';
import { assumedScope } from './scope.ts';
import { summaryOf } from './summary.ts';

const cast = `const shop = participant('Shop');
  const bank = participant('Bank', { charges: 0, balance: 100, isDouble: false, ping() {},
    charge() { if (this.charges++) this.isDouble = true; }, take(sum) { if (sum <= this.balance) this.balance -= sum; } });`;
const charge = 'at(0, shop, () => bank.charge());';
const ping = 'at(0, shop, () => bank.ping());';
const once = "claim.always('Once.', () => bank.charges <= 1);";
const losses = 'assume({ startAt: false, delay: false, pause: false, partition: false, kill: false });';

/** @returns the codes of the gaps, or else the status. */
async function outcomeOf(lines: string[], maxRuns?: number): Promise<string> {
  const { verdict } = await searchOf([cast, losses, ...lines].join('\n'), maxRuns);
  return verdict.status === 'unknown' ? [...new Set(verdict.gaps.map(({ code }) => code))].join() : verdict.status;
}

test.each([
  ['a correct design', [charge, once]],
  ['a design without claims', [charge]],
  ['a claim that only a fault puts at risk', ['at(0, shop, () => bank.ping().catch(() => bank.charge()));', once]],
  ['a refused withdrawal', ['at(0, shop, () => bank.take(150));', "claim.always('', () => bank.balance >= 0);"]],
  ['a limit of 0', [charge, once, 'assume({ pause: 0 });']],
  [
    'a forbidden error',
    [
      `at(0, shop, (me) => bank.charge().catch((error) => (me.error = error.name)));`,
      "claim.always('', () => shop.error !== 'TimeoutError');",
    ],
  ],
  [
    'a forbidden state',
    [
      `at(0, shop, (me) => { me.state = 'paid'; if (me.state.length > 9) { me.state = 'lost'; note('Lost'); } return bank.ping(); });`,
      "claim.always('', () => shop.state !== 'lost');",
    ],
  ],
])('a search of %s holds', async (_, lines) => expect(await outcomeOf(lines)).toBe('holds'));

test.each([
  ['a counter that nothing changes', [ping, once], 'not-at-risk'],
  ['a balance that no code touches', [ping, "claim.always('', () => bank.balance >= 0);"], 'not-at-risk'],
  [
    'an alarm whose check never runs',
    ["at(0, shop, () => db.incr('n'));", "const db = store('DB');", "claim.always('', () => !bank.isDouble);"],
    'not-at-risk',
  ],
  [
    'a text that the code never uses',
    [
      "at(0, shop, () => bank.ping().then(() => status('Paid')));",
      "claim.always('', () => shop.status !== 'Refunded');",
    ],
    'not-at-risk',
  ],
  [
    'one claim of two that is never at risk',
    [charge, once, "claim.always('', () => bank.balance >= 0);"],
    'not-at-risk',
  ],
  ['an assertion that no run reaches', [charge, 'function check() { console.assert(shop.isUp); }'], 'never-reached'],
  [
    'a written fault that hits nothing',
    [charge, once, "at('1h', () => fault.pause(shop, '1s'));"],
    'fault-hits-nothing',
  ],
  ['a claim that a lost message leaves undecided', [charge, "claim('', () => bank.charges === 1);"], 'unjudged'],
  ['a design that rules out every fault', [charge, once, 'assume({ drop: false, fail: false });'], 'faults-untried'],
])('a search of %s is not tested', async (_, lines, code) => expect(await outcomeOf(lines)).toBe(code));

test('a run that the search repeats counts as unjudged only once', async () => {
  const { unjudged, runs } = await searchOf([cast, losses, charge, "claim('', () => bank.charges === 1);"].join('\n'));
  expect([unjudged, runs]).toEqual([2, expect.toSatisfy((count: number) => count > 2)]);
});

test('a search doesn’t hold before it has ended', async () => {
  expect(await outcomeOf([charge, once], 2)).toBe('stopped');
});

/** Only the loss of the last reply, or its failure, makes it charge twice. */
const batch = `at(0, shop, async () => {
    for (let order = 0; order < 20; order++) await bank.charge();
    await retry({ tries: 2, timeout: '1s' }, () => bank.charge());
  });
  claim.always('No order is charged twice.', () => bank.charges <= 21);`;

/** Searches with a fraction of the usual budget, and stops before the reserve. */
async function withBudget(effort: number, source = [cast, losses, batch].join('\n')) {
  const { cases } = await designOf(source);
  const subjects = cases.map((each) => new CaseSubject(each, assumedScope(each.plan.assumed), new KnownHarms()));
  const search = new RaceSearch(subjects, effort);
  Array.from(search.steps());
  return { subjects, search };
}

test('the reserve goes to the single faults that their share of the budget left out', async () => {
  const { search } = await withBudget(0.012);
  expect(search.found).toBeUndefined();
  Array.from(search.finishSingles());
  expect(search.found?.variation.faults).toHaveLength(1);
});

/** @returns the search after its reserve, with its verdict if it has found nothing. */
async function finishedWithBudget(effort: number, source?: string) {
  const { subjects, search } = await withBudget(effort, source);
  Array.from(search.finishSingles());
  const { count, found } = search;
  const quiet = { subjects, count, runs: count.runs, known: 0, outside: [], writtenGaps: [], hasEnded: true };
  return { count, found, verdict: found ? undefined : summaryOf(quiet).verdict };
}

const outOfBudget = {
  status: 'unknown',
  gaps: expect.arrayContaining([expect.objectContaining({ code: 'budget' })]),
};

test('a budget that ends before the single faults is a gap', async () => {
  expect((await finishedWithBudget(0.001)).verdict).toMatchObject(outOfBudget);
});

/** Only a delay of 2 to 4 s in the last call breaks it. */
const lateWindow = `const bank = participant('Bank', { ping() {} });
  const shop = participant('Shop', { bad: false, done: false });
  at(0, shop, async () => {
    for (let i = 0; i < 10; i++) await retry({ tries: 3, timeout: '1s' }, () => bank.ping()).catch(() => {});
    let phase = 0;
    const timer = (async () => { await sleep('2s'); phase = 1; await sleep('2s'); phase = 2; })();
    await bank.ping().catch(() => {});
    if (phase === 1) shop.bad = true;
    await timer;
    shop.done = true;
  });
  claim.always('Not bad.', () => !(shop.done && shop.bad));
  assume({ pause: false, partition: false, kill: false, drop: false, fail: false });`;

test('a budget that leaves wide ranges of a single fault’s lengths untried is a gap', { tags: 'nightly' }, async () => {
  const { count, verdict } = await finishedWithBudget(0.006, lateWindow);
  expect(count.gaps!.singles.untried).toBe(0);
  expect(verdict).toMatchObject(outOfBudget);
});

test('the last reserve tries lengths from the whole range of each single fault', { tags: 'nightly' }, async () => {
  const { found } = await finishedWithBudget(0.04, lateWindow);
  expect(found?.variation.faults).toMatchObject([{ kind: 'delay' }]);
});

test('a search holds if its budget leaves only narrow ranges of lengths untried', { tags: 'nightly' }, async () => {
  const { count, verdict } = await finishedWithBudget(0.06, lateWindow.replace('phase === 1', 'phase === 3'));
  expect(count.gaps!.singles.unfinished).toBeGreaterThan(0);
  expect(verdict).toMatchObject({ status: 'holds' });
});

test.each([
  [300, 700],
  [2000, 4000],
  [20_000, 45_000],
])('a search finds a harmful window from %i to %i ms that only the clock defines', async (fromMs, toMs) => {
  const timed = `at(0, shop, async (me) => {
    const began = Date.now();
    await bank.ping().catch(() => {});
    const took = Date.now() - began;
    if (took > ${fromMs} && took < ${toMs}) me.isBad = true;
  });
  claim.always('Not bad.', () => !shop.isBad);
  assume({ startAt: false, pause: false, partition: false, kill: false, drop: false, fail: false });`;
  const { counterexample } = await searchOf([cast, timed].join('\n'));
  expect(counterexample?.variation.faults).toMatchObject([{ kind: 'delay' }]);
});
