import type * as ZooKeeperClient from 'node-zookeeper-client';
import type * as ClientModule from '../../../core/node/client.ts';
import { built } from './built.ts';
import { answer, connected, nodeZooKeeperClient } from './recipe-locks.ts';
import { spent, type Spent } from './spent.ts';

/** Reads a znode of 900 kB repeatedly with each client. */
export async function largeReads(hosts: string, path: string) {
  const { connect } = await built<typeof ClientModule>('core/node/client.js');
  const ours = await connect(hosts);
  const theirs: ZooKeeperClient.Client = await connected(await nodeZooKeeperClient(), hosts);
  await ours.create(path, new Uint8Array(900_000).fill(7));
  return {
    ours: (times: number) => repeated(times, () => ours.getData(path)),
    theirs: (times: number) => repeated(times, () => answer((done) => theirs.getData(path, done as never))),
    async close() {
      theirs.close();
      await ours.close();
    },
  };
}

function repeated(times: number, act: () => Promise<unknown>): Promise<Spent> {
  return spent(async () => {
    for (let time = 0; time < times; time++) await act();
  });
}
