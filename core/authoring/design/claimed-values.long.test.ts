import { describe, expect, test } from 'vitest';
import { designOf } from './fixtures/design-of.ts';
import { searchOf } from './fixtures/search-of.ts';
import { openTrace, simulatedTrace } from './fixtures/simulated-trace.ts';

const crash = "at('1s', () => fault.kill(db, { restartAfter: 1 }));";

describe('a claim and a restarted participant see what the code saw', () => {
  // Each has the fields, a step before the crash, a step after it, and what is true in the end.
  test.each<[string, string, string, string, string]>([
    [
      'one object twice in a list',
      'all: []',
      'me.all.push(r, r)',
      'me.all[0].n++',
      'me.all[1].n === 1 && new Set(me.all).size === 1',
    ],
    [
      'one object in two fields',
      'byId: {}, all: []',
      'me.all.push(me.byId[7] = r)',
      'me.byId[7].n++',
      'me.all[0].n === 1',
    ],
    [
      'two fields with one first value',
      'x: row, y: [row]',
      'me.x.n++',
      'me.y[0].n++',
      'me.x.n === 2 && me.y[0] === me.x',
    ],
    ['a field that was never written', 'x: { n: 0 }', 'me.y = me.x', 'me.y.n++', 'me.x.n === 1 && me.x === me.y'],
    [
      'an object that moves within its field',
      'all: []',
      'me.all.push(r); me.last = r',
      'me.all.unshift({}); me.all[1].n++',
      'me.last === me.all[1] && me.last.n === 1',
    ],
    ['an object whose first field drops it', 'x: row, y: row', 'me.x.n++', 'delete me.x; me.y.n++', 'me.y.n === 2'],
    [
      'a cycle',
      '',
      'r.next = { next: r }; me.ring = r',
      'me.ring.next.next.n++',
      'me.ring.n === 1 && me.ring.next.next === me.ring',
    ],
    [
      'the keys of a Map and a Set',
      'map: new Map(), set: new Set()',
      'me.map.set(r, me.map); me.set.add(r); me.r = r',
      'me.r.n++',
      'me.map.get(me.r) === me.map && me.set.has(me.r)',
    ],
    [
      'instances, dates and errors',
      '',
      'const t = new Till(); t.self = t; me.x = [new Date(5), new Error("no", { cause: t }), me, t]; me.y = [...me.x]',
      'me.y[3].n++',
      'me.x.every((each, i) => each === me.y[i]) && me.x[1].cause.self.left === 0 && +me.x[0] === 5',
    ],
    [
      'a declared getter',
      'item: { sold: 0, get left() { return max - this.sold; } }',
      'me.item.sold++',
      'me.item.sold++',
      'me.item.left === 3',
    ],
    ['a getter that names its own object', 'named', 'me.named.n++', 'me.named.n++', 'me.named.twice === 4'],
    [
      'a getter that names its participant',
      'n: 0, item: { get n() { return db.n; } }',
      'me.n++',
      'me.n++; me.item',
      'me.item.n === 2',
    ],
    [
      'a getter that is made later',
      '',
      'me.item = { sold: 1, get left() { return max - this.sold; } }',
      'me.item.sold++',
      'me.item.left === 3',
    ],
    [
      'a getter over local variables',
      '',
      'const k = 2; me.r = r; me.item = { get n() { return k * r.n; } }',
      'me.r.n++',
      'me.item.n === 2',
    ],
    [
      'a setter',
      '',
      'let n = 1; me.item = { get n() { return n; }, set n(to) { n = 2 * to; } }',
      'me.item.n = 2',
      'me.item.n === 4',
    ],
    [
      'a getter that reads the clock',
      '',
      'me.lease = { get isOver() { return Date.now() > 1500; } }',
      '',
      'me.lease.isOver',
    ],
    [
      'a field that shares with memory',
      'memory: { all: [] }',
      'me.memory.all.push(r); me.r = r',
      'me.r.n++',
      'me.r.n === 1 && me.memory.all.length === 0',
    ],
    [
      'memory that starts as a field does',
      'x: row, memory: { row }',
      'me.memory.row.n++',
      'me.x.n++',
      'me.x.n === 2 && me.memory.row.n === 0',
    ],
    [
      'a field that shares with callbacks',
      'waits: [], more: []',
      'me.waits.push({ r, done() {} }); me.more.push(me.waits[0]); me.r = r',
      'me.r.n++',
      'me.r.n === 1 && me.waits.length + me.more.length === 0',
    ],
  ])('%s', async (_, fields, before, after, fact) => {
    const { findings } = await designOf(`
      const max = 5, row = { n: 0 }, named = { n: 0, get twice() { return 2 * named.n; } };
      class Till { n = 0; get left() { return 1 - this.n; } }
      const db = participant('DB', { ${fields} });
      const isSo = (me) => ${fact};
      at(0, db, (me) => { const r = { n: 0 }; ${before} });
      ${crash}
      at('2s', db, (me) => { ${after}; console.assert(isSo(me)); });
      claim('It is so.', () => isSo(db));`);
    expect(findings).toEqual([]);
  });
});

