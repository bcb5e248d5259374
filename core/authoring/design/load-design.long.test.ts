import { describe, expect, test } from 'vitest';
import { codeEffects } from './code-effects.ts';
import type { DesignRun } from './design.ts';
import { designOf } from './fixtures/design-of.ts';
import { linesOf } from './lines-of.ts';

const a = "const a = participant('A', { log: [] });";
const findingsOf = async (source: string) => (await designOf(`${a}\n${source}`)).findings;
const runOf = async (source: string) => (await designOf(`${a}\n${source}`)).cases[0].asWritten;
const effectsOf = (run: DesignRun) => run.records.flatMap(codeEffects);
const logsOf = async (source: string) =>
  effectsOf(await runOf(source)).flatMap((effect) => (effect.type === 'logged' ? effect.text : []));
const labelsOf = (run: DesignRun) =>
  effectsOf(run).flatMap((effect) => (effect.type === 'post' ? (effect.message.label ?? []) : []));

describe('a false claim fails', () => {
  test.each(
    Object.entries({
      'when the last change is followed by nothing': `
      const b = participant('B', { n: 0, async go() { this.n = 2; await new Promise(() => {}); } });
      at(0, a, () => b.go()); claim.always('', () => b.n < 2);`,
      'in a run that hangs': `
      at(0, a, async (me) => { me.log.push(1); await new Promise(() => {}); }); claim('', () => a.log.length === 0);`,
      'when it is false only at the start': `at(5, a, (me) => me.log.push(1)); claim.always('', () => a.log.length > 0);`,
      'when a field changes through an alias': `
      at(0, a, async ({ log }) => { await sleep(5); log.push(1); await sleep(5); log.pop(); }); claim.always('', () => !a.log.length);`,
      'when a field becomes NaN': `at(0, a, (me) => me.log.push(NaN)); claim('', () => a.log[0] >= 0);`,
      'when only the clock makes it false': `
      at('9s', a, (me) => me.log.push(1)); claim.always('', () => Date.now() < 5000 || a.log.length > 0);`,
      'when a crash has erased what it relies on': `
      const b = participant('B', { n: 0, memory: { seen: new Set() }, pay(key) { if (!this.memory.seen.has(key)) this.n++; this.memory.seen.add(key); } });
      at(0, a, () => b.pay(1)); at('1s', () => fault.kill(b, { restartAfter: '1s' })); at('3s', a, () => b.pay(1));
      claim('', () => b.n <= 1);`,
      'outside the period that is shown': `at('9s', a, (me) => me.log.push(1)); show('1s'); claim.always('', () => !a.log.length);`,
      'when runUntil waits for an expiry': `
      const r = store('R'); at(0, a, () => r.set('k', 1, { ttl: '5s' })); runUntil('6s'); claim('', () => r.get('k') === 1);`,
      'when it calls a method of an object in a field': `
      const b = participant('B', { till: { n: 0, isFull() { return this.n > 0; } } });
      at(0, b, (me) => me.till.n++); at(5, () => fault.kill(b)); claim('', () => !b.till.isFull());`,
      'when the claim itself empties the field': `
      at(0, a, (me) => me.log.push(1)); claim('', () => a.log.pop() === 1); claim('', () => a.log.length === 0);`,
    }),
  )('%s', async (_, source) => {
    expect((await findingsOf(source)).map(({ kind }) => kind)).toContain('claim');
  });

  test('with its line, its case, what it read and where it became false', async () => {
    const design = await designOf(`${a}
      const n = cases({ One: 1, Two: 2 });
      at(0, a, async (me) => { for (let i = 0; i < n; i++) { me.log.push(i); await sleep(10); } });
      claim('At most one.', () => a.log.length <= 1);`);
    expect(design.findings).toEqual([
      {
        kind: 'claim',
        line: 4,
        message: 'In “Two”: This claim is false at the end: “At most one.” Here, A’s log = [0, 1].',
      },
    ]);
    const { claims, records } = design.cases[1].asWritten;
    expect(codeEffects(records.at(claims[0].seq)).at(-1).changes).toEqual([['log', '[0,1]']]);
  });
});

const never =
  "const b = participant('B', { stuck: () => new Promise(() => {}), hang: () => sleep(Infinity), go() {} });";
const zk = "const zk = zookeeper(); const c = participant('C');";
const crossedLocks = `${zk} const both = (x, y) => async () => { await zk.lock(x); await sleep(50); await zk.lock(y); };
  at(0, a, both('/x', '/y')); at(0, c, both('/y', '/x'));`;

test.each([
  ['hang', 'at(0, a, () => b.stuck());'],
  ['finished', "at(0, a, () => timeout('1s', () => b.stuck()));"],
  ['stranded', 'fault.drop(b, a); at(0, a, () => b.go());'],
  ['cutShort', "at(0, a, () => setInterval(() => b.go(), '1s')); runUntil('2.5s');"],
])('the run ends as %s: %s', expectEnding);

