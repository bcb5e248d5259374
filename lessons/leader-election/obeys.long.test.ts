import { expect, test } from 'vitest';
import { meansFor } from '../kit/fixtures/means.ts';
import { draw, play } from '../kit/run.ts';
import { ordersInTurn } from './checks.ts';
import lesson from './lesson.ts';
import { choose } from '../kit/choose.ts';
import type { Trace } from '../../core/trace/record.ts';

const { simulate } = meansFor(lesson);
const drawn = (variant: string) => draw(lesson, simulate(variant));

test('to go back to the old leader is harm, and every order is drawn', () => {
  const { lanes, arrows } = drawn('as-written');
  const website = lanes.find(({ id }) => id === 'website')!;
  expect(website.spans.slice(0, 6).map(({ tone, label }) => `${tone} ${label}`)).toEqual([
    'done Ana’s $10',
    'done Ana’s $9',
    'done Ana’s $8',
    'done Bo’s $12',
    'harm Ana’s $7',
    'done Bo’s $12',
  ]);
  const anas = arrows.filter(({ from }) => from === 'ana').map(({ sentMs }) => Math.round(sentMs / 100) / 10);
  expect(anas.toSorted((a, b) => a - b).slice(0, 7)).toEqual([0.3, 2.8, 5.3, 7.8, 10.3, 12.8, 15.3]);
});

test('ZooKeeper counts from Ana’s last heartbeat, whenever the cut comes', () => {
  const [today, tomorrow] = ['timed', 'next-morning'].map((variant) => drawn(variant).lanes[0]!);
  expect(today!.wedges).toMatchObject([{ fromMs: today!.marks.at(-1)!.atMs, toMs: 14_000 }]);
  expect(tomorrow!.wedges).toEqual(today!.wedges);
});

test('to obey the old leader is harm, too, for one who has not heard of the new one', () => {
  const shop = drawn('unheard').lanes.find(({ id }) => id === 'shop')!;
  expect(shop.spans.map(({ tone, label }) => `${tone} ${label}`)).toEqual([
    'done Ana’s $10',
    'harm Ana’s $9',
    'done Bo’s $12',
  ]);
});

test('a leader who tells everyone first is drawn doing so, once there has been another', () => {
  const told = drawn('frozen').arrows.filter(({ label }) => label?.startsWith('tells'));
  expect(told).toMatchObject([
    { from: 'bo', to: 'website', number: 2, label: 'tells the website' },
    { from: 'bo', to: 'shop', number: 2, label: 'tells the shop' },
  ]);
});

test('a worker that knows the new leader’s number refuses the old leader', () => {
  const { lanes, arrows } = drawn('frozen');
  expect(lanes.flatMap(({ spans }) => spans).filter(({ tone }) => tone === 'harm')).toEqual([]);
  expect(arrows.filter(({ refused }) => refused)).toMatchObject([{ from: 'ana', number: 1, label: '1 < 2: refused' }]);
});

test.each([
  ['as-written', ['both lead']],
  ['announced', ['Ana is ignored']],
  ['steps-down', ['nobody leads']],
  ['timed', ['nobody leads']],
])('%s: between the two leaders, the figure says %j', (variant, labels) => {
  expect(drawn(variant).bands.map(({ label }) => label)).toEqual(labels);
});

const takeovers = lesson.variants.map(({ id }) => id).filter((id) => id !== 'hand-over' && id !== 'three-in-line');

test.each(takeovers)('%s: Bo gives orders until the run ends, within a minute', (variant) => {
  const { records } = run(variant, [['everyMs', '500']]);
  const endMs = records.at(-1)!.atMs;
  const lastOrder = records.findLast(({ actor, kind }) => actor === 'bo/orders' && kind === 'send')!;
  expect(endMs - lastOrder.atMs).toBeLessThanOrEqual(500);
  expect(endMs).toBeLessThan(60_000);
});

test('Ana still gives orders after Bo’s election, however many she has given before', () => {
  expect(ordersInTurn(run('as-written', [['everyMs', '1000']])).verdict).toBe('broken');
});

function run(variant: string, knobs: readonly (readonly [string, string])[] = []): Trace {
  return play(lesson, choose(lesson, { variant, knobs }));
}

test.each(['as-written', 'steps-down'])('%s: the end of the run is not a gap between leaders', (variant) => {
  for (const edition of [lesson, lesson.earlier]) {
    const { bands } = draw(edition, play(edition, choose(edition, { variant })), 60_000);
    expect(bands.map(({ label }) => label)).toEqual(drawn(variant).bands.map(({ label }) => label));
  }
});

test('to step down too late is harm only once the old leader is obeyed', () => {
  const bands = (atMs: string) =>
    draw(lesson, run('as-written', [['stepsDownAtMs', atMs]])).bands.map(({ label, harmsFromMs }) => [
      label,
      harmsFromMs !== undefined,
    ]);
  expect(['11000', '14600', '18000'].flatMap(bands)).toEqual([
    ['nobody leads', false],
    ['both lead', false],
    ['both lead', true],
  ]);
});
