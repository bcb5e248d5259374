import { expect, test } from 'vitest';
import { designOf } from './fixtures/design-of.ts';

const start = `const a = participant('A', { count: 0, memory: { seen: 0 } }); const r = store('R', { 'price:4': 1 });
const b = participant('B', { charges: 0, rows: [{ state: 'new' }], pay() { if (++this.charges > 9) this.doubled = true; } });
at(0, a, () => b.pay());
`;
const inA = (code: string) => `at(1, a, async (me) => { ${code} });`;

async function expectRefusal(code: string, message: string) {
  await expect(designOf(start + code)).rejects.toMatchObject({
    name: 'ProgramError',
    line: 4,
    message: expect.stringContaining(message),
  });
}

test.each([
  ["claim('', () => !(b.chargse > 1));", 'Did you mean "charges"?'],
  ["claim('', () => (b.charges = 1));", 'write ==='],
  ["claim('', async () => false);", 'Remove its async'],
  ["claim.never('', () => true);", 'claim has always, bug'],
  [inA('me.cuont++;'), 'did you mean "count"?'],
  [inA('try { await b.pya(); } catch {}'), 'did you mean "pay"?'],
  [inA('note(b.charges);'), 'Only B can read'],
  [inA("if (!r.set('k', 1, { ifAbsent: true })) return;"), 'Put await'],
  [inA("sleep('1s');"), 'await sleep'],
  [inA("await r.set('k', 1, { tll: 5 });"), 'did you mean "ttl"?'],
  [inA("await sleep('soon');"), "'soon' is not a time"],
  [inA('await slep(1);'), 'Did you mean "sleep"?'],
  [inA("require('node:fs');"), 'no imports, files or network'],
  [`let n = 0; ${inA('n++;')}`, 'Make it a field'],
  ['at(1, a, () => { await b.pay(); });', 'Put async'],
  ['at(1, a, () => this.count++);', 'has no "this"'],
  ['b.pay();', 'The top level only declares'],
  ["import fs from 'node:fs';", 'nothing to import'],
])('a mistake gets its line and a remedy: %s', expectRefusal);

test.each([
  "claim.always('', () => !b.doubled);",
  "const rows = [1]; const c = participant('C', { rows }); claim('', () => c.rows.length === rows.length);",
  `${inA('if (me.count) me.won = true;')} claim('', () => !a.won);`,
  `${inA('if (me.count) await r.set(`lock:${me.count}`);')} claim('', () => r.get('lock:7') === null);`,
  `${inA("me['k' + 1] = { [me.name]: 1 };")} claim.always('', () => a.k1?.A !== 2);`,
  inA('me.flight = b.pay(); if (me.flight) await me.flight; const { x } = {}; note(x?.y.z ?? 1);'),
  "// A comment that explains the line below, at the length that a careful author would write it.\nnote('x');\n".repeat(
    150,
  ),
])('this is no mistake: %#', async (code) => {
  expect((await designOf(start + code)).findings).toEqual([]);
});

test('an endless loop is refused at its line', () => expectRefusal('for (;;);', 'without ever waiting'));

test.each([
  [inA('for (;;) try { await null; } catch {}'), 'without ever waiting'],
  [inA('for (;;) b.pay();'), 'calls without waiting for any of them. Await each call'],
  [inA('for (;;) await sleep(0);'), 'at the same instant'],
  [inA("const all = []; for (;;) all.push(new Array(1e6).fill('x'));"), 'memory'],
  [inA('const f = () => f() + 1; f();'), 'calls itself'],
  ["claim('', () => { for (;;); });", 'without ever waiting'],
])('a limit is refused at its line: %s', expectRefusal);

test('so is a flood of messages', { tags: 'nightly' }, () => expectRefusal(inA('for (;;) await b.pay();'), 'runUntil'));

test.each([
  ["claim.always('', () => !b['doubeld']);", 'B’s field "doubeld"'],
  ["claim('', () => !a.doubled);", 'A’s field "doubled"'],
  ["claim('', () => !(b.rows.lenght > 1));", 'Did you mean "length"?'],
  ["claim('', () => b.rows.every((row) => row.stat !== 'bad'));", 'Did you mean "state"?'],
  ["claim('', () => !a.memory.sen);", 'Did you mean "seen"?'],
  ["claim('', () => r.get('pirce:4') !== 2);", 'Did you mean "price:4"?'],
  ["claim('', () => b.rows.filter(() => false));", 'true or false'],
  [inA('me.cuont = 2;'), 'did you mean "count"?'],
  [inA("const n = r.get('k'); me.count = n + 1;"), 'Put await'],
  [`const { rows } = { rows: [] }; ${inA('rows.push(1);')}`, 'Make it a field'],
  [`const next = ((n) => () => n++)(0); ${inA('next();')}`, 'Make it a field'],
  [`for (var n = 0; n < 1; n++) ${inA('n++;')}`, 'Make it a field'],
  ['const ids = (function* () {})();', 'inside a generator'],
  [inA("await r.get('k'.repeat(999));"), 'Use a shorter one'],
  [`${inA('me.memory.seen = 5;')} claim('', () => !(a.seen > 1));`, 'Write .memory.seen'],
  ["claim('', () => !(b.pay > 1));", 'Call it: pay()'],
  ["const rows = []; participant('C', { rows }); claim('', () => rows.length === 0);", 'only a first value'],
  ["claim('', () => !(a.count && b.chargse));", 'Did you mean "charges"?'],
  ["claim('', () => b.rows.every(({ sttae }) => !sttae));", 'Did you mean "state"?'],
  ["claim('', () => !b.rows[0].State);", 'Did you mean "state"?'],
  [`${inA('me.isBad = () => true;')} claim('', () => !a.isBad());`, 'can’t call this function'],
  ["participant('C', { onRestrat() {} });", 'onRestart()'],
  ["participant('C', new (class { n = 0; add = () => this.n++; })());", 'Make it a method'],
  ['const breaker = breaker();', 'another name'],
  [`const take = async () => false; ${inA('const ok = take(); if (ok) me.count++;')}`, 'Put await'],
  [`const zk = zookeeper(); ${inA("if (zk.exists('/x')) me.count++;")}`, 'Put await'],
  [`function next() { return next.n++; } next.n = 0; ${inA('next();')}`, 'Make it a field'],
  [`class Ids { static n = 0; } ${inA('Ids.n++;')}`, 'Make it a field'],
  [inA("setTimeout(() => {}, '30d');"), 'Use sleep()'],
  [inA('for (;;) { fault.kill(b, { restartAfter: 1 }); await sleep(2); }'), '100 crashes'],
])('a subtler mistake is refused too: %s', expectRefusal);

test.each([
  inA('const x = { y: { C: class {} } }; new x.y.C(); ({ q: me.q = 2, ...me.rest } = {}); note(new Date(NaN));'),
  `class Limits { static most = 3; } ${inA('note(Limits.most);')}`,
  inA(
    'me.flights = new Map(); for (const _ of [1, 2]) { const p = me.flights.get(1); if (!p) me.flights.set(1, b.pay()); }',
  ),
  `const c = participant('C', { pay() { throw new RangeError('no funds'); } }); ${inA('try { await c.pay(); } catch {}')}`,
])('ordinary JavaScript runs: %s', async (code) => {
  expect((await designOf(start + code)).findings).toEqual([]);
});

test('a large field counts against the limit in every turn, even if it stays the same', () =>
  expectRefusal(inA("me.rows = ['x'.repeat(90_000)]; for (let n = 0; n < 99; n++) await sleep(1);"), 'too much data'));
