import type * as ClientModule from '../../../core/node/client.ts';
import { built } from './built.ts';
import { spent, type Spent } from './spent.ts';

/** Lock cycles with zootrope/client: each contender has a client of its own. */
export async function ourLocks(
  hosts: string,
  path: string,
  contenders: number,
  cycles: number,
  checkout?: string,
): Promise<Spent> {
  const { connect } = await built<typeof ClientModule>('core/node/client.js', checkout);
  const clients = await Promise.all(Array.from({ length: contenders }, () => connect(hosts)));
  await clients[0]!.create(path);
  const found = await spent(() => Promise.all(clients.map((client) => contend(client, path, cycles))));
  await Promise.all(clients.map((client) => client.close()));
  return found;
}

async function contend(client: ClientModule.ZooKeeper, path: string, cycles: number): Promise<void> {
  for (let cycle = 0; cycle < cycles; cycle++) {
    const lock = await client.lock(path);
    await lock.release();
  }
}
