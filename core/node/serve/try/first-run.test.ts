import { expect, test } from 'vitest';
import { readFault } from '../trial/fault-script.ts';
import { faultsFor } from './first-run.ts';

const timeoutMs = 1000;

test('ten faults that matter to a program that writes under a lock', () => {
  const faults = faultsFor({ lock: '/lock', path: '/report', workMs: 307, isContended: true, timeoutMs });
  expect(faults).toEqual([
    '150 ms after somebody holds /lock: pause them for 2 s',
    '150 ms after somebody holds /lock: pause them for 500 ms',
    '150 ms after somebody holds /lock: expire them',
    '150 ms after somebody holds /lock: cut them for 2 s',
    '150 ms after somebody holds /lock: kill server-1 for 500 ms',
    'when somebody writes /report under /lock: pause them for 2 s',
    'when somebody writes /report under /lock: cut them',
    'when somebody writes /report under /lock: lose a reply to them',
    'when somebody holds /lock: lose a reply to them',
    'when somebody writes /report under /lock: pause the next in line for 2 s',
  ]);
});

test.each([
  ['only hold a lock', { lock: '/lock', workMs: 0, isContended: true }, 10],
  ['hold it alone', { lock: '/lock', workMs: 5000, isContended: false }, 9],
  ['only write', { path: '/report', workMs: 0, isContended: false }, 7],
])('programs that %s get their own faults', (_who, work, count) => {
  const faults = faultsFor({ ...work, timeoutMs });
  expect(new Set(faults.map((fault) => readFault(fault, ['server-1']).text)).size).toBe(count);
});
