import { once } from 'node:events';
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { fourLetterWord } from '../../../e2e/servers/four-letter-word.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { serve, type Serving } from './serve.ts';

const real = zookeeper?.split(',')[0];
let serving: Serving;
let ours: string;

beforeAll(async () => {
  serving = await serve({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 200, maxConnections: 0 });
  ours = serving.connectString;
});
afterAll(() => serving.stop());

/** What it looks like, whatever the numbers, the clients and the version. */
function shape(answer: string): string[] {
  return answer
    .split('\n')
    .filter((line) => !/^ \/127\.0\.0\.1:\d+\[[015]\]\(queued=\d+,recved=\d+,sent=\d+(,.*)?\)$/.test(line))
    .map((line) => line.replace(/version: .*, built on .*/, 'version: V, built on D').replace(/0x[\da-f]+/g, 'X'))
    .map((line) => line.replace(/[\d.]*\d/g, 'N'))
    .map((line) => line.replace(/Mode: (standalone|leader|follower)/, 'Mode: M'));
}

function maskBytes(mask: bigint): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigInt64(0, mask);
  return bytes;
}

/** A word and more bytes, in one packet. */
async function wordWith(server: string, word: string, more: Uint8Array): Promise<string> {
  const [host, port] = server.split(':') as [string, string];
  const socket = connect(Number(port), host);
  const heard: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => heard.push(chunk)).on('error', () => {});
  socket.write(Buffer.concat([Buffer.from(word), more]));
  await once(socket, 'close');
  return Buffer.concat(heard).toString();
}

const keys = (answer: string): string[] => answer.match(/^\w[\w.]*(?=[=\t])/gm) ?? [];

describe('as Apache ZooKeeper answers', needs(anyZooKeeper), () => {
  test.each(['ruok', 'srvr', 'stat', 'isro', 'wchs', 'cons', 'zzzz'])('%s', async (word) => {
    expect(shape(await fourLetterWord(ours, word))).toEqual(shape(await fourLetterWord(real!, word)));
  });

  test('conf, its keys and their order', async () => {
    expect(keys(await fourLetterWord(ours, 'conf'))).toEqual(keys(await fourLetterWord(real!, 'conf')));
  });

  test('mntr, its keys and their order, though not all of them', async () => {
    const [own, all] = [keys(await fourLetterWord(ours, 'mntr')), keys(await fourLetterWord(real!, 'mntr'))];
    expect(own.length).toBeGreaterThan(20);
    expect(all.filter((key) => own.includes(key))).toEqual(own);
  });

  test('envi names the version and the host, then the version of Java', async () => {
    const first = async (server: string) => keys(await fourLetterWord(server, 'envi')).slice(0, 3);
    expect(await first(ours)).toEqual(await first(real!));
  });

  test('gtmk and stmk: the trace mask, which is eight bytes behind the word', async () => {
    const before = await fourLetterWord(real!, 'gtmk');
    const masks = [
      ...[258n, -2n, 2n ** 62n].map((mask) => maskBytes(mask)),
      new Uint8Array(4),
      maskBytes(BigInt(before)),
    ];
    for (const server of [real!, ours]) {
      const said = [await fourLetterWord(server, 'gtmk')];
      for (const mask of masks) said.push(await wordWith(server, 'stmk', mask), await fourLetterWord(server, 'gtmk'));
      expect(said).toEqual([
        ...['306', '258', '258', '-2', '-2', '4611686018427387904', '4611686018427387904'],
        ...['', '4611686018427387904', '306', '306'],
      ]);
    }
  });

  test('envi, except Java’s own properties', async () => {
    const words = (answer: string) => keys(answer).filter((key) => !/^(java|node)\./.test(key));
    expect(words(await fourLetterWord(ours, 'envi'))).toEqual(words(await fourLetterWord(real!, 'envi')));
  });
});