test('a field may hold an object of the top level', async () => {
  const design = (claim: string) =>
    designOf(`const states = { open: { label: 'x' }, shut: { label: 'x' } };
    const db = participant('DB', { first: states.shut });
    at(0, db, (me) => { me.state = states.open; me.past = [states.shut]; });
    ${crash}
    at('2s', db, (me) => console.assert(me.state === states.open));
    claim('', () => ${claim});`);
  const { findings } = await design(
    'db.state === states.open && db.state !== states.shut && db.past.includes(states.shut)',
  );
  expect(findings).toEqual([]);
  await expect(design('db.first !== states.shut')).rejects.toThrow('DB has only a copy of this object');
});

test('two participants that start with one object get a copy each', async () => {
  const { findings } = await designOf(`const row = { n: 0 };
    const a = participant('A', { row }), b = participant('B', { row });
    at(0, a, (me) => me.row.n++); claim('', () => a.row.n === 1 && b.row.n === 0);`);
  expect(findings).toEqual([]);
});

test('a getter that captures a function is refused only at a crash', async () => {
  const source = `const db = participant('DB');
    at(0, db, (me) => { const one = () => 1; me.item = { get n() { return one(); } }; });
    claim('', () => db.item.n === 1);`;
  expect((await designOf(source)).findings).toEqual([]);
  await expect(designOf(source + crash)).rejects.toThrow('A getter in "item" can’t survive a crash');
});

test('a mistake in a getter has its line', async () => {
  const source = `const db = participant('DB', { row: null, item: {
    get n() { return this.row.n; } }, });
    at(0, db, (me) => note(me.item.n));`;
  await expect(designOf(source)).rejects.toMatchObject({ line: 2 });
});

test('an error keeps its cause in a reply', async () => {
  const { findings } = await designOf(`
    const db = participant('DB', { save() { throw new Error('failed', { cause: new RangeError('full') }); } });
    const app = participant('App');
    at(0, app, (me) => db.save().catch(({ cause }) => (me.why = cause.message)));
    claim('', () => app.why === 'full');`);
  expect(findings).toEqual([]);
});

