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

  test('a time beyond the usual reach is reached', { tags: 'nightly' }, async () => {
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
    /^The design assumes that no call fails, freezes last at most 30 s in all and only Shop can crash\./,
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
  expect(summary.gap).toContain('a claim that reads the true time');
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

describe('a call to ZooKeeper can fail', () => {
  const queue = (call: string) => `
    const app = participant('App');
    const zk = zookeeper();
    at(0, app, async (me) => {
      await ${call};
      me.jobs = (await retry({ tries: 5, wait: '1s' }, () => zk.getChildren('/'))).filter((name) => name.startsWith('job'));
    });
    claim('The job is queued once.', () => app.jobs?.length === 1);`;
  const create = `zk.create('/job-', '', { mode: 'persistentSequential' })`;

  test('after the write is applied', async () => {
    const source = queue(`retry({ tries: 5, wait: '1s' }, () => ${create})`);
    const { counterexample } = await searchOf(source + only('fail: true'));
    expect(counterexample!.heading).toBe(
      'It breaks if ZooKeeper’s reply to App’s “create” is lost as the connection breaks.',
    );
    expect(counterexample!.lines).toEqual(["fault.fail('ZooKeeper', 'App', { nth: 2 });"]);
    expect(await linesOf(source + only('fail: [zk]'))).toBeUndefined();
  });

  test('before the write is applied', async () => {
    expect(await linesOf(queue(`${create}.catch(() => {})`) + only('fail: true'))).toBe(
      "fault.fail('App', 'ZooKeeper', { nth: 2 });",
    );
  });

  test('and a run breaks just as if the message were lost, even if nothing catches the error', async () => {
    expect(await linesOf(queue(create) + only('fail: true'))).toBe("fault.fail('App', 'ZooKeeper', { nth: 2 });");
    expect(await linesOf(queue(create) + only('drop: true'))).toMatch(/^fault\.drop\(.*nth: 2/);
  });

  test('and a wait for a znode that this leaves behind is a counterexample', async () => {
    const source = `
      const ana = participant('Ana');
      const zk = zookeeper('ZooKeeper', { znodes: { '/taken': '' } });
      const bo = participant('Bo');
      at(0, ana, () => zk.delete('/taken').catch(() => {}));
      at('5s', bo, async (me) => {
        await new Promise((wake) => retry({ wait: '2s' }, () => zk.exists('/taken', wake)).then((stat) => stat || wake()));
        me.leads = true;
      });
      claim('Bo takes over.', () => bo.leads === true);`;
    expect(await linesOf(source + only('fail: true'))).toBe("fault.fail('Ana', 'ZooKeeper', { nth: 2 });");
    const unclaimed = source.replace('bo.leads === true', '(bo.leads ?? 0) <= 1');
    expect((await searchOf(unclaimed + only('fail: true'))).verdict).toMatchObject({
      status: 'holds',
      caveats: [expect.stringContaining('after a connection to ZooKeeper broke')],
    });
  });
});

describe('a clock can step back', () => {
  const timed = (claim: string) => `
    const app = participant('App', { readings: [] });
    at(0, app, async (me) => { me.readings.push(Date.now()); await sleep(200); me.readings.push(Date.now()); });
    claim('It holds.', () => { const [first, second] = app.readings; return ${claim}; });`;

  test('by more than the run has lasted', async () => {
    expect(await linesOf(timed('second > first - 500') + only(`skew: '1s'`))).toMatch(
      /fault\.skew\('App', '-7\d\dms'\)/,
    );
    expect(await linesOf(timed('second > first - 500') + only(`skew: '600ms'`))).toBeUndefined();
  });

  test('onto a time that it has shown before', async () => {
    expect(await linesOf(timed('second !== first') + only(`skew: '1s'`))).toContain("'-200ms'");
  });

  test('but a negative time is no counterexample, since no real clock shows one', async () => {
    expect(await linesOf(timed('first >= 0 && second >= 0') + only(`skew: '1s'`))).toBeUndefined();
  });
});

test('a limit is a total, and the verdict says what breaks if each fault may reach it', async () => {
  const { summary } = await searchOf(`
    const app = participant('App');
    const db = store('DB');
    at(0, app, (me) => timeout('1500ms', () => db.incr('a')).catch(() => (me.isLate = true)));
    claim('It is in time.', () => !app.isLate);
    ${only(`delay: '1s'`)}`);
  expect(summary.find(({ topic }) => topic === 'assumed')!.text).toContain('late by at most 1 s in all');
  expect(summary.find(({ topic }) => topic === 'outside')).toMatchObject({
    text: expect.stringMatching(/^With a limit for each fault instead of a total, it breaks if/),
    lines: ["fault.delay('App', 'DB', '1s');", "fault.delay('DB', 'App', '500ms');"],
  });
});

describe('a fault that was allowed, but never tried, is named', () => {
  test('with the reason', async () => {
    const summary = await summaryOf(counted + only(`drop: true, fail: true, skew: '1s'`));
    expect(summary.result).toMatch(/^No counterexample/);
    expect(summary.gap).toContain(
      'although the design allows them: failed calls, since nobody awaited a call; wrong clocks, since nobody read a clock.',
    );
  });

  test('for each participant of a list', async () => {
    const summary = await summaryOf(`${counted} const idle = participant('Idle'); ${only('pause: [stock, idle]')}`);
    expect(summary.gap).toContain('freezes for Idle,');
  });

  test('among the counts, if the design doesn’t name it', async () => {
    const summary = await summaryOf(counted);
    expect(summary.gap).toBeUndefined();
    expect(summary.tried).toContain('Not tried: failed calls, since nobody awaited a call.');
  });

  test('and a search without any fault is no test', async () => {
    expect((await summaryOf(counted + only(''))).gap).toMatch(/^Not tested\. No fault was tried\./);
  });
});

test('the verdict says what our client did for the design', { tags: 'nightly' }, async () => {
  const using = (call: string) => `
    const app = participant('App');
    const zk = zookeeper('ZooKeeper', { session: '4s' });
    at(0, app, () => ${call}.catch(() => {}));`;
  expect((await summaryOf(using(`zk.lock('/a')`) + only('fail: true'))).standIn).toMatch(/zk\.lock.*failed release/);
  expect((await summaryOf(using(`zk.exists('/a')`) + only('fail: true'))).standIn).toBeUndefined();
  const slow = `zk.exists('/a').then(() => sleep('5s')).then(() => zk.exists('/a'))`;
  expect((await summaryOf(using(slow) + only('pause: true'))).standIn).toMatch(/^After a session expired/);
});
