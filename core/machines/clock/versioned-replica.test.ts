import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { versionedReplicaMachine } from './versioned-replica.ts';

const east = () =>
  drive(versionedReplicaMachine, { peer: 'west', isPrimary: true }).hear({ type: 'save', id: 'typo', replaces: 0 });
const west = () => drive(versionedReplicaMachine, { peer: 'east', isPrimary: false });
const typo = { id: 'typo', version: 1 };
const fix = { id: 'fix', version: 2 };

test.each([
  [1, true, fix],
  [0, false, typo],
])('the primary answers a write that replaces version %i', (replaces, isKept, row) => {
  const answer = east().hear({ type: 'forward', id: 'fix', replaces }).effects().at(-1);
  expect(answer).toMatchObject({ to: 'west', message: { type: 'answer', isKept, row } });
});

test('the other replica says “saved” only when the answer is back', () => {
  const replica = west().hear({ type: 'save', id: 'fix', replaces: 1 });
  expect(replica.effects()).toMatchObject([{ type: 'post', to: 'east', message: { type: 'forward' } }]);
  replica.hear({ type: 'answer', id: 'fix', replaces: 1, isKept: true, row: fix });
  expect(replica.effects().at(-1)).toEqual({ type: 'saved', id: 'fix' });
});

test('a copy that was overtaken changes nothing', () => {
  const replica = west().hear({ type: 'answer', id: 'fix', replaces: 1, isKept: true, row: fix });
  expect(replica.hear({ type: 'copy', id: 'typo', replaces: 0, isKept: true, row: typo }).context()['row']).toEqual(
    fix,
  );
});
