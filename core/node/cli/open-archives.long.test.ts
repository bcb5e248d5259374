/** `zootrope open` on what people are sent: archives, compressed logs, and files that can't be read. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { createTarPacker, packTar } from 'modern-tar';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

type Files = Record<string, Uint8Array>;

const fixture = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../../docs/examples/incident/two-jobs', name));
const [log, ana, ben] = [fixture('log.1'), fixture('ana.log'), fixture('ben.log')];
const all: Files = { 'zk1/version-2/log.1': log, 'apps/ana.log': ana, 'apps/ben.log': ben };
const answer = 'ana wrote 25 times after the lock had passed to ben';

const tar = (files: Files) =>
  packTar(Object.entries(files).map(([name, body]) => ({ header: { name, size: body.length }, body })));
const tgz = async (files: Files) => gzipSync(await tar(files));

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  for (const name of ['sent', 'tmp']) mkdirSync(join(folder, name));
  vi.stubEnv('TMPDIR', join(folder, 'tmp'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

/** Puts the files into the folder `sent`, and opens a path. The output has paths relative to that folder. */
async function open(files: Files, path = '', ...args: string[]) {
  const sent = join(folder, 'sent');
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(sent, name), bytes);
  const out = ['--out', join(folder, 'tmp/out.html')];
  const { exit, stdout, stderr } = await callZootrope('open', join(sent, path), ...args, ...out);
  rmSync(out[1]!, { force: true });
  expect(readdirSync(folder, { recursive: true })).toHaveLength(2 + Object.keys(files).length);
  return { exit, text: `${stdout}${stderr}`.replaceAll(`${sent}/`, '') };
}

const halves = Buffer.concat([gzipSync(ana.subarray(0, 900)), gzipSync(ana.subarray(900))]);

test.each<[string, string, () => Uint8Array | Promise<Uint8Array>]>([
  ['a zip', 'a.zip', () => zipSync(all)],
  ['a tar', 'a.tar', () => tar(all)],
  ['a tar.gz', 'a.tar.gz', () => tgz(all)],
  ['a tgz padded with zeros', 'a.tgz', async () => Buffer.concat([await tgz(all), Buffer.alloc(9000)])],
  ['a tar gzipped twice', 'a.tgz', async () => gzipSync(await tgz(all))],
  [
    'two tars in one file',
    'a.tar',
    async () => Buffer.concat([await tar({ 'log.1': log }), await tar({ 'ana.log': ana, 'ben.log': ben })]),
  ],
  ['an archive without an extension', 'download', () => tgz(all)],
  [
    'archives and a log of two gzip members in a zip',
    'a.zip',
    async () =>
      zipSync({ 'zk.tgz': await tgz({ 'log.1': log }), 'ana.log.1.gz': halves, 'b.zip': zipSync({ 'ben.log': ben }) }),
  ],
  ['a zip whose names lead outside', 'a.zip', () => zipSync({ '../log.1': log, '/ana.log': ana, '..\\ben.log': ben })],
  ['a tar whose names lead outside', 'a.tar', () => tar({ '../log.1': log, 'x/../../ana.log': ana, 'ben.log': ben })],
])('%s is read, and nothing is left behind', async (_, name, pack) => {
  const { exit, text } = await open({ [name]: await pack() }, name);
  expect(exit).toBe(0);
  expect(text).toContain(answer);
  expect(text).not.toMatch(/left out|Ignored|damaged/);
});

test('an archive in a folder is read with the logs beside it', async () => {
  const { text } = await open({ 'zk1.tar.gz': await tgz({ 'log.1': log }), 'ana.log': ana, 'ben.log': ben });
  expect(text).toContain(answer);
});

test.each(['a.zip/apps/ana.log', 'a.zip/apps'])('--client can name %s', async (path) => {
  const files = { 'a.zip': zipSync({ 'log.1': log, 'apps/ana.log': ana }) };
  const { text } = await open(files, 'a.zip', '--client', `eve=${join(folder, 'sent', path)}`);
  expect(text).toContain('eve wrote 25 times');
});

