import { describe, expect, test } from 'vitest';
import { preludeMs } from '../../machines/program/design-protocol.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignRun } from './design.ts';
import { designOf } from './fixtures/design-of.ts';

const runOf = async (source: string): Promise<DesignRun> => (await designOf(source)).cases[0]!.asWritten;

/** Each note and uncaught error, after the true time. */
async function notesOf(source: string): Promise<string[]> {
  const { records } = await runOf(source);
  return records.flatMap((record) =>
    codeEffects(record).flatMap((effect) =>
      effect.type === 'marked' && (effect.mark.is === 'note' || effect.mark.is === 'uncaught')
        ? `${record.atMs - preludeMs} ${effect.mark.text}`
        : [],
    ),
  );
}

const shop = `const shop = participant('Shop');
  const bank = participant('Bank', { charge() { note('charged'); return 'ok'; } });`;

describe('fault.fail', () => {
  const pay = `${shop} at(0, shop, () => bank.charge().then(note, (error) => note(error.name + ': ' + error.message)));`;

  test('a request fails before its effect', async () => {
    expect(await notesOf(`${pay} fault.fail(shop, bank);`)).toEqual(['1 ConnectionError: connection reset']);
  });

  test('a reply fails after its effect', async () => {
    expect(await notesOf(`${pay} fault.fail(bank, shop);`)).toEqual([
      '1 charged',
      '2 ConnectionError: connection reset',
    ]);
  });

  test('an event is only lost', async () => {
    const send = `${shop} at(0, shop, () => { bank.charge(); });`;
    expect(await notesOf(`${send} fault.fail(shop, bank);`)).toEqual([]);
    expect(await notesOf(`${send} fault.fail(bank, shop);`)).toEqual(['1 charged']);
  });

  test('on the way from ZooKeeper, it breaks the connection after the effect', async () => {
    const notes = await notesOf(`const a = participant('A'); const zk = zookeeper('ZK');
      at(0, a, async () => {
        await zk.exists('/x');
        fault.fail(zk, a);
        await zk.create('/x', '').catch(() => note('throws'));
        await sleep('3s');
        note((await zk.exists('/x')) ? 'exists' : 'absent');
      });`);
    expect(notes.map((each) => each.split(' ')[1])).toEqual(['throws', 'exists']);
  });
});

describe('fault.duplicate', () => {
  const pay = `${shop} at(0, shop, async () => note(await bank.charge()));`;

  test('a request is served twice, and its caller resumes once', async () => {
    expect(await notesOf(`${pay} fault.duplicate(shop, bank, '2s');`)).toEqual(['1 charged', '2 ok', '2001 charged']);
    expect(await notesOf(`${pay} fault.duplicate(bank, shop, '2s');`)).toEqual(['1 charged', '2 ok']);
  });

  test('the copy follows a delayed message, in whichever order the faults are written', async () => {
    const faults = ['fault.duplicate(shop, bank, 5);', 'fault.delay(shop, bank, 10);'];
    for (const lines of [faults, faults.toReversed()])
      expect(await notesOf(pay + lines.join(''))).toEqual(['11 charged', '12 ok', '16 charged']);
  });

  test('the copy reaches a receiver that has restarted, but not one that is down', async () => {
    const crash = (downFor: string): Promise<string[]> =>
      notesOf(
        `${pay} fault.duplicate(shop, bank, '2s'); at('1s', () => fault.kill(bank, { restartAfter: '${downFor}' }));`,
      );
    expect(await crash('100ms')).toContain('2001 charged');
    expect(await crash('5s')).not.toContain('2001 charged');
  });
});

describe('fault.skew', () => {
  const clock = `const a = participant('A', { onRestart() { note(Date.now()); } });`;

  test('Date jumps, jumps add up, and timers keep their pace', async () => {
    const notes = await notesOf(`${clock}
      at(0, a, async () => { for (let i = 0; i < 3; i++) { note(+new Date() + ' ' + Date.now()); await sleep('1s'); } });
      at(0, () => fault.skew(a, '5s'));
      at('2s', () => fault.skew(a, '-1.5s'));`);
    expect(notes).toEqual(['0 5000 5000', '1000 6000 6000', '2000 5500 5500']);
  });

  test('a claim reads the true clock, and a warning says so', async () => {
    const { findings, warnings } = await designOf(`const a = participant('A', { at: 0 }); fault.skew(a, '5s');
      at(0, a, (me) => { me.at = Date.now(); });
      claim('It is ahead.', () => a.at === Date.now() + 5000);
      claim('It has run.', () => a.at > 0);`);
    expect(findings).toEqual([]);
    expect(warnings).toEqual([{ line: 3, message: expect.stringContaining('true clock, but A’s is skewed') }]);
  });

  test('a clock also jumps while its process is down or frozen', async () => {
    const skew = `${clock} at(0, a, () => {}); at(50, () => fault.skew(a, -20));`;
    expect(await notesOf(`${skew} fault.kill(a, { restartAfter: 100 });`)).toEqual(['100 80']);
    expect(
      await notesOf(
        `${skew} at(0, a, async () => { await sleep(10); note(Date.now()); }); at(5, () => fault.pause(a, 95));`,
      ),
    ).toEqual(['100 80']);
  });

  test.each([
    ['4s', 6000],
    ['-4s', 14_000],
    ['1min', 2000],
  ])('a store whose clock jumps by %s expires a key at %d ms', async (by, atMs) => {
    const { records } = await runOf(`const redis = store('Redis'); runUntil('20s');
      at(0, redis, (me) => { me.set('k', 1, { ttl: '10s' }); });
      at('2s', () => fault.skew(redis, '${by}'));`);
    const expiries = records.filter((record) =>
      codeEffects(record).some(
        (each) => each.type === 'marked' && each.mark.is === 'key' && each.mark.change === 'expired',
      ),
    );
    expect(expiries.map((record) => record.atMs - preludeMs)).toEqual([atMs]);
  });
});

test('a failure or a duplicate that hits nothing is reported', async () => {
  const run = await runOf(`${shop} at(0, shop, () => bank.charge());
    fault.fail(shop, bank, { nth: 2 });
    fault.duplicate(bank, shop, 1, { nth: 2 });
    fault.duplicate(bank, shop);`);
  expect(run.unusedFaults).toEqual([3, 4]);
});

test.each([
  ['fault.fail(a, a)', 'two different participants'],
  ["fault.fail(a, b, '1s')", 'fault.fail takes options'],
  ['fault.duplicate(a, b, { nth: 2 })', 'a time before its options'],
  ["fault.duplicate(a, zk, '1s')", 'never delivers a message twice'],
  ["fault.skew(zk, '1s')", 'Skew one of its clients'],
  ['fault.skew(a)', "or '-2s' to set it back"],
  ["fault.skew(a, '--2s')", "or '-2s' to set it back"],
  ["fault.skew(a, '-2 weeks')", 'is not a time'],
])('%s is refused', async (line, message) => {
  const source = `const a = participant('A'); const b = participant('B'); const zk = zookeeper('ZK'); ${line};`;
  await expect(designOf(source)).rejects.toThrow(message);
});
