import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { paintOf } from '../../pictures/shapes/colours.ts';
import { excerptOf, mostRows } from '../../pictures/sequence/excerpt.ts';
import { defectsOf } from '../../pictures/fixtures/sequence-defects.ts';
import { mermaidSequence } from '../../pictures/sequence/mermaid-sequence.ts';
import { columnsOf, rowText, type Sequence } from '../../pictures/sequence/sequence.ts';
import { rowTimes } from '../../pictures/sequence/row-times.ts';
import { sequenceDrawings } from '../../pictures/sequence/sequence-drawing.ts';
import { prepareFor, run } from './index.ts';
import { sequenceOfText } from './stage.ts';

async function diagramOf(text: string): Promise<Sequence> {
  await prepareFor(text);
  return sequenceOfText(run(text));
}

/** `a->b` is a request, `a-->b` a reply, and `x` for `>` a lost message. */
function transcriptOf({ columns, rows, loops }: Sequence): string[] {
  return rows.flatMap((row, index) => {
    const names = columnsOf(row).map((id) => columns.find((column) => column.id === id)!.name);
    const arrow = row.is === 'message' ? `${row.isReply ? '--' : '-'}${row.course === 'lost' ? 'x' : '>'}` : '';
    return [
      ...loops.filter(({ first }) => first === index).map(({ text }) => `loop ${text}`),
      `${names.join(arrow)} [${row.look}] ${rowText(row)}`,
      ...loops.filter(({ last }) => last === index).map(() => 'end'),
    ];
  });
}

/** @returns each period with the rows at which it begins and ends. */
function periodsOf({ rows, periods }: Sequence): string[] {
  const textAt = (place: number) => rows[Math.floor(place)]!.text;
  return periods.map(({ column, look, from, to }) => `${column} ${look}: ${textAt(from)} … ${textAt(to)}`);
}

const retry =
  'browser calls gateway\ngateway calls inventory, tries 3 times, backs off from 500 ms\nkill inventory for 1.5 s';
const lostReply = 'shop pays the bank, gives up after 2 s, tries 3 times\ndrop the next message from the bank to shop';
const pause = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';

test('a retry has its outage, its numbered tries and the length of its waits', async () => {
  const diagram = await diagramOf(retry);
  expect(transcriptOf(diagram)).toEqual([
    'Inventory [fault] Down for 1.5 s',
    'Browser->Gateway [request] call',
    'Gateway->Inventory [request] try 1 of 3',
    'Inventory-->Gateway [error] error',
    'Gateway [wait] Backs off for 500 ms',
    'Gateway->Inventory [request] try 2 of 3',
    'Inventory-->Gateway [error] error',
    'Gateway [wait] Backs off for 1 s',
    'Inventory [plain] Up again',
    'Gateway->Inventory [request] try 3 of 3',
    'Inventory-->Gateway [success] OK',
    'Gateway-->Browser [success] OK',
  ]);
  expect(periodsOf(diagram)).toEqual([
    'gateway works: call … OK',
    'service outage: Down for 1.5 s … Up again',
    'gateway waits: Backs off for 500 ms … try 2 of 3',
    'gateway waits: Backs off for 1 s … try 3 of 3',
  ]);
  expect(diagram.outcome).toEqual({
    text: 'Browser gets its answer at 1.8 s, and never sees the 2 failed tries.',
    look: 'safe',
  });
});

test('a footnote says what is left out, and only if something is', async () => {
  expect((await diagramOf(retry)).omitted).toBeUndefined();
  expect((await diagramOf(pause)).omitted).toBe(
    'Not shown: acknowledgements, heartbeats, session setup and the lock recipe’s smaller steps.',
  );
  expect((await diagramOf('ana takes /lock, works 1 s')).omitted).not.toContain('heartbeats');
});

test('a lost reply ends in a cross, and the second charge is marked at the bank', async () => {
  const rows = transcriptOf(await diagramOf(lostReply));
  expect(rows).toContain('Bank-->Shop [neutral] charged, receipt ch_2');
  expect(rows).toContain('Bank--xShop [neutral] charged, receipt ch_1 (lost)');
  expect(rows.filter((row) => row.includes('[harm]'))).toEqual([
    'Bank [harm] Harm: Looks like a new payment: charges the card a second time',
  ]);
});

