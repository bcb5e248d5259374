import { expect, test } from 'vitest';
import { fiveMaps } from './five-maps.ts';
import { simulateTrials } from './trials.ts';

test('only PostgreSQL’s map is blank, and its price stands below it', () => {
  const blank = fiveMaps(simulateTrials()).sheets.filter(({ survey }) => !survey.border);
  expect(blank.map(({ title }) => title)).toEqual(['PostgreSQL']);
  expect(blank[0]!.notes).toEqual(
    expect.arrayContaining([
      { about: 'frozen', says: 'Bo waits for her', tone: 'waits' },
      { about: 'server crash', says: 'lock lost', more: 'late write possible', tone: 'harm' },
    ]),
  );
});
