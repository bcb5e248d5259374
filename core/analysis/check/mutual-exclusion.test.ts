import { expect, test } from 'vitest';
import type { TraceRecord } from '../../trace/record.ts';
import { type Line, story } from './fixtures/story.ts';
import { beliefsApart, mutualExclusion, leadInTurn } from './mutual-exclusion.ts';
import { claimed } from './fixtures/played.ts';
import { oneLeader } from './fixtures/one-leader.ts';

const anaHolds: Line = ['ana/lock', 'replied', 'held'];
const boHolds: Line = ['bo/lock', 'replied', 'held'];
const cyHolds: Line = ['cy/lock', 'replied', 'held'];

test('one after another holds', () => {
  expect(mutualExclusion()(story([anaHolds, ['ana/lock', 'release', 'releasing'], boHolds]))).toMatchObject({
    verdict: 'holds',
  });
});

test('two who believe at the same time break it, and it says who and where', () => {
  expect(mutualExclusion()(story([anaHolds, boHolds]))).toMatchObject({
    verdict: 'broken',
    why: 'ana still believes it holds the lock when bo takes it',
    records: [1],
  });
});

test('a client in doubt does not believe', () => {
  expect(mutualExclusion()(story([anaHolds, ['ana/lock', 'suspended', 'doubtful.silent'], boHolds]))).toMatchObject({
    verdict: 'holds',
  });
});

test('with two permits, two may believe and a third may not', () => {
  expect(mutualExclusion(2)(story([anaHolds, boHolds]))).toMatchObject({ verdict: 'holds' });
  expect(mutualExclusion(2)(story([anaHolds, boHolds, cyHolds]))).toMatchObject({ verdict: 'broken', measured: 3 });
});

test('a trace that was cut short cannot show that it held, but it can show that it did not', () => {
  expect(mutualExclusion()(story([anaHolds], { cutShort: true })).verdict).toBe('unknown');
  expect(mutualExclusion()(story([anaHolds, boHolds], { cutShort: true })).verdict).toBe('broken');
});

test('a run that was stopped cannot show that it held', () => {
  const stopped = story([anaHolds]);
  const end = { ...stopped.records.at(-1)!, why: 'stopped' } as (typeof stopped.records)[number];
  expect(mutualExclusion()({ ...stopped, records: [...stopped.records.slice(0, -1), end] }).verdict).toBe('unknown');
});

test('the dead believe nothing', () => {
  const trace = story([anaHolds, boHolds]);
  const killed = { type: 'kill', process: 'ana', fromMs: 1 };
  const death = { seq: 1, atMs: 1, actor: 'ana', kind: 'fault', cause: null, change: 'begins', fault: killed } as const;
  const [first, ...rest] = trace.records as [TraceRecord, ...TraceRecord[]];
  const records = [first, death, ...rest.map((record) => ({ ...record, seq: record.seq + 1 }))];
  expect(mutualExclusion()({ ...trace, records })).toMatchObject({ verdict: 'holds' });
});

test('a belief may begin at the instant another ends', () => {
  const trace = story([anaHolds, boHolds, ['ana/lock', 'expired', 'lost']]);
  for (const record of trace.records) record.atMs = Math.min(record.atMs, 1);
  expect(mutualExclusion()(trace)).toMatchObject({ verdict: 'holds' });
});

/** A line a millisecond. */
const into = (who: string, state: string): Line => [`${who}/lease`, 'told', state];
const verdict = (...lines: Line[]) => beliefsApart('lease')(story(lines));

test('one after the other holds', () => {
  const lines = [into('ana', 'held.believing.sure + held.renewing.resting'), into('ana', 'idle'), into('bo', 'held')];
  expect(verdict(...lines)).toMatchObject({ verdict: 'holds', measured: 0 });
});

test('for how long both believe is measured, and who began too early is named', () => {
  const lines = [
    into('ana', 'held'),
    into('bo', 'held'),
    into('cleo', 'idle'),
    into('ana', 'lost'),
    into('bo', 'idle'),
  ];
  expect(verdict(...lines)).toMatchObject({
    verdict: 'broken',
    why: 'ana still believes it holds when bo begins to',
    records: [1],
    measured: 2,
    unit: 'ms',
  });
});

