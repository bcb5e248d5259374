import { describe, expect, test } from 'vitest';
import { designOf } from './fixtures/design-of.ts';
import { searchOf } from './fixtures/search-of.ts';
import { diagramOf } from './fixtures/transcript.ts';

describe('a claim that reads the clock', () => {
  const design = (claim: string) => `const graceMs = 5 * 1000;
    const auth = participant('Auth', { revokedAt: null, until: 30000, get isOver() { return Date.now() >= this.until; } });
    const isWithin = (fromMs, toMs) => Date.now() >= fromMs && Date.now() <= toMs;
    at('1s', auth, (me) => { me.revokedAt = Date.now(); note('Revokes'); });
    runUntil('1h');
    ${claim}`;

  test.each([
    ['auth.revokedAt === null || Date.now() < auth.revokedAt + graceMs || auth.isOver', 6000],
    ['!isWithin(123456, 123456)', 123456],
    ['Date.now() !== 3 * graceMs + 7', 15007],
    ['Math.floor(Date.now() / 1000) !== 77', 77000],
    ['Math.abs(Date.now() - auth.until) > 2', 29998],
    ['(Date.now() - 1000) * 0.25 <= 100 || Date.now() > 1402', 1401],
    ['!(new Date() > new Date(400) && Date.now() < 402)', 401],
    ['Date.now() % 1800000 < 1000000 || Date.now() > 3000000', 1000000],
  ])('is false between events: %s', async (claim, atMs) => {
    const { findings } = await designOf(design(`claim.always('It holds.', () => ${claim});`));
    expect(findings).toMatchObject([{ message: expect.stringMatching(`Here, Date.now\\(\\) = ${atMs}\\b`) }]);
  });

  test('holds if one period ends just as the other begins', async () => {
    const { findings } = await designOf(design("claim.always('', () => !(isWithin(0, 29999) && auth.isOver));"));
    expect(findings).toEqual([]);
  });

  test.each(['claim.always', 'claim'])('is marked at its own time in the picture: %s', async (claim) => {
    const { rows } = await diagramOf(design(`${claim}('It holds.', () => !auth.isOver);`));
    expect(rows.filter(({ decisive }) => decisive !== undefined)).toMatchObject([{ text: 'Time passes', atMs: 30000 }]);
  });
});

test.each([
  ['!a.isDone || b.n !== 1', false],
  ['!a.isDone || b.n !== 0', true],
  ['Date.now() < 1500 || b.n !== 1', false],
  ['Date.now() < 1500 || b.n !== 0', true],
  ['Date.now() < 3000 || b.n === 2', true],
])('a participant that a claim looks at only later is up to date: %s', async (claim, holds) => {
  const { cases } = await designOf(`const a = participant('A', { isDone: false }), b = participant('B', { n: 0 });
    for (const time of ['1s', '3s']) at(time, b, (me) => me.n++);
    at('2s', a, (me) => (me.isDone = true));
    runUntil('9s');
    claim.always('', () => ${claim});`);
  expect(cases[0].asWritten.claims).toMatchObject([{ holds }]);
});

