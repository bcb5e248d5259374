import { describe, expect, test } from 'vitest';
import type { DesignRun } from '../design.ts';
import { designOf } from '../fixtures/design-of.ts';
import { searchFixture, searchOf } from '../fixtures/search-of.ts';
import { searchDesign } from './search-design.ts';

const messagesOf = ({ records }: DesignRun) =>
  records.flatMap((record) =>
    record.kind === 'send' ? `${record.atMs} ${record.actor} ${record.to} ${String(record.message['label'])}` : [],
  );

const summaryOf = async (source: string, maxRuns?: number) =>
  (await searchOf(source, maxRuns)).summary.flatMap(({ text, lines = [] }) => [text, ...lines]).join('\n');

async function expectBrokenBy(name: string, kinds: string): Promise<void> {
  const source = searchFixture(name);
  const { disturbances, lines, kind, line, message, run } = (await searchOf(source)).counterexample!;
  expect(disturbances.flatMap((each) => (each.kind === 'runUntil' ? [] : each.kind)).join(' ')).toBe(kinds);
  const appended = designOf([source, ...lines].join('\n'));
  if (kind === 'mistake') return expect(appended).rejects.toMatchObject({ line, message });
  const { findings, cases } = await appended;
  expect(findings).toEqual([{ kind, line, message }]);
  expect(messagesOf(cases[0]!.asWritten)).toEqual(messagesOf(run));
}

describe('a bug is found, and its lines reproduce it', () => {
  test.each([
    ['sms-lock-released', 'start'],
    ['deadlock', 'start'],
    ['reordered-events', 'delay'],
    ['incr-then-expire', 'kill'],
  ])('%s: %s', { tags: 'nightly' }, expectBrokenBy);

  test.each([
    ['last-place-read-then-write', 'start'],
    ['cache-delete-before-commit', 'start'],
    ['read-before-create', 'start'],
    ['write-skew', 'start'],
    ['retry-after-timeout', 'delay'],
    ['cache-write-through', 'kill'],
    ['outbox', 'kill'],
    ['renew-loop', 'delay'],
    ['unlock-any-owner', 'delay'],
    ['polling-replica', 'delay'],
    ['cache-delete-after-commit', 'kill'],
    ['keys-in-memory', 'drop kill'],
    ['sms-lock-expires', 'delay'],
    ['fencing', 'pause'],
    ['three-buyers', 'start start'],
    ['cold-cache-delete-after-commit', 'start delay'],
    ['lease-by-clock', 'start delay'],
    ['cold-cache-write-through', 'start drop'],
  ])('%s: %s', { tags: 'nightly' }, expectBrokenBy);
});

describe('a fix raises no alarm', () => {
  // Whole searches of all of these would take minutes.
  test.each([
    ['sms-key-kept', 500],
    ['last-place-atomic', 500],
    ['unlock-own-only', 500],
    ['deadlock', 300],
    ['incr-then-expire', Infinity],
    ['keys-in-memory', 400],
    ['outbox', 300],
    ['polling-replica', 300],
  ])('%s, in up to %d runs', async (name, maxRuns) => {
    const source = searchFixture(name).replace('isFixed = false', 'isFixed = true');
    expect(await summaryOf(source, maxRuns)).toMatch(/^(No|Couldn’t judge .* no) counterexample/m);
  });
});

const shop = `
  const shop = participant('Shop');
  const bank = participant('Bank', { charges: 0, charge() { this.charges++; } });`;

test('a design that fails as written needs no disturbance', async () => {
  const { counterexample } = await searchOf(
    `${shop} at(0, shop, () => bank.charge()); claim('Free.', () => bank.charges === 0);`,
  );
  expect(counterexample).toMatchObject({ heading: 'It breaks as written.', lines: [] });
});

test('every case is searched, and the heading names the case and the message', async () => {
  const { counterexample } = await searchOf(`${shop}
    const tries = cases({ once: 1, twice: 2 });
    at(0, shop, () => retry({ tries, timeout: '3s' }, () => bank.charge()));
    claim('At most once.', () => bank.charges <= 1);`);
  expect(counterexample).toMatchObject({
    caseIndex: 1,
    heading: 'In “twice”, it breaks if Shop’s “charge” to Bank is 3 s late.',
  });
});

