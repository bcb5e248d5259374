/** Which disturbances a counterexample names. */

import { expect, test } from 'vitest';
import { designOf } from '../fixtures/design-of.ts';
import { searchOf } from '../fixtures/search-of.ts';
import type { DesignCounterexample, DesignSearchOptions } from './search-design.ts';

async function expectLines(source: string, lines: RegExp, options?: DesignSearchOptions) {
  const counterexample = (await searchOf(source, Infinity, options)).counterexample!;
  expect(counterexample.lines.join(' ')).toMatch(lines);
  const { findings } = await designOf([source, ...counterexample.lines].join('\n'));
  expect(findings.map(({ message }) => message)).toContain(counterexample.message);
  return counterexample;
}

test('an unlucky random number is named, and not a crash that leads to it', async () => {
  const { heading } = await expectLines(
    `const shop = participant('Shop');
    const bank = participant('Bank', { charges: 0, charge() { this.charges++; if (Math.random() < 0.05) throw '500'; } });
    at(0, shop, () => retry({ tries: 2 }, () => bank.charge()));
    claim.always('Charged once.', () => bank.charges <= 1);`,
    /^fault\.seed\(\d+\);$/,
  );
  expect(heading).toBe('It breaks if other random numbers come up for Bank (line 2).');
});

test.each(['', 'assume({ fail: false });'])(
  'a crash that only removes a waiter isn’t blamed %s',
  { tags: 'nightly' },
  async (assumption) => {
    await expectLines(
      `const [a, b] = ['A', 'B'].map((name) => participant(name, { balance: 0, add(n) { this.balance += n; } }));
    const service = participant('Service', { async transfer() { await a.add(-10); await b.add(10); } });
    at(0, participant('User'), () => service.transfer());
    claim('No money vanishes.', () => a.balance + b.balance === 0);
    assume({ startAt: false, delay: false, pause: false, partition: false });
    ${assumption}`,
      /^(?!.*kill\('User')[^;]*;$/,
    );
  },
);

test('a start is put off no further than it must be', async () => {
  await expectLines(
    `const [one, two] = [participant('One'), participant('Two')];
    const db = store('DB');
    at(0, [one, two], async (me) => { me.hasRun = await db.set('ran', 1, { ifAbsent: true, ttl: '5.2s' }); });
    claim.always('It runs once.', () => !(one.hasRun && two.hasRun));`,
    /^fault\.startAt\('Two', '5\.[23]s'\);$/,
  );
});

const twoCauses = `
  const [ana, bo] = [participant('Ana'), participant('Bo')];
  const leases = store('Leases');
  async function lead(me) {
    if (!(await leases.set('lease', me, { ttl: '10s', ifAbsent: true }))) return;
    status('Leads');
    await sleep('3s');
    await leases.del('lease', { ifValue: me });
    await sleep('1s');
    status();
  }
  at(0, ana, lead);
  at('11s', bo, lead);
  claim.always('At most one leads.', () => !(ana.status && bo.status));`;

test('another search finds the second cause of one claim', { tags: 'nightly' }, async () => {
  const hasExpiry = ({ run }: DesignCounterexample) =>
    JSON.stringify(run.records.slice(0, run.claims[0].seq)).includes('"expired"');
  expect(hasExpiry(await expectLines(twoCauses, /startAt/))).toBe(false);
  expect(hasExpiry(await expectLines(twoCauses, /delay/, { another: 1 }))).toBe(true);
});

test('another search says so if there is no other cause', async () => {
  const source = `${twoCauses} assume({ startAt: '8s', delay: false, pause: false, partition: false, kill: false });`;
  const { summary } = await searchOf(`${source} assume({ drop: false, fail: false });`, Infinity, { another: 1 });
  expect(summary[0].text).toMatch(/^No other kind of counterexample/);
});

const polling = (ttl: string) => `
  const [ana, bo] = [participant('Ana'), participant('Bo')];
  const redis = store('Redis');
  at(0, bo, async () => { while (await redis.get('busy')) await sleep('10ms'); });
  at('1s', ana, () => redis.set('busy', 1, ${ttl}));`;

test('a livelock is a finding, also once its lines are added', { tags: 'nightly' }, async () => {
  const { kind, message, run } = await expectLines(polling('{}'), /^fault\.startAt\([^;]*;$/);
  expect(kind).toBe('hang');
  expect(message).toMatch(/^This is a livelock: Bo is still in the same loop after [\d,]+ rounds/);
  expect(run.records.length).toBeLessThan(100);
});

test('a loop that a TTL will end is no livelock', { tags: 'nightly' }, async () => {
  const { summary } = await searchOf(polling(`{ ttl: '24h' }`), 6);
  expect(summary.find(({ topic }) => topic === 'result')!.text).toMatch(/^Couldn’t judge/);
});
