import { describe, expect, test } from 'vitest';
import { designSequence } from '../diagram/design-sequence.ts';
import { designOf } from '../fixtures/design-of.ts';

const cast = `const app = participant('App', { jobs: [], errors: [] }); const db = store('DB'); const zk = zookeeper(); const bo = participant('Bo'); const bank = participant('Bank', { charges: 0, balance: 100, isDouble: false, charge() { if (this.charges++) this.isDouble = true; }, take(sum) { if (sum > this.balance) throw 'refused'; this.balance -= sum; } });`;
const charge = "at('1s', app, () => bank.charge());";
const once = "claim.always('Once.', () => bank.charges <= 1);";
const twice = "at(0, app, async () => { await bank.charge(); await sleep('5s'); await bank.charge(); });";
const noJobs =
  "at(0, app, async (me) => { if (await db.get('x')) me.jobs.push(1), me.errors.push(1), (me.list = [1]); });";

/** The cast is line 1. */
async function judged(...lines: string[]) {
  const { cases, verdict, gaps, warnings, evidence } = await designOf([cast, ...lines].join('\n'));
  const { claims, alternatives = [] } = designSequence(cases.map(({ asWritten }) => asWritten));
  const outcomes = [...claims!, ...alternatives.flatMap((each) => each.claims ?? [])];
  const plain = (text: string): string => text.replaceAll('\u00a0', ' ');
  return {
    looks: outcomes.map(({ look }) => look),
    details: outcomes.map(({ detail }) => detail),
    status: verdict.status,
    missedFaults: outcomes.flatMap(({ text }) => (text.startsWith('Not tested: the') ? text : [])),
    untested: gaps.map(({ line, says }) => plain(`${line}: ${says}`)),
    advice: gaps.map(({ advice }) => advice),
    warnings: warnings.map(({ line, message }) => plain(`${line}: ${message}`)),
    evidence: evidence.map(plain),
  };
}

test('a claim that holds names its evidence', async () => {
  expect(await judged(charge, "fault.pause(app, '2s');", once)).toMatchObject({
    status: 'holds',
    looks: ['safe'],
    evidence: ['The pause in line 3 hits. App and Bank work until 2 s. Bank’s charges changes.'],
  });
});

test('a duplicate without a delay hits, although it lasts no time', async () => {
  const claim = "claim.always('At most twice.', () => bank.charges <= 2);";
  expect(await judged(charge, 'fault.duplicate(app, bank, 0);', claim)).toMatchObject({
    status: 'holds',
    untested: [],
  });
});

describe('a claim is not tested', () => {
  test.each([
    ["fault.pause(app, '500ms');", 'App has nothing to do until 1 s'],
    ["at('5s', () => fault.kill(app));", 'App is done at 1 s'],
    ["at('1s', () => fault.pause(app, 0));", 'it lasts no time'],
    ['fault.kill(bo);', 'Bo never has anything to do'],
    ["fault.partition(app, db, '5s');", 'no message passes between App and DB'],
    ["fault.skew(app, '5s');", 'App doesn’t read its clock'],
    ["at(0, bo, () => zk.create('/a')); fault.drop(bo, zk, { nth: 3 });", 'Bo doesn’t need ZooKeeper then'],
    ["at(0, bo, async () => { if (await db.get('x')) await fault.kill(app); });", 'never reaches this fault'],
    ["at(0, bo, async () => { await sleep('5s'); await fault.kill(bo); }); runUntil('2s');", 'after the end'],
  ])('after %s', async (fault, reason) => {
    expect(await judged(charge, fault, once)).toMatchObject({
      status: 'unknown',
      looks: ['plain'],
      untested: [expect.stringMatching(`^3: .*${reason}`), expect.stringMatching('^4: “Once.” is true, but')],
      evidence: [],
    });
  });

  test.each([
    [noJobs, '(app.list ?? []).length <= 1', 'App’s list stays none'],
    [noJobs, 'app.jobs.every((job) => job > 0)', 'App’s jobs stays []'],
    [noJobs, 'Object.keys(db).length <= 1', 'no field ever changes'],
    [noJobs, '!bank.isDouble', 'Bank’s isDouble stays false'],
    [charge, 'true', 'it reads no field'],
    ['at(0, app, () => {});', 'bank.charges === 0', 'Bank’s charges stays 0'],
    ["at(0, app, (me) => (me.state = 'failed'));", "app.state !== 'faild'", "the code has only 'failed'"],
    [`${twice} runUntil('2s');`, 'bank.charges <= 1', 'before it becomes false at 5 s'],
    [
      "at(0, app, async () => { await bank.charge(); await zk.getData('/no'); await bank.charge(); });",
      '!bank.isDouble',
      'App stops at line 2 with “NoNode”',
    ],
  ])('with %s and %s', async (work, isTrue, reason) => {
    const fault = reason.includes('NoNode') ? '' : 'fault.pause(app, 1);';
    expect(await judged(work, `claim('It holds.', () => ${isTrue});`, isTrue === 'true' ? '' : fault)).toMatchObject({
      status: 'unknown',
      looks: ['plain'],
      untested: [expect.stringContaining(reason)],
    });
  });

  test('if the only code that could change what it reads never begins', async () => {
    const { untested } = await judged(charge, "fault.pause(app, '2s');", "claim('', () => bank.balance >= 0);");
    expect(untested).toEqual([expect.stringContaining('never at risk: Bank’s balance stays 100')]);
  });
});