test.each([
  ['hang', 'at(0, a, () => b.hang());'],
  ['hang', "at(0, a, () => b.stuck()); runUntil('1s');"],
  ['hang', 'at(0, a, () => { b.stuck(); });'],
  ['hang', 'at(0, a, () => { (async () => { await b.stuck(); })(); });'],
  ['hang', "fault.delay(a, b, '5s'); at(0, a, () => b.stuck());"],
  ['hang', 'at(0, a, () => setImmediate(() => b.stuck()));'],
  ['hang', crossedLocks],
  ['hang', `${crossedLocks} runUntil('2s');`],
  ['hang', `${zk} at(0, [a, c], () => zk.lock('/x'));`],
  ['finished', `${zk} at(0, [a, c], () => zk.lock('/x')); runUntil('9s');`],
  ['finished', `${zk} at(0, [a, c], async () => { await zk.lock('/x'); await sleep(Infinity); });`],
  ['finished', 'at(0, a, () => timeout(Infinity, () => b.stuck()));'],
  ['finished', "at(0, a, () => b.stuck()); at('1s', () => fault.kill(a));"],
  ['stranded', 'fault.pause(b, Infinity); at(0, a, () => b.go());'],
])('the run ends as %s: %s', expectEnding);

const beat = "async function beat() { for (;;) { await b.go(); await sleep('1s'); } } runUntil('3s');";

test.each([
  ['hang', `${beat} at(0, a, beat); at(0, a, () => b.stuck());`],
  ['hang', `${beat} at(0, a, async () => { beat(); await b.stuck(); });`],
  ['hang', `${beat} at(0, a, beat); ${crossedLocks}`],
  ['hang', `${crossedLocks} at(0, b, () => zk.lock('/other')); runUntil('2s');`],
  ['hang', 'fault.drop(a, b); at(0, a, async () => { await retry({ timeout: 9 }, () => b.go()); await b.stuck(); });'],
  ['hang', 'at(0, a, async () => { timeout(Infinity, () => b.hang()); await b.stuck(); });'],
  ['hang', 'at(0, a, async () => { await timeout(5, () => sleep(Infinity)).catch(() => {}); await b.stuck(); });'],
  ['hang', 'at(0, a, () => { [1].map(async () => await b.stuck()); });'],
  ['finished', 'at(0, a, () => timeout(5, () => new Promise((done) => { b.stuck().then(done); })));'],
  ['cutShort', "at(0, a, () => timeout('1h', () => b.stuck())); runUntil('1s');"],
  ['cutShort', `${beat} fault.drop(a, b); at(0, a, () => b.go()); at(9, a, beat);`],
  [
    'cutShort',
    `${zk} runUntil('2s'); at(0, [a, c], async () => { await zk.lock('/x'); for (;;) await new Promise((done) => setTimeout(done, 900)); });`,
  ],
])('beside other work, the run ends as %s: %s', expectEnding);

async function expectEnding(ending: string, source: string) {
  const { cases, findings } = await designOf(`${a} ${never} ${source}`);
  expect(cases[0].asWritten.ending).toBe(ending);
  expect(findings.map(({ kind }) => kind)).toEqual(ending === 'hang' ? ['hang'] : []);
}

test.each(['fault.drop(a, b, { nth: 2 });', "runUntil('1s'); at('2s', () => fault.kill(b));"])(
  'a fault that hits nothing is untested: %s',
  async (fault) => {
    const { verdict } = await designOf(`${a}\n${never} at(0, a, () => b.go());\n${fault}`);
    expect(verdict).toMatchObject({ status: 'unknown', gaps: [{ line: 3 }] });
  },
);

