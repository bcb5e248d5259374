import { expect, test } from 'vitest';
import { sampleOf } from '../../../../e2e/suite/sampled.ts';
import { designOf } from '../fixtures/design-of.ts';
import { designPairs } from '../fixtures/pairs.ts';
import { searchOf } from '../fixtures/search-of.ts';

/** It takes three faults, and the search tries at most two. */
const beyondReach = '24-quorumread';

test.each(designPairs.filter(({ name }) => name !== beyondReach))(
  '$name: the bug is found, and its lines reproduce it',
  async ({ bug }) => {
    const { lines, message } = (await searchOf(bug)).counterexample;
    const { findings } = await designOf([bug, ...lines].join('\n'));
    expect(findings.map((finding) => finding.message)).toContain(message);
  },
);

test.each(sampleOf(designPairs, 3))('$name: the fix raises no alarm', async ({ fix }) => {
  expect((await searchOf(fix)).counterexample?.heading).toBeUndefined();
});

test('a longer search leaves less untried', async () => {
  const { fix } = designPairs.find(({ name }) => name === '04-writeskew');
  const source = `${fix}\nassume({ pause: false, partition: false });`;
  const usual = await searchOf(source);
  const longer = await searchOf(source, 2 * usual.runs, { longer: 1 });
  expect(usual.summary.at(-1).text).toMatch(/The budget ran out\..* Of the pairs, about \d+%/);
  expect(longer.runs).toBeGreaterThan(usual.runs);
});

test('a second fault hits a call that only a first one leads to', async () => {
  const { counterexample } = await searchOf(`
    const [ana, bo] = ['Ana', 'Bo'].map((name) => participant(name, { until: 0 }));
    const leases = store('Leases');
    const ask = (call) => timeout('2s', call).catch(() => false);
    at(0, ana, async (me) => {
      for (let asked = Date.now(); await ask(() => leases.set('lease', me, { ttl: '30s' })); asked = Date.now()) {
        me.until = asked + 29000;
        if (asked > 20000) return;
        await sleep('3s');
      }
      await ask(() => leases.del('lease', { ifValue: me }));
      me.until = 0;
    });
    at('1s', bo, async (me) => {
      for (let i = 0; i < 20 && !me.until; i++) {
        const asked = Date.now();
        if (await ask(() => leases.set('lease', me, { ttl: '30s', ifAbsent: true }))) me.until = asked + 29000;
        await sleep('1s');
      }
    });
    claim.always('One leads.', () => ![ana, bo].every(({ until }) => Date.now() < until));
    assume({ startAt: false, pause: false, partition: false, kill: false, fail: false, delay: false });`);
  expect(counterexample.heading).toMatch(/is lost, and Leases’s reply to Ana’s “DEL .* is lost/);
});
