import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse, prepareFor, run, type TextRun } from './index.ts';
import { timesOf } from './judge/event-times.ts';
import { occurrences } from './judge/occurrences.ts';
import { diagnosticCodes } from './parse/diagnostic.ts';
import { parseExpectation } from './parse/parse-expectation.ts';
import { normalizedLines, tokenize } from './parse/tokens.ts';
import { headlineOf } from './judge/verdict.ts';

interface Text {
  text: string;
  /** For each `expect` line, whether it is true. */
  expect?: boolean[];
  events?: { what: string; atMs: number; withinMs: number }[];
  diagnostics?: { line: number; suggestion?: string; has?: string[] }[];
}

const fixture = <Of>(name: string): Of[] =>
  JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), 'utf8')) as Of[];

const held = ({ judged = [] }: TextRun) => judged.map(({ holds }) => holds);

/** @param what anything that can follow `expect`: `bo holds the lock`, `a late write`. */
function happenedFirst(what: string, { script, run: view, setup }: TextRun): number | undefined {
  const names = script.declarations.flatMap((declaration) => declaration.names).concat(setup!.names);
  const { claim } = parseExpectation(`expect ${what}`, tokenize(`expect ${what}`), names);
  if ('counter' in claim) return occurrences(claim.counter, view!, setup!)[0]?.atMs;
  return timesOf(claim.event, view!, setup!)[0]?.fromMs;
}

/** Runs a text, and checks that each of its diagnostics has a code. */
function runChecked(text: string): TextRun {
  const result = run(text);
  for (const { code, message } of result.diagnostics) expect(diagnosticCodes, message).toContain(code);
  return result;
}

const texts = fixture<Text>('texts');
await prepareFor('slidingWindowSize: 10');

test.each(texts.filter(({ diagnostics }) => !diagnostics))('$text', ({ text, expect: wanted = [], events = [] }) => {
  const result = run(text);
  expect([result.diagnostics, held(result)]).toEqual([[], wanted]);
  for (const { what, atMs, withinMs } of events)
    expect(Math.abs(happenedFirst(what, result)! - atMs), what).toBeLessThanOrEqual(withinMs);
});

test.each(texts.filter(({ diagnostics }) => diagnostics))('corrected: $text', ({ text, diagnostics: wanted = [] }) => {
  const { diagnostics } = runChecked(text);
  expect(diagnostics.map(({ line }) => line)).toEqual(wanted.map(({ line }) => line));
  for (const [at, { suggestion, has = [] }] of wanted.entries()) {
    const found = diagnostics[at]!;
    expect(found.suggestion).toBe(suggestion);
    for (const words of has) expect(`${found.message} ${found.suggestion ?? ''}`).toContain(words);
  }
});

interface Guess {
  text: string;
  /** The result of each `expect` once all suggestions are accepted; missing if some line gets none. */
  pressed?: boolean[];
  /** Part of the verdict then, for a text that expects nothing. */
  verdict?: string;
}

/** Written by a model that had seen eight examples, and nothing of the language. */
test.each(fixture<Guess>('guesses'))('guessed: $text', ({ text, pressed, verdict = '' }) => {
  let result = runChecked(text);
  if (pressed === undefined) {
    expect(result.diagnostics.map(({ suggestion }) => suggestion)).toContain(undefined);
    return;
  }
  if (result.diagnostics.length > 0) result = run(withSuggestions(text, result));
  expect([result.diagnostics, held(result)]).toEqual([[], pressed]);
  expect(headlineOf(result)?.says).toContain(verdict);
});

test.each([
  ['', '', true, 'Ana waits for /b, and Bo waits for /a'],
  ['1 s: ', '3 s: ', false, 'There is no deadlock: Ana has both locks before Bo begins'],
])('two clients take the same locks in opposite orders, %jana … %jbo …', (first, next, holds, says) => {
  const text = `${first}ana takes /a, takes /b, works 2 s\n${next}bo takes /b, takes /a, works 2 s\nexpect a deadlock`;
  const [judged] = run(text).judged!;
  expect(judged).toMatchObject({ holds, says: expect.stringContaining(says) as string });
});

test('a line that can’t be fixed doesn’t suppress the suggestions for the others', () => {
  const { diagnostics } = parse('ana and bo take /lock, work 5 s\nbo hums\nat 2s freeze ana for 20s');
  expect(diagnostics.map(({ suggestion }) => suggestion)).toEqual([undefined, '2s: pause ana for 20s']);
});

function withSuggestions(text: string, { diagnostics }: TextRun): string {
  const [first] = diagnostics;
  if (first?.replacesText) return first.suggestion!;
  const lines = normalizedLines(text);
  for (const { line, suggestion } of diagnostics) lines[line - 1] = suggestion!;
  return lines.join('\n');
}

test.each([
  ['ana takes /lock\nexpect ana dances', 'unknown-event'],
  ['ana takes /lock\nkill bob', 'unknown-name'],
  ['ana takes /lock\nsession timeout 1 s', 'invalid-setting'],
  ['ana takes /lock\nexpect a charge', 'needs-payment'],
  ['ana stands for leader\nbo pays the bank', 'mixed-topics'],
  ['ana reads from a queue', 'unsupported'],
])('the code for %j is %s', (text, code) => {
  expect(parse(text).diagnostics).toMatchObject([{ code }]);
});