describe('a claim that returns no boolean', () => {
  const design = (claim: string, kind = 'claim') =>
    designOf(`const redis = store('Redis', { owner: 'app' });
    const db = participant('DB', { n: 1, count: 0, state: 'pending', receipt: null, result: null, rows: [{ id: 1 }], byId: {} });
    at(0, db, (me) => {
      Object.assign(me, { n: 2, count: 2, state: 'failed', receipt: 'r1', result: { ok: false }, byId: { 7: { id: 7 } } });
    });
    ${kind}('It holds.', () => ${claim});`);

  test.each([
    '({ ok: db.n < 0 })',
    "db.n < 0 || 'failed'",
    "db.state !== 'failed' || 'failed'",
    'db.state',
    'db.n',
    'db.n + db.count',
    'db.rows.indexOf(7)',
    'db.result',
    'new Set(db.rows)',
    'new Error(db.state)',
    "db.byId[7].id > 9 ? 'too many' : 'fine'",
    "db.n > 0 && db.count > 0 ? 'fine' : `only ${db.n}`",
    "{ if (db.byId[7].id > 9) return 'has ' + db.n; return true && 'fine'; }",
    "db.rows.find(({ id }) => id === 2)?.id ?? 'nobody'",
    'db.n > 0 && db.rows.indexOf(7)',
    'db.n > 0 && new Set()',
    "{ let says = 'fine'; if (db.byId[7].id > 9) says = 'too many'; return says; }",
  ])('is refused if it could hardly be falsy: %s', (claim) =>
    expect(design(claim)).rejects.toMatchObject({ line: 6, message: expect.stringContaining('must be true or false') }),
  );

  test.each(['db && db.count', 'db.receipt', 'db.byId[7]'])('passes if a value has arrived: %s', async (claim) => {
    expect((await design(claim)).findings).toEqual([]);
  });

  test.each(["redis.get('owner')", 'db.rows.find(({ id }) => id === 1)', 'db.rows.filter(({ id }) => id).length'])(
    'passes if it finds what could be missing: %s',
    async (claim) => expect((await design(claim, 'claim.always')).findings).toEqual([]),
  );

  test.each([
    "db.state === 'failed' && db.state",
    "db.n > 0 && 'fine'",
    "db.n > 0 ? 'fine' : null",
    "{ if (db.n > 0) return 'fine'; }",
    'db.rows.find(({ id }) => id === 1)?.id',
    'db.count * 3',
    'db.n * 9 - db.count',
    '{ const row = db.rows[0]?.id; return row; }',
    'db.count && -db.count',
    'db.byId[7].id + 1',
  ])('passes with a warning if it can be false: %s', async (claim) => {
    const { findings, warnings } = await design(claim);
    expect({ findings, warnings }).toEqual({
      findings: [],
      warnings: [{ line: 6, message: expect.stringContaining('which counts as true') }],
    });
  });

  test.each([
    ["const isFine = () => db.n < 9 && 'fine';", []],
    ["function isFine() { return db.row.n < 9 ? 'fine' : 'too many'; }", undefined],
  ])('is read through a function of the top level: %s', async (helper, findings) => {
    const loading = designOf(`const db = participant('DB', { n: 0, row: null }); ${helper}
      at(0, db, (me) => (me.row = { n: 1 })); claim('', isFine);`);
    expect(
      await loading.then(
        (loaded) => loaded.findings,
        () => undefined,
      ),
    ).toEqual(findings);
  });

  test('that is accepted is still broken by a search, and by the clock', async () => {
    const seat = `const db = participant('DB', { sold: 0, left() { return !this.sold; }, take() { this.sold++; } });
      for (const time of [0, 1000]) at(time, participant('B' + time), async () => (await db.left()) && db.take());`;
    const { counterexample } = await searchOf(`${seat} claim.always('', () => db.sold < 2 && 'fine');`);
    expect(counterexample?.message).toContain('sold = 2');
    const { findings } = await designOf(
      `${seat} runUntil('9s'); claim.always('', () => Date.now() !== 5000 && 'fine');`,
    );
    expect(findings).toMatchObject([{ message: expect.stringContaining('Date.now() = 5000') }]);
  });

  test('only under a fault still fails there', async () => {
    const { counterexample } = await searchOf(`const db = participant('DB', { n: 0, add() { this.n++; } });
      at(0, participant('App'), () => retry({ timeout: 50 }, () => db.add()));
      claim.always('', () => db.n >= 0 && (db.n < 2 || 'twice'));`);
    expect(counterexample?.message).toContain('n = 2');
  });

  test('is false if it is falsy', async () => {
    expect((await design('db.rows.find(({ id }) => id === 2)')).findings).toMatchObject([{ kind: 'claim' }]);
  });
});

test('a claim that compares two participants’ copies of an object is refused', async () => {
  const source = `const pool = participant('Pool', { conn: { id: 1 }, borrow() { return this.conn; } });
    const a = participant('A'), b = participant('B');
    at(0, [a, b], async (me) => { me.conn = await pool.borrow(); });
    claim.always('No connection is lent twice.', () => !a.conn || a.conn !== b.conn);`;
  await expect(designOf(source)).rejects.toThrow('A and B each have their own copy');
});

test.each(['{ id }', '{ same: 1 }'])(
  'a claim may compare 135 rows like %s in pairs',
  { tags: 'nightly' },
  async (row) => {
    const { findings } = await designOf(`const db = participant('DB');
    at(0, db, (me) => (me.rows = Array.from({ length: 135 }, (_, id) => (${row}))));
    claim('', () => db.rows.every((a, i) => db.rows.every((b, j) => a === b || i !== j)));`);
    expect(findings).toEqual([]);
  },
);
