/** What `open` makes of the example incident when a client's log is damaged, given twice, or has secrets. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { leakedPart, shapedSecret } from '../../text/fixtures/shaped-secrets.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const example = 'docs/examples/incident/two-jobs';
const log = readFileSync(`${example}/ana.log`, 'utf8');
const lines = log.split(/(?<=\n)/);

/** @param files are added to the example's, or replace them. */
async function open(files = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(example, folder, { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const out = join(folder, 'report.html');
  const { stdout } = await callZootrope('open', folder, '--out', out);
  // Either of two files that have a line may be named as its source.
  const report = stdout.replace(out, '').replace(/\(ana\.log[^)]*\)/, '');
  return { report, page: readFileSync(out, 'utf8') };
}

test.each([
  ['one at the start', `\0${log}`],
  ['one as the second byte', `${log[0]}\0${log.slice(1)}`],
  ['one in the first line', `${log.slice(0, 40)}\0${log.slice(40)}`],
  ['megabytes before it, as copytruncate leaves them', `${'\0'.repeat(3_000_001)}${log}`],
  ['some before a line in colour', `\0\0\0\x1b[0m${log}`],
  ['those of UTF-16', Buffer.from(`\ufeff${log}`, 'utf16le')],
  ['those of UTF-16 without a byte order mark', Buffer.from(log, 'utf16le')],
])('zero bytes in a log change nothing: %s', async (_where, content) => {
  expect((await open({ 'ana.log': content })).report).toBe((await open()).report);
});

test.each([
  ['at the start', 0],
  ['between two lines', log.indexOf('\n') + 1],
  ['at the end', log.length],
])('a line with a stray byte %s changes nothing, even beside a zero', async (_where, at) => {
  const stray = Buffer.from([0xff, 0x00, 0x0a]);
  const content = Buffer.concat([Buffer.from(log.slice(0, at)), stray, Buffer.from(log.slice(at))]);
  expect((await open({ 'ana.log': content })).report).toContain('ana’s process was paused');
});

test.each([
  ['a copy', { 'ana.log.1': log }],
  ['a packed copy', { 'ana.log.1.gz': gzipSync(log) }],
  ['an earlier copy', { 'ana.log.1': lines.slice(0, -10).join('') }],
  ['an excerpt', { 'ana.log.1': lines.slice(3).join('') }],
])('a log beside %s of itself gives the same report', async (_what, files) => {
  const { report } = await open(files);
  expect(report).toContain('ana’s process was paused');
  expect(report).toBe((await open()).report);
});

test.each([
  'to postgres://report:correct-horse@db/reports',
  'with password=correct-horse',
  `${'.'.repeat(250)} to postgres://r:correct-horse-battery-staple@db`,
])('a quoted line has no password: %#', async (more) => {
  const { report, page } = await open({ 'ana.log': log.replace('writing line 5\n', `writing line 5 ${more}\n`) });
  expect(report).toContain('writing line 5 ');
  expect(report + page).not.toContain('correct');
});

test('no output of open has a part of a secret with a known shape', { timeout: 120_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'app.log');
  const time = '2026-03-14 02:00:01,000';
  const layouts: ((text: string) => string)[] = [
    (text) => `${time} ERROR zookeeper rejected ${text}`,
    (text) => `${time} ERROR zookeeper rejected it\njava.io.IOException: ${text}\n\tat a.B.c(B.java:1)`,
    (text) => JSON.stringify({ time, level: 'error', msg: 'zookeeper rejected', err: { detail: text } }),
  ];
  const cases = fc.tuple(fc.array(shapedSecret, { minLength: 1, maxLength: 8 }), fc.nat(280));
  for (const [at, [secrets, padding]] of fc.sample(cases, { numRuns: sampled(90) }).entries()) {
    // The padding moves the secrets across the places where a quote is cut.
    const text = `${'. '.repeat(padding / 2)}${secrets.map((secret) => secret.text).join(' ')}`;
    const expiry = `${time} WARN Unable to reconnect to ZooKeeper service, session 0x1a has expired ${text}`;
    writeFileSync(file, `${layouts[at % layouts.length]!(text)}\n${expiry}\n`);
    const [plain, json] = [await callZootrope('open', file), await callZootrope('open', file, '--json')];
    const { report, page } = await open({ 'ana.log': log.replace('line 5\n', () => `line 5 ${text}\n`) });
    expect(plain.stdout).toContain('zookeeper rejected');
    const all = [plain.stdout, plain.stderr, json.stdout, report, page].join('\n');
    expect(secrets.flatMap((secret) => leakedPart(secret, all) ?? [])).toEqual([]);
  }
});
