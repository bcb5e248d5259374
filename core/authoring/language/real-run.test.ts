import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { holdingsOf } from '../../analysis/facts/holdings.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { coverageOf } from './judge/untested.ts';
import { judgeRealRun } from './real-run.ts';

/** Recorded on Apache ZooKeeper. Bo waits behind Ana, is dead from 2 s to 9 s through two kills, and waits again until she is killed. */
const trace = readTrace(
  String(gunzipSync(readFileSync(new URL('fixtures/real-overlapping-kills.ndjson.gz', import.meta.url)))),
);

test('a waiter that restarts and watches again is not taken for a second holder', () => {
  const turns = holdingsOf(trace, Infinity).map(({ participant, fromMs }) => [participant, Math.round(fromMs / 1000)]);
  expect(turns).toEqual([
    ['ana', 0],
    ['bo', 39],
  ]);
});

test('a kill that prolongs another one hits, although the real restart comes a moment late', () => {
  expect(coverageOf(judgeRealRun(trace, { draws: false })).untested).toEqual([]);
});
