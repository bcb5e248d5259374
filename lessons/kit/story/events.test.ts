import { expect, test } from 'vitest';
import { writesInOrder } from '../../../core/analysis/check/writes-in-order.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { baseline, variantOf } from '../model.ts';
import { choicesOf, play } from '../run.ts';
import session from '../../session/lesson.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { citedBy, enters, type Event, last, recordOf, withKnobs, writtenLate } from './events.ts';

const trace = play(twoHolders, choicesOf(twoHolders, variantOf(twoHolders, baseline)));
const find = (event: Event) => recordOf('it', { it: event }, trace);

test('a check is run once for its event, however many records come first', () => {
  let calls = 0;
  const counted = (trace: Trace) => (calls++, writesInOrder(trace));
  const found = find(citedBy(counted));
  expect(found).toMatchObject({ actor: 'resource', event: { from: 'ana/caller' } });
  expect(found).toBe(find(writtenLate('ana', 'bo')));
  expect(calls).toBe(1);
});

test('an event that never happens has no record', () => {
  const never = [citedBy(() => ({ verdict: 'holds' })), writtenLate('bo', 'ana'), last(enters('cleo/lock', 'held'))];
  expect(never.map(find)).toEqual([undefined, undefined, undefined]);
});

test('an event can depend on the knobs', () => {
  expect(find(withKnobs(({ atMs }, knobs) => atMs >= knobs['silentFromMs']!))).toBe(recordOf('ana-freezes', {}, trace));
});

test('a session expires a timeout after its client was last heard, rounded up to a tick', () => {
  const cutOff = play(session, choicesOf(session, variantOf(session, baseline)));
  const [heardMs = NaN, expiredMs] = ['ana-is-last-heard', 'ana-is-expired'].map(
    (name) => recordOf(name, {}, cutOff)?.atMs,
  );
  expect(expiredMs).toBe(Math.ceil((heardMs + 10_000) / 2000) * 2000);
  expect(recordOf('bo-is-expired', {}, trace)).toBeUndefined();
});