test('a key that the bank knows prevents the harm', async () => {
  const diagram = await diagramOf(lostReply.replace('3 times', '3 times, uses a key'));
  expect(transcriptOf(diagram).slice(-3, -1)).toEqual([
    'Shop->Bank [request] try 2 of 3: charge, same key order-17',
    'Bank [guard] The key is known: returns the saved result, with no new charge',
  ]);
  expect(diagram.outcome?.look).toBe('safe');
});

test('a frozen holder’s bar turns false when its session expires, and its late write is the harm', async () => {
  const diagram = await diagramOf(pause);
  expect(diagram.columns.map(({ name }) => name)).toEqual(['Ana', 'ZooKeeper', 'Bo', 'Report']);
  expect(periodsOf(diagram).filter((period) => period.startsWith('ana'))).toEqual([
    'ana outage: Frozen for 20 s … Wakes up, unaware that it has lost the lock',
    expect.stringMatching(/^ana holds: granted … No heartbeats/),
    expect.stringMatching(/^ana harms: No heartbeats.* … Accepts the late write/),
  ]);
  expect(transcriptOf(diagram).filter((row) => row.includes('[harm]'))).toEqual([
    'Ana->Report [harm] write (without the lock)',
    'Report [harm] Harm: Accepts the late write, and overwrites Bo’s data',
  ]);
});

test('a write that a token stops is a risk, and no harm', async () => {
  const diagram = await diagramOf(`${pause}\nthe report checks tokens`);
  expect(transcriptOf(diagram)).toContain('Ana->Report [risk] write, token 1 (without the lock)');
  expect([...diagram.rows, ...diagram.periods].filter(({ look }) => look.startsWith('harm'))).toEqual([]);
});

test('a column has the settings that decide the run, and only who the text names has one', async () => {
  const columnsIn = async (text: string) =>
    (await diagramOf(text)).columns.map(({ name, settings }) => [name, settings]);
  expect(await columnsIn('shop pays the bank, gives up after 2 s, tries 3 times\nthe bank takes 2.5 s')).toEqual([
    ['Shop', '3 tries, 2 s timeout'],
    ['Bank', 'takes 2.5 s'],
  ]);
  expect(await columnsIn(pause)).toContainEqual(['Report', 'checks no lock']);
});

test('a waiter’s polls after the first are left out', async () => {
  const diagram = await diagramOf('ana and bo take /order on Redis, work 5 s');
  expect(diagram.rows.filter(({ text }) => text === 'busy')).toHaveLength(1);
  expect(diagram.omitted).toBe('Not shown: acknowledgements and repeated requests for a lock that is taken.');
});

test('a TTL is counted from the grant, whoever has asked since', async () => {
  const rows = transcriptOf(await diagramOf('ana and bo take /order with a TTL of 10 s, work 15 s, write the order'));
  expect(rows.filter((row) => row.includes('TTL'))).toEqual([
    'Lock [wait] The TTL runs out after 10 s: Ana loses the lock',
    'Lock [wait] The TTL runs out after 10 s: Bo loses the lock',
  ]);
});

test('the lock’s recipe is shown only where one of its messages is lost', async () => {
  const text = 'ana and bo take /lock, work 3 s';
  expect(transcriptOf(await diagramOf(text)).join()).not.toContain('list znodes');
  expect(transcriptOf(await diagramOf(`${text}\nlose a reply to ana`)).join()).toContain('list znodes');
});

test('a delayed message departs and arrives in rows of its own', async () => {
  const { rows } = await diagramOf(
    'ana takes /lock, writes the report\ndelay the next message from ana to the report by 15 s',
  );
  const legs = rows.filter((row) => row.is === 'message' && row.course);
  expect(legs.map(({ text, atMs }) => [text, Math.round(atMs / 1000)])).toEqual([
    ['write (delayed)', 0],
    ['write arrives 15 s late', 15],
  ]);
});

test('an answer that comes after its caller has left is no success', async () => {
  const diagram = await diagramOf('web calls api, gives up after 2 s\napi calls db, gives up after 5 s\ndb takes 3 s');
  expect(transcriptOf(diagram).at(-1)).toBe('Api-->Web [neutral] OK (too late)');
  expect(diagram.columns.map(({ settings }) => settings)).toEqual(['2 s timeout', '5 s timeout', 'takes 3 s']);
  expect(diagram.outcome?.text).toBe('Web gives up at 2.2 s, and the answer comes 1 s too late.');
});