test('a handover within one instant is not an overlap', () => {
  const trace = story([into('ana', 'held'), into('bo', 'held'), into('ana', 'lost')]);
  for (const record of trace.records) record.atMs = Math.min(record.atMs, 1);
  expect(beliefsApart('lease')(trace)).toMatchObject({ verdict: 'holds', measured: 0 });
});

test('a machine of another name, and a state that only begins like it, don’t count as beliefs', () => {
  expect(
    verdict(into('ana', 'held'), ['bo/lock', 'told', 'held'], into('cleo', 'heldBack'), into('ana', 'idle')),
  ).toMatchObject({
    verdict: 'holds',
  });
});

test('the dead believe nothing', () => {
  const trace = story([into('ana', 'held'), into('ana', 'held'), into('bo', 'held')]);
  const fault = { type: 'kill', process: 'ana' };
  trace.records[1] = { seq: 1, atMs: 1, actor: 'ana', cause: null, kind: 'fault', change: 'begins', fault };
  expect(beliefsApart('lease')(trace)).toMatchObject({ verdict: 'holds', measured: 0 });
});

test('the verdict is unknown if the trace ends early', () => {
  expect(beliefsApart('lease')(story([into('ana', 'held')], { cutShort: true })).verdict).toBe('unknown');
});

const leads = (who: string, epoch?: number): Line => [
  `${who}/election`,
  'held',
  'leading',
  { type: 'lead', ...(epoch !== undefined && { epoch }) },
];
const stops = (who: string): Line => [`${who}/election`, 'doubted', 'doubtful', { type: 'stepDown' }];

test('one after the other holds, and says how many terms there were', () => {
  expect(oneLeader(story([leads('ana', 3), stops('ana'), leads('bo', 5)]))).toMatchObject({
    verdict: 'holds',
    measured: 2,
  });
});

test('two who believe at the same time break it', () => {
  expect(oneLeader(story([leads('ana', 3), leads('bo', 5)]))).toMatchObject({
    verdict: 'broken',
    why: 'ana still believes it leads when bo begins to',
    records: [1],
  });
});

test('so do two where there are no epochs', () => {
  expect(oneLeader(story([leads('ana'), leads('bo')])).verdict).toBe('broken');
});

test('an epoch that does not grow breaks it, but for one who leads again after a doubt', () => {
  expect(oneLeader(story([leads('ana', 3), stops('ana'), leads('ana', 3)])).verdict).toBe('holds');
  expect(oneLeader(story([leads('ana', 3), stops('ana'), leads('bo', 3)]))).toMatchObject({
    verdict: 'broken',
    why: 'bo leads under epoch 3, after ana under 3',
  });
});

test('the verdict is unknown without a leader', () => expect(oneLeader(story([])).verdict).toBe('unknown'));

test('one after the other is told only of those who led one after the other', () => {
  expect(leadInTurn(story([leads('ana', 3), stops('ana'), leads('bo', 5)])).verdict).toBe('holds');
  expect(leadInTurn(story([leads('ana', 3), leads('bo', 5)])).verdict).toBe('broken');
  expect(leadInTurn(story([leads('ana', 3), stops('ana')]))).toMatchObject({ verdict: 'broken', didNotOccur: true });
});

test('a leader that begins after one elected later is out of turn', () => {
  const how = { knobs: { silenceMs: 0 }, decisions: ['pause:ana@267.901-45267.901'] };
  const why = 'ana leads after somebody who was elected later';
  expect(claimed('leader-election/steps-down', 'never-two', how)).toMatchObject({ verdict: 'broken', why });
});

test('a leader who is killed does not step down', () => {
  const dies = (atMs: number) =>
    claimed('leader-election/steps-down', 'never-two', { decisions: [`kill:ana@${atMs}`] });
  expect(dies(500)).toMatchObject({ verdict: 'broken', didNotOccur: true });
  const leadsAgain = { knobs: { silenceMs: 0 }, decisions: ['kill:ana@5000-6000'] };
  expect(claimed('leader-election/steps-down', 'never-two', leadsAgain)).toMatchObject({ didNotOccur: true });
  // By then she has.
  expect(dies(15_000).verdict).toBe('holds');
});
