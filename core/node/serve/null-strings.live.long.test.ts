/** Strings that a client may send as null where there has to be one: Apache ZooKeeper and the embedded server answer alike. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { converse } from '../../../e2e/servers/converse.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { encodeClientMessage } from '../../zk/encode.ts';
import { writeFrame } from '../../zk/jute-writer.ts';
import type { JuteWriter } from '../../zk/jute-writer.ts';
import { authXid, noPassword, noSession } from '../../zk/messages.ts';
import { opCodes } from '../../zk/wire-codes.ts';
import { serve } from './serve.ts';

type Entry = readonly [scheme: string | null, id: string | null];
type Write = (jute: JuteWriter) => void;

const path =
  (value: string | null): Write =>
  (jute) =>
    jute.ustring(value);
const int =
  (value: number): Write =>
  (jute) =>
    jute.int(value, 'a number');
const flag: Write = (jute) => jute.bool(false);
const noData = int(0);
const acl =
  (entries: readonly Entry[]): Write =>
  (jute) =>
    jute.vector(entries, ([scheme, id]) => {
      jute.int(31, 'perms');
      jute.ustring(scheme);
      jute.ustring(id);
    });
const open = acl([['world', 'anyone']]);
const paths =
  (...list: (string | null)[]): Write =>
  (jute) =>
    jute.vector(list, (text) => jute.ustring(text));
const header = (type: number, isLast = false): Write[] => [int(type), (jute) => jute.bool(isLast), int(-1)];
const multi = (code: number, ...part: Write[]): Write[] => [...header(code), ...part, ...header(-1, true)];
const relativeZxid: Write = (jute) => jute.long(1n);

const lists: Record<string, readonly Entry[]> = {
  'a null scheme': [[null, 'x']],
  'a null scheme and id': [[null, null]],
  'a null id in world': [['world', null]],
  'a null id in digest': [['digest', null]],
  'a null id in ip': [['ip', null]],
  'a null id in auth': [['auth', null]],
  'a null id in a scheme that is unknown': [['nonsense', null]],
  'a null scheme after an entry with the same permissions': [
    ['world', 'anyone'],
    [null, 'x'],
  ],
  'a null scheme before a null id': [
    [null, 'x'],
    ['ip', null],
  ],
  'a null id after an entry of its scheme': [
    ['ip', 'nowhere'],
    ['ip', null],
  ],
};

const withAcls = Object.entries(lists).flatMap(([name, entries]): [string, number, Write[]][] => [
  [`create: ${name}`, opCodes.create, [path('/n'), noData, acl(entries), int(0)]],
  [`create without a parent: ${name}`, opCodes.create, [path('/no/n'), noData, acl(entries), int(0)]],
  [`setACL: ${name}`, opCodes.setACL, [path('/a'), acl(entries), int(-1)]],
  [`multi: ${name}`, opCodes.multi, multi(opCodes.create, path('/n'), noData, acl(entries), int(0))],
]);

const withPaths: [string, number, Write[]][] = [
  ['create', opCodes.create, [noData, open, int(0)]],
  ['create2', opCodes.create2, [noData, open, int(0)]],
  ['createTTL', opCodes.createTTL, [noData, open, int(5), relativeZxid]],
  ['delete', opCodes.delete, [int(-1)]],
  ['setData', opCodes.setData, [noData, int(-1)]],
  ['setACL', opCodes.setACL, [open, int(-1)]],
  ['check', opCodes.check, [int(-1)]],
  ['exists', opCodes.exists, [flag]],
  ['getData', opCodes.getData, [flag]],
  ['getACL', opCodes.getACL, []],
  ['getChildren', opCodes.getChildren, [flag]],
  ['getChildren2', opCodes.getChildren2, [flag]],
  ['getAllChildrenNumber', opCodes.getAllChildrenNumber, []],
  ['getEphemerals', opCodes.getEphemerals, []],
  ['sync', opCodes.sync, []],
  ['checkWatches', opCodes.checkWatches, [int(3)]],
  ['removeWatches', opCodes.removeWatches, [int(3)]],
  ['addWatch', opCodes.addWatch, [int(0)]],
].map(([name, code, rest]) => [`${name as string}: a null path`, code as number, [path(null), ...(rest as Write[])]]);

const elsewhere: [string, number, Write[]][] = [
  ['multiRead: a null path', opCodes.multiRead, multi(opCodes.getData, path(null), flag)],
  ['setWatches: a null path', opCodes.setWatches, [relativeZxid, paths(null), paths(), paths()]],
  [
    'setWatches2: a null path of a persistent watch',
    opCodes.setWatches2,
    [relativeZxid, paths(), paths(), paths(), paths(null), paths()],
  ],
  ['auth: a null scheme', opCodes.auth, [int(0), path(null), noData]],
];

function frame(code: number, body: readonly Write[] = []): Uint8Array {
  const xid = code === opCodes.auth ? authXid : 1;
  return writeFrame((jute) => [int(xid), int(code), ...body].forEach((write) => write(jute)));
}

/** Nobody else may write to the servers: zxids are compared. */
describe('as Apache ZooKeeper answers', needs(startableZooKeeper), () => {
  const servers: { address: string; stop: () => Promise<unknown> }[] = [];
  /** No session may expire before the last test: that would take a zxid. */
  const tickTimeMs = 10_000;
  beforeAll(async () => {
    const [real, ours] = [
      await startZooKeeper({ tickTimeMs }),
      await serve({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs, maxConnections: 0 }),
    ];
    servers.push({ address: real.hostPort, stop: real.stop }, { address: ours.connectString, stop: ours.stop });
    for (const { address } of servers) await answersOf(address, opCodes.create, [path('/a'), noData, open, int(0)]);
  });
  afterAll(() => Promise.all(servers.map(({ stop }) => stop())));

  /** @returns the error and the zxid of the answer, then of the answer to a write that follows; or that the server hangs up. */
  async function answersOf(server: string, code: number, body: readonly Write[]): Promise<string[]> {
    const talk = await converse(server);
    talk.say(
      encodeClientMessage({
        type: 'connect',
        lastZxidSeen: 0,
        timeoutMs: 20 * tickTimeMs,
        sessionId: noSession,
        password: noPassword,
      }),
    );
    await talk.hear();
    const hear = async () => Buffer.from(await talk.hear());
    talk.say(frame(opCodes.ping));
    const first = (await hear()).readBigInt64BE(4);
    const said: string[] = [];
    for (const asked of [frame(code, body), frame(opCodes.delete, [path('/gone'), int(-1)])]) {
      talk.say(asked);
      const heard = await hear().catch(() => undefined);
      const zxid = heard?.readBigInt64BE(4) ?? 0n;
      said.push(heard ? `${heard.readInt32BE(12)} at ${zxid > 0n ? `+${zxid - first}` : zxid}` : 'hangs up');
    }
    talk.hangUp();
    return said;
  }

  test.each([...withAcls, ...withPaths, ...elsewhere])('%s', async (_name, code, body) => {
    const [theirs, ours] = await Promise.all(servers.map(({ address }) => answersOf(address, code, body)));
    expect(ours).toEqual(theirs);
  });

  test('multi: a null path uses up a zxid, which the answer of the real server does not show', async () => {
    const body = multi(opCodes.delete, path(null), int(-1));
    const answers = await Promise.all(servers.map(({ address }) => answersOf(address, opCodes.multi, body)));
    expect(answers).toEqual([
      ['-5 at +0', '-101 at +2'],
      ['-5 at +1', '-101 at +2'],
    ]);
  });
});