test('a deadlock says who waits for whose lock', async () => {
  const rows = transcriptOf(await diagramOf('ana takes /a, works 2 s, takes /b\nbo takes /b, works 2 s, takes /a'));
  expect(rows.filter((row) => /\[(wait|harm)/.test(row))).toEqual([
    'Ana [wait] Waits: Bo holds /b',
    'Bo [wait] Waits: Ana holds /a',
    'ZooKeeper [harm] Harm: Deadlock: Ana waits for /b, and Bo waits for /a',
  ]);
});

test('without a lock, the store stands between its clients, whose work has bars', async () => {
  const diagram = await diagramOf('ana and bo read the stock, work 2 s, write the stock');
  expect(diagram.columns.map(({ name }) => name)).toEqual(['Ana', 'Stock', 'Bo']);
  expect(periodsOf(diagram)).toContain('ana awaits: the initial value … write');
  expect(diagram.omitted).toBe('Not shown: acknowledgements.');
  expect(diagram.outcome?.text).toBe('The update by Ana is lost, because Bo reads before it and writes after it.');
});

test('a rate limit stands under its service, and only a caller that retries numbers its tries', async () => {
  const diagram = await diagramOf(
    'ana calls api, tries 3 times, uses Retry-After\n1 s: bo calls api, tries 3 times, uses Retry-After\napi allows 1 call a minute\nexpect no failed call',
  );
  expect(diagram.columns.at(-1)!.settings).toBe('1 call a minute');
  expect(diagram.rows.slice(0, 4).map(({ text }) => text)).toEqual([
    'call',
    'OK',
    'try 1 of 3',
    'throttled, retry after 59 s',
  ]);
  expect(diagram.outcome?.text).toMatch(/^Api throttles 1 try\. /);
});

test('a queued call has a bar only once its turn has come', async () => {
  const diagram = await diagramOf(
    'ana calls api, gives up after 3 s\n1 s: bo calls api, gives up after 3 s\napi serves 1 call at a time, queues the rest, takes 2 s',
  );
  expect(transcriptOf(diagram)).toEqual([
    'Ana->Api [request] call',
    'Bo->Api [request] call (queued)',
    'Api-->Ana [success] OK',
    'Bo [harm] Harm: Times out after 3 s. Gives up',
    'Api-->Bo [neutral] OK (too late)',
  ]);
  expect(periodsOf(diagram).filter((period) => period.startsWith('service'))).toEqual([
    'service works: call … OK',
    'service awaits: OK … OK (too late)',
  ]);
});

test('a leader that is asked to stop resigns and exits', async () => {
  const diagram = await diagramOf('ana and bo stand for leader on etcd\n3 s: terminate ana');
  expect(transcriptOf(diagram).slice(4, 8)).toEqual([
    'Ana [fault] Gets SIGTERM',
    'Ana->etcd [request] resign',
    'Ana [fault] Exits',
    'Bo->etcd [request] stand for leader',
  ]);
  expect(diagram.columns.map(({ settings }) => settings)).toEqual([undefined, '10 s lease', undefined]);
});

test.each([
  ['ana takes /a on Redis, works 8 s\n1 s: fail over to a stale replica for 2 s', 'A stale replica takes over'],
  ['ana takes /a, works 2 s\n0.24 s: lose a reply to ana', 'Finds its own znode, so it creates no second one'],
  ['shop registers /shop\n8 s: kill shop for 4 s', 'Restarts, with a new session'],
])('a note says how %j goes on', async (text, note) => {
  expect((await diagramOf(text)).rows.map((row) => row.text)).toContain(note);
});

test('times are left out if nothing takes any', async () => {
  const timesIn = async (text: string) => rowTimes(await diagramOf(text)).filter(Boolean);
  expect(await timesIn('web calls api')).toEqual([]);
  expect(await timesIn('web calls api\napi takes 2 s')).toEqual(['0.2 s', '2.2 s']);
});

test('a caller that has timed out has a bar for every try', async () => {
  expect((await diagramOf(lostReply)).periods.filter(({ look }) => look === 'awaits')).toHaveLength(2);
});

test('a lock has the path that its author wrote, and a note stands across all columns', async () => {
  const diagram = await diagramOf(
    'ana and bo read the stock, take /locks/stock, work 2 s, write the stock\nnote at 2 s: Sale',
  );
  expect(transcriptOf(diagram)).toEqual(
    expect.arrayContaining([
      'Stock-->Ana [neutral] the initial value',
      'Ana->ZooKeeper [request] acquire /locks/stock',
    ]),
  );
  expect(periodsOf(diagram)).toContain('bo waits: acquire /locks/stock … granted');
  expect(mermaidSequence(diagram)).toContain('Note over p0,p3: 2.0 s · Sale');
});

test('a client that looks a service up gets only notifications', async () => {
  const rows = transcriptOf(await diagramOf('shop registers /shop\n3 s: kill shop'));
  expect(rows.filter((row) => row.includes('Client')).slice(-3)).toEqual([
    'Client [plain] Finds the service',
    'ZooKeeper->Client [request] /shop was deleted',
    'Client [plain] Finds no service',
  ]);
});

describe('loops', () => {
  test('long repeats fold, with their waits in the heading', async () => {
    const diagram = await diagramOf(
      'web calls api, tries 8 times, backs off from 100 ms\napi fails the next 6 calls with 500',
    );
    expect(transcriptOf(diagram)).toEqual([
      'loop tries 1 to 6 of 8, backing off 100 ms, 200 ms, 400 ms, 800 ms, then 1.6 s',
      'Web->Api [request] call',
      'Api-->Web [error] error 500',
      'end',
      'Web [wait] Backs off for 3.2 s',
      'Web->Api [request] try 7 of 8',
      'Api-->Web [success] OK',
    ]);
  });

  test('a few growing waits keep their rows, each with its length', async () => {
    const { rows, loops } = await diagramOf(
      'web calls api, tries 5 times, backs off from 1 s\napi fails the next 4 calls with 500',
    );
    expect(loops).toEqual([]);
    expect(rows.flatMap(({ waitMs }) => (waitMs ? Math.round(waitMs) : []))).toEqual([1000, 2000, 4000, 8000]);
  });

  test('the failures that open a breaker are drawn or counted together', async () => {
    const before = async (failures: number) => {
      const rows = transcriptOf(
        await diagramOf(
          `web calls api once a second\nthe breaker opens after ${failures} failures for 5 s\n3 s: kill api for 8 s`,
        ),
      );
      return rows.slice(
        rows.findIndex((row) => row.includes('[fault]')),
        rows.findIndex((row) => row.includes('Opens')),
      );
    };
    expect((await before(3)).filter((row) => row.startsWith('Api-->'))).toHaveLength(3);
    expect(await before(6)).toContain('loop first 5 of 6 times, every 1 s');
  });

  test('retries that multiply keep a running count', async () => {
    const diagram = await diagramOf('app calls api, tries 3 times\napi calls search, tries 3 times\nkill search');
    const counts = diagram.rows.map(({ text }) => text).filter((text) => text.startsWith('call'));
    expect(counts).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9].map((number) => `call ${number} fails`));
    expect(diagram.outcome?.text).toContain('3 tries by the app × 3 by Api = 9 calls to Search');
    expect(mermaidSequence(diagram)).not.toContain('loop');
  });

  test('too many of them to draw stay in their loops', async () => {
    const { rows } = await diagramOf('app calls api, tries 3 times\napi calls search, tries 8 times\nkill search');
    const counts = rows.map(({ text }) => text).filter((text) => text.startsWith('call'));
    expect(counts).toEqual(['calls 1 to 8 of 24', 'calls 9 to 16 of 24', 'calls 17 to 24 of 24']);
  });

  test('a crowd’s messages are counted', async () => {
    expect(
      transcriptOf(await diagramOf('9 users call the model at once\nthe model allows 2 calls a second')).slice(-5),
    ).toEqual([
      expect.stringMatching(/^loop for/),
      expect.stringMatching(/^9 users->.* 9 × call$/),
      expect.stringMatching(/7 × throttled|2 × OK/),
      expect.stringMatching(/7 × throttled|2 × OK/),
      'end',
    ]);
  });
});

