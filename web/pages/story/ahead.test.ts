import { expect, test } from 'vitest';
import type { Figure, Lane, Span } from '../../../core/frame/figure/figure.ts';
import { upcomingParts } from './answer.svelte.ts';

const frozen = (fromMs: number, toMs: number): Span => ({
  fromMs,
  toMs,
  look: 'hatched',
  tone: 'holds',
  says: 'frozen',
});
const lane = (id: string, spans: Span[] = []): Lane => ({
  id,
  name: id,
  rows: 1,
  spans,
  marks: [],
  wedges: [],
  stairs: [],
});
// A belief that turns false on the way is two spans, and one pause.
const ana = lane('ana', [frozen(2000, 12_000), frozen(12_000, 22_000)]);
const figure: Figure = { endMs: 25_000, lanes: [ana, lane('report')], bands: [], arrows: [], told: [] };

test('a question shows the length of a fault that starts with it, and the question’s text', () => {
  expect(upcomingParts(figure, 2000, 'Who writes?')).toEqual([
    { lanes: ['ana'], toMs: 22_000, label: 'frozen for 20 s', announces: true },
    { lanes: ['report'], label: 'Who writes?' },
  ]);
});

test('a fault that is still to come is not given away', () => {
  expect(upcomingParts(figure, 1000, 'Who writes?')).toEqual([{ lanes: ['report'], label: 'Who writes?' }]);
});

test('a question starts at the last heartbeat that ZooKeeper received', () => {
  const wedge = { fromMs: 3000, toMs: 13_000, label: 'time left' };
  const silent = { ...figure, lanes: [{ ...lane('Ana’s session'), wedges: [wedge] }, ana] };
  const [asked] = upcomingParts(silent, 11_000, 'Is Ana’s session gone?', ['Ana’s session']);
  expect(asked).toEqual({ lanes: ['Ana’s session'], label: 'Is Ana’s session gone?', fromMs: 3000 });
  expect(upcomingParts(silent, 14_000, 'Is Ana’s session gone?', ['Ana’s session'])[0]).not.toHaveProperty('fromMs');
});

test('a question covers the whole wait for an answer', () => {
  const arrow = { tone: 'calls', from: 'shop', to: 'bank', sentMs: 1000, arrivedMs: 1010 } as const;
  const waits: Span = { fromMs: 1000, toMs: 9000, look: 'thin', tone: 'waits', says: 'waits for an answer' };
  const shop = { ...figure, lanes: [lane('shop', [waits]), lane('bank')], arrows: [arrow] };
  expect(upcomingParts(shop, 3000, 'Has Ana paid?')).toEqual([
    { lanes: ['bank'], label: 'Has Ana paid?', fromMs: 1000 },
  ]);
  const answered = { ...shop, arrows: [arrow, { ...arrow, from: 'bank', to: 'shop', sentMs: 2000, arrivedMs: 2010 }] };
  expect(upcomingParts(answered, 3000, 'Has Ana paid?')).toEqual([{ lanes: ['bank'], label: 'Has Ana paid?' }]);
});

test('a completed write is certain: its writer waits for nothing', () => {
  const write = { tone: 'calls', from: 'ana', to: 'report', sentMs: 1000, arrivedMs: 1010 } as const;
  const written = { ...figure, arrows: [write] };
  expect(upcomingParts(written, 1500, 'Who writes?')).toEqual([{ lanes: ['report'], label: 'Who writes?' }]);
});

test('the box stands in the lanes that the story names', () => {
  const line = { ...figure, lanes: [lane('ana'), lane('bo'), lane('cleo')] };
  expect(upcomingParts(line, 1000, 'Who?', ['bo'])).toEqual([{ lanes: ['bo'], label: 'Who?' }]);
  expect(upcomingParts(line, 1000, 'Who?', ['ana', 'bo'])).toEqual([{ lanes: ['ana', 'bo'], label: 'Who?' }]);
});

test('four lanes get a box each', () => {
  const ids = ['a', 'b', 'c', 'd'];
  const boxes = upcomingParts({ ...figure, lanes: ids.map((id) => lane(id)) }, 1000, 'Which?', ids);
  expect(boxes).toEqual(ids.map((id) => ({ lanes: [id], label: '?' })));
});

test('a fault is not announced under the question’s own box', () => {
  expect(upcomingParts(figure, 2000, 'Who?', ['ana'])).toEqual([{ lanes: ['ana'], label: 'Who?' }]);
});

test('a fault that lasts is announced without a length', () => {
  expect(upcomingParts({ ...figure, endMs: 22_000 }, 2000, 'Who?')[0]).toHaveProperty('label', 'frozen');
});

test('what a dead process has left is certain until it died', () => {
  const entry = lane('Ana’s entry', [
    { fromMs: 0, toMs: 6000, look: 'ground', tone: 'holds', says: 'on the list' },
    { fromMs: 6000, toMs: 14_000, look: 'ghost', tone: 'holds', says: 'left over' },
  ]);
  const silent = { ...entry, wedges: [{ fromMs: 3000, toMs: 14_000, label: 'time left' }] };
  const [asked] = upcomingParts({ ...figure, lanes: [silent, ana] }, 10_000, 'What becomes of Ana’s entry?', [
    'Ana’s entry',
  ]);
  expect(asked).toMatchObject({ lanes: ['Ana’s entry'], fromMs: 6000 });
});
