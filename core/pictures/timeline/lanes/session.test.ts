import { harmThroughout } from '../../fixtures/harm-throughout.ts';
import { outage } from './bands.ts';
import { expect, test } from 'vitest';
import { clientPresets } from '../../../machines/session/behaviour.ts';
import { cutOff } from '../../../simulator/scenario/faults.ts';
import { timelineOf } from '../timeline-of.ts';
import { serviceRun } from '../../../../lessons/kit/fixtures/service-run.ts';
import { connection, session } from './session.ts';

test('ZooKeeper ends a session while its client only knows that it is disconnected', () => {
  const client = { timeoutMs: 10_000, servers: 3, behaviour: clientPresets.zooKeeper38 };
  const { trace, words } = serviceRun('once', client, cutOff('ana', 3, 4000, 22_000));
  const lanes = [session('ana', 'The session'), connection('ana')];
  const bands = [outage('ana', ['session', 'ana'])];
  const figure = timelineOf(trace, { harms: harmThroughout, lanes, bands, words, endMs: 25_000 });
  expect(figure.bands).toMatchObject([{ between: ['session', 'ana'], fromMs: 4000, toMs: 22_000, tone: 'doubtful' }]);
  const [theirs, hers] = figure.lanes;
  expect(theirs!.spans.map(({ look, toMs }) => [look, Math.round(toMs / 1000)])).toEqual([
    ['ground', 14],
    ['gap', 25],
  ]);
  expect(theirs!.wedges).toMatchObject([{ toMs: 14_000 }]);
  const told = hers!.marks[0]!.atMs;
  expect(told).toBeGreaterThan(22_000);
  expect(hers!.spans.slice(-3)).toMatchObject([
    { look: 'bar', says: 'is connected' },
    { look: 'thin', tone: 'doubtful', says: 'is disconnected', toMs: told },
    { look: 'none', says: 'has lost its session' },
  ]);
});
