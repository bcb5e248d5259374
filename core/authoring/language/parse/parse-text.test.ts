import { expect, test } from 'vitest';
import { limits } from './limits.ts';
import { parseText } from './parse-text.ts';

const clean = `# Nightly report
ana and bo take /lock, work 4.5 s, write the report
session timeout 30 s
2 s: pause ana for 20 s
expect a late write`;

/** Without line numbers, source text and the spelling of names. */
function syntaxTree(text: string): unknown {
  const { script, diagnostics } = parseText(text);
  expect(diagnostics).toEqual([]);
  return JSON.parse(
    JSON.stringify({ ...script, spellings: undefined }, (key, value: unknown) =>
      ['line', 'lines', 'text', 'clauses'].includes(key) ? 0 : value,
    ),
  );
}

const lines = clean.split('\n');

test.each([
  ['Windows line ends and a byte order mark', `\uFEFF${clean.replaceAll('\n', '\r\n')}\r\n`],
  ['old Mac line ends', clean.replaceAll('\n', '\r')],
  ['bullets', lines.map((line) => (line.startsWith('#') ? line : `- ${line}`)).join('\n')],
  ['other bullets, indented', lines.map((line) => (line.startsWith('#') ? line : `   •\t${line}`)).join('\n')],
  ['numbers', lines.map((line, at) => (at === 0 ? line : `${at}. ${line}`)).join('\n')],
  ['full stops', lines.map((line) => (line.startsWith('#') ? line : `${line}.`)).join('\n')],
  ['one paragraph', `${lines[0]}\n${lines.slice(1).join('. ')}.`],
  ['non-breaking spaces and tabs', clean.replaceAll('4.5 s', '4.5\u00A0s').replaceAll(', ', ',\t')],
  ['units in words', clean.replaceAll('30 s', '30 seconds').replaceAll('20 s', '20 sec')],
  ['a decimal comma', clean.replaceAll('4.5 s', '4,5 s')],
  [
    'quotes',
    clean
      .replaceAll('/lock', '“/lock”')
      .replaceAll('report\n', '`report`\n')
      .replace('Nightly `report`', 'Nightly report'),
  ],
  ['blank lines and capitals', clean.replaceAll('\n', '\n\n').replace('expect', 'Expect')],
])('%s mean the same as clean text', (_how, text) => {
  expect(syntaxTree(text)).toEqual(syntaxTree(clean));
});

test('a text that is too long gets one line, at once', () => {
  const long = 'ana takes /lock\n'.repeat(100_000);
  expect(parseText(long).diagnostics).toEqual([
    { line: limits.lines + 1, code: 'limit', message: expect.stringContaining('40 lines') },
  ]);
  const wide = `${'ana and '.repeat(100_000)}bo take /lock`;
  expect(parseText(wide).diagnostics).toEqual([
    { line: 1, code: 'limit', message: expect.stringContaining('4000 characters') },
  ]);
});

test('names are the same whether their accents are composed or not, but paths differ', () => {
  const text = (name: string): string =>
    `${name} and "Zoë B" take /lock, write the résumé\n2 s: pause José for 20 s\nexpect "Zoë B" writes`;
  const composed = text('José');
  expect(syntaxTree(text('Jose\u0301'))).toEqual(syntaxTree(composed));
  expect(syntaxTree(composed.normalize('NFD'))).toEqual(syntaxTree(composed));
  expect(syntaxTree('ana takes /cafe\u0301')).not.toEqual(syntaxTree('ana takes /caf\u00e9'));
});