describe('an error arrives without what can’t be sent', () => {
  const web = 'Array.from({ length: 30 }, () => ({})).map((each, _, all) => Object.assign(each, { all: [...all] }))';
  test.each([
    ['a function', '{ status: 503, json: () => ({}) }'],
    ['a method of an instance', 'new (class { status = 503; retry = () => 1; })()'],
    ['a promise and a symbol', '{ status: 503, body: sleep(1).then(), id: Symbol() }'],
    ['a weak collection and an iterator', '{ status: 503, seen: new WeakSet(), keys: new Map().keys() }'],
    ['a cycle', '((request) => Object.assign(request, { response: { request } }))({ status: 503 })'],
    ['a web of objects', `{ status: 503, peers: ${web} }`],
    ['functions in collections', '{ status: 503, hooks: [new Map([[1, () => {}]]), new Set([() => {}])] }'],
    ['a long chain', 'Array(40).fill().reduce((cause) => Object.assign(new Error("", { cause }), { status: 503 }), 0)'],
    ['itself', 'Object.assign(error, { status: 503 })'],
  ])('%s in its cause', async (_, cause) => {
    const { findings } = await designOf(`
      const make = () => { const error = new Error('failed', { cause: 0 }); error.cause = ${cause}; return error; };
      const api = participant('API', { get() { throw make(); } });
      const db = participant('DB');
      at(0, db, async (me) => { me.own = make(); await api.get().catch((error) => (me.got = error)); });
      ${crash}
      claim('', () => [db.own, db.got].every(({ message, cause }) => message === 'failed' && cause.status === 503));`);
    expect(findings).toEqual([]);
  });

  test('and without a cause whose getter throws', async () => {
    const { findings } = await designOf(`
      const make = (row) => new Error('failed', { cause: { row, get body() { throw new Error('used'); } } });
      const api = participant('API', { get() { throw make({}); } });
      const app = participant('App');
      at(0, app, (me) => api.get().catch((error) => (me.got = error)));
      claim('', () => app.got.message === 'failed' && app.got.cause === undefined);`);
    expect(findings).toEqual([]);
  });

  test('but any other message with a function is refused', async () => {
    const source = `const api = participant('API', { get: () => ({ error: new Error('', { cause: 1 }), retry() {} }) });
      at(0, participant('App'), () => api.get());`;
    await expect(designOf(source)).rejects.toThrow('A function can’t be sent');
  });
});

describe('a getter that calls a method of a local object', () => {
  const design = (cart: string, claim: string) =>
    designOf(`const db = participant('DB');
      at(0, db, async (me) => {
        const cart = ${cart};
        me.summary = { get count() { return cart.count(); } };
        await sleep(10);
        cart.items.push('jam');
      });
      runUntil('9s');
      ${claim};`);

  test.each([
    '{ items: [1], count() { return this.items.length; } }',
    'new (class { items = [1]; count() { return this.items.length; } })()',
    'Object.assign(Object.create({ count() { return this.items.length; } }), { items: [1] })',
    '(me.cart = { items: [1], count: () => cart.items.length })',
  ])('is up to date for claims: %s', { tags: 'nightly' }, async (cart) => {
    expect((await design(cart, "claim('', () => db.summary.count === 2)")).findings).toEqual([]);
    const { findings } = await design(cart, "claim.always('', () => db.summary?.count !== 1)");
    expect(findings).toMatchObject([{ kind: 'claim' }]);
  });

  test('is refused if it reads the clock, since its last result may be out of date', async () => {
    const cart = '{ items: [], count: () => Date.now() }';
    await expect(design(cart, "claim('', () => db.summary.count < 5000)")).rejects.toThrow('can’t call this function');
  });
});

test('a trace replays if two fields share an object', async () => {
  const source = "at(0, participant('A'), (me) => { me.x = me.y = { n: 1 }; });";
  expect(await openTrace(await simulatedTrace(source))).toMatchObject({ real: { findings: [], warnings: [] } });
});

describe('a false console.assert', () => {
  const shop = (second: string) => `const db = participant('DB', { n: 1, left() { return this.n; },
    take() { console.assert(--this.n >= 0, 'oversold by', -this.n); } });
    const buy = async () => (await db.left()) > 0 && db.take();
    at(0, participant('A'), buy); at(${second}, participant('B'), buy);`;
  const finding = { kind: 'claim', line: 2, message: 'This assertion fails: “oversold by 1”' };

  test('fails the run', async () => expect((await designOf(shop('0'))).findings).toEqual([finding]));
  test('is found by the search', async () =>
    expect((await searchOf(shop("'1s'"))).counterexample).toMatchObject(finding));
});
