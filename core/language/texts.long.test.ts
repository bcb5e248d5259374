import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { happenedFirst, run, type TextRun } from './index.ts';
import { normalizedLines } from './parse/tokens.ts';
import { parse } from './suggest/diagnose.ts';
import { verdictOf } from './judge/verdict.ts';

interface Text {
  text: string;
  /** For each `expect` line, whether it is true. */
  expect?: boolean[];
  events?: { what: string; atMs: number; withinMs: number }[];
  diagnostics?: { line: number; suggestion?: string | string[]; has?: string[] }[];
}

const fixture = <Of>(name: string): Of[] =>
  JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), 'utf8')) as Of[];

const held = ({ judged = [] }: TextRun) => judged.map(({ holds }) => holds);

const texts = fixture<Text>('texts');

test.each(texts.filter(({ diagnostics }) => !diagnostics))('$text', ({ text, expect: wanted = [], events = [] }) => {
  const played = run(text);
  expect([played.diagnostics, held(played)]).toEqual([[], wanted]);
  for (const { what, atMs, withinMs } of events)
    expect(Math.abs(happenedFirst(what, played)! - atMs), what).toBeLessThanOrEqual(withinMs);
});

test.each(texts.filter(({ diagnostics }) => diagnostics))('corrected: $text', ({ text, diagnostics: wanted = [] }) => {
  const { diagnostics } = run(text);
  expect(diagnostics.map(({ line }) => line)).toEqual(wanted.map(({ line }) => line));
  for (const [at, { suggestion, has = [] }] of wanted.entries()) {
    const found = diagnostics[at]!;
    if (suggestion !== undefined) expect([suggestion].flat()).toContain(found.suggestion);
    for (const words of has) expect(`${found.message} ${found.suggestion ?? ''}`).toContain(words);
  }
});

interface Guess {
  text: string;
  /** What is true once all that is offered is taken. */
  pressed?: boolean[];
  /** What is then said of a text that expects nothing. */
  verdict?: string;
  /** Why it can't be said, where nothing leads to it. */
  says?: string;
}

/** Written by a model that had seen eight examples, and nothing of the language. */
test.each(fixture<Guess>('guesses'))('guessed: $text', ({ text, pressed, verdict = '', says }) => {
  let played = run(text);
  if (says !== undefined) {
    expect(played.diagnostics.map((diagnostic) => diagnostic.message).join('\n')).toContain(says);
    return;
  }
  if (played.diagnostics.length > 0) played = run(withOffers(text, played));
  expect([played.diagnostics, held(played)]).toEqual([[], pressed]);
  expect(verdictOf(played)?.says).toContain(verdict);
});

test.each([
  ['', '', true, 'Ana waits for /b, and Bo waits for /a'],
  ['1 s: ', '3 s: ', false, 'There is no deadlock: Ana has both locks before Bo begins'],
])('two who take the same locks in another order, %jana … %jbo …', (first, next, holds, says) => {
  const text = `${first}ana takes /a, takes /b, works 2 s\n${next}bo takes /b, takes /a, works 2 s\nexpect a deadlock`;
  const [judged] = run(text).judged!;
  expect(judged).toMatchObject({ holds, says: expect.stringContaining(says) as string });
});

test('one line that can’t be put right leaves the offers for the others', () => {
  const { diagnostics } = parse('ana and bo take /lock, pay the bank\nat 2s freeze ana for 20s\nexpect a late write');
  expect(diagnostics.map(({ suggestion }) => suggestion)).toEqual([undefined, '2 s: pause ana for 20 s']);
});

test('the offer for “always a leader” says that a frozen leader counts', () => {
  const { diagnostics } = parse(
    'ana and bo stand for leader\n4 s: pause ana for 20 s\nexpect there is always a leader',
  );
  expect(diagnostics[0]!.message).toContain('counts until its session ends');
});

test('a text about calls gets no examples about locks, even if its only call isn’t understood', () => {
  const { diagnostics } = parse('web calls db, tries 3 times with backoff\nexpect happiness');
  expect(diagnostics[1]!.message).toContain('expect no failed call');
});

function withOffers(text: string, { diagnostics }: TextRun): string {
  const [first] = diagnostics;
  if (first?.replacesText) return first.suggestion!;
  const lines = normalizedLines(text);
  for (const { line, suggestion } of diagnostics) lines[line - 1] = suggestion!;
  return lines.join('\n');
}

test('“the leader” is the one who stood first, not the one who is named first', () => {
  const { diagnostics } = parse('3 s: ana stands for leader\nbo stands for leader\n8 s: kill the leader');
  expect(diagnostics.map(({ suggestion }) => suggestion)).toEqual(['8 s: kill bo']);
});

test('to increment is to read and to write', () => {
  const { diagnostics } = parse('ana and bo take /lock, increment the counter');
  expect(diagnostics[0]!.suggestion).toBe('ana and bo take /lock, read the counter, write the counter');
});
