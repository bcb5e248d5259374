import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { findSystemFile } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

function reversedKeys(_key: string, value: unknown): unknown {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).reverse()) : value;
}

const forms: [string, (text: string) => string | Buffer][] = [
  ['CR and blank lines', (text) => `\r${text.replaceAll('\n', '\r \r')}`],
  ['UTF-16', (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['no-break spaces', (text) => text.replace(/^\{/gm, '\u00A0{\u00A0')],
  ['reordered keys', (text) => text.replace(/^.+$/gm, (line) => JSON.stringify(JSON.parse(line, reversedKeys)))],
];

const runTrace = join(folder, 'run.ndjson');
await callZootrope('run', 'timing-not-load/lock', '--set', 'callers=2', '--out', runTrace);
const clientTrace = readFileSync('docs/examples/incident/traces/ana.ndjson', 'utf8');

describe.each([
  ['check', readFileSync(runTrace, 'utf8')],
  ['open', clientTrace],
])('%s gives the same result for a trace', (command, text) => {
  async function resultOf(content: string | Buffer) {
    const { stdout, ...rest } = await callZootrope(command, saved('ana.ndjson', content), '--json');
    return { ...rest, value: JSON.parse(stdout) as unknown };
  }

  test.each(forms)('with %s', async (_form, change) => {
    expect(await resultOf(change(text))).toEqual(await resultOf(text));
  });
});

mkdirSync(join(folder, 'folder.txt'));
const packed = saved('packed.txt', gzipSync('ana takes /lock'));
const inLatin1 = (name: string, text: string) => saved(name, Buffer.from(text, 'latin1'));
const latin = inLatin1('latin.md', 'Café\n```zootrope\nshop pays the bank\nexpect 1 charge\n```\n');
/** The claim is false, but would hold if both accented letters were read as the same replacement character. */
const design =
  "const app = participant('App');\nat(0, app, (me) => (me.word = 'é'));\nclaim('Same.', () => app.word === 'è');\n";
const latinDesign = inLatin1('latin.js', design);

test('check reads a page in Latin-1 whose figures lose no letter', async () => {
  expect(await callZootrope('check', latin)).toMatchObject({ exit: 0, stderr: '' });
});

test.each(['run', 'check'])('%s takes a replacement character that is written in UTF-8', async (command) => {
  const file = saved('utf8.js', design.replace(/[éè]/g, '\uFFFD'));
  expect(await callZootrope(command, file)).toMatchObject({ exit: 0, stderr: '' });
});

test.each<[string, string[]]>([
  ...['run', 'check', 'break', 'figure'].map((command): [string, string[]] => [
    `a design for ${command}`,
    [command, latinDesign],
  ]),
  ['a fence', ['check', inLatin1('fence.md', `~~~js zootrope\n${design.replace('\n', ' ')}~~~\n`)]],
  ['an element', ['check', inLatin1('element.html', '<zootrope-figure>\nzoë takes /lock</zootrope-figure>')]],
  ['an included design', ['check', saved('including.md', '~~~js zootrope\n<!--@include: ./latin.js-->\n~~~\n')]],
  ['a page for figure', ['figure', inLatin1('drawn.md', '\nCafé\n')]],
  ['a fault script', ['serve', '--port', '0', '--script', inLatin1('faults.txt', '\n1 s: expire zoë')]],
])('%s in Latin-1 is refused, with the first line that would lose a letter', async (_what, args) => {
  const stderr = expect.stringMatching(/^zootrope: line 2 of \S+ is not in UTF-8; save the file as UTF-8\n$/);
  expect(await callZootrope(...args)).toMatchObject({ exit: 2, stdout: '', stderr });
});

test.each([
  ['a binary text', ['run', packed], 'is not a text file'],
  ['UTF-16 without a mark', ['run', saved('wide.txt', Buffer.from('ana', 'utf16le'))], 'save it as UTF-8'],
  ['a folder', ['run', join(folder, 'folder.txt')], 'it is a folder'],
  ['a path through a file', ['check', `${packed}/run.ndjson`], 'a part of its path is not a folder'],
  ['a damaged header', ['open', saved('a.ndjson', clientTrace.replace(/"seed":\d+/, '"seed":null'))], 'line 1: "seed"'],
  ['a trace below a comment', ['open', saved('c.ndjson', `# ana\n${clientTrace}`)], 'line 1: this is not a trace'],
  [
    'a reply without its body',
    ['open', saved('d.ndjson', clientTrace.replaceAll('"body"', '"b"'))],
    'is damaged at line',
  ],
  ['half a header', ['open', saved('b.ndjson', clientTrace.slice(0, 50))], 'line 1: the header is cut short'],
  ['a page that --write would damage', ['check', '--write', latin], 'is not in UTF-8'],
  ['a pattern without a match', ['open', join(folder, '*.nothing')], 'matches no file'],
])('%s is a 2 and one line', expectRefusal);

test.each([
  ['a binary trace', ['check', '/dev/zero'], 'is not a text file'],
  ['an endless text', ['run', '/dev/zero'], 'the limit is 16 MB'],
  ['an endless script', ['serve', '--port', '0', '--script', '/dev/zero'], 'the limit is 1 MB'],
])('%s is a 2 and one line', needs(findSystemFile('/dev/zero')), expectRefusal);

test('open expands a pattern that no shell has', async () => {
  const names = ['ana', 'ben', 'cy'].map((name) => `docs/examples/incident/traces/${name}.ndjson`);
  const expanded = await callZootrope('open', ...names, '--json');
  expect(await callZootrope('open', 'docs/examples/incident/traces/*.ndjson', '--json')).toEqual({
    ...expanded,
    exit: 0,
  });
});

async function expectRefusal(_what: string, args: string[], message: string) {
  const { exit, stdout, stderr } = await callZootrope(...args);
  expect([exit, stdout, stderr.trimEnd().split('\n')]).toEqual([2, '', [expect.stringContaining(message)]]);
}

test.each<[string, (text: string) => Buffer]>([
  ['UTF-8 with a mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16 with CRLF', (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['big-endian UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['CR', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
  ['mixed line endings', (text) => Buffer.from(`${text}a\r\n\n`)],
])('check --write changes only the verdicts of a page in %s', async (_form, encode) => {
  const fence = '~~~zootrope\nshop pays the bank\nexpect 1 charge\n~~~\n';
  const page = `${fence}\nCafé 🦓 \uFFFD\n\n${fence}\n> Not true. Old.\n\n`;
  const plain = saved('plain.md', page);
  const encoded = saved('encoded.md', encode(page));
  await callZootrope('check', '--write', '--seeds', '1', plain, encoded);
  const written = readFileSync(plain, 'utf8');
  expect(written.match(/^> \w+/gm)).toEqual(['> True', '> True']);
  expect(readFileSync(encoded)).toEqual(encode(written));
});
