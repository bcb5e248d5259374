/**
 * The simulated server against Apache ZooKeeper: put the same to both, and they say the same.
 *
 * `CONVERSATIONS=500 npx vitest run core/simulator/sim/differential.live.long.test.ts` takes longer. A failure names its seed.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { javaZooKeeper, startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startEnsemble, type RunningEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import type { RunningZooKeeper } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { sampledSeeds } from '../../../e2e/suite/sampled.ts';
import { converse } from './fixtures/converse.ts';
import { dialSimulated } from './fixtures/dial-simulated.ts';
import { dialTcp } from './fixtures/dial-tcp.ts';
import { faultyConversation, shortTimeoutMs } from './fixtures/faulty-conversation.ts';
import { randomConversation } from './fixtures/random-conversation.ts';

const seeds = sampledSeeds(Number(process.env['CONVERSATIONS'] ?? 15));
/** A look in the middle of a conversation would be a write that nobody has asked for. */
const properties = { 'znode.container.checkIntervalMs': 86_400_000 };
const strict = { extendedTypesEnabled: true, enforceQuota: true, reconfigEnabled: true };

const kinds = [
  ['with the usual settings', {}],
  ['that knows more, and is stricter', strict],
] as const;

describe.each(kinds)('a server %s', needs(startableZooKeeper), (_name, rules) => {
  let server: RunningZooKeeper;
  beforeAll(async () => {
    server = await startZooKeeper({ tickTimeMs: 2000, settings: { config: rules, properties } });
  });
  afterAll(() => server.stop());

  test.each(seeds)('seed %i', async (seed) => {
    const conversation = randomConversation(seed);
    const real = await converse(conversation, dialTcp(server.hostPort));
    expect(await converse(conversation, dialSimulated({ tickTimeMs: 2000, rules }))).toEqual(real);
  });
});

describe.each(kinds)('a server %s, when things go wrong', needs(javaZooKeeper), (_name, rules) => {
  const timeoutsMs = [shortTimeoutMs, 40_000] as const;
  const tickTimeMs = shortTimeoutMs / 2;
  let alone: RunningEnsemble;
  beforeAll(async () => {
    const config = { minSessionTimeout: timeoutsMs[0], maxSessionTimeout: timeoutsMs[1], ...rules };
    alone = await startEnsemble({ servers: 1, tickTimeMs, config, properties });
  });
  afterAll(() => alone.stop());

  async function restart(): Promise<void> {
    const [server] = alone.members;
    server!.kill('SIGKILL');
    await server!.start();
    await server!.serving();
  }

  test.each(seeds)('seed %i', async (seed) => {
    const conversation = faultyConversation(seed);
    const real = await converse(conversation, dialTcp(alone.members[0]!.hostPort), restart);
    const simulated = dialSimulated({ tickTimeMs, timeoutsMs, rules, patienceMs: 1_000 });
    expect(await converse(conversation, simulated, simulated.restart)).toEqual(real);
  });
});
