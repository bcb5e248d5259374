import { expect, onTestFinished, test } from 'vitest';
import { connect } from '../../core/node/client.ts';
import { anyZooKeeper, zookeeper } from '../servers/own-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { services } from './entry.ts';
import { journal } from './journal.ts';
import { ourPrograms } from './programs.ts';
import { startContender } from './start-contender.ts';

test('a contender registers even if its session expires behind an old entry', needs(anyZooKeeper), async () => {
  const program = ourPrograms.find(({ more }) => more?.includes('curator5'))!;
  const path = `${services}/${program.who}`;
  const zk = await connect(zookeeper!);
  onTestFinished(zk.close);
  const oldEntry = await zk.register(path, '');
  const lock = await zk.lock('/nemesis/lock');
  const { running, stop } = await startContender(program, [zookeeper!], journal(true).hear);
  onTestFinished(stop);

  await expect.poll(() => zk.getChildren('/nemesis/lock')).toHaveLength(2);
  running.kill('SIGSTOP');
  await expect.poll(() => zk.getChildren('/nemesis/lock')).toHaveLength(1);
  await Promise.all([oldEntry.withdraw(), lock.release()]);
  running.kill('SIGCONT');

  await expect.poll(() => zk.exists(path)).not.toBeNull();
});
