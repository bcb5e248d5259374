import { expect, test } from 'vitest';
import { localFaults } from './local-faults.ts';

test('events for a paused participant wait in order, and others do not', () => {
  const still = localFaults();
  const done: string[] = [];
  const pause = { type: 'pause', process: 'ana', fromMs: 0, toMs: 1 } as const;
  still.begin(pause);
  still.whenRunning('ana/session', () => done.push('first'));
  still.whenRunning('ana/lock', () => done.push('second'));
  still.whenRunning('anabel', () => done.push('other'));
  expect(done).toEqual(['other']);
  still.end(pause);
  still.whenRunning('ana/lock', () => done.push('third'));
  expect(done).toEqual(['other', 'first', 'second', 'third']);
});

test('a killed participant gets no more events, not even those that were waiting', () => {
  const still = localFaults();
  const done: string[] = [];
  const pause = { type: 'pause', process: 'ana', fromMs: 0, toMs: 2 } as const;
  still.begin(pause);
  still.whenRunning('ana/session', () => done.push('waited'));
  still.begin({ type: 'kill', process: 'ana', fromMs: 1 });
  still.end(pause);
  still.whenRunning('ana/lock', () => done.push('late'));
  still.whenRunning('bo/lock', () => done.push('bo'));
  expect(done).toEqual(['bo']);
});

test('a partition blocks both directions, and only between those two', () => {
  const still = localFaults();
  const done: string[] = [];
  const partition = { type: 'partition', between: ['ana', 'resource'], fromMs: 0, toMs: 1 } as const;
  still.begin(partition);
  still.whenConnected('ana/caller', 'resource', () => done.push('there'));
  still.whenConnected('resource', 'ana/caller', () => done.push('back'));
  still.whenConnected('bo/caller', 'resource', () => done.push('bo'));
  expect(done).toEqual(['bo']);
  still.end(partition);
  expect(done).toEqual(['bo', 'there', 'back']);
});
