import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { paintOf } from '../frame/figure/paint.ts';
import { excerptOf, mostRows } from '../frame/sequence/excerpt.ts';
import { mermaidSequence } from '../frame/sequence/mermaid-sequence.ts';
import { columnsOf, rowText, type Sequence } from '../frame/sequence/sequence.ts';
import { sequenceDrawing } from '../frame/views/drawings.ts';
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
    isHarm: false,
  });
});

test('a footnote says what is left out, and only if something is', async () => {
  expect((await diagramOf(retry)).omitted).toBeUndefined();
  expect((await diagramOf(pause)).omitted).toBe(
    'Not shown: heartbeats, session setup and the lock recipe’s smaller steps.',
  );
  expect((await diagramOf('ana takes /lock, works 1 s')).omitted).not.toContain('heartbeats');
});

test('a lost reply ends in a cross, and the second charge is marked at the bank', async () => {
  const rows = transcriptOf(await diagramOf(lostReply));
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
  expect(diagram.outcome?.isHarm).toBe(false);
});

test('a frozen holder’s bar turns false when its session expires, and its late write is the harm', async () => {
  const diagram = await diagramOf(pause);
  expect(diagram.columns.map(({ name }) => name)).toEqual(['Ana', 'ZooKeeper', 'Bo', 'Report']);
  expect(periodsOf(diagram).filter((period) => period.startsWith('ana'))).toEqual([
    'ana outage: Frozen for 20 s … Wakes up, unaware that it has lost the lock',
    expect.stringMatching(/^ana holds: granted … No heartbeats/),
    expect.stringMatching(/^ana harms: No heartbeats.* … OK$/),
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
  expect(diagram.omitted).toBe('Not shown: repeated requests for a lock that is taken.');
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
    ['write, 15 s later', 15],
  ]);
});

describe('loops', () => {
  test('long repeats fold, with their waits in the heading', async () => {
    const diagram = await diagramOf(
      'web calls api, tries 8 times, backs off from 100 ms\napi fails the next 6 calls with 500',
    );
    expect(transcriptOf(diagram)).toEqual([
      'loop tries 1 to 6 of 8, backing off 100 ms to 1.6 s',
      'Web->Api [request] call',
      'Api-->Web [error] error 500',
      'end',
      'Web [wait] Backs off for 3.2 s',
      'Web->Api [request] try 7 of 8',
      'Api-->Web [success] OK',
    ]);
  });

  test('retries that multiply keep a running count', async () => {
    const diagram = await diagramOf('app calls api, tries 3 times\napi calls search, tries 3 times\nkill search');
    const counts = diagram.rows.map(({ text }) => text).filter((text) => text.startsWith('call'));
    expect(counts).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9].map((number) => `call ${number} of 9 fails`));
    expect(diagram.outcome?.text).toContain('3 × 3 = 9 calls to Search');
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
  const { shapes } = sequenceDrawing(await diagramOf(breaker), 'wide');
  expect(shapes.filter((shape) => shape.is === 'text' && shape.text === 'Web').length).toBeGreaterThan(1);
});

test('every line of a diagram is painted', async () => {
  const { shapes, rules } = sequenceDrawing(await diagramOf(pause), 'wide');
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

test('every example text has a well-formed diagram', { tags: 'long', timeout: 300_000 }, async () => {
  const examples: { text: string; diagnostics?: unknown }[] = JSON.parse(
    readFileSync(new URL('fixtures/texts.json', import.meta.url), 'utf8'),
  );
  for (const { text } of examples.filter(({ diagnostics }) => !diagnostics)) {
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
    const isMarked = rows.some(({ look }) => look === 'harm');
    expect.soft(isMarked, text).toBe(outcome!.isHarm);
    expect.soft(JSON.stringify(sequenceDrawing(excerptOf(diagram, 0), 'narrow').shapes), text).not.toMatch(/null|NaN/);
  }
});
