import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { pollerMachine } from './poller.ts';

const input = { name: 'ana/poller', calls: 2, workMs: 2000, backOffMs: 3000 };
const settled = (outcome: object) => ({ type: 'settled', call: '', to: 'ana/poller', outcome });
const answer = settled({ type: 'succeeded' });
const error = settled({ type: 'failed', error: 'ConnectionLoss', definite: false });
const call = (number: number) => ({ type: 'call', call: `ana/poller#${number}`, from: 'ana/poller' });

test('works after an answer and asks again, until it has made all its calls', () => {
  const poller = drive(pollerMachine, input).hear({ type: 'start' });
  expect(poller.effects()).toEqual([call(1)]);
  expect(poller.hear(answer).state()).toBe('working');
  expect(poller.wait('work').effects()).toEqual([call(2)]);
  expect(poller.hear(answer).wait('work').state()).toBe('done');
});

test('backs off after an error only', () => {
  const poller = drive(pollerMachine, input).hear({ type: 'start' });
  expect(poller.hear(error).state()).toBe('backingOff');
  expect(poller.wait('backOff').effects()).toEqual([call(2)]);
});

test('with jitter, it draws the length of each sleep', () => {
  const poller = drive(pollerMachine, { ...input, jitters: true }).hear({ type: 'start' });
  expect(poller.hear(error).effects()).toEqual([{ type: 'draw' }]);
  expect(poller.hear({ type: 'drawn', draw: 0.25 }).state()).toBe('backingOff');
  expect(poller.context().sleepMs).toBe(2250);
});
