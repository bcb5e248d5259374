import { expect, onTestFinished, test, vi } from 'vitest';
import type { Observation } from '../../trace/recording/observation.ts';
import { connect } from '../client.ts';
import { refusingRelay } from '../fixtures/refusing-relay.ts';
import { startEnsemble } from '../serve/start-ensemble.ts';
import { observeServer } from './observe-server.ts';

const patiently = { timeout: 20_000, interval: 10 };

/** An ensemble with `/app/lock`, a client of it, and a relay for the observer. */
async function setUp() {
  const zoo = await startEnsemble();
  const zk = await connect(zoo.connectString);
  const relay = await refusingRelay(zoo.connectString.split(',')[0]!);
  onTestFinished(async () => {
    relay.close();
    await zk.close();
    await zoo.close();
  });
  for (const path of ['/app', '/app/lock', '/other']) await zk.create(path);
  const seen: Observation[] = [];
  const contend = (lock = '/app/lock') => zk.create(`${lock}/n-`, 'a secret', { mode: 'ephemeralSequential' });
  const observe = (chroot = '') => observeServer(relay.hostPort + chroot, (observation) => seen.push(observation));
  return { zk, relay, seen, contend, observe };
}

function inWords(observation: Observation): string {
  if ('observer' in observation) return observation.observer;
  if ('znode' in observation) return `${observation.znode.change} ${observation.znode.path}`;
  return `${observation.listed.path} has ${observation.listed.children.join(' ')}`;
}

test('reports the contenders below its chroot in order, by their whole paths, and asks for no data', async () => {
  const { zk, relay, seen, contend, observe } = await setUp();
  const asked = new Set<string>();
  relay.refuse = ({ op }) => void asked.add(op);
  const earlier = await contend();
  const observer = await observe('/app');
  const later = await contend();
  await vi.waitFor(() => expect(seen).toHaveLength(3), patiently);
  await contend('/other');
  await zk.create('/app/plain', '', { mode: 'ephemeral' });
  await zk.create('/app/queued-', '', { mode: 'persistentSequential' });
  await zk.delete(earlier);
  await observer.close();

  expect(seen.map(inWords)).toEqual(['watching', `present ${earlier}`, `created ${later}`, `deleted ${earlier}`]);
  expect(seen[2]).toMatchObject({ znode: { owner: zk.sessionId, zxid: (await zk.exists(later))!.czxid } });
  expect(['addWatch', 'exists', 'getChildren', 'sync', 'ping', 'closeSession']).toEqual(
    expect.arrayContaining([...asked]),
  );
});

test('reports a lost connection, and what it finds when it is back', async () => {
  const { zk, relay, seen, contend, observe } = await setUp();
  const observer = await observe();
  const gone = await contend();
  await vi.waitFor(() => expect(seen).toHaveLength(2), patiently);
  relay.refuse = ({ op }) => (op === 'addWatch' ? 'NoAuth' : undefined);
  relay.cut();
  await zk.delete(gone);
  const missed = await contend();
  relay.refuse = () => undefined;
  await vi.waitFor(() => expect(seen).toHaveLength(6), patiently);
  await observer.close();

  expect(seen.slice(2).map(inWords)).toEqual(['lost', '/app/lock has n-0000000001', `present ${missed}`, 'watching']);
}, 30_000);

test.each([
  ['NoAuth', '--auth or $ZOOTROPE_AUTH'],
  ['Unimplemented', 'ZooKeeper 3.6 or later'],
  ['MarshallingError', 'WatchManagerOptimized'],
] as const)('explains a server that answers %s', async (error, hint) => {
  const { relay, observe } = await setUp();
  relay.refuse = ({ op }) => (op === 'addWatch' ? error : undefined);
  await expect(observe()).rejects.toMatchObject({
    name: 'Unreachable',
    message: expect.stringContaining(hint) as string,
  });
});