test('claim.bug is ignored, and the summary says that there was nothing to break', async () => {
  const summary = await summaryOf(
    `${shop} at(0, shop, () => bank.charge()); claim.bug('Charged.', () => bank.charges === 1);`,
  );
  expect(summary).toContain('There is no claim or claim.always to break');
});

test('one participant’s starts keep their order', async () => {
  const summary = await summaryOf(`
    const ana = participant('Ana', { steps: '' });
    at('2s', ana, (me) => { me.steps += 'b'; });
    at('1s', ana, (me) => { me.steps += 'a'; });
    claim.always('In order.', () => ana.steps !== 'ba');`);
  expect(summary).toMatch(/^No counterexample/);
});

test('a quiet search says what it tried, assumed and couldn’t judge', async () => {
  const summary = await summaryOf(
    `${shop}
    at(0, shop, async () => { status('paying'); await bank.charge(); status(); });
    claim('Done.', () => !shop.status);`,
  );
  expect(summary).toMatch(/Tried .* 2 lost messages, .* pairs of these\. The longest fault lasted/);
  expect(summary).toContain('Every crash kept Bank’s charges');
  expect(summary).toMatch(
    /^Not tested\. In \d+ runs, .* if Shop’s “charge” to Bank is lost:\nfault.drop\('Shop', 'Bank'\);[^]*\nCouldn’t judge \d+ of/,
  );
  expect(summary).not.toMatch(/clocks|random|budget/);
});

test('a TTL that no fault outlasts is named', async () => {
  expect(await summaryOf(searchFixture('sms-key-kept'), 5)).toContain('nothing outlasts a TTL or timeout of 24 h');
});

test('a deadlock is found behind a loop that keeps the run going', async () => {
  const { counterexample } = await searchOf(`${searchFixture('deadlock')}
    at(0, db, async () => { for (;; ) await sleep('2000h'); });
    runUntil('3s');`);
  expect(counterexample).toMatchObject({ kind: 'hang', heading: 'It breaks if Bo starts at 0 s instead of 1 s.' });
});

test('a loop that reads the clock may yet end, so it is only a possible livelock', { tags: 'nightly' }, async () => {
  const source = `${shop}
    at('1s', shop, async () => { if (Date.now() === 0) while (Date.now() < 1e15) await sleep('1s'); });`;
  expect(await summaryOf(source, 2)).toMatch(/may be a livelock.* if Shop starts at 0 s instead of 1 s/);
});

test('a claim that fails in an endless run comes with a line that ends the run', { tags: 'nightly' }, async () => {
  const { counterexample } = await searchOf(`${shop}
    at(1, shop, async () => { if (Date.now() === 0) for (bank.charge(); ; ) await sleep('1s'); });
    claim.always('Free.', () => bank.charges === 0);`);
  expect(counterexample!.lines).toEqual(["fault.startAt('Shop', 0);", "runUntil('100ms');"]);
});

test('a deadlock is found despite an unrelated fault', async () => {
  const source = `${searchFixture('deadlock')} at('9s', () => fault.kill(ana, { restartAfter: '1s' }));`;
  expect((await searchOf(source)).counterexample).toMatchObject({ kind: 'hang', lines: ["fault.startAt('Bo', 0);"] });
});

test('progress never falls', async () => {
  const parts = [...searchDesign(await designOf(searchFixture('outbox')))].map(({ part }) => part);
  expect(parts).toEqual(parts.toSorted((a, b) => a - b));
});

test('a client that is down when it should start breaks no claim about the finished work', async () => {
  const summary = await summaryOf(
    `${shop}
    at(0, shop, () => bank.charge());
    at('1s', shop, () => bank.charge());
    claim('Both are charged.', () => bank.charges === 2);`,
    200,
  );
  expect(summary).toMatch(/^Not tested\. .*an at\(\) never ran/m);
});
