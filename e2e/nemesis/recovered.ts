import { setTimeout as sleep } from 'node:timers/promises';
import { clientPresets, connect, type ZooKeeper } from '../../core/node/client.ts';
import { services } from './entry.ts';
import type { Journal } from './journal.ts';

/** Done when everyone has held everything again, and is registered by its present session; or at the limit. */
export async function recovered(story: Journal, hosts: readonly string[], limit: AbortController): Promise<void> {
  const { signal } = limit;
  const zk = await connect(hosts.join(','), { connectWithinMs: 180_000, behaviour: clientPresets.curator5 });
  try {
    await heldAgain(story, signal);
    // Last, because the judge looks at the final list, and a busy machine expires sessions even without faults.
    await registered(story, zk, signal);
  } catch (error) {
    // The log shows who has not.
    if (!signal.aborted) throw error;
  } finally {
    limit.abort();
    await zk.close();
  }
}

async function heldAgain({ entries, heard }: Journal, signal: AbortSignal): Promise<void> {
  const left = new Set(entries.flatMap((entry) => (entry.is === 'asks' ? [`${entry.who} ${entry.line}`] : [])));
  for await (const said of heard(signal)) {
    if (said.is === 'holds') left.delete(`${said.who} ${said.line}`);
    if (left.size === 0) return;
  }
}

async function registered({ entries }: Journal, zk: ZooKeeper, signal: AbortSignal): Promise<void> {
  const isRegistered = async (who: string) => {
    const stat = await zk.exists(`${services}/${who}`).catch(() => null);
    const last = entries.findLast((entry) => entry.is === 'connected' && entry.who === who);
    return last?.is === 'connected' && stat?.ephemeralOwner === last.session;
  };
  const clients = [...new Set(entries.flatMap((entry) => (entry.is === 'connected' ? [entry.who] : [])))];
  while ((await Promise.all(clients.map(isRegistered))).includes(false)) await sleep(100, undefined, { signal });
}
