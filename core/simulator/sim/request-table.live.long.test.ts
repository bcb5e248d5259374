/**
 * The tables against Apache ZooKeeper, for which they were written: what they say of it is true.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import type { RunningZooKeeper, Settings } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import type { Conversation } from './fixtures/conversation.ts';
import { converse } from './fixtures/converse.ts';
import { dialTcp } from './fixtures/dial-tcp.ts';
import { requestTable } from './fixtures/request-table.ts';
import { extendedTable } from './fixtures/tables/extended-table.ts';

const strict = { extendedTypesEnabled: true, enforceQuota: true, reconfigEnabled: true };

const servers: [string, Settings, readonly Conversation[]][] = [
  ['a server with the usual settings', {}, requestTable],
  ['a server that knows more, and is stricter', { config: strict }, extendedTable],
];

// Somebody else's server may have other settings, and others who write to it.
describe.each(servers)('%s', needs(startableZooKeeper), (_name, settings, table) => {
  let server: RunningZooKeeper;
  beforeAll(async () => {
    server = await startZooKeeper({ tickTimeMs: 2000, settings });
  });
  afterAll(() => server.stop());

  test.each(table)('$title', async (conversation) => {
    expect(await converse(conversation, dialTcp(server.hostPort))).toEqual(conversation.steps);
  });
});