describe('a pause of a dead participant', () => {
  const crash = [
    twice,
    "at('1s', () => fault.kill(bank, { restartAfter: '2s' }));",
    "at('2s', () => fault.pause(bank, '9s'));",
  ];
  const claim = "claim.always('Twice.', () => bank.charges <= 2);";

  test('hits nothing, although there is work before it ends', async () => {
    expect((await judged(...crash, claim)).untested[0]).toBe('4: The pause at 2 s hits nothing: Bank is down then.');
  });

  test('leaves nothing untested if another pause of that participant hits', async () => {
    expect((await judged(...crash, "at('4s', () => fault.pause(bank, '2s'));", claim)).status).toBe('holds');
  });
});

describe('in a run without faults, a claim that is never at risk', () => {
  const refund = "at(0, app, () => db.incr('n').catch(() => bank.charge()));";

  test.each([
    [noJobs, 'app.jobs.every((job) => job > 0)'],
    [refund, 'bank.charges <= 1'],
  ])('passes with a caveat after the work %s', async (work, isTrue) => {
    expect(await judged(work, `claim('It holds.', () => ${isTrue});`)).toMatchObject({
      status: 'holds',
      looks: ['plain'],
      details: [expect.stringContaining('never at risk')],
    });
  });

  test.each([
    ["async function nightly() { await bank.charge(); } at(0, app, () => sleep('1s'));", 'Nothing calls nightly'],
    [`const nightly = () => bank.charge(); ${refund}`, 'Nothing calls nightly'],
    ["at(0, app, async () => { if (await db.get('isOn')) await bank.charge(); });", 'Add the work'],
    ['at(0, app, () => {});', 'Add the work'],
  ])('is not tested if its work never runs: %s', async (work, advice) => {
    expect(await judged(work, once)).toMatchObject({ status: 'unknown', advice: [expect.stringContaining(advice)] });
  });
});

test.each([
  ['no claim', '', 'holds'],
  ['only a bug to show', "claim.bug('Charged.', () => bank.charges === 1);", 'unknown'],
  ['only an assertion', 'at(0, bo, () => console.assert(true));', 'unknown'],
])('the picture of a design with %s names a fault that missed', async (_, claim, status) => {
  expect(await judged(charge, "at('5s', () => fault.pause(app, '1s'));", claim)).toMatchObject({
    status,
    missedFaults: ['Not tested: the pause in line 3 hits nothing.'],
  });
});

test('a false claim outweighs a fault that missed', async () => {
  expect((await judged(twice, "at('1h', () => fault.kill(bo));", once)).status).toBe('broken');
});

test('an assertion that is never reached is not tested', async () => {
  const { untested } = await judged(charge, 'function check() { console.assert(bo.isUp); }', once);
  expect(untested).toEqual(['3: The run never reaches this assertion.']);
});