test('Mermaid has the same arrows, bars and band', async () => {
  const lines = async (text: string) => mermaidSequence(await diagramOf(text)).split(/\n */);
  expect((await lines(retry)).slice(4, 10)).toEqual([
    expect.stringMatching(/^rect /),
    'Note over p2: 0.2 s · Down for 1.5 s',
    'p0->>p1: call',
    'activate p1',
    'p1->>p2: try 1 of 3',
    'p2-->>p1: ⚠ error',
  ]);
  expect(await lines(lostReply)).toContain('p1--xp0: charged, receipt ch#95;1 (lost)');
});

const breaker =
  'web calls payments once a second\nthe breaker opens after 3 failures for 5 s\n3 s: kill payments for 4 s';

test('a diagram shows a change of state that comes with messages', async () => {
  expect(transcriptOf(await diagramOf(breaker))).toContain('Breaker [plain] Closes, and lets all calls through');
});

test('a tall diagram repeats its names', async () => {
  const { shapes } = sequenceDrawings(await diagramOf(breaker))('wide');
  expect(shapes.filter((shape) => shape.is === 'text' && shape.text === 'Web').length).toBeGreaterThan(1);
});

test('every line of a diagram is painted', async () => {
  const { shapes, rules } = sequenceDrawings(await diagramOf(pause))('wide');
  const looks = new Set(shapes.flatMap((shape) => (shape.is === 'path' ? shape.look : [])));
  expect([...looks].filter((look) => Object.keys(paintOf('path', look, 'light', rules)).length === 0)).toEqual([]);
});

