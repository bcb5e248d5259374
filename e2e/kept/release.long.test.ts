import { expect, test } from 'vitest';
import { parts } from './parts.ts';
import { changed, left, releases, seenBy } from './release.ts';

test.each(releases)('$name is recorded, and each of its entries belongs to a part that is checked', (release) => {
  const entries = Object.entries(seenBy(release));
  expect(entries).not.toEqual([]);
  expect(entries.filter(([, { part }]) => !(part in parts))).toEqual([]);
});

test('every break in left.json and changed.json names an entry', () => {
  const names = releases.flatMap((release) =>
    [...Object.keys(seenBy(release)), 'verdicts.json'].map((name) => `${release.name} ${name}`),
  );
  const listed = [left, ...Object.values(changed)].flatMap((byEntry) => Object.keys(byEntry));
  expect(listed.filter((name) => !names.includes(name))).toEqual([]);
});
