import { expect, test } from 'vitest';
import { breakerLayer, cache, endpointLayer, hedgeLayer, retryLayer, timeoutLayer } from './layers.ts';
import { stack, stacks, tellOfConnections, type Layer } from './stack.ts';

const service = () => endpointLayer('service', { connects: true });
const patient = (below: Layer) => timeoutLayer(below, { connectTimeoutMs: 100 });

const told = (actors: ReturnType<typeof stack>, address = 'ana/call') => {
  const { input, wires } = actors[address]!;
  return { tells: (input as { tells: unknown }).tells, connected: wires['connected'] };
};

test('of a connection hears the timeout that the call came through, and no other that lies beside it', () => {
  expect(told(stack('ana', retryLayer(patient(service())), { callsAtOnce: 2 }))).toEqual({
    tells: { 'ana/timeout': ['ana/timeout'], 'ana/timeout-2': ['ana/timeout-2'] },
    connected: ['ana/timeout', 'ana/timeout-2'],
  });
});

test('whatever lies in between; where calls meet, each that they may have come from', () => {
  const { tells } = told(stack('ana', patient(retryLayer(patient(breakerLayer(service()))))));
  expect(tells).toEqual({ 'ana/breaker': ['ana/timeout-2', 'ana/timeout'] });
  expect(told(stack('ana', patient(hedgeLayer(service()))))).toMatchObject({ tells: { 'ana/hedge': ['ana/timeout'] } });
  const shared = breakerLayer(service());
  expect(told(stacks({ ana: patient(shared), bo: patient(shared) }), 'call')).toMatchObject({
    tells: { breaker: ['ana/timeout', 'bo/timeout'] },
  });
});

test('a timeout that only waits for the answer hears of none', () => {
  expect(told(stack('ana', timeoutLayer(service())))).toEqual({ tells: { 'ana/timeout': [] }, connected: [] });
  expect(told(stack('ana', timeoutLayer(endpointLayer('service'))))).toEqual({
    tells: undefined,
    connected: undefined,
  });
});

test('one that waits for a connection of which nobody tells is refused', () => {
  expect(() => stack('ana', patient(retryLayer(endpointLayer('service'))))).toThrow(
    '"ana/timeout" waits for connections, of which "ana/call" says nothing',
  );
  expect(() => stack('ana', patient(cache(service(), { store: endpointLayer('store') })))).toThrow(
    'waits for connections',
  );
});

test('room for four times as many calls takes about four times the work', () => {
  const readsFor = (callsAtOnce: number) => {
    const bottom = service();
    const actors = stack('ana', retryLayer(breakerLayer(patient(bottom))), { callsAtOnce });
    let reads = 0;
    const counted = new Proxy(actors, { get: (all, address: string) => (reads++, all[address]) });
    tellOfConnections(counted, new Map([['ana/call', bottom]]));
    return reads;
  };
  expect(readsFor(40) / readsFor(10)).toBeLessThan(5);
});
