import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { quorumReaderMachine } from './reader.ts';

const found = (from: string, value: string) => ({ type: 'found', from, value });
const asking = () => drive(quorumReaderMachine, { nodes: ['a', 'b', 'c'], quorum: 2 }).hear({ type: 'start' });

test('it asks every node', () => {
  expect(asking().effects()).toEqual(['a', 'b', 'c'].map((to) => ({ type: 'post', to, message: { type: 'read' } })));
});

test('it waits until a quorum agrees, and counts each node once', () => {
  const reader = asking().hear(found('a', '0')).hear(found('b', '20'));
  expect(reader.hear(found('a', '0')).effects()).toEqual([]);
  expect(reader.hear(found('c', '20')).effects()).toEqual([{ type: 'sees', value: '20' }]);
});

test('a late answer changes nothing', () => {
  expect(asking().hear(found('a', '0')).hear(found('b', '0')).hear(found('c', '20')).effects()).toEqual([]);
});