test.each([
  [noJobs, 'app.errors.length === 0'],
  [noJobs, 'bank.charges === 0'],
  [charge, '!bank.isDouble'],
  ['at(0, app, () => bank.take(150));', 'bank.balance >= 0'],
  ["at(0, [bo, app], async (me) => { await zk.create('/leader'); me.leads = true; });", '!(app.leads && bo.leads)'],
  ["at(0, app, async (me) => (me.has = !!(await zk.lock('/l')))); at('5s', () => fault.kill(app));", 'app.has'],
  [
    `${charge} at('2s', () => fault.kill(bank, { restartAfter: 9 })); at('3s', app, () => bank.take(1));`,
    'bank.charges === 1',
  ],
  [
    "at(0, app, () => db.set('k', 1, { ttl: '9s' })); at('1s', () => fault.skew(db, '9s')); runUntil('2s');",
    "db.get('k') === null",
  ],
  [`${charge} at(0, bo, () => setInterval(() => db.incr('n'), 500)); runUntil('3s');`, 'bank.charges <= 1'],
])('%s proves %s, and gets no warning', async (work, isTrue) => {
  expect(await judged(work, `claim('It holds.', () => ${isTrue});`)).toMatchObject({
    looks: ['safe'],
    untested: [],
    warnings: [],
  });
});

test('a claim about the instant at which runUntil stops is tested in part', async () => {
  const claims = "claim('One.', () => bank.charges === 1);";
  expect(await judged(twice, "runUntil('2s');", claims)).toMatchObject({
    looks: ['plain'],
    untested: [],
    warnings: ['4: This claim is true, but runUntil ends the run at 2 s, before it becomes false at 5 s.'],
  });
});

test('a claim that is false only because of runUntil says so', async () => {
  const { warnings } = await judged(twice, "runUntil('2s');", "claim('Two.', () => bank.charges === 2);");
  expect(warnings).toEqual([expect.stringContaining('Without it, this claim is true')]);
});

test('code after runUntil that exceeds a limit is no mistake', async () => {
  const loop = "at(0, bo, async () => { await sleep('5s'); await sleep('5s'); for (;;); });";
  expect((await judged(charge, loop, "runUntil('2s');", once)).looks).toEqual(['safe']);
});

describe('every case needs its own fault to hit', () => {
  test('so one that the fault misses is not tested', async () => {
    const work = "const who = cases({ Busy: app, Idle: bo }); fault.pause(who, '2s');";
    expect(await judged(charge, work, once)).toMatchObject({
      looks: ['safe', 'plain'],
      untested: [
        expect.stringMatching('^3: In “Idle”: The pause .* hits nothing'),
        '4: In “Idle”: “Once.” is true, but the pause in line 3 hits nothing.',
      ],
    });
  });

  test.each(["claim.bug('Charged.', () => bank.charges === 1);", 'at(0, app, () => console.assert(true));'])(
    'also if it has only %s',
    async (claim) => {
      const work = "const who = cases({ Busy: app, Idle: bo }); fault.pause(who, '2s');";
      expect((await judged(charge, work, claim)).status).toBe('unknown');
    },
  );

  test.each([
    [once, 'holds'],
    [`if (!isSlow) ${once}`, 'unknown'],
  ])('unless it has no fault, and shares its claim with a case that has one: %s', async (claim, status) => {
    const work = "const isSlow = cases({ Calm: false, Slow: true }); if (isSlow) fault.pause(app, '2s');";
    expect((await judged(charge, work, claim)).status).toBe(status);
  });
});

test('an error at the last step of a helper skips the rest of its caller', async () => {
  const pay = ['async function pay() {', 'await bank.charge();', 'await bank.take(500);', '}'];
  const work = 'at(0, app, async () => { for (const _ of [1, 2]) await pay(); });';
  expect((await judged(...pay, work, once)).untested).toEqual([expect.stringContaining('App stops at line 4')]);
});

test('an error that a fault causes is part of the test', async () => {
  expect(await judged(twice, 'fault.fail(bank, app);', once)).toMatchObject({ looks: ['safe'], untested: [] });
});

describe('zk.lock', () => {
  const locking = (before: string, between: string): string[] => [
    `at(0, app, async (me) => { await zk.create('/l'); ${before}`,
    `const lock = await zk.lock('/l'); ${between}`,
    'await lock.release(); me.isDone = true; });',
    "claim('Done.', () => app.isDone);",
  ];

  test.each([
    ['', 'await fault.drop(app, zk);', 4, 'retries App’s failed release'],
    ['await fault.drop(zk, app);', '', 3, 'looks for App’s znode'],
  ])('says what it did after %s%s', async (before, between, line, service) => {
    expect(await judged(...locking(before, between))).toMatchObject({
      looks: ['safe'],
      details: [expect.stringContaining(service)],
      warnings: [expect.stringMatching(`^${line}: .*${service}.*zk.create and zk.delete`)],
    });
  });

  test('says nothing if no request has failed', async () => {
    expect((await judged(...locking('', ''))).warnings).toEqual([]);
  });
});