test.each([
  [
    'a restart keeps fields, erases memory and runs onRestart',
    `class Row { n = 0; next() { return ++this.n; } }
    const b = participant('B', { row: new Row(), memory: { n: 0 }, onRestart() { console.log(Date.now(), this.row.next(), this.memory.n, this.status); } });
    at(0, b, async (me) => { me.row.next(); me.memory.n++; status('Up'); await fault.kill(me, { restartAfter: '1s' }); console.log('dead'); });`,
    ['1000 2 0 undefined'],
  ],
  [
    'a pause stops the code at its line',
    "at(0, a, async (me) => { await fault.pause(me, '3s'); console.log(Date.now()); });",
    ['3000'],
  ],
  [
    'a holder doubts its lock as soon as a long pause ends',
    `${zk} at(0, a, async (me) => { const lock = await zk.lock('/x');
    for (const time of ['1s', '30s']) { await fault.pause(me, time); console.log(lock.state === 'held'); } });`,
    ['true', 'false'],
  ],
  [
    'malformed JSON can be caught',
    "at(0, a, () => { try { JSON.parse('{'); } catch (e) { console.log(e.name); } });",
    ['SyntaxError'],
  ],
  [
    'a delay hits the message after it',
    "const b = participant('B', { go: (n) => console.log(n, Date.now()) }); at(0, a, () => { b.go(1); fault.delay(a, b, '1h'); b.go(2); });",
    ['1 1', '2 3600001'],
  ],
  [
    'a key expires while its store is down',
    `const r = store('R'); at(0, a, async () => { await r.set('x', 1, { ttl: '1s' }); await r.set('y', 2, { ttl: '4s' });
      fault.kill(r, { restartAfter: '2s' }); for (const _ of [1, 2]) { await sleep('3s'); console.log(await r.get('x'), await r.get('y')); } });`,
    ['null 2', 'null null'],
  ],
  [
    'caller() survives a wait that another call ends',
    `const c = participant('C');
    const b = participant('B', { async wait() { try { await new Promise((_, no) => (this.no = no)); } catch { console.log(caller().name); } }, wake() { this.no(); } });
    at(0, a, () => b.wait()); at(9, c, () => b.wake());`,
    ['A'],
  ],
  [
    'values and errors arrive as they were sent',
    `class Busy extends Error {} const b = participant('B', { echo: (x) => x, fail(x) { throw x; } });
    at(0, a, async (me) => { const [map, who, date] = await b.echo([new Map([[1, Infinity]]), me, new Date(5)]);
      console.log(map.get(1), who === me, +date);
      await b.fail('503').catch((e) => console.log(e === '503', e.message));
      await b.fail(new Busy('no')).catch((e) => console.log(e instanceof Busy, e.message)); });`,
    ['Infinity true 5', 'true 503', 'true no'],
  ],
  [
    'retry follows a schedule, and throws the last error',
    'at(0, a, () => retry({ tries: 3, wait: (n) => n * 100 }, (n) => { console.log(Date.now()); throw n; }).catch(console.log));',
    ['0', '100', '300', '3'],
  ],
  [
    'a breaker opens, and closes after a trial',
    `const guard = breaker({ failures: 1, openFor: '1s' });
    at(0, a, async () => { for (const n of [1, 2, 3]) { console.log(await guard(() => timeout(5, () => sleep(n === 1 ? 9 : 1))).then(() => 'ok', (e) => e.message)); await sleep(600); } });`,
    ['timed out', 'breaker is open', 'ok'],
  ],
  [
    'a crashed holder loses its lock with its session',
    `const zk = zookeeper('Z', { session: '4s', znodes: { '/app/v': 'one' } });
    const b = participant('B', { async onRestart() { await zk.lock('/l'); console.log(Date.now() > 4000, String((await zk.getData('/app/v')).data)); } });
    at(0, b, async (me) => { await zk.lock('/l'); await fault.kill(me, { restartAfter: 5 }); });`,
    ['true one'],
  ],
])('%s', async (_, source, logs) => expect(await logsOf(source)).toEqual(logs));

test('a run waits neither for a cleared timeout nor for an expiry', async () => {
  const run = await runOf(
    "const r = store('R'); at(0, a, () => timeout('1h', () => r.set('k', 1, { ttl: '1s' }))); claim('', () => r.get('k') === 1);",
  );
  expect(run).toMatchObject({ endMs: 2, claims: [{ holds: true }] });
});

test('labels show every argument, on one line', async () => {
  const run =
    await runOf(`const b = participant('B', { 'write ?': () => 'a\\u001b\\nb', post() {} }); const r = store('R');
    at(0, a, async (me) => { await b['write ?'](1, me); await b.post({ key: 7 }); await r.set('k', me, { ifAbsent: true, ttl: '5s' }); await r.del('k').label('unlock'); });`);
  expect(labelsOf(run)).toEqual([
    'write 1 (A)',
    'a b',
    'post (key: 7)',
    'SET k = A if absent, TTL 5 s',
    'OK',
    'unlock',
  ]);
});

test('the lines of a disturbance give the same run, whatever ran before', { tags: 'nightly' }, async () => {
  const source = `${a} const b = participant("B's (x)", { now: () => Date.now(), go: () => 'ok' });
    for (const ms of [0, 500]) at(ms, a, () => retry({ timeout: 50 }, async () => { await b.go(); await b.now(); }));`;
  const [written] = (await designOf(source)).cases;
  const sends = ({ records }: DesignRun) =>
    records.flatMap((record) => (record.kind === 'send' ? [record.atMs, record.message['label']] : []));
  for (const disturbance of [
    { kind: 'start', start: 1, atMs: 1000.5 },
    { kind: 'drop', who: 'b', other: 'a', nth: 2 },
    { kind: 'delay', who: 'a', other: 'b', nth: 1, forMs: 7.25 },
    { kind: 'fail', who: 'b', other: 'a', nth: 2 },
    { kind: 'duplicate', who: 'a', other: 'b', nth: 2, forMs: 7.25 },
    { kind: 'skew', who: 'b', atMs: 0, byMs: -1500 },
    { kind: 'skew', who: 'b', atMs: 503, byMs: 20 },
    { kind: 'kill', who: 'b', atMs: 3, forMs: 60 },
    { kind: 'pause', who: 'a', atMs: 0, forMs: 20 },
    { kind: 'partition', who: 'a', other: 'b', atMs: 2 },
  ]) {
    const pasted = await designOf([source, ...linesOf(written.plan, [disturbance])].join('\n'));
    expect(sends(written.run([disturbance]))).toEqual(sends(pasted.cases[0].asWritten));
    expect(sends(written.run([disturbance]))).not.toEqual(sends(written.asWritten));
  }
});
