/** Faults in which a server keeps answering its clients, while the rest of the ensemble expires their sessions. */
import { connect, type ZooKeeper } from '../../core/node/client.ts';
import type { PeerNetwork } from '../servers/peer-network.ts';
import type { Member, RunningEnsemble } from '../servers/start-ensemble.ts';

export interface LinkFault {
  name: string;
  isolates: 'leader' | 'follower';
  /** @param zk a client on the majority's side. */
  begin: (network: PeerNetwork, id: number, zk: ZooKeeper) => void | Promise<void>;
}

export const linkFaults: readonly LinkFault[] = [
  { name: 'a cut-off follower', isolates: 'follower', begin: (network, id) => network.cutOff(id) },
  {
    name: 'a slow link',
    isolates: 'follower',
    async begin(network, id, zk) {
      network.slow(id);
      // The leader's pings wait 43 s behind this, and each packet restarts the follower's read timeout.
      await zk.setData('/', Buffer.alloc(60_000));
    },
  },
  { name: 'a replaced leader', isolates: 'leader', begin: (network, id) => network.cutOffAndReset(id) },
];

/** Waits until the ensemble has recovered from any earlier fault. @returns a server on each side of this one. */
export async function sidesOf(
  { isolates }: LinkFault,
  ensemble: RunningEnsemble,
): Promise<{ isolated: Member; majority: Member }> {
  // A server may report its former role for a while. Opening a session is a write, which needs the real leader.
  for (const { hostPort } of ensemble.members) await (await connect(hostPort, { connectWithinMs: 120_000 })).close();
  const leader = await ensemble.leader();
  const follower = ensemble.members.find((member) => member !== leader)!;
  return isolates === 'leader' ? { isolated: leader, majority: follower } : { isolated: follower, majority: leader };
}
