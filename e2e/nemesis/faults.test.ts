import { expect, test } from 'vitest';
import { streams } from '../../core/simulator/sim/server/streams.ts';
import { clientFaults, faultsFrom } from './faults.ts';

const firstFrom = (seed: number, count: number) => {
  const faults = faultsFrom(clientFaults, streams(seed)('clients'), [1000, 2000]);
  return Array.from({ length: count }, () => faults.next().value);
};

test('a seed gives the same faults again, and another seed others', () => {
  expect(firstFrom(7, 20)).toEqual(firstFrom(7, 20));
  expect(firstFrom(7, 20)).not.toEqual(firstFrom(8, 20));
});

test('every kind of fault comes before one comes again', () => {
  const kinds = firstFrom(7, clientFaults.length).map(({ does, target }) => `${does} ${target}`);
  expect(new Set(kinds).size).toBe(clientFaults.length);
});
