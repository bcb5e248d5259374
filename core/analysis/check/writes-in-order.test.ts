import { expect, test } from 'vitest';
import type { Trace } from '../../trace/record.ts';
import { story, type Line } from './fixtures/story.ts';
import { writesInOrder, fencingTokensGrow } from './writes-in-order.ts';
import { claimed, unheard } from './fixtures/played.ts';

const takes = (who: string): Line => [`${who}/lock`, 'replied', 'held', { type: 'held', path: `/gate/${who}` }];
const writes = (who: string, answer = 'written'): Line => [
  'resource',
  'write',
  'checking',
  { type: 'post', to: `${who}/caller`, message: { type: answer } },
];

/** Who wrote is in the event. */
function told(lines: readonly Line[]): Trace {
  const trace = story(lines);
  for (const record of trace.records) {
    if (record.kind === 'step' && record.actor === 'resource') record.event['from'] = record.effects[0]!['to'];
  }
  return trace;
}

test('writes in the order of the holders hold', () => {
  expect(writesInOrder(told([takes('ana'), writes('ana'), takes('bo'), writes('bo')]))).toMatchObject({
    verdict: 'holds',
    measured: 0,
    expected: 0,
    unit: 'late',
  });
});

test('a write taken after one of a later holder breaks it', () => {
  expect(writesInOrder(told([takes('ana'), takes('bo'), writes('bo'), writes('ana')]))).toMatchObject({
    verdict: 'broken',
    why: 'ana writes over bo',
    records: [3],
  });
});

test('every late write counts, and is shown', () => {
  const lines = [takes('ana'), takes('bo'), writes('bo'), writes('ana'), writes('ana'), writes('bo'), writes('ana')];
  expect(writesInOrder(told(lines))).toMatchObject({ measured: 3, unit: 'late', records: [3, 4, 6] });
});

test('one that was refused does not', () => {
  expect(writesInOrder(told([takes('ana'), takes('bo'), writes('bo'), writes('ana', 'refused')])).verdict).toBe(
    'holds',
  );
});

test('a late write before any of the next holder’s does no harm', () => {
  expect(writesInOrder(told([takes('ana'), takes('bo'), writes('ana'), writes('bo')])).verdict).toBe('holds');
});

test('without a resource there is nothing to say', () => {
  expect(writesInOrder(told([takes('ana')])).verdict).toBe('unknown');
});

test('who had the lock first counts, not who heard of it first', () => {
  const how = unheard('two-holders/as-written', 'ana', 'bo', 6000, { silenceMs: 0 });
  expect(claimed('two-holders/as-written', 'late-write-taken', how)).toMatchObject({ verdict: 'holds', measured: 1 });
});

test('a write belongs to the lock under which it was sent, however late it arrives', () => {
  const sends: Line = [
    'ana/caller',
    'work',
    'writing',
    { type: 'post', to: 'resource', message: { type: 'write', write: 'ana#1' } },
  ];
  const trace = told([takes('ana'), sends, takes('bo'), writes('bo'), takes('ana'), writes('ana')]);
  const arrived = trace.records[5]!;
  if (arrived.kind === 'step') Object.assign(arrived.event, { write: 'ana#1' });
  expect(writesInOrder(trace)).toMatchObject({ verdict: 'broken', records: [5] });
});

const holds = (who: string, token: number): Line => [
  `${who}/lock`,
  'replied',
  'held',
  { type: 'held', token, path: '/gate/x' },
];

test('each greater than the one before holds', () => {
  expect(fencingTokensGrow(story([holds('ana', 3), holds('bo', 5)]))).toMatchObject({ verdict: 'holds', measured: 2 });
});

test('a token that does not grow is named', () => {
  expect(fencingTokensGrow(story([holds('ana', 5), holds('bo', 5)]))).toMatchObject({
    verdict: 'broken',
    why: 'bo takes the lock with token 5, after ana with 5',
    records: [1],
  });
});

test('one who regains what it held carries the same token again', () => {
  expect(fencingTokensGrow(story([holds('ana', 3), holds('ana', 3), holds('bo', 4)])).verdict).toBe('holds');
});

test('the verdict is unknown without a holder', () => {
  expect(fencingTokensGrow(story([])).verdict).toBe('unknown');
});

test('tokens are compared in the order in which they were given, not heard of', () => {
  const how = unheard('two-holders/corrected', 'ana', 'bo', 500, { silenceMs: 0 });
  expect(claimed('two-holders/corrected', 'tokens-grow', how)).toMatchObject({ verdict: 'holds', measured: 2 });
});

test('a lock that gives no token breaks it', () => {
  const trace = story([['ana/lock', 'replied', 'held', { type: 'held', path: '/gate/x' }]]);
  expect(fencingTokensGrow(trace)).toMatchObject({ verdict: 'broken', why: 'ana takes the lock without a token' });
});
