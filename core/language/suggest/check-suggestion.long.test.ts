import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkSuggestion } from './check-suggestion.ts';
import { emptyContext } from './rewrite/context.ts';
import { normalizedLines } from '../parse/tokens.ts';
import { parse } from '../index.ts';

const context = {
  ...emptyContext,
  names: ['ana', 'bo'],
  services: ['search'],
  paths: ['/lock'],
  about: 'take',
} as const;
const check = (written: string, suggestion: string, message = 'That isn’t understood') =>
  checkSuggestion({ line: 1, code: 'not-understood', message, suggestion }, written, context);

test.each([
  ['another name', '5 s: kill zookeeper for 8 s', '5 s: kill ana for 8 s'],
  ['another number', 'search takes 1.5 s', '0 s: pause search for 30 s'],
  ['another unit', '2 s: pause ana for 20 min', '2 s: pause ana for 20 s'],
  ['one number less', '2 s: pause ana for 5 to 20 s', '2 s: pause ana for 20 s'],
  ['a dropped name', '2 s: pause ana and bo for 20 s', '2 s: pause ana for 20 s'],
  ['a claim with a word less', 'expect ana holds the lock again', 'expect ana holds the lock'],
  ['the opposite', 'ana and bo never take /lock', 'ana and bo take /lock'],
  ['something that the author didn’t write', 'ana and bo hum', 'ana and bo take /lock'],
])('%s is never suggested', (_how, written, suggestion) => {
  expect(check(written, suggestion)).not.toHaveProperty('suggestion');
});

test.each([
  ['ana and bo take /lock, wrok 5 s', 'ana and bo take /lock, work 5 s', undefined],
  ['2 s: pause ana for 20', '2 s: pause ana for 20 s', undefined],
  ['kill ana at 2', '2 s: kill ana', 'A number without a unit is in seconds'],
  ['ana and bo take /lock fairly', 'ana and bo take /lock', 'This leaves out “fairly”'],
  ['2 s: pause ana', '2 s: pause ana for 20 s', '20 s is an example'],
])('%j may become %j', (written, suggestion, note) => {
  expect(check(written, suggestion)).toMatchObject({ suggestion });
  expect(check(written, suggestion).notes).toEqual(note && [note]);
});

test('a number may change where the reason says so, and not where it only quotes the line', () => {
  const [written, suggestion] = ['session timeout 45 s', 'session timeout 40 s'];
  expect(check(written, suggestion, '“session timeout 45 s” isn’t understood')).not.toHaveProperty('suggestion');
  const reason = 'ZooKeeper allows sessions of 4 s to 40 s, not 45 s';
  expect(check(written, suggestion, reason)).toMatchObject({ suggestion, notes: [reason] });
});

const texts = ['texts', 'guesses'].flatMap(
  (name) =>
    JSON.parse(readFileSync(new URL(`../fixtures/${name}.json`, import.meta.url), 'utf8')) as readonly {
      text: string;
    }[],
);

/** `45000` and `45 s` begin alike. */
const digitsIn = (text: string) => (text.match(/\d+(?:[.,]\d+)?/g) ?? []).map((digits) => digits.replace(/0+$/, ''));

test('a suggestion keeps all the numbers of its line, or the message mentions them', () => {
  for (const { text } of texts)
    for (const { line, message, suggestion, replacesText } of parse(text).diagnostics) {
      // Deleting a line drops its numbers openly.
      if (suggestion === undefined || suggestion === '' || replacesText) continue;
      const there = digitsIn(`${suggestion} ${message.replace(/“[^”]*”/g, '')}`);
      const written = normalizedLines(text)[line - 1]!.replace(/\b\d:\d\d\b/g, '');
      for (const digits of digitsIn(written)) expect(there, `${text}\n→ ${suggestion}`).toContain(digits);
    }
});
