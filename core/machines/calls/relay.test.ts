import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { relayMachine } from './relay.ts';

test.each([
  ['call', 'running', []],
  ['call requested', 'calling', ['call']],
  ['call requested settled', 'running', []],
  ['call requested aborted', 'running', ['cancel']],
  ['call requested requested settled', 'calling', []],
  ['call requested settled finished', 'idle', ['settled']],
  ['call call finished', 'running', ['settled']],
  ['call requested finished', 'calling', ['settled']],
  ['call finished requested settled', 'idle', []],
])('after %s, it is %s', (events, state, effects) => {
  const relay = drive(relayMachine, { name: 'shop/code', source: 'shop/asker' });
  for (const type of events.split(' ')) relay.hear({ type, call: 'shop/asker#1' });
  expect([relay.state(), relay.effects().map(({ type }) => type)]).toEqual([state, effects]);
});
