import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { drawSequence } from '../../../pictures/sequence/draw-sequence.ts';
import { designOf } from '../fixtures/design-of.ts';
import { barsOf, diagramOf, transcriptOf } from '../fixtures/transcript.ts';
import { designSequence } from './design-sequence.ts';

const cast = `const a = participant('A');
const b = participant('B', { n: 0, get: () => 'stale', fail() { throw 'busy'; }, add() { this.n++; }, hang: () => new Promise(() => {}) });
`;
const rowsOf = async (code: string, heading?: string) => transcriptOf(await diagramOf(cast + code, heading));

describe('messages', () => {
  test.each([
    ['', ['A->B: get', 'B-->A: stale']],
    ['fault.drop(b, a)', ['A->B: get', 'B--xA: stale (lost)']],
    ['fault.delay(a, b, 500)', ['A->B: get (delayed)', 'A->B: get (500 ms late)', 'B-->A: stale']],
    ['fault.fail(a, b)', ['A-xB: get (lost)', 'A [risk]: The call throws: connection reset']],
    ['fault.fail(b, a)', ['A->B: get', 'B--xA: stale (lost)', 'A [risk]: The call throws: connection reset']],
    ['fault.duplicate(a, b, 500)', ['A->B: get', 'B-->A: stale', 'A->B: get (duplicate)', 'B-->A: stale']],
    ['fault.duplicate(b, a, 500)', ['A->B: get', 'B-->A: stale', 'B-->A: stale (duplicate, ignored)']],
    [
      'fault.duplicate(a, b, 500); at(50, () => fault.kill(b))',
      ['A->B: get', 'B-->A: stale', 'B [fault]: Crashes', 'A->B: get (duplicate, never read)'],
    ],
    ["fault.skew(a, '-2s')", ['A [fault]: Its clock is 2 s behind', 'A->B: get', 'B-->A: stale']],
    ['at(10, () => fault.skew(b, 50))', ['B [fault]: Its clock jumps 50 ms ahead', 'A->B: get', 'B-->A: stale']],
    ['fault.kill(b)', ['B [fault]: Crashes', 'A->B: get (no answer)']],
    ['fault.pause(b, Infinity)', ['B [fault]: Frozen', 'A->B: get (no answer)']],
    ['fault.partition(a, b, Infinity)', ['A [fault]: Cut off from B', 'A-xB: get (cut off)']],
    ['runUntil(10)', ['A->B: get (on its way)']],
  ])('a call with %j', async (fault, rows) => {
    expect(await rowsOf(`at(10, a, () => timeout(Infinity, () => b.get())); ${fault}`)).toEqual(rows);
  });

  test('hidden times hide the length of a delay', async () => {
    const rows = await rowsOf('at(10, a, () => b.get()); fault.delay(a, b, 500); show({ times: false });');
    expect(rows).toContain('A->B: get (late)');
  });

  test('the line of a waiting message begins at a send, even if that is folded', async () => {
    const diagram = await diagramOf(`${cast} at(0, a, () => b.get()); at(9, () => fault.pause(b, '9s'));
      at(10, a, () => retry({ tries: 4, timeout: 500 }, () => b.get()));`);
    const { shapes, places } = drawSequence(diagram, 600);
    const tops = shapes.flatMap((shape) =>
      shape.is === 'path' && shape.look.includes('dotted') ? Number(shape.d.match(/[\d.]+/g)![1]) : [],
    );
    expect(Math.min(...tops)).toBe(places[diagram.rows.findIndex(({ text }) => text.includes('no answer'))]!.anchor);
  });

  test('a reply after a timeout is too late', async () => {
    const rows = await rowsOf(`const c = participant('C', { async get() { await sleep('2s'); return 'OK'; } });
      at(0, a, () => timeout('1s', () => c.get()));`);
    expect(rows).toEqual(['A->C: get', 'A [wait]: Times out after 1 s', 'C-->A: OK (too late)']);
  });

  test('killing another participant draws an arrow, and ends its status', async () => {
    const diagram = await diagramOf(`${cast} at(0, b, () => status('Leads')); at(50, a, () => fault.kill(b));`);
    expect(transcriptOf(diagram).slice(1)).toEqual(['A->B [risk]: kills', 'B [fault]: Crashes']);
    expect(barsOf(diagram)).toContain('status: Leads … Crashes');
  });

  test('parallel calls all leave before the first reply', async () => {
    const rows =
      await rowsOf(`const shards = ['X', 'Y'].map((name) => participant(name, { vote() { note('Logs'); return 'yes'; } }));
      at(0, a, () => Promise.all(shards.map((shard) => shard.vote())));`);
    expect(rows).toEqual(['A->X: vote', 'X: Logs', 'A->Y: vote', 'Y: Logs', 'X-->A: yes', 'Y-->A: yes']);
  });

  test('every row has its line', async () => {
    const { rows } = await diagramOf(`${cast}at(0, a, () => b.get());\nat(9, () => fault.kill(b));`);
    expect(rows.map(({ line }) => line)).toEqual([3, 2, 4]);
  });

  test('a fault shows even inside `quiet`', async () => {
    const rows = await rowsOf(
      'fault.drop(b, a, { nth: 2 }); at(0, a, () => quiet(async () => { await b.get(); await b.add(); }));',
    );
    expect(rows).toEqual(['A->B: add', 'B--xA: done (lost)', 'A [wait]: Waits for ever for B']);
  });

  test.each([1, 2, 3])('a fault on message %i of a ZooKeeper link is drawn', async (nth) => {
    const design = `const zk = zookeeper('Z'); at(0, a, async () => { await zk.lock('/l'); await sleep('9s'); });`;
    expect((await rowsOf(`${design} fault.drop(zk, a, { nth: ${nth} })`)).join()).toContain('(lost)');
    expect((await rowsOf(`${design} fault.delay(a, zk, '1s', { nth: ${nth} })`)).join()).toContain('(1 s late)');
  });

  test('requests reach a lifeline in the order in which they are handled', async () => {
    const client = fc.record({ atMs: fc.nat(3), delayMs: fc.nat(3), awaits: fc.boolean() });
    await fc.assert(
      fc.asyncProperty(fc.array(client, { minLength: 2, maxLength: 4 }), async (clients) => {
        const code = clients.map(
          ({ atMs, delayMs, awaits }, index) => `
          at(${atMs}, participant('C${index}'), async (me) => {
            if (${delayMs}) fault.delay(me, db, ${delayMs});
            for (const id of ['${index}a', '${index}b']) { ${awaits ? 'await' : ''} db.put(id); note('after ' + id); }
          });`,
        );
        const rows = await rowsOf(
          `const db = participant('DB', { put(id) { note('got ' + id); return 'OK'; } }); ${code.join('')}`,
        );
        const ids = (pattern: RegExp) => rows.flatMap((row) => pattern.exec(row)?.[1] ?? []);
        expect(ids(/got (..)/)).toHaveLength(2 * clients.length);
        expect(ids(/put (..)(?! \(delayed)/)).toEqual(ids(/got (..)/));
        for (const id of ids(/got (..)/)) expect(rows.find((row) => row.includes(id))).toContain('put');
      }),
      { numRuns: sampled(8) },
    );
  });
});

describe('retries and loops', () => {
  test('a retry that repeats states its policy, unless times are hidden', async () => {
    const code = "at(0, a, () => retry({ tries: 2, wait: '1s' }, () => b.fail()));";
    const policy = 'A: Retry: up to 2 tries, 1 s apart';
    expect(await rowsOf(code)).toContain(policy);
    expect(await rowsOf(`${code} show({ times: false });`)).not.toContain(policy);
  });

  test('a single try has no number and no policy', async () => {
    expect(await rowsOf(`at(0, a, () => retry({ tries: 3, wait: '1s' }, () => b.get()));`)).toEqual([
      'A->B: get',
      'B-->A: stale',
    ]);
  });

  test('many tries fold, and list their waits', async () => {
    expect(
      (await rowsOf(`at(0, a, () => retry({ tries: 6, wait: (n) => n * 1000 }, () => b.fail()));`)).slice(1),
    ).toEqual([
      'loop 6 tries, backing off 1 s, 2 s, 3 s, 4 s, then 5 s',
      'A->B: fail',
      'B-->A [error]: busy',
      'end',
      'A [risk]: Gives up after 6 tries',
    ]);
  });

  test('a hundred calls fold around the decisive one', async () => {
    const rows = await rowsOf(`at(0, a, async () => { for (let i = 0; i < 100; i++) await b.add(); });
      show({ times: false }); claim.always('Few', () => b.n < 40);`);
    expect(rows).toEqual(['loop 39 times', 'A->B: add', 'end', 'A->B: add !', 'loop 60 times', 'A->B: add', 'end']);
  });
});

describe('verdicts', () => {
  const story = `at(0, a, () => b.get()); at('1s', a, () => quiet(() => b.add())); at('2s', a, () => b.fail());`;

  test('`show` crops a run that passes', async () => {
    expect(await rowsOf(`${story} show('1s', '2s');`)).toEqual(['A->B: fail', 'B-->A [error]: busy']);
  });

  test('a counterexample ignores `show` and `quiet`, and ends at its point', async () => {
    expect(await rowsOf(`${story} show(500); claim.always('None', () => b.n === 0);`, 'Breaks')).toEqual([
      'A->B: get',
      'B-->A: stale',
      'A->B: add !',
    ]);
  });

  test('a decisive step without a row gets one', async () => {
    expect(await rowsOf(`at(5, b, (me) => { me.n = 2; }); claim.always('None', () => b.n === 0);`)).toEqual([
      'B [bad]: B’s n = 2 !',
    ]);
  });

  test('a bug that is shown on purpose names no field', async () => {
    expect(await rowsOf(`at(5, b, (me) => { me.n = 2; }); claim.bug('Two', () => b.n === 2);`)).toEqual([
      'B [bad]: The bug happens here !',
    ]);
  });

  test('a request that is drawn keeps its refusal', async () => {
    const rows = await rowsOf(
      `const c = participant('C', { async save() { await sleep(99); throw 'full'; } });
      at(0, a, () => { c.save().catch(() => {}); b.add(); }); claim.always('None', () => b.n === 0);`,
      'Breaks',
    );
    expect(rows).toEqual(['A->C: save', 'A->B: add !', 'C-->A [error]: full']);
  });

  test.each([
    ['false', ['A->B: fail', 'B-->A [error]: busy', 'A [bad]: Nothing catches the error']],
    ['true', ['A->B: fail', 'B-->A [error]: busy']],
  ])('an uncaught refusal is pointed out only in a run that fails: %s', async (holds, rows) => {
    expect(await rowsOf(`at(0, a, () => b.fail()); claim('C', () => ${holds});`)).toEqual(rows);
  });

  test('a failed run says what each crash has erased, and leaves out what it kept', async () => {
    const rows =
      await rowsOf(`const c = participant('C', { disk: 0, memory: { vote: null, seen: new Set(), limit: 3 } });
      at(0, c, (me) => { me.disk = 1; me.memory.vote = a; me.memory.seen.add(7); me.wake = () => {}; });
      for (const time of [10, 20]) at(time, () => fault.kill(c, { restartAfter: 1 }));
      claim('C', () => false);`);
    expect(rows.filter((row) => row.includes('Forgets'))).toEqual([
      'C [risk]: Forgets memory.vote = A, memory.seen = [7], wake = a function',
    ]);
  });

  test('a counterexample says what its crash has prevented', async () => {
    const { cases } = await designOf(
      `${cast} at(0, a, async () => { await b.get(); await sleep(50); await b.add(); });`,
    );
    const run = {
      ...cases[0]!.run([{ kind: 'kill', who: cases[0]!.plan.columns[0]!.id, atMs: 20 }]),
      asWritten: cases[0]!.asWritten,
    };
    expect(transcriptOf(designSequence([run], 'Breaks')).slice(2)).toEqual([
      'A [fault]: Crashes',
      'A [risk]: Never sends “add”',
    ]);
  });

  test('a late judgement has its own row', async () => {
    const { rows } = await diagramOf(`${cast}${story} runUntil('5min'); claim('None', () => b.n === 0);`);
    expect(rows.at(-1)).toMatchObject({ atMs: 300_000, look: 'remark' });
  });

  test('a hang says who waits, and nothing is green', async () => {
    const diagram = await diagramOf(`${cast} at(0, a, () => b.hang()); claim('None', () => b.n === 0);`);
    expect(transcriptOf(diagram).at(-1)).toBe('A [bad]: Waits for ever: B never answers “hang” !');
    expect(diagram.claims).toEqual([{ text: 'A waits for ever.', look: 'harm' }]);
  });

  test('a livelock says who loops', async () => {
    const { asWritten } = (await designOf(`${cast} at(0, a, () => b.get());`)).cases[0]!;
    const livelock = { who: ['a'], line: 3, rounds: 900, records: 9000, shownUntilMs: 2 };
    const diagram = designSequence([{ ...asWritten, ending: 'hang', livelock }], 'Breaks');
    expect(transcriptOf(diagram).at(-1)).toBe('A [bad]: Loops for ever !');
    expect(diagram.claims).toEqual([{ text: 'A loops for ever.', look: 'harm' }]);
  });

  test('a mistake that only a changed run makes is its last row', async () => {
    const { cases } = await designOf(
      `${cast} at(0, a, (me) => { me.job = {}; });\nat(9, a, (me) => note(me.job.id ?? 'new'));`,
    );
    const diagram = designSequence([cases[0]!.run([{ kind: 'start', start: 0, atMs: 20 }])], 'Breaks');
    expect(transcriptOf(diagram)).toEqual(['A [bad]: Throws at line 4 !']);
    expect(diagram.claims).toMatchObject([{ look: 'harm' }]);
  });
});

test('statuses that begin together stand side by side, each in its own shade', async () => {
  const diagram = await diagramOf(`${cast} at(0, a, () => status('Leads')); at(0, b, () => status('Follows'));`);
  const [first, second] = drawSequence(diagram, 600).places;
  expect(second).toMatchObject({ top: first!.top });
  expect(diagram.rows).toMatchObject([{ shade: 0 }, { shade: 1 }]);
});

test('the calls that open a breaker fold into one loop, without the simulated latency', async () => {
  const { loops } = await diagramOf(`${cast} const guard = breaker({ failures: 4 });
    const proxy = participant('Proxy', { go: () => guard(() => b.fail()) });
    at(0, a, async () => { for (let n = 0; n < 4; n++) await proxy.go().catch(() => {}); });`);
  expect(loops).toMatchObject([{ first: 0, last: 3, text: '4 times' }]);
});

test('a lock that is taken from the start has a bar', async () => {
  const { periods } = await diagramOf(`${cast} const r = store('R', { lock: 'B', price: 1 });
    at(0, a, () => r.set('lock', 'A', { ifAbsent: true, ttl: '5s' }));`);
  expect(periods).toMatchObject([{ look: 'keeps', label: 'lock' }]);
});

test('a write after an expiry follows the new session that it uses', async () => {
  const rows = await rowsOf(`const zk = zookeeper('ZK');
    at(0, a, async () => { await zk.lock('/lock'); await sleep('40s'); await zk.create('/late'); });
    at('1s', () => fault.pause(a, '20s'));`);
  expect(rows.join()).toMatch(/session expires.*A: Opens a new session.*create \/late/);
});