test('a link is named, and not followed', async () => {
  const linkname = join(import.meta.dirname, '../../../docs/examples/incident/two-jobs/ana.log');
  const archive = await packTar([
    { header: { name: 'ana.log', size: 0, type: 'symlink', linkname } },
    { header: { name: 'log.1', size: log.length }, body: log },
  ]);
  const { text } = await open({ 'a.tar': archive });
  expect(text).toContain('a.tar/ana.log was left out: it is a link.');
  expect(text).not.toContain('ana wrote');
});

/** A zip with one field of its first directory entry changed. */
function patchedZip(offset: number, value: number): Buffer {
  const zip = Buffer.from(zipSync(all));
  zip.writeUInt16LE(value, zip.indexOf('PK\x01\x02') + offset);
  return zip;
}

async function headerOfHugeTar(): Promise<Uint8Array> {
  const { readable, controller } = createTarPacker();
  controller.add({ name: 'heap.bin', size: 5e9 });
  return (await readable.getReader().read()).value!;
}

const nested = (depth: number): Uint8Array => zipSync(depth === 0 ? all : { 'a.zip': nested(depth - 1) });

test.each<[string, string, () => Uint8Array | Promise<Uint8Array>]>([
  ['cut.zip', 'is damaged', () => zipSync(all).subarray(0, 1000)],
  ['checksum.zip', 'is damaged', () => patchedZip(16, 1)],
  ['larger-than-it-says.zip', 'is damaged', () => patchedZip(24, 1)],
  ['secret.zip', 'is encrypted', () => patchedZip(8, 1)],
  ['bzip2.zip', 'is compressed with another method', () => patchedZip(10, 12)],
  ['huge.zip', 'has more than 4 GB', () => patchedZip(26, 0xfff0)],
  ['empty.zip', 'has no files', () => zipSync({})],
  ['page.zip', 'is damaged', () => Buffer.from('<html>Please log in</html>')],
  ['cut.tar', 'is damaged', async () => (await tar(all)).subarray(0, 3000)],
  ['cut.tgz', 'is damaged', async () => (await tgz(all)).subarray(0, -200)],
  ['checksum.tgz', 'is damaged', async () => (await tgz(all)).with(-5, 0).with(-6, 0)],
  ['huge.tar', 'has more than 4 GB', headerOfHugeTar],
])('%s is refused in one line, and named if it is in a folder', async (name, problem, pack) => {
  const files = { [name]: await pack(), 'ana.log': ana };
  const { exit, text } = await open(files, name);
  expect({ exit, lines: text.split('\n') }).toEqual({
    exit: 2,
    lines: [expect.stringContaining(`zootrope: ${name} ${problem}`), ''],
  });
  expect((await open(files)).text).toContain(`${name} was left out: it ${problem}`);
});

test('archives are nested only so deep', async () => {
  expect((await open({ 'a.zip': nested(4) })).text).toContain('it is inside 4 other archives');
});

test('a gzipped log that is cut off is read as far as it goes, and named', async () => {
  const { text } = await open({ 'log.1': log, 'ana.log.gz': gzipSync(ana).subarray(0, -30) });
  expect(text).toMatch(/ana wrote \d+ times[^]*ana\.log\.gz is damaged or cut off/);
});

const odd = ['a.md', 'b.md', 'c.md', 'd.md', 'e.md', 'f.7z', 'empty.log', 'log.2f', 'notes.txt'];

test.each<[string, Files, string[]]>([
  ['a report', { 'log.1': log }, []],
  ['a report as JSON', { 'log.1': log }, ['--json']],
  ['a report without incidents', { 'log.1': log }, ['--path', '/other']],
  ['a diagnosis', { 'ana.log': ana }, []],
  ['a diagnosis as JSON', { 'ana.log': ana }, ['--json']],
  ['a log without a loss', { 'ben.log': ben }, []],
  ['nothing to read', {}, []],
])('with %s, every file that was skipped is named', async (_, files, args) => {
  const skipped = odd.map((name) => [name, Buffer.from(name === 'empty.log' ? '' : 'hello')] as const);
  const { text } = await open({ ...files, ...Object.fromEntries(skipped) }, '', ...args);
  expect(odd.filter((name) => !text.includes(name))).toEqual([]);
});
