import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { replicationLagMachine } from './replication-lag.ts';

test('each message is handed on after its own wait', () => {
  const copy = { type: 'copy', id: 'typo' };
  const answer = { type: 'answer', id: 'fix' };
  const lag = drive(replicationLagMachine, { lagMs: 800 }).hear(copy).hear(answer);
  expect(lag.effects()).toEqual([{ type: 'work', id: '1', forMs: 800 }]);
  expect(lag.hear({ type: 'worked', id: '0' }).effects()).toEqual([copy]);
  expect(lag.hear({ type: 'worked', id: '1' }).effects()).toEqual([answer]);
});
