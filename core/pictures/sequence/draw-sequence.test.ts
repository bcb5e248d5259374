import { expect, test } from 'vitest';
import { describeSequence } from './describe-sequence.ts';
import { drawSequence } from './draw-sequence.ts';
import { excerptAtRow } from './excerpt.ts';
import { boxOf, defectsOf } from '../fixtures/sequence-defects.ts';
import { rowTimes } from './row-times.ts';
import type { MessageRow, NoteRow, Sequence, SequenceRow } from './sequence.ts';
import { blockOf } from './text-block.ts';

function call(from: string, to: string, text: string, more: Partial<MessageRow> = {}): MessageRow {
  return { is: 'message', atMs: 0, seqs: [0, 0], from, to, text, isReply: false, look: 'request', ...more };
}

function note(column: string, text: string, more: Partial<NoteRow> = {}): NoteRow {
  return { is: 'note', atMs: 0, seqs: [0, 0], column, text, look: 'plain', ...more };
}

function diagram(names: string[], rows: SequenceRow[], more: Partial<Sequence> = {}): Sequence {
  return { columns: names.map((id) => ({ id, name: id })), rows, periods: [], loops: [], times: 'rounded', ...more };
}

const key = 'idempotency:tenant-1234:payments:7f3a9c2e-41d0-4b6f';
const names = [
  'Mobile app',
  'PaymentOrchestrator',
  'Redis',
  'Inventory service replica 2',
  '数据库',
  'Worker B',
  'Notifications',
];

function crowded(count: number): Sequence {
  const ids = names.slice(0, count);
  const [first = '', second = ''] = ids;
  const last = ids.at(-1)!;
  const rows = [
    note(first, 'The first attempt, while the network is slow', { look: 'phase' }),
    call(first, last, `SET ${key} = pending if absent, TTL 10 min`),
    call(last, first, '503 Service Unavailable', { isReply: true, look: 'error', tint: 'bad' }),
    call(second, first, 'renew the lease (delayed)', { course: 'departs' }),
    note(last, 'Garbage collection: frozen for 30 s', { look: 'fault', atMs: 605_000 }),
    call(first, second, 'x'.repeat(70), { course: 'lost', atMs: 605_000 }),
    call(second, first, 'arrives 3 s late', { course: 'arrives', atMs: 608_000, decisive: 'False from here' }),
    ...ids.map((id) => note(id, 'Checks that it still holds the lease', { atMs: 2500 })),
  ];
  return diagram(ids, rows, {
    heading: 'It breaks if the renewal is delayed by 3 s.',
    loops: [{ first: 1, last: 2, text: '5 tries, waiting 1 s, 2 s, 4 s and 8 s' }],
    periods: [
      { column: last, look: 'keeps', from: 1, to: 2.5, label: key },
      { column: last, look: 'keeps', from: 1, to: 2.5, label: 'n = 1' },
      { column: first, look: 'holds', from: 2.5, to: 6, legend: 'holds the lock' },
      { column: last, look: 'outage', from: 4, to: 6.5 },
    ],
    alternatives: [
      { first: 3, last: 6, title: 'Late', claims: [{ look: 'harm', text: 'Broken.', detail: `Here, ${key} = 2.` }] },
      { first: 7, last: rows.length - 1, title: 'Everyone checks the lease before writing anything to the database' },
    ],
    claims: [{ look: 'safe', text: 'No order is lost.' }],
  });
}

test.for([2, 3, 4, 5, 6, 7])('with %i columns, no text is cut off or covered', (count) => {
  for (const width of [308, 600, 760]) expect.soft(defectsOf(crowded(count), width), `${width} px`).toEqual([]);
});

test('a lane widens for its labels, and the label of a long arrow stands by its sender', () => {
  const long = 'reserve the last seat of the show';
  const { shapes } = drawSequence(diagram(['A', 'B', 'C', 'D'], [call('B', 'C', long), call('A', 'D', 'go')]), 600);
  const shown = (text: string) => shapes.find((shape) => shape.is === 'text' && shape.text === text)!;
  expect(shown(long)).toBeDefined();
  expect(boxOf(shown('go')).x - boxOf(shown('A')).x).toBeLessThan(20);
});

test('a backoff grows, even beside a much longer wait', () => {
  const rows = [1000, 2000, 4000, 3_600_000].map((waitMs) => note('A', 'Waits', { waitMs }));
  const heights = drawSequence(diagram(['A'], rows), 600).places.map(({ top, bottom }) => bottom - top);
  for (const index of [1, 2, 3]) expect(heights[index]).toBeGreaterThan(heights[index - 1]! + 8);
});

test.for([
  ['write with token 33 now', 'token 33'],
  ['the lease lasts 10 min at most', '10 min'],
  ['it gives up after 3 tries today', '3 tries'],
  ['held by Worker B since then', 'Worker B'],
])('“%s” never wraps inside “%s”', ([text, part]) => {
  for (let room = 60; room < 180; room += 5) expect(blockOf(text!, room).lines.join('\n')).toContain(part);
});

test('each alternative has its own times, a phase has none, and all can be hidden', () => {
  expect(rowTimes(crowded(2)).join()).toBe(',0 s,,0 s,10 min 5 s,,10 min 8 s,2.5 s,');
  expect(rowTimes({ ...crowded(2), times: 'hidden' }).join('')).toBe('');
});

test('a screen reader gets the heading, the bars, the cases and the claims', () => {
  expect(describeSequence(crowded(2))).toMatch(
    /^It breaks if.*n = 1.*Case 1: Late.*False from here\. Broken\. Here.*Case 2.*is lost\.$/,
  );
});

test('an excerpt has the decisive row, and says how the cases outside it end', () => {
  const rows = Array.from({ length: 400 }, (_, at) => note('A', `${at}`, at === 300 ? { decisive: '' } : {}));
  const alternatives: Sequence['alternatives'] = [
    { first: 0, last: 99, title: 'Early', claims: [{ look: 'safe', text: 'It holds.' }] },
    { first: 100, last: 399, title: 'Late' },
  ];
  expect(excerptAtRow(diagram(['A'], rows, { alternatives }))).toMatchObject({
    alternatives: [{ first: 0, last: 119, title: 'Late' }],
    omitted: 'Shows rows 211 to 330 of 400. Not shown: the case “Early”. It holds.',
  });
});

test('rounded times never go backwards', () => {
  for (let atMs = 100; atMs < 300; atMs++) {
    const rows = [atMs, atMs + 10, 5000].map((ms) => note('A', 'acts', { atMs: ms }));
    const times = rowTimes(diagram(['A'], rows)).flatMap((time) => (time ? Number.parseFloat(time) : []));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  }
});