test('an excerpt has the record that is asked for, and names the notes outside it', () => {
  const rows = Array.from({ length: 100 }, (_, seq) => {
    return {
      is: 'note',
      atMs: seq,
      seqs: [seq, seq],
      column: 'a',
      look: 'plain',
      hasRemark: seq === 0,
      text: `row ${seq}`,
    };
  });
  const periods = [{ column: 'a', look: 'outage', from: 2, to: 30 }];
  const excerpt = excerptOf({ columns: [], rows, periods, loops: [{ first: 3, last: 5, text: '' }] }, 60);
  expect(excerpt.rows).toHaveLength(mostRows);
  expect(excerpt.rows).toContain(rows[60]);
  expect(excerpt).toMatchObject({ periods: [{ from: -0.5, to: 6 }], loops: [] });
  expect(excerpt.omitted).toBe('Shows rows 25 to 72 of 100. Not shown: “row 0”.');
});

const examples: { text: string; diagnostics?: unknown }[] = JSON.parse(
  readFileSync(new URL('fixtures/texts.json', import.meta.url), 'utf8'),
);

const runnable = examples.filter(({ diagnostics }) => !diagnostics);

test.for(sampleOf(runnable, 15))('example text %# has a well-formed diagram', async ({ text }) => {
  const diagram = await diagramOf(text);
  const { rows, loops, periods, outcome } = diagram;
  const backwards = rows.filter(({ atMs }, index) => atMs < (rows[index - 1]?.atMs ?? 0));
  expect.soft(backwards, text).toEqual([]);
  const crossing = loops.filter((a) => loops.some((b) => a.first < b.first && b.first <= a.last && a.last < b.last));
  expect.soft(crossing, text).toEqual([]);
  expect
    .soft(
      periods.filter(({ from, to }) => !(from >= -0.5 && from < to && to < rows.length)),
      text,
    )
    .toEqual([]);
  expect.soft(transcriptOf(diagram).join('\n'), text).not.toMatch(/undefined|NaN|Infinity/);
  for (const width of [308, 600]) expect.soft(defectsOf(excerptOf(diagram, 0), width), text).toEqual([]);
  const isMarked = rows.some(({ look }) => look === 'harm');
  if (outcome!.look === 'harm') expect.soft(outcome!.text, text).not.toContain('gets its answer');
  expect.soft(isMarked, text).toBe(outcome!.look === 'harm');
  expect.soft(JSON.stringify(sequenceDrawings(excerptOf(diagram, 0))('narrow').shapes), text).not.toMatch(/null|NaN/);
});

test('`show` ends the diagram, and keeps its outcome', async () => {
  const whole = await diagramOf(pause);
  const cropped = await diagramOf(`${pause}\nshow 13 s`);
  expect(cropped.rows.length).toBeLessThan(whole.rows.length);
  expect(cropped.rows).toEqual(whole.rows.filter(({ atMs }) => atMs <= 13_000));
  expect(Math.max(...cropped.periods.map(({ to }) => to))).toBe(cropped.rows.length - 0.5);
  expect(cropped.outcome).toEqual(whole.outcome);
  expect(cropped.omitted).toContain('what happens after 13 s');
  expect((await diagramOf(`${pause}\nshow 60 s`)).rows).toEqual(whole.rows);
});

test('a diagram that ends before its first row has only its columns', async () => {
  const diagram = await diagramOf('5 s: App calls API\nshow 2 s');
  expect([diagram.rows.length, diagram.columns.length]).toEqual([0, 2]);
  expect(sequenceDrawings(diagram)('wide').view.height).toBeGreaterThan(0);
  expect(mermaidSequence(diagram)).toContain('what happens after 2 s');
});
