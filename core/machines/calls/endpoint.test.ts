import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Fault } from '../../simulator/scenario/faults.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import { header } from '../fixtures/sessions.ts';
import { chargeMachine } from '../idempotency/charge.ts';
import { toEndpointAnswer, fromEndpointAnswer } from './layer.ts';
import { endpointCallMachine } from './endpoint-call.ts';
import { endpointMachine } from './endpoint.ts';

/** Ana pays at a bank that is behind a network. @returns how often she is charged, and what she hears. */
function paid(faults: Fault[] = []) {
  const actors = {
    'ana/call': {
      machine: endpointCallMachine,
      input: { name: 'ana/call', endpoint: 'bank/api' },
      wires: { settled: [] },
    },
    'bank/api': { machine: endpointMachine, input: { name: 'bank/api' }, wires: { call: ['bank/charges'] } },
    'bank/charges': {
      machine: chargeMachine,
      input: { serviceMs: 100, knowsKeys: false },
      wires: { settled: ['bank/api'], charged: [] },
    },
  };
  const script = [{ atMs: 0, to: 'ana/call', event: { type: 'call', call: 'ana#1', from: 'ana' } }];
  const network = { latencyMs: [10, 10], loss: 0 } as const;
  const { records } = simulate({ header: header('sim'), scenario: { actors, script, faults, network, endMs: 60_000 } });
  const said = (actor: string, type: string) =>
    records.flatMap((record) =>
      record.kind === 'step' && record.actor === actor ? record.effects.filter((effect) => effect.type === type) : [],
    );
  return {
    charges: said('bank/charges', 'charged').length,
    hears: said('ana/call', 'settled').map((event) => event['outcome']),
  };
}

const lost = (to: string, from: string): Fault => ({ type: 'cut', between: [to, from], fromMs: 0, toMs: 60_000 });

test('a call over the network is answered', () => {
  expect(paid()).toEqual({ charges: 1, hears: [{ type: 'succeeded', value: 'ch_1' }] });
});

test('a lost request and a lost answer are the same silence', () => {
  expect(paid([lost('bank', 'ana')])).toEqual({ charges: 0, hears: [] });
  expect(paid([lost('ana', 'bank')])).toEqual({ charges: 1, hears: [] });
});

test('what has come of a call is the same on both sides of the network', () => {
  const failed = fc.record(
    { type: fc.constant('failed' as const), error: fc.string(), definite: fc.boolean(), retryAfterMs: fc.nat() },
    { requiredKeys: ['type', 'error', 'definite'] },
  );
  const succeeded = fc.record(
    { type: fc.constant('succeeded' as const), value: fc.string() },
    { requiredKeys: ['type'] },
  );
  fc.assert(
    fc.property(fc.oneof(failed, succeeded), (outcome) => {
      expect(fromEndpointAnswer(toEndpointAnswer('a', outcome))).toEqual(outcome);
    }),
  );
});
