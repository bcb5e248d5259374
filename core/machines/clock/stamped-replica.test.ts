import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { type ReplicaStamp, type StampedReplicaInput, stampedReplicaMachine } from './stamped-replica.ts';

/** Its clock is 4 s slow. */
const west = (clock: StampedReplicaInput['clock']) =>
  drive(stampedReplicaMachine, { name: 'west', peer: 'east', clock, offsetMs: -4000 });
const copy = (stamp: ReplicaStamp) => ({ type: 'copy', id: 'typo', stamp, nowMs: 6000 });
const typo = copy({ time: { l: 5000, c: 0 }, by: 'east' });
const save = { type: 'save', id: 'fix', nowMs: 7000 };

test('a write with a lower stamp is dropped, but copied and reported as saved', () => {
  expect(west('wall').hear(typo).hear(save).effects()).toMatchObject([
    { type: 'dropped', stamp: { time: { l: 3000, c: 0 } }, stored: ['typo'] },
    { type: 'post', to: 'east', message: { type: 'copy', id: 'fix' } },
    { type: 'saved', id: 'fix' },
  ]);
});

test('a hybrid clock stamps above a copy that it has seen, but not above one that comes later', () => {
  const [seen] = west('hybrid').hear(typo).hear(save).effects();
  expect(seen).toMatchObject({ stamp: { time: { l: 5000, c: 2 } }, stored: ['fix'] });
  expect(west('hybrid').hear(save).hear(typo).effects()).toMatchObject([{ stored: ['typo'] }]);
});

test('a tie goes to the same write in either order', () => {
  const tied = { ...save, nowMs: 9000 };
  expect(west('wall').hear(typo).hear(tied).effects()[0]).toMatchObject({ stored: ['fix'] });
  expect(west('wall').hear(tied).hear(typo).effects()[0]).toMatchObject({ stored: ['fix'] });
});

test('a vector clock replaces what it has seen, and keeps both otherwise', () => {
  const counted = copy({ vector: { east: 1 } });
  expect(west('vector').hear(counted).hear(save).effects()[0]).toMatchObject({ stored: ['fix'] });
  const read = west('vector').hear(save).hear(counted).hear({ type: 'read', by: 'warehouse' });
  expect(read.effects()).toMatchObject([{ to: 'warehouse', message: { id: 'fix', siblings: ['typo'] } }]);
});
