/** On archives that GNU tar and bsdtar made: see fixtures/pack.sh. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { openFiles } from './open-files.ts';

const fixture = (name: string) => gunzipSync(readFileSync(new URL(`fixtures/${name}.tgz`, import.meta.url)));
const digest = (content: string | Buffer) => hash('sha1', content);

/** Its chunks don't line up with tar's blocks. */
const stored = (bytes: Buffer) => ({
  bytes: bytes.length,
  *chunks(from = 0, to = bytes.length) {
    for (let at = from; at < to; at += 1001) yield bytes.subarray(at, Math.min(to, at + 1001));
  },
});

async function unpack(archive: Buffer): Promise<Record<string, string>> {
  const files = await openFiles([{ name: 'a', ...stored(archive) }], {
    isNamed: () => true,
    note: (text) => expect.fail(text),
    async store(content) {
      const chunks: Uint8Array[] = [];
      for await (const chunk of content) chunks.push(chunk);
      return stored(Buffer.concat(chunks));
    },
  });
  return Object.fromEntries(files.map(({ name, pieces }) => [name, digest(Buffer.concat([...pieces()]))]));
}

const parts = Array.from({ length: 60 }, (_, i) => i + 1).reduce(
  (text, i) => `${text.padEnd(8192 * i, '\0')}part ${i}`,
  '',
);

test.each(['oldgnu', 'label', 'incremental', 'ustar', 'pax-0.0', 'pax-0.1', 'pax-1.0', 'bsdtar'])(
  '%s: files with holes keep their names and bytes',
  async (name) => {
    expect(await unpack(fixture(name))).toEqual({
      [`a/d/é${'0'.repeat(90)}/${'0'.repeat(40)}/parts`]: digest(parts),
      'a/d/log': digest('start'.padEnd(300_000, '\0')),
      'a/d/hole': digest(Buffer.alloc(300_000)),
      'a/d/plain': digest('text'),
    });
  },
);

test('a v7 archive is recognised without a magic', async () => {
  expect(await unpack(fixture('v7'))).toEqual({ 'a/d/plain': digest('text') });
});

test.each(['huge-gnu', 'huge-pax'])('%s: holes count towards the size limit', async (name) => {
  await expect(unpack(fixture(name))).rejects.toThrow('more than 4 GB');
});

test.each(['00000', '9e+12', '-1638', 'hello'])('a map with the offset %s is refused', async (offset) => {
  const archive = fixture('pax-1.0');
  archive.write(offset, archive.indexOf('\n16384\n') + 1);
  await expect(unpack(archive)).rejects.toThrow('is damaged');
});

test('an archive that is cut between two entries is refused', async () => {
  await expect(unpack(fixture('v7').subarray(0, 3 * 512))).rejects.toThrow('is damaged');
});
