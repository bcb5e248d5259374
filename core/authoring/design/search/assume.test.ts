import { describe, expect, test } from 'vitest';
import { designOf } from '../fixtures/design-of.ts';
import { searchOf } from '../fixtures/search-of.ts';

const nothingElse =
  'startAt: false, delay: false, drop: false, fail: false, pause: false, partition: false, kill: false';
/** Keeps the searches short. Later keys win. */
const only = (assumptions: string) => `\nassume({ ${nothingElse} });\nassume({ ${assumptions} });`;
const linesOf = async (source: string) => (await searchOf(source)).counterexample?.lines.join(' ');
const summaryOf = async (source: string) =>
  Object.fromEntries((await searchOf(source)).summary.map(({ topic, text }) => [topic, text]));

/** Safe while the two arrive less than 5 s apart. */
const window = `
  const one = participant('One');
  const db = store('DB');
  const two = participant('Two');
  at(1, [one, two], async (me) => { me.hasRun = await db.set('ran', 1, { ifAbsent: true, ttl: '5s' }); });
  claim.always('It runs once.', () => !(one.hasRun && two.hasRun));`;

const retried = `
  const shop = participant('Shop');
  const bank = participant('Bank', { charges: 0, charge() { this.charges++; } });
  at(0, shop, () => retry({ tries: 2 }, () => bank.charge()));
  claim.always('Charged once.', () => bank.charges <= 1);`;

const counted = `
  const queue = participant('Queue');
  const stock = participant('Stock', { crates: 0, delivered() { this.crates++; } });
  at(0, queue, () => void stock.delivered());
  claim.always('Counted once.', () => stock.crates <= 1);`;

describe('a time limits the fault', () => {
  test.each(['startAt', 'delay', 'pause', 'partition'])('%s', async (name) => {
    expect(await linesOf(window + only(`${name}: '4s'`))).toBeUndefined();
    expect(await linesOf(window + only(`${name}: '6s'`))).toMatch(new RegExp(`fault.${name}\\(.*'5(\\.\\d+)?s'`));
  });

  test('different kinds add up', async () => {
    expect(await linesOf(window + only(`startAt: '3s', delay: '3s'`))).toMatch(/startAt.*delay/);
  });

  test('a time beyond the usual reach is reached', async () => {
    const long = window.replace(`'5s'`, `'2h'`);
    expect(await linesOf(long + only('delay: true'))).toBeUndefined();
    expect(await linesOf(long + only(`delay: '3h'`))).toContain(`'2h'`);
  });
});

test('a list names who can be hit, which for a message is its receiver', async () => {
  expect(await linesOf(retried + only('fail: [bank]'))).toBeUndefined();
  expect(await linesOf(retried + only(`fail: ['Shop']`))).toBe("fault.fail('Bank', 'Shop');");
});

test('a failed call is searched by default', async () => {
  expect(await linesOf(retried)).toBe("fault.fail('Bank', 'Shop');");
});

test('the verdict repeats the assumptions, and says what breaks outside them', async () => {
  const summary = await summaryOf(`${retried} assume({ fail: false, pause: '30s', kill: [shop] });`);
  expect(summary.assumed).toMatch(
    /^The design assumes that no call fails, freezes last at most 30 s and only Shop can crash\./,
  );
  expect(summary.outside).toBe(
    'Outside these assumptions, it breaks if Bank’s reply to Shop’s “charge” is lost, so the call throws.',
  );
  const { counterexample } = await searchOf(`${retried} assume({ drop: false });`);
  expect(counterexample!.assumed).toEqual(['The design assumes that no message is lost.']);
});

describe('some faults count only when they are named', () => {
  test('a duplicate', async () => {
    expect((await summaryOf(counted)).outside).toContain('arrives again');
    expect(await linesOf(`${counted} assume({ duplicate: [stock] });`)).toBe(
      "fault.duplicate('Queue', 'Stock', '1ms');",
    );
  });

  test('a wrong clock, also that of a store', async () => {
    const apart = window.replace(
      'at(1, [one, two],',
      `for (const [time, who] of [[1, one], ['4s', two]]) at(time, who,`,
    );
    expect((await summaryOf(apart + only(''))).outside).toMatch(/^Outside/);
    expect(await linesOf(apart + only(`skew: '500ms'`))).toBeUndefined();
    expect(await linesOf(apart + only(`skew: '2s'`))).toContain("fault.skew('DB'");
  });

  test('a crash for good', async () => {
    const source = `
      const ana = participant('Ana', { isDone: false, onRestart() { this.isDone = true; } });
      at(0, ana, async (me) => { await sleep(5); me.isDone = true; });
      claim('It gets done.', () => ana.isDone);`;
    expect(await linesOf(source)).toBeUndefined();
    expect(await linesOf(`${source} assume({ kill: Infinity });`)).toContain("fault.kill('Ana'))");
  });
});

test('a claim that reads the true time isn’t judged while a clock is wrong', async () => {
  const summary = await summaryOf(`
    const ana = participant('Ana', { stamp: 0 });
    at('1s', ana, (me) => { me.stamp = Date.now(); });
    claim.always('No stamp is from the future.', () => ana.stamp <= Date.now());
    ${only(`skew: '1s'`)}`);
  expect(summary.unjudged).toContain('a claim that reads the true time');
});

test('it changes no run', async () => {
  const recordsOf = async (source: string) => (await designOf(source)).cases[0]!.asWritten.records.length;
  expect(await recordsOf(retried + only(''))).toBe(await recordsOf(retried));
});

test.each(['const assume = (x) => x;', 'var assume = (x) => x;', 'function assume(x) { return x; }'])(
  'a design keeps its own: %s',
  async (own) => {
    expect(await linesOf(`${own} assume({ fail: false }); ${retried}`)).toBe("fault.fail('Bank', 'Shop');");
  },
);

test.each([
  ['assume({ pasue: false })', 'did you mean "pause"'],
  [`assume({ drop: '1s' })`, 'This fault has no length'],
  ['assume({ kill: shop })', 'Participants go in a list'],
  [`assume({ kill: ['Nobody'] })`, 'is not a participant'],
  [`assume({ pause: 'long' })`, 'is not a time'],
  ['assume()', 'This needs assumptions'],
  ['at(1, shop, () => assume({}))', 'belongs at the top level'],
])('%s is refused', async (line, message) => {
  await expect(designOf(`${retried}\n${line};`)).rejects.toThrow(message);
});
