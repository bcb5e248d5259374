import { expect, test } from 'vitest';
import { written } from './written.ts';

const read = (attributes: Record<string, string>) => (name: string) => attributes[name] ?? null;
const text = `ana and bo take /report-lock, work 4.5 s, write the report
  2 s: pause ana for 20 s
  expect a late write`;

test('a text stops at its events, and ends with its verdict', () => {
  const { stops, at, title, caption, figure } = written(text, read({}));
  expect(stops.length).toBeGreaterThan(2);
  expect(stops[at]).toEqual({ atMs: figure.endMs, text: 'Ana writes the report over Bo’s, at 22 s.' });
  expect([title, caption]).toEqual([stops[at]!.text, undefined]);
  expect(written(`# Late\n${text}`, read({}))).toMatchObject({ title: 'Late', caption: 'Late' });
  expect(written(text, read({ caption: 'Our outage', at: '12s' }))).toMatchObject({
    title: 'Our outage',
    caption: 'Our outage',
  });
});

test('a text that doesn’t parse is reported with its line and a suggestion', () => {
  expect(() => written('\nana grabs /lock', read({}))).toThrow(
    'line 2: “ana grabs /lock” isn’t understood. Try: ana takes /lock',
  );
});
