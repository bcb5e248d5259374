import { expect, onTestFinished, test } from 'vitest';
import { createActor, waitFor } from 'xstate';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../client.ts';
import { lockOn, sessionOn } from './zookeeper.ts';

test('a session that is stopped frees its lock on a server that is still busy', needs(startableZooKeeper), async () => {
  // The session must be too long to expire during the test.
  const server = await startZooKeeper({ tickTimeMs: 2000 });
  onTestFinished(server.stop);
  const zk = await connect(server.hostPort);
  onTestFinished(zk.close);
  const session = createActor(sessionOn(server.hostPort, { timeoutMs: 40_000 })).start();
  const lock = createActor(lockOn(session), { input: { path: '/lock' } }).start();
  lock.send({ type: 'acquire' });
  await waitFor(lock, (now) => now.matches('held'));

  for (let count = 0; count < 500; count++)
    session.send({ type: 'submit', id: `read-${count}`, request: { op: 'getChildren', path: '/', watch: false } });
  session.stop();

  await expect.poll(() => zk.getChildren('/lock'), { timeout: 20_000 }).toEqual([]);
});
