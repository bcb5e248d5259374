/**
 * The fixture is a recording of three copies of docs/examples/watch/worker.mjs, with an observer. The model throttles for a while, w1 gets
 * SIGSTOP while it holds one of the two permits, and the model then answers five requests with 503.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readTrace } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import { Scene } from '../../trace/recording/fixtures/scene.ts';
import { countsOf, failureRows, flightsAt, type LoadBar, permitsAt } from './load-data.ts';
import { loadOf } from './load.ts';
import { narrativeOf } from './narrative.ts';
import { recordingTimeline } from './recording-timeline.ts';

const gate = readTrace(
  gunzipSync(
    readFileSync(new URL('../../embedding/fence/fixtures/recorded-gate.ndjson.gz', import.meta.url)),
  ).toString(),
);
const loadIn = (trace: Trace) => loadOf(narrativeOf(trace));
const peakOf = (bars: readonly LoadBar[]): number => Math.max(...countsOf(bars).map(({ count }) => count));

test('the false holder stands above the limit, and the rightful ones below it', () => {
  const load = loadIn(gate);
  const [belief] = narrativeOf(gate).facts.account.falseBeliefs;
  const { fromMs, toMs } = belief!;
  expect(load.gate).toMatchObject({ limit: 2, mistaken: [{ who: 'w1', row: 2, fromMs, toMs, isExpired: true }] });
  expect(new Set(load.gate!.holders.map(({ row }) => row))).toEqual(new Set([0, 1]));
  expect(load.story).toEqual({ period: { fromMs, toMs }, text: expect.stringMatching(/^Meanwhile.*limit of 2/) });
  expect(permitsAt(load.gate!, fromMs - 100)).toEqual({
    value: '2 of 2',
    detail: 'w1 (frozen) and w2; 1\u00A0waiting',
  });
  expect(permitsAt(load.gate!, fromMs + 1000)).toEqual({ value: '2 of 2', detail: 'w2 and w3' });
  expect(flightsAt(load.calls!, fromMs + 1000)).toEqual({ value: '3', detail: 'w1 (frozen), w2 and w3' });
});

test('without an observer, the false holder is still the one above the limit', () => {
  const header = { ...gate.header, recording: { ...gate.header.recording!, isObserved: false } };
  const records = gate.records.filter(({ kind }) => kind !== 'znode' && kind !== 'session');
  const load = loadIn({ header, records: records.map((record, seq) => ({ ...record, seq, cause: null })) });
  expect(load.gate!.mistaken).toMatchObject([{ who: 'w1', row: 2, isExpired: false }]);
  expect(peakOf(load.gate!.holders)).toBe(2);
});

test('a try that waits for its permit is not in flight, and a call through two stacks counts once', () => {
  const { flights } = loadIn(gate).calls!;
  for (const name of ['w1', 'w2', 'w3']) expect(peakOf(flights.filter(({ who }) => who === name))).toBe(1);
  expect(peakOf(flights.filter(({ who }) => who !== 'w1'))).toBe(2);
});

test('the load, the steps and the timeline give a failure the same reason', () => {
  const narrative = narrativeOf(gate);
  const rows = failureRows(loadOf(narrative).calls!.endings);
  expect(rows.map(({ reason, detail, timesMs }) => [reason, detail, timesMs.length])).toEqual([
    ['throttled', 'Retry-After 2 s', 4],
    ['permit lost or in doubt', '', 1],
    ['didn’t get a permit', '', 1],
    ['unavailable', '', 5],
    ['refused by the breaker', '', 3],
  ]);
  const told = loadOf(narrative).troubles.map((step) => narrative.passages[step - 1]!.text);
  const notes = recordingTimeline(narrative).lanes.flatMap((lane) => lane.notes?.map(({ text }) => text) ?? []);
  expect(told.filter((text) => /try \d fails .*: throttled, Retry-After 2 s\. The next try/.test(text))).toHaveLength(
    4,
  );
  expect(told.filter((text) => text.includes(': unavailable.'))).toHaveLength(5);
  expect(notes).toEqual(expect.arrayContaining(['throttled, Retry-After 2 s', 'unavailable']));
});

test('a program with only a lock, or only calls, has only that part', () => {
  const [locking, calling] = [new Scene(), new Scene()];
  const ana = locking.start('ana');
  ana.hold(ana.enter(ana.connect()));
  const bo = calling.start('bo');
  bo.call()();
  bo.call();
  expect(loadIn(locking.trace())).toMatchObject({
    gate: { limit: 1, holders: [{ toMs: Infinity }] },
    calls: undefined,
  });
  const load = loadIn(calling.trace());
  expect([load.gate, flightsAt(load.calls!, load.parts[0]!.toMs).value]).toEqual([undefined, '1']);
});
