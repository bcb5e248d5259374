/** What a server says that nobody has written to: one of Apache ZooKeeper's that has just begun, and the embedded one. */
import { expect, test } from 'vitest';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { fourLetterWord } from '../../../e2e/servers/four-letter-word.ts';
import { startEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../client.ts';
import { serve } from './serve.ts';

const tickTimeMs = 500;

interface Fresh {
  servers: readonly string[];
  stop: () => Promise<unknown>;
}

async function real(servers: 1 | 3): Promise<Fresh> {
  const { members, stop } = await startEnsemble({ servers, tickTimeMs });
  return { servers: members.map(({ hostPort }) => hostPort), stop };
}

async function served(servers: 1 | 3): Promise<Fresh> {
  const { connectString, stop } = await serve({ host: '127.0.0.1', port: 0, servers, tickTimeMs, maxConnections: 0 });
  return { servers: connectString.split(','), stop };
}

describeArms({ real, served }, { real: needs(javaZooKeeper) }, (_arm, start) => {
  test.each([
    ['a lone server', 1, 0],
    ['an ensemble, in its first epoch,', 3, 2 ** 32],
  ] as const)('%s counts transactions from 1, that of the first session included', async (_what, count, epoch) => {
    const { servers, stop } = await start(count);
    const client = await connect(servers[0]!, { timeoutMs: 5000 });
    await client.create('/first');
    const stat = await client.exists('/first');
    expect(stat?.czxid).toBe(epoch + 2);
    await client.close();
    expect(await fourLetterWord(servers[0]!, 'srvr')).toContain(`\nZxid: 0x${(epoch + 3).toString(16)}\n`);
    expect(await fourLetterWord(servers[0]!, 'hash')).toBe('');
    await stop();
  });
});
