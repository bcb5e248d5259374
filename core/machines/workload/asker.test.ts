import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { askerMachine } from './asker.ts';

const input = { name: 'ana/asker', patienceMs: 10_000 };
const settled = (outcome: object) => ({ type: 'settled', call: 'ana/asker#1', to: 'ana/asker', outcome });

test('asks once, and hears how it ended', () => {
  const asker = drive(askerMachine, input).hear({ type: 'start' });
  expect(asker.effects()).toEqual([{ type: 'call', call: 'ana/asker#1', from: 'ana/asker' }]);
  expect(asker.hear(settled({ type: 'succeeded' })).state()).toBe('answered');
  const other = drive(askerMachine, input).hear({ type: 'start' });
  expect(other.hear(settled({ type: 'failed', error: 'timeout', definite: false })).state()).toBe('failed');
});

test('says what it asks for, where there is a choice', () => {
  const asker = drive(askerMachine, { ...input, payload: '+1' }).hear({ type: 'start' });
  expect(asker.effects()).toMatchObject([{ type: 'call', payload: '+1' }]);
});

test('leaves without a word, unless it is one who takes the call back', () => {
  const left = (cancels: boolean) =>
    drive(askerMachine, { ...input, cancels })
      .hear({ type: 'start' })
      .wait('patience');
  expect([left(false).state(), left(false).effects()]).toEqual(['gone', []]);
  expect([left(true).state(), left(true).effects()]).toEqual(['gone', [{ type: 'cancel', call: 'ana/asker#1' }]]);
});
