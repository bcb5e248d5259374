import { expect, test } from 'vitest';
import type { Sequence } from '../sequence/sequence.ts';
import { showSequence } from './sequence.ts';

const sequence: Sequence = {
  columns: [{ id: 'a', name: 'Ana' }],
  rows: Object.entries({ Asks: 0, Wins: 1002, 'Gives up': 5001 }).map(([text, atMs]) => {
    return { is: 'note', column: 'a', look: 'plain', seqs: [0, 0], text, atMs };
  }),
  periods: [],
  loops: [],
  times: 'rounded',
  alternatives: [
    { first: 1, last: 1, title: 'Free' },
    { first: 2, last: 2, title: 'Taken' },
  ],
  claims: [{ look: 'safe', text: 'It ends.' }],
};

test('it stops at each row, and opens on the whole diagram', () => {
  const { stops, initial, drawing } = showSequence(sequence);
  expect(stops.map(({ time, text }) => `${time} ${text}`)).toEqual([
    '0 s Ana: Asks.',
    '1 s Case “Free”. Ana: Wins.',
    '5 s Case “Taken”. Ana: Gives up.',
    '5 s It ends.',
  ]);
  expect(drawing(initial, 'wide').highlight).toBeUndefined();
  expect(drawing(1, 'wide')).toMatchObject({ highlight: { is: 'rect' }, view: drawing(initial, 'wide').view });
});

test('a time opens the first alternative that lasts so long', () => {
  expect([500, 1002, 5001].map((atMs) => showSequence(sequence, () => atMs).initial)).toEqual([0, 1, 2]);
});

test('a run without rows has one stop', () => {
  const { stops, drawing } = showSequence({ columns: [], rows: [], periods: [], loops: [] });
  expect(stops).toHaveLength(1);
  expect(JSON.stringify(drawing(0, 'narrow'))).not.toMatch(/null|NaN/);
});
