import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type Data, type ZooKeeper } from '../client.ts';

const server = zookeeper?.split(',')[0] ?? '';
/** `ana:secret`, with something before and after it. */
const bytes = Uint8Array.from('--ana:secret--', (letter) => letter.charCodeAt(0));
const whole = bytes.slice(2, 12);

describe.each<[string, Data]>([
  ['text', 'ana:secret'],
  ['a Buffer', Buffer.from(bytes.buffer, 2, 10)],
  ['a Uint8Array', bytes.subarray(2, 12)],
  ['a Uint16Array', new Uint16Array(bytes.buffer, 2, 5)],
  ['a DataView', new DataView(bytes.buffer, 2, 10)],
  ['a Float64Array', new Float64Array([1.5, -2.5])],
  ['an ArrayBuffer', whole.buffer],
  ['a SharedArrayBuffer', shared(whole)],
])('of %s, every byte is stored', needs(anyZooKeeper), (name, data) => {
  const expected = name === 'a Float64Array' ? Buffer.from(new Float64Array([1.5, -2.5]).buffer) : Buffer.from(whole);
  let zk: ZooKeeper;
  beforeAll(async () => {
    zk = await connect(server, { timeoutMs: 4000 });
  });
  afterAll(() => zk.close());

  test('by create, setData, multi and register', async () => {
    const mode = 'ephemeralSequential';
    const [one, two] = [await zk.create('/data-', data, { mode }), await zk.create('/data-', '', { mode })];
    const { path: three } = await zk.create2('/data-', data, { mode });
    await zk.setData(two, data);
    await zk.multi([
      { op: 'create', path: '/data-in-multi', data, mode: 'ephemeral' },
      { op: 'setData', path: one, data, version: 0 },
    ]);
    await zk.register('/data/registered', data);
    for (const path of [one, two, three, '/data-in-multi', '/data/registered'])
      expect((await zk.getData(path)).data).toEqual(expected);
  });

  test.skipIf(name === 'a Float64Array')('and shown as a credential', async () => {
    await zk.addAuth('digest', data);
    expect(await zk.whoAmI()).toContainEqual({ scheme: 'digest', user: 'ana' });
    const other = await connect(server, { auth: [{ scheme: 'digest', auth: data }] });
    expect(await other.whoAmI()).toContainEqual({ scheme: 'digest', user: 'ana' });
    await other.close();
  });
});

function shared(bytes: Uint8Array): Data {
  const memory = new SharedArrayBuffer(bytes.length);
  new Uint8Array(memory).set(bytes);
  return memory;
}
