/**
 * What `sync` promises, and to which clients: a leader tells its followers to commit before it has applied the write itself, and a sync
 * of its own clients doesn't wait for that. Source: `Leader.tryToCommit`, `CommitProcessor`.
 */
import { expect, test } from 'vitest';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { javaThreads } from '../../../e2e/servers/java-threads.ts';
import { startEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../../node/client.ts';
import { answers, asks, create, run } from './fixtures/ensemble-runs.ts';

/**
 * Ana writes through a follower while the leader is late to apply it. She is answered, and then bo asks for a sync and reads.
 *
 * @returns whether he finds what she wrote.
 */
type Run = (bo: 'at the leader' | 'at the other follower') => Promise<boolean>;

const simulated: Run = (where) => {
  const trace = run({
    ensemble: { servers: 3, applyMs: [500, 500] },
    clients: {
      ana: { timeoutMs: 10_000, order: [0, 1, 2] },
      bo: { timeoutMs: 10_000, order: where === 'at the leader' ? [2, 0, 1] : [1, 2, 0] },
    },
    script: [
      asks(2000, 'ana', 'write', create('/new')),
      asks(2100, 'bo', 'sync', { op: 'sync', path: '/new' }),
      asks(2100, 'bo', 'read', { op: 'exists', path: '/new', watch: false }),
    ],
    endMs: 5000,
  });
  const [written] = answers(trace, 'ana').get('write')!;
  expect(written).toMatchObject({ reply: { error: null } });
  expect(written!.atMs).toBeLessThan(2100);
  const [read] = answers(trace, 'bo').get('read')!;
  return Promise.resolve(read!.reply['error'] === null);
};

const real: Run = async (where) => {
  const { members, leader, stop } = await startEnsemble({ debug: true });
  const leads = await leader();
  const [follower, other] = members.filter((member) => member !== leads);
  const ana = await connect(follower!.hostPort);
  const bo = await connect((where === 'at the leader' ? leads : other!).hostPort);
  const threads = await javaThreads(leads.debugPort!);
  // It has told the followers to commit by then.
  const goOn = await threads.stopIn('org.apache.zookeeper.server.quorum.CommitProcessor', 'commit');
  await ana.create('/new');
  const read = Promise.all([bo.sync('/new'), bo.exists('/new')]);
  // A follower's sync waits for the leader to go on.
  if (where === 'at the leader') await read;
  await goOn();
  const isThere = (await read)[1] !== null;
  threads.close();
  await Promise.all([ana.close(), bo.close()]);
  await stop();
  return isThere;
};

describeArms({ simulated, real }, { real: needs(javaZooKeeper) }, (_arm, finds) => {
  test('sync at a follower finds the newest write', async () => {
    expect(await finds('at the other follower')).toBe(true);
  });

  test('sync at the leader can miss it', async () => {
    expect(await finds('at the leader')).toBe(false);
  });
});
