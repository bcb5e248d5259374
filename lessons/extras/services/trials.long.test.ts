import { expect, test } from 'vitest';
import { parse } from '../../../core/authoring/language/index.ts';
import { clients, runTrial, trialText, trialIds, type ClientId, type ServiceTrial, type TrialId } from './trials.ts';

const seeds = [1, 2, 3, 4, 5];

/** Seconds after the fault began, least and most of the runs on real servers; null for never. */
type Measured = readonly [number, number] | null;

/** When she's back. */
const back: Measured = [30, 30];

/** Every run is within a second of what was measured. */
function compare(client: ClientId, trialId: TrialId, field: 'nextMs' | 'toldMs', real: Measured, slackS = 1): void {
  const all = seeds.map((seed) => runTrial(client, trialId, seed)[field]);
  const where = `${client}, ${trialId}: ${all.join(', ')}`;
  if (real === null) return expect(all, where).toEqual(seeds.map(() => null));
  expect(all, where).not.toContain(null);
  expect(Math.min(...(all as number[])) / 1000, where).toBeGreaterThanOrEqual(real[0] - slackS);
  expect(Math.max(...(all as number[])) / 1000, where).toBeLessThanOrEqual(real[1] + slackS);
}

// prettier-ignore
const next: [ClientId, Partial<Record<TrialId, Measured>>][] = [
  ['redis-py', { frozen: [7.8, 7.9], killed: [7.7, 7.9], stopped: [7.9, 8], 'cut-off': [7.8, 7.9], hung: [7.8, 7.9], clock: [0, 0] }],
  ['redis-py-default', { frozen: back, killed: null, 'cut-off': back, hung: null }],
  ['redlock', { frozen: [7.9, 7.9], killed: [7.7, 8], stopped: [7.9, 8.1], 'cut-off': [7.8, 8.1], hung: [7.8, 8] }],
  ['redlock-using', { frozen: [8, 8.1], killed: [8.1, 8.1], stopped: [8.1, 8.2], 'cut-off': [8.1, 8.2], hung: null }],
  ['etcd', { frozen: [8.1, 8.3], killed: [7.8, 8.2], stopped: [0, 0.1], 'cut-off': [8.4, 8.4], hung: null }],
  ['pg-advisory', { frozen: back, killed: [0, 0.1], stopped: [0, 0.1], 'cut-off': back, hung: null }],
  ['pg-keepalive', { frozen: back, killed: [0, 0], 'cut-off': [8.1, 8.2], hung: null }],
  ['pg-idle-timeout', { frozen: [7.8, 7.9], killed: [0, 0], 'cut-off': [7.8, 7.9], hung: [7.8, 7.9] }],
  ['pg-lease', { frozen: [7.8, 8], killed: [7.8, 8], 'cut-off': [7.8, 8], hung: [7.8, 7.9], clock: [0, 0] }],
  ['kazoo', { frozen: [8.1, 9.9], killed: [8.1, 9.7], stopped: [8.7, 9.4], 'cut-off': [8.3, 9.5], hung: null, clock: null }],
  ['curator', { frozen: [8.1, 9.9], killed: [8.1, 9.7], stopped: [8.7, 9.4], 'cut-off': [8.3, 9.5], hung: null }],
];

test.each(next)('with %s, Bo gets the lock when he did on the real server', (client, row) => {
  for (const trialId of trialIds) if (trialId in row) compare(client, trialId, 'nextMs', row[trialId]!);
});

// Three real runs took 16.8 to 20.3 s. Bo looks every 2 to 4.4 s: once to see the last renewal, and once more after 15 s.
test('with client-go, Bo gets the lock a term and up to two looks after the last renewal', () => {
  for (const trialId of ['frozen', 'killed', 'stopped', 'cut-off'] as const)
    compare('client-go', trialId, 'nextMs', [14.9, 23.8], 0);
  compare('client-go', 'hung', 'nextMs', null);
  compare('client-go-release', 'stopped', 'nextMs', [0, 4.4], 0);
});

test.each<[ClientId, TrialId, Measured]>([
  ['redis-py', 'frozen', back],
  ['redis-py', 'cut-off', back],
  ['etcd', 'frozen', back],
  ['etcd', 'cut-off', [7.9, 8.9]],
  ['client-go', 'frozen', [40, 40]],
  ['client-go', 'cut-off', [12, 12]],
  ['client-go-release', 'cut-off', [21.9, 21.9]],
  ['kazoo', 'frozen', [30.1, 30.1]],
  ['curator', 'frozen', [31.4, 31.8]],
  ['curator', 'cut-off', [14.8, 14.8]],
  ['pg-advisory', 'frozen', null],
])('%s, %s: Ana hears of it when she did on the real server', (client, trialId, real) => {
  compare(client, trialId, 'toldMs', real);
});

test.each<[ClientId, TrialId[]]>([
  ['redis-py-default', ['crash', 'stale-failover']],
  ['etcd', []],
  ['client-go', []],
  ['kazoo', []],
  ['pg-advisory', ['restart', 'crash', 'failover', 'stale-failover']],
])('with %s, the outages that make two holders are %j', (client, harmful) => {
  const isHarm = ({ overlapMs, isLate }: ServiceTrial) => overlapMs > 0 && isLate;
  expect(trialIds.slice(-4).filter((trialId) => isHarm(runTrial(client, trialId, 1)))).toEqual(harmful);
});

test('a cut makes two leaders with ReleaseOnCancel, and only with it', () => {
  const overlaps = (client: ClientId) => seeds.map((seed) => runTrial(client, 'cut-off', seed).overlapMs > 0);
  expect(overlaps('client-go-release')).not.toContain(false);
  expect(overlaps('client-go')).not.toContain(true);
});

test('every trial is a text without mistakes, except for the failovers of Redlock', () => {
  const texts = clients.flatMap((client) => trialIds.map((trialId) => trialText(client, trialId)));
  expect(texts.filter((text) => text === undefined)).toHaveLength(4);
  expect(texts.flatMap((text) => (text === undefined ? [] : parse(text).diagnostics))).toEqual([]);
});
