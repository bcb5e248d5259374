import { expect, onTestFinished, test } from 'vitest';
import { createActor, toPromise, waitFor } from 'xstate';
import { connect } from '../client.ts';
import { startEnsemble } from '../testing.ts';
import { lockOn, sessionOn, withLock } from './zookeeper.ts';

async function start() {
  const zoo = await startEnsemble();
  const zk = await connect(zoo.connectString);
  onTestFinished(() => zk.close().then(() => zoo.close()));
  async function namesAt(path: string): Promise<string[]> {
    const znodes = await Promise.all((await zk.getChildren(path)).map((child) => zk.getData(`${path}/${child}`)));
    return znodes.map(({ data }) => String(data));
  }
  return { connectString: zoo.connectString, namesAt };
}

test.for([{ name: 'billing-1' }, {}])('withLock writes the name in %j into its znode', async (options) => {
  const { connectString, namesAt } = await start();
  const job = withLock(sessionOn(connectString, options), '/billing', () => namesAt('/billing'));
  expect(await toPromise(createActor(job).start())).toEqual([options.name ?? '']);
});

test('lockOn writes the name of a shared session into its znode', async () => {
  const { connectString, namesAt } = await start();
  const session = createActor(sessionOn(connectString, { name: 'billing-1' })).start();
  onTestFinished(() => void session.stop());
  const lock = createActor(lockOn(session), { input: { path: '/billing' } }).start();
  lock.send({ type: 'acquire' });
  await waitFor(lock, (snapshot) => snapshot.matches('held'));
  expect(await namesAt('/billing')).toEqual(['billing-1']);
});
